/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Passes a file descriptor over a UNIX socket. Both functions return -errno on failure. */
#ifndef IPC_DESCRIPTOR_H
#define IPC_DESCRIPTOR_H

/* Sends a copy of @fd, without waiting. */
int descriptor_send(int connection, int fd);
/* Waits for a descriptor, and returns it. The end of the connection is -EPROTO. */
int descriptor_receive(int connection);

#endif
