/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Between the files of this folder. */
#ifndef LOCK_PRIVATE_H
#define LOCK_PRIVATE_H

#include "lock.h"

/* The child is the same executable as its parent, so structures pass as they are. */
struct lock_request {
	struct lock_place place;
	enum lock_op op;
	struct lun_peers peers;
	struct member_message message;
};

/* lock_child.c. Return: the socket of a new child, which ends when that is closed; or -errno. */
int lock_child_start(void);

/* lock_serve.c. Return: the child's exit code. */
int lock_serve(int fd);

/* lock_device.c. Return: 0, or @error after setting it and its reason in @reply. */
int lock_fail(struct lock_reply *reply, int error, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Return: a descriptor for direct, synchronous I/O, or as lock_fail(). */
int lock_device_open(const char *path, int flags, struct lock_reply *reply);
/* Can the device serve as a lock LUN? */
int lock_device_check(int fd, const char *path, struct lock_reply *reply);
/* A hash of what names the LUN across reboots, such as its WWID; 0: it has no such name. */
u64 lock_device_id(int fd);

#endif
