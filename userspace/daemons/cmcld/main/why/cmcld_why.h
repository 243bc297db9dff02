/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a package is as it is, in a sentence for people: journal and cmviewcl. */
#ifndef CMCLD_WHY_H
#define CMCLD_WHY_H

#include <conf/conf.h>
#include <pkg/pkg.h>

#define CMCLD_WHY_MAX	400

/**
 * struct cmcld_why_facts - what a sentence says, for programs
 * @reset: the node that was reset on purpose, or NULL; @stalled: because a halt hung on storage
 * @limit: the package was disabled by its fail_fast_limit
 * @service: the service that has failed, or NULL
 * @cause_bytes: where the news of a retry begins; 0: there is none
 */
struct cmcld_why_facts {
	const char *reset, *service;
	bool stalled, limit;
	size_t cause_bytes;
};

/**
 * cmcld_why_print - the field "why" of the status; a text that does not fit is cut
 * @package: index in @conf
 */
struct cmcld_why_facts cmcld_why_print(const struct conf *conf, u16 package,
				       const struct pkg_status *status, char text[CMCLD_WHY_MAX]);

/* Only what went wrong, not what came of it. */
void cmcld_why_fault(const struct conf *conf, u16 package, const struct pkg_status *status,
		     char text[CMCLD_WHY_MAX]);

/* The package for whose sake, or for want of which, it was halted; or NULL. */
const char *cmcld_why_cause(const struct conf *conf, const struct pkg_status *status);

/* "it needs db to run on the same node" */
void cmcld_why_obstacle(const struct conf *conf, u16 package, const struct pkg_obstacle *obstacle,
			char text[CMCLD_WHY_MAX]);

/* The errno that goes with it. */
int cmcld_why_code(enum pkg_result result);

/* What a PKG_RESULT other than PKG_DONE says to who asked, and what to do. */
void cmcld_why_result(const struct conf *conf, const struct pkg_action *action,
		      char text[CMCLD_WHY_MAX]);

/* The command that stops what was found active outside the cluster. */
void cmcld_why_stop_command(const struct conf *conf, u16 package, char text[CMCLD_WHY_MAX]);

#endif
