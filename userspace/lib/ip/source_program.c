// SPDX-License-Identifier: GPL-2.0-or-later
#include "source_program.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <base/base.h>
#include <base/base_bpf.h>

#ifndef SO_NETNS_COOKIE
#define SO_NETNS_COOKIE	71
#endif

#define NAME		"tocsin_source"
#define PROGRAM_MAX	128
#define JUMPS_MAX	16
/* The kernel's limit for one hook of a cgroup. */
#define ATTACHED_MAX	64

#define CONTEXT		BPF_REG_6
#define SOCKET		BPF_REG_7
#define VALUE		BPF_REG_8
#define FRAME		BPF_REG_10
/* The stack holds the name of the process, then a struct source_key, then a struct sockaddr. */
#define STACK		(-32)

#define IN_CONTEXT(member)	((int)offsetof(struct bpf_sock_addr, member))
#define IN_SOCKET(member)	((int)offsetof(struct bpf_sock, member))
#define IN_VALUE(member)	((int)offsetof(struct source_value, member))

/* @words: the size of an address. The kernel gives IPv4 datagrams of IPv6 sockets to UDP4. */
static const struct hook {
	enum bpf_attach_type type;
	int words;
	bool connects;
} hooks[SOURCE_HOOKS] = {
	{ BPF_CGROUP_INET4_CONNECT, 1, true },
	{ BPF_CGROUP_INET6_CONNECT, 4, true },
	{ BPF_CGROUP_UDP4_SENDMSG, 1, false },
	{ BPF_CGROUP_UDP6_SENDMSG, 4, false },
};

/* @jump: the jumps that wait for the next call of jumps_land() */
struct program {
	const struct hook *hook;
	struct bpf_insn insn[PROGRAM_MAX];
	int count, jump[JUMPS_MAX], jump_count;
};

/* ---- instructions ---- */

static void emit(struct program *p, u8 code, u8 to, u8 from, int offset, u32 value)
{
	core_assert(p->count < PROGRAM_MAX);
	p->insn[p->count++] = (struct bpf_insn){ code, to, from, (short)offset, (int)value };
}

static void emit_load(struct program *p, u8 to, u8 base, int offset)
{
	emit(p, BPF_LDX | BPF_MEM | BPF_W, to, base, offset, 0);
}

/* Through a register, because the context accepts no constant. */
static void emit_store(struct program *p, u8 base, int offset, const void *data, size_t size)
{
	for (size_t at = 0; at < size; at += sizeof(u32)) {
		u32 word;

		memcpy(&word, (const char *)data + at, sizeof(word));
		emit(p, BPF_ALU | BPF_MOV | BPF_K, BPF_REG_1, 0, 0, word);
		emit(p, BPF_STX | BPF_MEM | BPF_W, base, BPF_REG_1, offset + (int)at, 0);
	}
}

static void emit_pointer(struct program *p, u8 to, u8 base, int offset)
{
	emit(p, BPF_ALU64 | BPF_MOV | BPF_X, to, base, 0, 0);
	if (offset)
		emit(p, BPF_ALU64 | BPF_ADD | BPF_K, to, 0, 0, (u32)offset);
}

static void emit_wide(struct program *p, u8 to, u8 kind, u64 value)
{
	emit(p, BPF_LD | BPF_IMM | BPF_DW, to, kind, 0, (u32)value);
	emit(p, 0, 0, 0, 0, (u32)(value >> 32));
}

static void emit_call(struct program *p, enum bpf_func_id helper)
{
	emit(p, BPF_JMP | BPF_CALL, 0, 0, 0, helper);
}

/* The system call always goes on. */
static void emit_exit(struct program *p)
{
	emit(p, BPF_ALU64 | BPF_MOV | BPF_K, BPF_REG_0, 0, 0, 1);
	emit(p, BPF_JMP | BPF_EXIT, 0, 0, 0, 0);
}

/* Compares R0 with @value, or for BPF_X with R1. */
static void emit_jump_if(struct program *p, u8 code, u32 value)
{
	core_assert(p->jump_count < JUMPS_MAX);
	p->jump[p->jump_count++] = p->count;
	emit(p, code, BPF_REG_0, BPF_SRC(code) == BPF_X ? BPF_REG_1 : 0, 0, value);
}

