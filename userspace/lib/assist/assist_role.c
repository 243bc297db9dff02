// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_role.h"

#include <fcntl.h>
#include <signal.h>

/* Unlike flock(), a record lock tells others who has it. */
void assist_role_offer(int fd)
{
	fcntl(fd, F_SETLK, &(struct flock){ .l_type = F_WRLCK });
}

void assist_role_claim(int fd)
{
	struct flock offer = { .l_type = F_WRLCK };

	if (!fcntl(fd, F_GETLK, &offer) && offer.l_type != F_UNLCK && offer.l_pid > 0)
		kill(offer.l_pid, SIGWINCH);
}
