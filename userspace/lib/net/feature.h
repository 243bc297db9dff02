/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Features that a cmcld announces in the hello of its sessions.  A request that needs a feature
 * on all members is refused while one of them lacks it.  A bit is never reused.
 */
#ifndef TOCSIN_FEATURE_H
#define TOCSIN_FEATURE_H

enum feature {
	FEATURE_MAINTENANCE	= 1 << 0,	/* maintenance mode, partial starts, detach */
	FEATURE_KEPT		= 1 << 1,	/* maintenance mode is saved on disk */
	FEATURE_DEVICES		= 1 << 2,	/* takes over reservations of NVMe and of fs_name */
	FEATURE_MOVE		= 1 << 3,	/* a move takes dependents along, and goes back */
	FEATURE_QUIET		= 1 << 4,	/* offers rare pings on this connection */
	FEATURE_ROLL		= 1 << 5,	/* answers the roll call before a reset */
	FEATURE_RESTART		= 1 << 6,	/* restarts a package where it runs */
	FEATURE_STANDBY		= 1 << 7,	/* standby; halts and bars are saved on disk */
	FEATURE_REDACT		= 1 << 8,	/* shows output only to administrators */
};

#define FEATURES_OWN	(FEATURE_MAINTENANCE | FEATURE_KEPT | FEATURE_DEVICES | FEATURE_MOVE | \
			 FEATURE_ROLL | FEATURE_RESTART | FEATURE_STANDBY | FEATURE_REDACT)

#endif
