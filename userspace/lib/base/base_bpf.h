/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The system call bpf(2), which the C library does not wrap. */
#ifndef TOCSIN_BASE_BPF_H
#define TOCSIN_BASE_BPF_H

#include <errno.h>
#include <linux/bpf.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The kernel wants zeros in all unused bytes, which an initializer of a union does not promise. */
static const union bpf_attr base_bpf_no_attr;

/* Return: the result of @command, or -errno. */
static inline int base_bpf(int command, union bpf_attr *attr)
{
	long result = syscall(SYS_bpf, command, attr, sizeof(*attr));

	return result < 0 ? -errno : (int)result;
}

#endif
