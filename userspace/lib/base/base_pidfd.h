/* SPDX-License-Identifier: GPL-2.0-or-later */
/* <sys/pidfd.h> and P_PIDFD, also with a C library that lacks them: glibc before 2.36. */
#ifndef TOCSIN_BASE_PIDFD_H
#define TOCSIN_BASE_PIDFD_H

#include <signal.h>
#include <sys/wait.h>

#if __has_include(<sys/pidfd.h>)
#include <sys/pidfd.h>
#else
#include <sys/syscall.h>
#include <unistd.h>

static inline int pidfd_open(pid_t pid, unsigned int flags)
{
	return (int)syscall(SYS_pidfd_open, pid, flags);
}

static inline int pidfd_send_signal(int pidfd, int sig, siginfo_t *info, unsigned int flags)
{
	return (int)syscall(SYS_pidfd_send_signal, pidfd, sig, info, flags);
}

/* glibc 2.31 lacks even the number, which is the same on all supported architectures. */
#ifndef SYS_pidfd_getfd
#define SYS_pidfd_getfd 438
#endif

static inline int pidfd_getfd(int pidfd, int fd, unsigned int flags)
{
	return (int)syscall(SYS_pidfd_getfd, pidfd, fd, flags);
}

#ifndef P_PIDFD
#define P_PIDFD ((idtype_t)3)
#endif
#endif

#endif
