/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a package last changed, for programs. */
#ifndef TOCSIN_PKG_CAUSE_H
#define TOCSIN_PKG_CAUSE_H

#include "pkg_types.h"

/* In a record: the package or instance was added to a running cluster. */
#define PKG_WHY_ADDED	PKG_WHY_NONE

/*
 * pkg_fact.ran_ms has room for 49 days. A longer time is stored as PKG_RAN_HOURS plus its hours.
 * Earlier releases store PKG_RAN_LONG for each such time.
 */
#define PKG_RAN_HOURS	0xfff00000U
#define PKG_RAN_LONG	(PKG_RAN_UNKNOWN - 1)

/* The field "cause" of the status. Unlike pkg_reason_name() it is never reworded. */
const char *pkg_reason_id(enum pkg_reason reason);

#endif
