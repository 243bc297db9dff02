/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which flags of struct pkg_record may be combined. The simulator checks each proposal. */
#ifndef PKG_FLAGS_H
#define PKG_FLAGS_H

#include "pkg_record.h"

/* Return: the name of a flag that breaks its row of the table; NULL if none does. */
const char *pkg_flags_fault(const struct pkg_record *record);

/* The same for a PKG_PROPOSE. Return: NULL also if it has no package's record. */
const char *pkg_flags_proposal_fault(const struct pkg_action *action);

#endif
