/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What this release sends only because release 0.6 tests it.  0.6 takes a peer without these for
 * an older one, and refuses requests or falls back.  This file goes, with each use of its names,
 * when 0.6 is no longer supported.  The bits and field numbers then stay reserved.
 */
#ifndef TOCSIN_PREVIOUS_RELEASE_H
#define TOCSIN_PREVIOUS_RELEASE_H

/* SessionHello.features: all bits below 8 but FEATURE_QUIET. */
#define PREVIOUS_FEATURES		0xef

/* Heard.forgives and Wait.full_known of tocsin.proto. */
#define PREVIOUS_FORGIVES		true
#define PREVIOUS_FULL_KNOWN		true

/* Heard.switches. Without it, a coordinator of 0.6 gives up rule 32 for the two members. */
#define PREVIOUS_SWITCHES		(~0ULL)

/* The flags prepares, probes and inspects in a node's status for the package manager. */
#define PREVIOUS_STATUS_FLAG		true

/* assist_head.takes.  0.6 is the first release whose HELLO has all these bits. */
#define PREVIOUS_TAKES_HELLO		0xff
#define PREVIOUS_TAKES_READY		0xf6

/* Members that are true in cmcld's answer to a check of "reload". */
#define PREVIOUS_RELOAD_FLAGS		"reads_staged", "closes", "routes", "changes_safety"
/* A member that is null in cmcld's answer to "holds". */
#define PREVIOUS_HOLDS_BEHIND		"behind"

/* Members that are true in cmclconfd's answers about the platform, and to "probe". */
#define PREVIOUS_SMART_QUORUM		"smart_quorum"
#define PREVIOUS_ROUTES			"routes"

/* In the book of alerts: an empty object, and one with the member "*" once there are incidents. */
#define PREVIOUS_BOOK_TAKEOVERS		"takeovers"
#define PREVIOUS_BOOK_PLACES		"places"

#endif
