/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Other hosts that have an address of a package here. */
#ifndef CMSRVASSISTD_RIVAL_H
#define CMSRVASSISTD_RIVAL_H

#include "cmsrvassistd.h"

int assistd_rival_open(struct assistd *assistd);
/* Take what has arrived: before an address is added, so that its former owner's last
 * frames are not taken for a rival's. */
void assistd_rival_collect(struct assistd *assistd);
/* Other addresses than before are to be listened for. */
void assistd_rival_listen(struct assistd *assistd);

#endif
