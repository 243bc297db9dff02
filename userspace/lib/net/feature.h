/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Features that a cmcld announces in the hello of its sessions.  cmcld_nodes_has() tells whether a
 * peer has one.  A bit is never reused: the others below 8 are in previous_release.h.
 */
#ifndef TOCSIN_FEATURE_H
#define TOCSIN_FEATURE_H

#include <bytes/previous_release.h>

enum feature {
	FEATURE_QUIET		= 1 << 4,	/* offers rare pings on this connection */
	FEATURE_REDACT		= 1 << 8,	/* shows output only to administrators */
};

#define FEATURES_OWN	(PREVIOUS_FEATURES | FEATURE_REDACT)

#endif
