// SPDX-License-Identifier: GPL-2.0-or-later
#include "source_program.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <base/base.h>
#include <base/base_bpf.h>

#ifndef SO_NETNS_COOKIE
#define SO_NETNS_COOKIE	71
#endif

#define NAME		"tocsin_source"
/* The kernel's limit for one hook of a cgroup. */
#define ATTACHED_MAX	64
/* The result of the program that lets the system call go on. It has no other. */
#define PROCEED		1

#define CONTEXT		BPF_REG_6
#define SOCKET		BPF_REG_7
#define VALUE		BPF_REG_8
#define CHOICES		BPF_REG_9
#define FRAME		BPF_REG_10
/* The stack holds the name of the process, then a struct source_key, then a struct sockaddr. */
#define STACK		(-32)

#define IN_CONTEXT(member)	((int)offsetof(struct bpf_sock_addr, member))
#define IN_SOCKET(member)	((int)offsetof(struct bpf_sock, member))
#define IN_VALUE(member)	((int)offsetof(struct source_value, member))

/* A source_choice as the programs read it. IPv4 addresses are mapped into IPv6. */
struct stored_choice {
	u32 link;
	struct in6_addr address;
};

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

/* ---- instructions ---- */

/* Through a register, because the context accepts no constant. */
static void emit_store(struct base_bpf_program *p, u8 base, int offset, const void *data,
		       size_t size)
{
	for (size_t at = 0; at < size; at += sizeof(int)) {
		int word;

		memcpy(&word, (const char *)data + at, sizeof(word));
		base_bpf_emit(p, BPF_ALU | BPF_MOV | BPF_K, BPF_REG_1, 0, 0, word);
		base_bpf_emit(p, BPF_STX | BPF_MEM | BPF_W, base, BPF_REG_1, offset + (int)at, 0);
	}
}

/* Copies an address of the size that @hook has. */
static void emit_copy(struct base_bpf_program *p, const struct hook *hook, u8 to, int to_offset,
		      u8 from, int from_offset)
{
	for (int i = 0; i < hook->words; i++) {
		base_bpf_read(p, BPF_W, BPF_REG_0, from, from_offset + 4 * i);
		base_bpf_emit(p, BPF_STX | BPF_MEM | BPF_W, to, BPF_REG_0, to_offset + 4 * i, 0);
	}
}

/* Compares R0, as base_bpf_jump_if() does. */
static void emit_exit_unless(struct base_bpf_program *p, u8 test, int value)
{
	base_bpf_jump_if(p, BPF_REG_0, test, value);
	base_bpf_exit(p, PROCEED);
	base_bpf_land(p);
}

/* ---- the program ---- */

/* A container in the cgroup has a network namespace of its own, without the address. */
static void emit_namespace_check(struct base_bpf_program *p, u64 cookie)
{
	base_bpf_sum(p, BPF_REG_1, CONTEXT, 0);
	base_bpf_call(p, BPF_FUNC_get_netns_cookie);
	base_bpf_set_wide(p, BPF_REG_1, 0, cookie);
	emit_exit_unless(p, BPF_JEQ | BPF_X, 0);
}

/* The application may have chosen a source, by bind() or by IP_PKTINFO. */
static void emit_chosen_check(struct base_bpf_program *p, const struct hook *hook)
{
	bool four = hook->words == 1;
	int in_socket = four ? IN_SOCKET(src_ip4) : IN_SOCKET(src_ip6);
	int in_context = four ? IN_CONTEXT(msg_src_ip4) : IN_CONTEXT(msg_src_ip6);

	for (int i = 0; i < hook->words; i++) {
		if (hook->connects)
			base_bpf_read(p, BPF_W, BPF_REG_0, SOCKET, in_socket + 4 * i);
		else
			base_bpf_read(p, BPF_W, BPF_REG_0, CONTEXT, in_context + 4 * i);
		emit_exit_unless(p, BPF_JEQ, 0);
	}
}

/*
 * A script's cluster commands speak for the node. So does mount.nfs, whose server would otherwise
 * see another address than the one that the kernel uses afterwards.
 */
