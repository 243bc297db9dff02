// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The program runs at the raw tracepoint sys_enter, which needs neither tracefs nor BTF. It only
 * reads, so a script behaves as without it, also if this daemon dies. It is made from a table.
 */
#include "cmsrvassistd_calls.h"

#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <base/base_bpf.h>

#define CALLS_MAX	4096
/* These have room for the address: struct ifreq or in6_ifreq; RTM_NEWADDR with a label. */
#define IOCTL_BYTES	24
#define NETLINK_BYTES	64

/* The program's stack has a struct assistd_call, and a word below it. */
#define CALL		(-(int)sizeof(struct assistd_call))
#define ARGUMENT	(CALL + (int)offsetof(struct assistd_call, argument))
#define WORD		(CALL - 8)
#define FRAME		BPF_REG_10
#define REGISTERS	BPF_REG_6
#define NUMBER		BPF_REG_7
/* The helpers that read memory take their source here. */
#define POINTER		BPF_REG_3

/* The words of struct pt_regs that have the first arguments of a system call. */
#if defined(__x86_64__)
static const int argument_word[4] = { 14, 13, 12, 7 };
#elif defined(__aarch64__)
static const int argument_word[4] = { 0, 1, 2, 3 };
#else
static const int argument_word[4] = { -1 };
#endif

static const struct rule {
	int number, argument;
	enum { TEXT, IOCTL, NETLINK, NETLINK_IN_MSGHDR } form;
} rules[] = {
	{ SYS_mount, 0, TEXT },
	{ SYS_mount, 1, TEXT },
	{ SYS_fsconfig, 3, TEXT },
	{ SYS_move_mount, 3, TEXT },
	{ SYS_ioctl, 2, IOCTL },
	{ SYS_sendto, 1, NETLINK },
	{ SYS_sendmsg, 1, NETLINK_IN_MSGHDR },
};

/* Copy from POINTER to the stack. Memory that cannot be read gives zeros. */
static void emit_copy(struct base_bpf_program *p, int helper, int to, int size)
{
	base_bpf_sum(p, BPF_REG_1, FRAME, to);
	base_bpf_set(p, BPF_REG_2, size);
	base_bpf_call(p, helper);
}

/* POINTER = *(@base + @offset) */
static void emit_follow(struct base_bpf_program *p, int helper, u8 base, int offset)
{
	base_bpf_sum(p, POINTER, base, offset);
	emit_copy(p, helper, WORD, 8);
	base_bpf_read(p, BPF_DW, POINTER, FRAME, WORD);
}

static void emit_argument(struct base_bpf_program *p, int argument)
{
	emit_follow(p, BPF_FUNC_probe_read_kernel, REGISTERS, 8 * argument_word[argument]);
}

/* Call a helper of the map, with CALL as the key. */
static void emit_map(struct base_bpf_program *p, int map_fd, int helper)
{
	base_bpf_set_wide(p, BPF_REG_1, BPF_PSEUDO_MAP_FD, (u64)map_fd);
	base_bpf_sum(p, BPF_REG_2, FRAME, CALL);
	base_bpf_call(p, helper);
}

static void emit_cgroup_check(struct base_bpf_program *p, int map_fd)
{
	base_bpf_call(p, BPF_FUNC_get_current_cgroup_id);
	base_bpf_emit(p, BPF_STX | BPF_MEM | BPF_DW, FRAME, BPF_REG_0, CALL, 0);
	for (int at = ARGUMENT; at < 0; at += 8)
		base_bpf_emit(p, BPF_ST | BPF_MEM | BPF_DW, FRAME, 0, at, 0);
	emit_map(p, map_fd, BPF_FUNC_map_lookup_elem);
	base_bpf_jump_if(p, BPF_REG_0, BPF_JEQ, 0);
}

static void emit_netlink(struct base_bpf_program *p, bool in_msghdr)
{
	if (in_msghdr) {
		emit_follow(p, BPF_FUNC_probe_read_user, POINTER, offsetof(struct msghdr, msg_iov));
		emit_follow(p, BPF_FUNC_probe_read_user, POINTER, offsetof(struct iovec, iov_base));
	}
	emit_copy(p, BPF_FUNC_probe_read_user, ARGUMENT, NETLINK_BYTES);
	base_bpf_read(p, BPF_H, BPF_REG_0, FRAME,
		      ARGUMENT + (int)offsetof(struct nlmsghdr, nlmsg_type));
	base_bpf_jump_if(p, BPF_REG_0, BPF_JNE, RTM_NEWADDR);
}

