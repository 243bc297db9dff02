/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The condition to wait for after starting a server in another process. */
#ifndef IPC_LISTENS_H
#define IPC_LISTENS_H

#include <ipc/ipc.h>
#include <stdbool.h>
#include <unistd.h>

/* The socket's file is no proof: between bind() and listen() connections are refused. */
static inline bool server_listens(const char *path)
{
	int fd = ipc_connect(path);

	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

#endif