static void emit_node_traffic_check(struct base_bpf_program *p)
{
	static const char prefix[8] = "mount.";
	u64 name;

	base_bpf_read(p, BPF_W, BPF_REG_0, CONTEXT, IN_CONTEXT(user_port));
	emit_exit_unless(p, BPF_JNE, htons(CONF_CLCONFD_PORT));
	base_bpf_sum(p, BPF_REG_1, FRAME, STACK);
	base_bpf_set(p, BPF_REG_2, sizeof(prefix));
	base_bpf_call(p, BPF_FUNC_get_current_comm);
	base_bpf_emit(p, BPF_ST | BPF_MEM | BPF_H, FRAME, 0, STACK + (int)strlen(prefix), 0);
	base_bpf_read(p, BPF_DW, BPF_REG_0, FRAME, STACK);
	memcpy(&name, prefix, sizeof(name));
	base_bpf_set_wide(p, BPF_REG_1, 0, name);
	emit_exit_unless(p, BPF_JNE | BPF_X, 0);
}

/* Points VALUE to the destination's entry. A socket that is bound to another device is left. */
static void emit_lookup(struct base_bpf_program *p, const struct hook *hook, int map_fd)
{
	const struct source_key mapped = { 128, { [10] = 0xff, 0xff } };
	int from = hook->words == 1 ? IN_CONTEXT(user_ip4) : IN_CONTEXT(user_ip6);
	int to = STACK + (int)sizeof(mapped) - 4 * hook->words;

	emit_store(p, FRAME, STACK, &mapped, sizeof(mapped));
	emit_copy(p, hook, FRAME, to, CONTEXT, from);
	base_bpf_set_wide(p, BPF_REG_1, BPF_PSEUDO_MAP_FD, (u64)map_fd);
	base_bpf_sum(p, BPF_REG_2, FRAME, STACK);
	base_bpf_call(p, BPF_FUNC_map_lookup_elem);
	emit_exit_unless(p, BPF_JNE, 0);
	base_bpf_sum(p, VALUE, BPF_REG_0, 0);
	base_bpf_read(p, BPF_W, BPF_REG_0, SOCKET, IN_SOCKET(bound_dev_if));
	base_bpf_jump_if(p, BPF_REG_0, BPF_JEQ, 0);
	base_bpf_read(p, BPF_W, BPF_REG_1, VALUE, IN_VALUE(link));
	emit_exit_unless(p, BPF_JEQ | BPF_X, 0);
}

/* The port stays open for the kernel's choice. The bind fails for a socket that has a port. */
static void emit_bind(struct base_bpf_program *p, const struct hook *hook, int address)
{
	const struct sockaddr_in6 empty = { .sin6_family = hook->words == 1 ? AF_INET : AF_INET6 };
	size_t size = hook->words == 1 ? sizeof(struct sockaddr_in) : sizeof(empty);
	size_t place = hook->words == 1 ? offsetof(struct sockaddr_in, sin_addr) :
					  offsetof(struct sockaddr_in6, sin6_addr);

	emit_store(p, FRAME, STACK, &empty, size);
	emit_copy(p, hook, FRAME, STACK + (int)place, CHOICES, address);
	base_bpf_sum(p, BPF_REG_1, CONTEXT, 0);
	base_bpf_sum(p, BPF_REG_2, FRAME, STACK);
	base_bpf_set(p, BPF_REG_3, (int)size);
	base_bpf_call(p, BPF_FUNC_bind);
}

/* An IPv6 socket also connects to IPv4 addresses. */
static bool hook_serves(const struct hook *hook, u8 family)
{
	return hook->words == 1 ? family == 4 : family == 6 || hook->connects;
}

static void emit_choice(struct base_bpf_program *p, const struct hook *hook, u8 family)
{
	int choice = family == 4 ? 0 : (int)sizeof(struct stored_choice);
	int address = choice + (int)sizeof(struct stored_choice) - 4 * hook->words;

	base_bpf_read(p, BPF_W, BPF_REG_0, VALUE, IN_VALUE(family));
	base_bpf_jump_if(p, BPF_REG_0, BPF_JNE, family);
	base_bpf_read(p, BPF_W, BPF_REG_0, VALUE, IN_VALUE(link));
	base_bpf_jump_if(p, BPF_REG_0, BPF_JEQ, 0);
	base_bpf_read(p, BPF_W, BPF_REG_1, CHOICES, choice);
	base_bpf_jump_if(p, BPF_REG_0, BPF_JNE | BPF_X, 0);
	if (hook->connects)
		emit_bind(p, hook, address);
	else
		emit_copy(p, hook, CONTEXT, family == 4 ? IN_CONTEXT(msg_src_ip4) :
			  IN_CONTEXT(msg_src_ip6), CHOICES, address);
	base_bpf_land(p);
}