static void emit_rule(struct base_bpf_program *p, int map_fd, const struct rule *rule)
{
	base_bpf_jump_if(p, NUMBER, BPF_JNE, rule->number);
	emit_cgroup_check(p, map_fd);
	if (rule->form == IOCTL) {
		emit_argument(p, 1);
		base_bpf_jump_if(p, POINTER, BPF_JNE, SIOCSIFADDR);
	}
	emit_argument(p, rule->argument);
	if (rule->form == TEXT)
		emit_copy(p, BPF_FUNC_probe_read_user_str, ARGUMENT, -ARGUMENT);
	else if (rule->form == IOCTL)
		emit_copy(p, BPF_FUNC_probe_read_user, ARGUMENT, IOCTL_BYTES);
	else
		emit_netlink(p, rule->form == NETLINK_IN_MSGHDR);
	base_bpf_sum(p, BPF_REG_3, FRAME, CALL);	/* the value, which nobody reads */
	base_bpf_set(p, BPF_REG_4, BPF_NOEXIST);
	emit_map(p, map_fd, BPF_FUNC_map_update_elem);
	base_bpf_land(p);
}

static int program_load(int map_fd)
{
	struct base_bpf_program p = { 0 };

	if (argument_word[0] < 0)
		return -EOPNOTSUPP;
	base_bpf_read(&p, BPF_DW, REGISTERS, BPF_REG_1, 0);
	base_bpf_read(&p, BPF_DW, NUMBER, BPF_REG_1, 8);
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++)
		emit_rule(&p, map_fd, &rules[i]);
	base_bpf_exit(&p, 0);
	return base_bpf_load(&p, BPF_PROG_TYPE_RAW_TRACEPOINT, 0, "tocsin_scripts");
}

static int program_attach(int map_fd)
{
	union bpf_attr attr = base_bpf_no_attr;
	int fd = program_load(map_fd), link_fd;

	if (fd < 0)
		return fd;
	attr.raw_tracepoint.name = (uintptr_t)"sys_enter";
	attr.raw_tracepoint.prog_fd = (u32)fd;
	link_fd = base_bpf(BPF_RAW_TRACEPOINT_OPEN, &attr);
	close(fd);
	return link_fd;
}

int assistd_calls_open(struct assistd_calls *calls)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.map_type = BPF_MAP_TYPE_HASH;
	attr.key_size = sizeof(struct assistd_call);
	attr.value_size = 1;
	attr.max_entries = CALLS_MAX;
	calls->map_fd = base_bpf(BPF_MAP_CREATE, &attr);
	if (calls->map_fd < 0)
		return calls->map_fd;
	calls->link_fd = program_attach(calls->map_fd);
	if (calls->link_fd >= 0)
		return 0;
	close(calls->map_fd);
	return calls->link_fd;
}

void assistd_calls_close(const struct assistd_calls *calls)
{
	close(calls->link_fd);
	close(calls->map_fd);
}

int assistd_calls_add(const struct assistd_calls *calls, const struct assistd_call *call)
{
	return base_bpf_element(calls->map_fd, BPF_MAP_UPDATE_ELEM, call, &(u8){ 0 });
}

void assistd_calls_remove(const struct assistd_calls *calls, const struct assistd_call *call)
{
	base_bpf_element(calls->map_fd, BPF_MAP_DELETE_ELEM, call, NULL);
}

bool assistd_calls_have(const struct assistd_calls *calls, const struct assistd_call *call)
{
	return !base_bpf_element(calls->map_fd, BPF_MAP_LOOKUP_ELEM, call, &(u8){ 0 });
}

bool assistd_calls_next(const struct assistd_calls *calls, struct assistd_call *call)
{
	return !base_bpf_element(calls->map_fd, BPF_MAP_GET_NEXT_KEY, call, call);
}
