/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the UDP servers of packages that would answer from another address than they are asked. */
#ifndef CMSRVASSISTD_UDP_H
#define CMSRVASSISTD_UDP_H

#include "cmsrvassistd.h"

/* Call it when @package has come up, or has changed. It is then surveyed as long as it is up. */
void assistd_udp_survey_start(struct assistd_package *package);

#endif