static void jumps_land(struct program *p)
{
	for (int i = 0; i < p->jump_count; i++)
		p->insn[p->jump[i]].off = (short)(p->count - p->jump[i] - 1);
	p->jump_count = 0;
}

static void emit_exit_unless(struct program *p, u8 code, u32 value)
{
	emit_jump_if(p, code, value);
	emit_exit(p);
	jumps_land(p);
}

/* ---- the program ---- */

/* A container in the cgroup has a network namespace of its own, without the address. */
static void emit_namespace_check(struct program *p, u64 cookie)
{
	emit_pointer(p, BPF_REG_1, CONTEXT, 0);
	emit_call(p, BPF_FUNC_get_netns_cookie);
	emit_wide(p, BPF_REG_1, 0, cookie);
	emit_exit_unless(p, BPF_JMP | BPF_JEQ | BPF_X, 0);
}

/* The application may have chosen a source, by bind() or by IP_PKTINFO. */
static void emit_chosen_check(struct program *p)
{
	bool four = p->hook->words == 1;
	int in_socket = four ? IN_SOCKET(src_ip4) : IN_SOCKET(src_ip6);
	int in_context = four ? IN_CONTEXT(msg_src_ip4) : IN_CONTEXT(msg_src_ip6);

	for (int i = 0; i < p->hook->words; i++) {
		if (p->hook->connects)
			emit_load(p, BPF_REG_0, SOCKET, in_socket + 4 * i);
		else
			emit_load(p, BPF_REG_0, CONTEXT, in_context + 4 * i);
		emit_exit_unless(p, BPF_JMP | BPF_JEQ | BPF_K, 0);
	}
}

/*
 * A script's cluster commands speak for the node. So does mount.nfs, whose server would otherwise
 * see another address than the one that the kernel uses afterwards.
 */
static void emit_node_traffic_check(struct program *p)
{
	static const char prefix[8] = "mount.";
	u64 name;

	emit_load(p, BPF_REG_0, CONTEXT, IN_CONTEXT(user_port));
	emit_exit_unless(p, BPF_JMP | BPF_JNE | BPF_K, htons(CONF_CLCONFD_PORT));
	emit_pointer(p, BPF_REG_1, FRAME, STACK);
	emit(p, BPF_ALU64 | BPF_MOV | BPF_K, BPF_REG_2, 0, 0, sizeof(prefix));
	emit_call(p, BPF_FUNC_get_current_comm);
	emit(p, BPF_ST | BPF_MEM | BPF_H, FRAME, 0, STACK + (int)strlen(prefix), 0);
	emit(p, BPF_LDX | BPF_MEM | BPF_DW, BPF_REG_0, FRAME, STACK, 0);
	memcpy(&name, prefix, sizeof(name));
	emit_wide(p, BPF_REG_1, 0, name);
	emit_exit_unless(p, BPF_JMP | BPF_JNE | BPF_X, 0);
}

/* Points VALUE to the destination's entry. A socket that is bound to another device is left. */
static void emit_lookup(struct program *p, int map_fd)
{
	const struct source_key mapped = { 128, { [10] = 0xff, 0xff } };
	int from = p->hook->words == 1 ? IN_CONTEXT(user_ip4) : IN_CONTEXT(user_ip6);
	int to = STACK + (int)sizeof(mapped) - 4 * p->hook->words;

	emit_store(p, FRAME, STACK, &mapped, sizeof(mapped));
	for (int i = 0; i < p->hook->words; i++) {
		emit_load(p, BPF_REG_0, CONTEXT, from + 4 * i);
		emit(p, BPF_STX | BPF_MEM | BPF_W, FRAME, BPF_REG_0, to + 4 * i, 0);
	}
	emit_wide(p, BPF_REG_1, BPF_PSEUDO_MAP_FD, (u64)map_fd);
	emit_pointer(p, BPF_REG_2, FRAME, STACK);
	emit_call(p, BPF_FUNC_map_lookup_elem);
	emit_exit_unless(p, BPF_JMP | BPF_JNE | BPF_K, 0);
	emit_pointer(p, VALUE, BPF_REG_0, 0);
	emit_load(p, BPF_REG_0, SOCKET, IN_SOCKET(bound_dev_if));
	emit_jump_if(p, BPF_JMP | BPF_JEQ | BPF_K, 0);
	emit_load(p, BPF_REG_1, VALUE, IN_VALUE(link));
	emit_exit_unless(p, BPF_JMP | BPF_JEQ | BPF_X, 0);
}

