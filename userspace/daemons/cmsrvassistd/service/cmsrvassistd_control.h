/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests of cmrunserv, cmhaltserv and cmservice. */
#ifndef CMSRVASSISTD_CONTROL_H
#define CMSRVASSISTD_CONTROL_H

#include "cmsrvassistd.h"

int assistd_control_open(struct assistd *assistd);
/* Has cmrunserv started it? Then @restart and @cmd (may be NULL) are set, if they can be read. */
bool assistd_control_read(const struct assistd_package *package, u16 service, u32 *restart,
			  char cmd[CONF_TEXT_MAX]);
/* After READY: report those that ended while cmcld was not connected. */
void assistd_control_tell_all(struct assistd *assistd);

#endif
