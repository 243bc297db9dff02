/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_TELL_H
#define CMSRVASSISTD_TELL_H

#include "cmsrvassistd.h"

/* What has become of an address, to cmcld and the journal. */
void assistd_address_tell(struct assistd_package *package, u16 index);
/* After READY: all that is not well. */
void assistd_address_tell_all(struct assistd *assistd);

#endif
