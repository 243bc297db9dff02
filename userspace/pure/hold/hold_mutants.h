/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rules of exclusive holds that can be switched off by a build flag, so that the
 * simulator can show that it notices.  All false in a real build.
 */
#ifndef HOLD_MUTANTS_H
#define HOLD_MUTANTS_H

#ifdef MUTANT_HOLD_NO_WAIT
#define mutant_hold_no_wait		true	/* who is out of the view is dead */
#else
#define mutant_hold_no_wait		false
#endif

#ifdef MUTANT_HOLD_ANY_RELEASE
#define mutant_hold_any_release		true	/* a late release ends a newer hold */
#else
#define mutant_hold_any_release		false
#endif

#ifdef MUTANT_HOLD_UNCOMMITTED
#define mutant_hold_uncommitted		true	/* a coordinator has what it proposed */
#else
#define mutant_hold_uncommitted		false
#endif

#endif