/* The port stays open for the kernel's choice. The bind fails for a socket that has a port. */
static void emit_bind(struct program *p, const struct conf_address *address)
{
	struct sockaddr_in four = { .sin_family = AF_INET };
	struct sockaddr_in6 six = { .sin6_family = AF_INET6,
				    .sin6_addr.s6_addr = { [10] = 0xff, 0xff } };
	size_t size = p->hook->words == 1 ? sizeof(four) : sizeof(six);

	memcpy(&four.sin_addr, address->byte, 4);
	if (address->family == 4)
		memcpy(&six.sin6_addr.s6_addr[12], address->byte, 4);
	else
		memcpy(&six.sin6_addr, address->byte, 16);
	emit_store(p, FRAME, STACK, p->hook->words == 1 ? (void *)&four : (void *)&six, size);
	emit_pointer(p, BPF_REG_1, CONTEXT, 0);
	emit_pointer(p, BPF_REG_2, FRAME, STACK);
	emit(p, BPF_ALU64 | BPF_MOV | BPF_K, BPF_REG_3, 0, 0, (u32)size);
	emit_call(p, BPF_FUNC_bind);
}

/* An IPv6 socket also connects to IPv4 addresses. */
static bool hook_serves(const struct hook *hook, u8 family)
{
	return hook->words == 1 ? family == 4 : family == 6 || hook->connects;
}

static void emit_choice(struct program *p, const struct source_choice *choice)
{
	const struct conf_address *address = &choice->address;

	emit_load(p, BPF_REG_0, VALUE, IN_VALUE(family));
	emit_jump_if(p, BPF_JMP | BPF_JNE | BPF_K, address->family);
	emit_load(p, BPF_REG_0, VALUE, IN_VALUE(link));
	emit_jump_if(p, BPF_JMP | BPF_JNE | BPF_K, choice->link);
	if (p->hook->connects)
		emit_bind(p, address);
	else if (address->family == 4)
		emit_store(p, CONTEXT, IN_CONTEXT(msg_src_ip4), address->byte, 4);
	else
		emit_store(p, CONTEXT, IN_CONTEXT(msg_src_ip6), address->byte, 16);
	jumps_land(p);
}

static int program_load(const struct hook *hook, int map_fd, u64 cookie,
			const struct source_choice choice[SOURCE_FAMILIES])
{
	union bpf_attr attr = base_bpf_no_attr;
	struct program p = { .hook = hook };

	emit_pointer(&p, CONTEXT, BPF_REG_1, 0);
	emit(&p, BPF_LDX | BPF_MEM | BPF_DW, SOCKET, CONTEXT, IN_CONTEXT(sk), 0);
	emit_namespace_check(&p, cookie);
	emit_chosen_check(&p);
	if (hook->connects)
		emit_node_traffic_check(&p);
	emit_lookup(&p, map_fd);
	for (int i = 0; i < SOURCE_FAMILIES; i++)
		if (choice[i].link && hook_serves(hook, choice[i].address.family))
			emit_choice(&p, &choice[i]);
	emit_exit(&p);
	attr.prog_type = BPF_PROG_TYPE_CGROUP_SOCK_ADDR;
	attr.expected_attach_type = hook->type;
	attr.insn_cnt = (u32)p.count;
	attr.insns = (uintptr_t)p.insn;
	attr.license = (uintptr_t)"GPL";
	base_str_copy(attr.prog_name, sizeof(attr.prog_name), NAME);
	return base_bpf(BPF_PROG_LOAD, &attr);
}

