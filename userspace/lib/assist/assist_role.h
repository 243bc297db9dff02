/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of this node's replica.  cmservice and the agent write them, and cmhealthd reads. */
#ifndef TOCSIN_ASSIST_ROLE_H
#define TOCSIN_ASSIST_ROLE_H

#include <base/base.h>

#define ASSIST_ROLE_MAGIC	"TRP1"
#define ASSIST_REPORT_SUFFIX	".report"

/**
 * struct assist_role - the content of PACKAGE.replica
 * @role: enum conf_replica_role
 * @note: of the service; without that file the replica is stopped
 */
struct assist_role {
	char magic[4];
	u8 role;
	u8 failed;
	char note[BASE_PATH_MAX];
};

/* Until it closes that file, this process gets SIGWINCH at another's assist_role_claim(). */
void assist_role_offer(int fd);
void assist_role_claim(int fd);

#endif
