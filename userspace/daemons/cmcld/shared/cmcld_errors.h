/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The last error of each package on each node, as that node's cmsrvassistd has picked it.  A member
 * knows those that were sent while it was one.  If room is short, the oldest is dropped.
 */
#ifndef CMCLD_ERRORS_H
#define CMCLD_ERRORS_H

#include <assist/assist.h>
#include <conf/conf.h>
#include <pkg/pkg.h>

#define CMCLD_ERRORS_MAX	64

/*
 * @next_run: the first later run that has begun on that node; 0: none
 * @awaited: this is no error, but says how the probe fails that a start waits for
 */
struct cmcld_error {
	char package[CONF_NAME_MAX + 1];
	u16 node;
	u32 run, next_run;
	bool awaited;
	char text[ASSIST_OUTPUT_MAX];
};

/* The oldest first. */
struct cmcld_errors {
	u16 count;
	struct cmcld_error entry[CMCLD_ERRORS_MAX];
};

/* An empty @text only removes the earlier error. */
void cmcld_errors_set(struct cmcld_errors *errors, const char *package, u16 node, u32 run,
		      const char *text);
/* The same for the probe that the start waits for.  It never displaces an error. */
void cmcld_errors_await(struct cmcld_errors *errors, const char *package, u16 node, u32 run,
			const char *text);
/* After each change of the status of a package or an instance. */
void cmcld_errors_follow(struct cmcld_errors *errors, const char *package,
			 const struct pkg_status *status);
/* Drops those of packages that @conf does not have. */
void cmcld_errors_prune(struct cmcld_errors *errors, const struct conf *conf);

/* The error of the failure that @status is about; or NULL. */
const struct cmcld_error *cmcld_errors_current(const struct cmcld_errors *errors,
					       const char *package,
					       const struct pkg_status *status);
/* How the probe fails that the start in @status waits for; or NULL. */
const char *cmcld_errors_awaited(const struct cmcld_errors *errors, const char *package,
				 const struct pkg_status *status);
/*
 * The error of the last run on @node, if that has disabled switching there; or NULL.  Also NULL
 * while the package runs, if another node has since overcome the same error.
 */
const struct cmcld_error *cmcld_errors_on(const struct cmcld_errors *errors, const char *package,
					  const struct pkg_status *status, u16 node);

#endif