/* ---- loading and attaching ---- */

static int namespace_cookie(u64 *cookie)
{
	int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), err;
	socklen_t size = sizeof(*cookie);

	if (fd < 0)
		return -errno;
	err = getsockopt(fd, SOL_SOCKET, SO_NETNS_COOKIE, cookie, &size) ? -errno : 0;
	close(fd);
	return err;
}

static int info_read(int fd, struct bpf_prog_info *info)
{
	union bpf_attr attr = base_bpf_no_attr;

	memset(info, 0, sizeof(*info));
	attr.info.bpf_fd = (u32)fd;
	attr.info.info_len = sizeof(*info);
	attr.info.info = (uintptr_t)info;
	return base_bpf(BPF_OBJ_GET_INFO_BY_FD, &attr);
}

void source_programs_close(struct source_programs *programs)
{
	for (int i = 0; i < SOURCE_HOOKS; i++)
		if (programs->fd[i] >= 0)
			close(programs->fd[i]);
}

int source_programs_load(struct source_programs *programs, const struct source_map *map,
			 const struct source_choice choice[SOURCE_FAMILIES])
{
	struct bpf_prog_info info = { 0 };
	u64 cookie = 0;
	int err = namespace_cookie(&cookie);

	for (int i = 0; i < SOURCE_HOOKS; i++) {
		programs->fd[i] = err ?: program_load(&hooks[i], map->fd, cookie, choice);
		err = programs->fd[i] < 0 ? programs->fd[i] : info_read(programs->fd[i], &info);
		programs->id[i] = info.id;
	}
	if (err)
		source_programs_close(programs);
	return err;
}

static int attachment_change(int command, int cgroup_fd, int hook, int program_fd)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.target_fd = (u32)cgroup_fd;
	attr.attach_bpf_fd = (u32)program_fd;
	attr.attach_type = hooks[hook].type;
	attr.attach_flags = command == BPF_PROG_ATTACH ? BPF_F_ALLOW_MULTI : 0;
	return base_bpf(command, &attr);
}

/* The programs of others, such as systemd, stay. */
static int detach_if_ours(int cgroup_fd, int hook, u32 id)
{
	union bpf_attr attr = base_bpf_no_attr;
	struct bpf_prog_info info;
	int fd, err;

	attr.prog_id = id;
	fd = base_bpf(BPF_PROG_GET_FD_BY_ID, &attr);
	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	err = info_read(fd, &info);
	if (!err && !strcmp(info.name, NAME))
		err = attachment_change(BPF_PROG_DETACH, cgroup_fd, hook, fd);
	close(fd);
	return err;
}

/* The new program comes first, so that no packet leaves in between with the node's address. */
static int hook_attach(const struct source_programs *programs, int cgroup_fd, int hook)
{
	union bpf_attr attr = base_bpf_no_attr;
	u32 id[ATTACHED_MAX] = { 0 }, wanted = programs ? programs->id[hook] : 0;
	bool attached = false;
	int err;

	attr.query.target_fd = (u32)cgroup_fd;
	attr.query.attach_type = hooks[hook].type;
	attr.query.prog_ids = (uintptr_t)id;
	attr.query.prog_cnt = ATTACHED_MAX;
	err = base_bpf(BPF_PROG_QUERY, &attr);
	for (u32 i = 0; !err && i < attr.query.prog_cnt; i++)
		attached |= id[i] == wanted;
	if (!err && programs && !attached)
		err = attachment_change(BPF_PROG_ATTACH, cgroup_fd, hook, programs->fd[hook]);
	for (u32 i = 0; !err && i < attr.query.prog_cnt; i++)
		if (id[i] != wanted)
			err = detach_if_ours(cgroup_fd, hook, id[i]);
	return err;
}

int source_programs_attach(const struct source_programs *programs, const char *cgroup)
{
	int fd = open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC), err = 0;

	if (fd < 0)
		return -errno;
	for (int i = 0; !err && i < SOURCE_HOOKS; i++)
		err = hook_attach(programs, fd, i);
	close(fd);
	return err;
}
