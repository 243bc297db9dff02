// SPDX-License-Identifier: GPL-2.0-or-later
#include "ipc.h"

#include <stdlib.h>

#define LOGIN_BYTES	32

bool ipc_peer_login(const struct ipc_peer *peer, uid_t *login)
{
	char path[40], *text;
	u64 uid = 0;

	base_str_print(path, sizeof(path), "/proc/%d/loginuid", (int)peer->pid);
	if (base_file_read(path, LOGIN_BYTES, &text) < 0)
		return false;
	/* Nobody logged in: the highest number there is. */
	if (base_str_u64(base_str_trim(text), 0, UINT32_MAX - 1, &uid))
		uid = 0;
	free(text);
	*login = (uid_t)uid;
	return uid != 0;
}
