/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_TELL_H
#define CMSRVASSISTD_TELL_H

#include "cmsrvassistd.h"

/* What has become of an address, to cmcld and the journal. */
void assistd_address_tell(struct assistd_package *package, u16 index);
/* The same, but it is left to cmsrvassistd_watch.c to find that an address is missing. */
void assistd_address_tell_if_present(struct assistd_package *package, u16 index);
/* An address that has been removed is not closed any more, nor the wrong source. */
void assistd_address_tell_removal(struct assistd_package *package, u16 index);
/* After READY: all that is not well. */
void assistd_address_tell_all(struct assistd *assistd);

#endif