static int program_load(const struct hook *hook, int map_fd, int choices_fd, u64 cookie)
{
	struct base_bpf_program p = { 0 };

	base_bpf_sum(&p, CONTEXT, BPF_REG_1, 0);
	base_bpf_read(&p, BPF_DW, SOCKET, CONTEXT, IN_CONTEXT(sk));
	emit_namespace_check(&p, cookie);
	emit_chosen_check(&p, hook);
	if (hook->connects)
		emit_node_traffic_check(&p);
	emit_lookup(&p, hook, map_fd);
	base_bpf_set_wide(&p, BPF_REG_1, BPF_PSEUDO_MAP_FD, (u64)choices_fd);
	base_bpf_set(&p, BPF_REG_2, 0);
	base_bpf_call(&p, BPF_FUNC_get_local_storage);
	base_bpf_sum(&p, CHOICES, BPF_REG_0, 0);
	for (u8 family = 4; family <= 6; family += 2)
		if (hook_serves(hook, family))
			emit_choice(&p, hook, family);
	base_bpf_exit(&p, PROCEED);
	return base_bpf_load(&p, BPF_PROG_TYPE_CGROUP_SOCK_ADDR, hook->type, NAME);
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

/* The kernel gives it an entry for each cgroup that the programs are attached to. */
static int choices_create(void)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.map_type = BPF_MAP_TYPE_CGROUP_STORAGE;
	attr.key_size = sizeof(u64);
	attr.value_size = SOURCE_FAMILIES * sizeof(struct stored_choice);
	base_str_copy(attr.map_name, sizeof(attr.map_name), NAME);
	return base_bpf(BPF_MAP_CREATE, &attr);
}

void source_programs_close(struct source_programs *programs)
{
	if (programs->choices_fd >= 0)
		close(programs->choices_fd);
	for (int i = 0; i < SOURCE_HOOKS; i++)
		if (programs->fd[i] >= 0)
			close(programs->fd[i]);
}

int source_programs_load(struct source_programs *programs, const struct source_map *map)
{
	struct bpf_prog_info info = { 0 };
	u64 cookie = 0;
	int err;

	programs->choices_fd = choices_create();
	err = programs->choices_fd < 0 ? programs->choices_fd : namespace_cookie(&cookie);
	for (int i = 0; i < SOURCE_HOOKS; i++) {
		programs->fd[i] = err ?: program_load(&hooks[i], map->fd, programs->choices_fd,
						      cookie);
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

/* A cgroup's id is its inode number. */
static int choice_store(const struct source_programs *programs,
			const struct source_choice choice[SOURCE_FAMILIES], int cgroup_fd)
{
	struct stored_choice stored[SOURCE_FAMILIES] = {
		{ .link = choice[0].link, .address.s6_addr = { [10] = 0xff, 0xff } },
		{ .link = choice[1].link },
	};
	struct stat st;
	u64 id;

	if (fstat(cgroup_fd, &st))
		return -errno;
	id = st.st_ino;
	memcpy(&stored[0].address.s6_addr[12], choice[0].address.byte, 4);
	memcpy(&stored[1].address, choice[1].address.byte, 16);
	return base_bpf_element(programs->choices_fd, BPF_MAP_UPDATE_ELEM, &id, stored);
}

/* The new program comes first, so that no packet leaves in between with the node's address. */
static int hook_attach(const struct source_programs *programs,
		       const struct source_choice choice[SOURCE_FAMILIES], int cgroup_fd, int hook)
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
	/* All hooks share the entry. */
	if (!err && programs && !hook)
		err = choice_store(programs, choice, cgroup_fd);
	for (u32 i = 0; !err && i < attr.query.prog_cnt; i++)
		if (id[i] != wanted)
			err = detach_if_ours(cgroup_fd, hook, id[i]);
	return err;
}

int source_programs_attach(const struct source_programs *programs,
			   const struct source_choice choice[SOURCE_FAMILIES], const char *cgroup)
{
	int fd = open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC), err = 0;

	if (fd < 0)
		return -errno;
	for (int i = 0; !err && i < SOURCE_HOOKS; i++)
		err = hook_attach(programs, choice, fd, i);
	close(fd);
	return err;
}
