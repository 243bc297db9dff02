/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Can the cluster spare a node? The coordinator asks before each voluntary reset or withdrawal
 * (resets.rst, When the cluster can spare a node). The quorum is a separate question: pkg_roll.h.
 */
#ifndef PKG_SPARE_H
#define PKG_SPARE_H

#include <pkg/base/pkg_record.h>

enum pkg_spare_cause {
	PKG_SPARE_FAIL_FAST,
	PKG_SPARE_STALL,	/* a halt hangs on storage */
	PKG_SPARE_RECOVERY,	/* a halt has failed under recovery_policy automatic */
	PKG_SPARE_OWN_DISK,	/* members cannot write their votes */
};

enum pkg_spare {
	PKG_SPARED,
	PKG_SPARE_USELESS,	/* the package that wants the reset would run nowhere afterwards */
	PKG_SPARE_NEEDED,	/* another package would run nowhere, or no other member is able */
	PKG_SPARE_RETURNED,	/* another package has come back from an evacuation */
};

/**
 * struct pkg_spare_trial - how the plan that is being made differs from the real one
 * @node: it has been reset, and its packages move even if their AUTO_RUN is disabled; 0: none
 * @subject: the record of a package for whose move the node would be reset; it moves in any case
 * @maintenance: packages in maintenance mode move, too
 * @voteless: the members that cannot write have left
 */
struct pkg_spare_trial {
	u16 node;
	const struct pkg_record *subject;
	bool maintenance, voteless;
};

/**
 * pkg_spare_check - compare the plans with and without the node
 * @slot: the package whose owner is in question. PKG_NOBODY with PKG_SPARE_OWN_DISK, which is about
 *	all members that cannot write.
 * @blocker: set to the slot plus 1 of the package that keeps the node. It may be NULL, except with
 *	PKG_SPARE_RECOVERY.
 *
 * It makes up to three plans, so do not call it at each event.
 */
enum pkg_spare pkg_spare_check(struct pkg *pkg, enum pkg_spare_cause cause, u16 slot, u16 *blocker);

#endif
