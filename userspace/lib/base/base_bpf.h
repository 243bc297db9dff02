/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The system call bpf(2), which the C library does not wrap, and an assembler for its programs. */
#ifndef TOCSIN_BASE_BPF_H
#define TOCSIN_BASE_BPF_H

#include "base.h"

#include <linux/bpf.h>
#include <sys/syscall.h>
#include <unistd.h>

#define BASE_BPF_INSNS_MAX	600
#define BASE_BPF_JUMPS_MAX	16

/* All zero at first. @jump: the jumps that wait for the next call of base_bpf_land() */
struct base_bpf_program {
	struct bpf_insn insn[BASE_BPF_INSNS_MAX];
	int count, jump[BASE_BPF_JUMPS_MAX], jump_count;
};

/* The kernel wants zeros in all unused bytes, which an initializer of a union does not promise. */
static const union bpf_attr base_bpf_no_attr;

/* Return: the result of @command, or -errno. */
static inline int base_bpf(int command, union bpf_attr *attr)
{
	long result = syscall(SYS_bpf, command, attr, sizeof(*attr));

	return result < 0 ? -errno : (int)result;
}

/* A @command for one element of a map. @other: its value, or the next key. Return: 0 or -errno. */
static inline int base_bpf_element(int map_fd, int command, const void *key, void *other)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.map_fd = (u32)map_fd;
	attr.key = (uintptr_t)key;
	attr.value = (uintptr_t)other;
	return base_bpf(command, &attr);
}

static inline void base_bpf_emit(struct base_bpf_program *p, u8 code, u8 to, u8 from, int offset,
				 int value)
{
	core_assert(p->count < BASE_BPF_INSNS_MAX);
	p->insn[p->count++] = (struct bpf_insn){ code, to, from, (short)offset, value };
}

static inline void base_bpf_set(struct base_bpf_program *p, u8 to, int value)
{
	base_bpf_emit(p, BPF_ALU64 | BPF_MOV | BPF_K, to, 0, 0, value);
}

/* @kind: 0 for a number, or BPF_PSEUDO_MAP_FD */
static inline void base_bpf_set_wide(struct base_bpf_program *p, u8 to, u8 kind, u64 value)
{
	base_bpf_emit(p, BPF_LD | BPF_IMM | BPF_DW, to, kind, 0, (int)value);
	base_bpf_emit(p, 0, 0, 0, 0, (int)(value >> 32));
}

/* @to = @base + @offset */
static inline void base_bpf_sum(struct base_bpf_program *p, u8 to, u8 base, int offset)
{
	base_bpf_emit(p, BPF_ALU64 | BPF_MOV | BPF_X, to, base, 0, 0);
	if (offset)
		base_bpf_emit(p, BPF_ALU64 | BPF_ADD | BPF_K, to, 0, 0, offset);
}

/* @to = *(@base + @offset). @size: BPF_H, BPF_W or BPF_DW */
static inline void base_bpf_read(struct base_bpf_program *p, u8 size, u8 to, u8 base, int offset)
{
	base_bpf_emit(p, BPF_LDX | BPF_MEM | size, to, base, offset, 0);
}

static inline void base_bpf_call(struct base_bpf_program *p, enum bpf_func_id helper)
{
	base_bpf_emit(p, BPF_JMP | BPF_CALL, 0, 0, 0, helper);
}

static inline void base_bpf_exit(struct base_bpf_program *p, int result)
{
	base_bpf_set(p, BPF_REG_0, result);
	base_bpf_emit(p, BPF_JMP | BPF_EXIT, 0, 0, 0, 0);
}

/* Jump to the next base_bpf_land(). @test compares @reg with @value, or with R1 if it has BPF_X. */
static inline void base_bpf_jump_if(struct base_bpf_program *p, u8 reg, u8 test, int value)
{
	core_assert(p->jump_count < BASE_BPF_JUMPS_MAX);
	p->jump[p->jump_count++] = p->count;
	base_bpf_emit(p, BPF_JMP | test, reg, BPF_SRC(test) == BPF_X ? BPF_REG_1 : 0, 0, value);
}

static inline void base_bpf_land(struct base_bpf_program *p)
{
	for (int i = 0; i < p->jump_count; i++)
		p->insn[p->jump[i]].off = (short)(p->count - p->jump[i] - 1);
	p->jump_count = 0;
}

/* Give the program to the kernel. @hook: 0 if its type has none. Return: a descriptor or -errno. */
static inline int base_bpf_load(const struct base_bpf_program *p, enum bpf_prog_type type,
				enum bpf_attach_type hook, const char *name)
{
	union bpf_attr attr = base_bpf_no_attr;

	attr.prog_type = type;
	attr.expected_attach_type = hook;
	attr.insn_cnt = (u32)p->count;
	attr.insns = (uintptr_t)p->insn;
	attr.license = (uintptr_t)"GPL";
	base_str_copy(attr.prog_name, sizeof(attr.prog_name), name);
	return base_bpf(BPF_PROG_LOAD, &attr);
}

#endif
