/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rules of the package manager that can be switched off by a build flag, so that
 * the simulator can show that it notices.  All false in a real build.
 */
#ifndef PKG_MUTANTS_H
#define PKG_MUTANTS_H

#ifdef MUTANT_PKG_NO_WAIT
#define mutant_pkg_no_wait		true	/* who is out of the view is dead */
#else
#define mutant_pkg_no_wait		false
#endif

#ifdef MUTANT_PKG_UNCOMMITTED
#define mutant_pkg_uncommitted		true	/* a coordinator starts what it proposed */
#else
#define mutant_pkg_uncommitted		false
#endif

#ifdef MUTANT_PKG_MOVE_AT_ONCE
#define mutant_pkg_move_at_once		true	/* starts before the other has halted */
#else
#define mutant_pkg_move_at_once		false
#endif

#ifdef MUTANT_PKG_RESET_LAST
#define mutant_pkg_reset_last		true	/* fail-fast resets whichever node it is */
#else
#define mutant_pkg_reset_last		false
#endif

#ifdef MUTANT_PKG_RESET_FOR_EVER
#define mutant_pkg_reset_for_ever	true	/* fail-fast resets as often as it likes */
#else
#define mutant_pkg_reset_for_ever	false
#endif

#ifdef MUTANT_PKG_START_EARLY
#define mutant_pkg_start_early		true	/* starts before what it needs runs */
#else
#define mutant_pkg_start_early		false
#endif

#ifdef MUTANT_PKG_HALT_EARLY
#define mutant_pkg_halt_early		true	/* halts before its successors */
#else
#define mutant_pkg_halt_early		false
#endif

#ifdef MUTANT_PKG_NO_CASCADE
#define mutant_pkg_no_cascade		true	/* runs on without what it needs */
#else
#define mutant_pkg_no_cascade		false
#endif

#ifdef MUTANT_PKG_ANY_LOCATION
#define mutant_pkg_any_location		true	/* different_node is any_node */
#else
#define mutant_pkg_any_location		false
#endif

#ifdef MUTANT_PKG_NO_EXCLUSION
#define mutant_pkg_no_exclusion		true	/* DOWN is ignored */
#else
#define mutant_pkg_no_exclusion		false
#endif

#ifdef MUTANT_PKG_HALTING_IS_DOWN
#define mutant_pkg_halting_is_down	true	/* DOWN is met before the halt ends */
#else
#define mutant_pkg_halting_is_down	false
#endif

#ifdef MUTANT_PKG_NO_CAPACITY
#define mutant_pkg_no_capacity		true	/* capacities are ignored */
#else
#define mutant_pkg_no_capacity		false
#endif

#ifdef MUTANT_PKG_NO_FORCE
#define mutant_pkg_no_force		true	/* nothing gives way to a priority */
#else
#define mutant_pkg_no_force		false
#endif

#ifdef MUTANT_PKG_ANY_SITE
#define mutant_pkg_any_site		true	/* site_preferred_manual leaves its site */
#else
#define mutant_pkg_any_site		false
#endif

#ifdef MUTANT_PKG_ORDER_LOST
#define mutant_pkg_order_lost		true	/* instances ignore cmhaltpkg */
#else
#define mutant_pkg_order_lost		false
#endif

#ifdef MUTANT_PKG_NEED_IGNORED
#define mutant_pkg_need_ignored		true	/* runs on without its subnet */
#else
#define mutant_pkg_need_ignored		false
#endif

#ifdef MUTANT_PKG_DRAG_NEVER
#define mutant_pkg_drag_never		true	/* takes no predecessor along */
#else
#define mutant_pkg_drag_never		false
#endif

#ifdef MUTANT_PKG_EQUAL_YIELDS
#define mutant_pkg_equal_yields		true	/* an equal priority gives way, too */
#else
#define mutant_pkg_equal_yields		false
#endif

#ifdef MUTANT_PKG_NO_FAILBACK
#define mutant_pkg_no_failback		true	/* failback_policy is ignored */
#else
#define mutant_pkg_no_failback		false
#endif

#ifdef MUTANT_PKG_HEIR_STARTS
#define mutant_pkg_heir_starts		true	/* starts when it is to prepare */
#else
#define mutant_pkg_heir_starts		false
#endif

#ifdef MUTANT_PKG_HEIR_KEEPS
#define mutant_pkg_heir_keeps		true	/* never ends a preparation */
#else
#define mutant_pkg_heir_keeps		false
#endif

#ifdef MUTANT_PKG_SITE_IGNORED
#define mutant_pkg_site_ignored		true	/* site_preferred goes by the list */
#else
#define mutant_pkg_site_ignored		false
#endif

#endif
