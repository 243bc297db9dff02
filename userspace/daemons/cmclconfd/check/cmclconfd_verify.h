/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does a configuration fit this node? */
#ifndef CMCLCONFD_VERIFY_H
#define CMCLCONFD_VERIFY_H

#include "cmclconfd_scope.h"

#include <stdarg.h>

/* Parts of the checks of a package. All but the first may take minutes, and need a thread. */
enum clconfd_part {
	CLCONFD_PROGRAMS	= 0x01,	/* the files of scripts, commands and modules */
	CLCONFD_DISKS		= 0x02,	/* devices, groups, directories, tools and reservations */
	CLCONFD_DISK_ADVICE	= 0x04,	/* with DISKS: costly scans that find only warnings */
	CLCONFD_SERVICES	= 0x08,	/* units */
	CLCONFD_SCRIPTS		= 0x10,	/* with SERVICES: scripts and agents are called */
	CLCONFD_FRESH		= 0x20,	/* with SERVICES: no kept verdict is used */
	CLCONFD_ALL		= 0xff,
};

/**
 * struct clconfd_check - the question whether packages could start on this node
 * @only: the package; NULL: all of @scope that list this node
 * @parts: enum clconfd_part, or-ed
 * @faults: gets {severity: "error"|"warning", text}; an error means no.  A warning with
 *	no_takeover allows a move, but no start after a crash.  For one with hazard, see
 *	cmclconfd_hazard.h.  The severity "account" is no fault: its text is a user or group of the
 *	package, with an id.
 * @programs: if not NULL, CLCONFD_PROGRAMS only adds the paths to it, and opens none
 */
struct clconfd_check {
	const struct clconfd *daemon;
	const struct conf *conf;
	const struct conf_package *only;
	const struct clconfd_scope *scope;
	unsigned int parts;
	json_t *faults, *programs;
};

/* The one list of checks, for cmcheckconf, cmmovepkg and the standby check. */
void clconfd_check_packages(const struct clconfd_check *check);

/* The package to check after @package, or with NULL the first. Return: NULL at the end. */
const struct conf_package *clconfd_check_next(const struct clconfd_check *check,
					      const struct conf_package *package);

/* Checks this node's interfaces, space, monitors, tapes and packages. Return: new faults. */
json_t *clconfd_verify(const struct clconfd *daemon, const struct conf *conf,
		       const struct clconfd_scope *scope, unsigned int parts);

/* "verify-package" {package | packages} -> {faults, checked?}: of installed packages, here. */
void clconfd_target(struct ipc_request *request, json_t *args, void *arg);

/* The two halves of CLCONFD_DISKS. The second asks cmlvmd about reservations and multipath. */
void clconfd_storage(const struct clconfd_check *asked);
void clconfd_reserve(const struct clconfd_check *asked);
/* Return: a new object with the fields "reservations" and "confirmed" of "production". */
json_t *clconfd_reservations(const struct clconfd *daemon, const struct conf *conf);

/* CLCONFD_SERVICES: the units of a package, and with CLCONFD_SCRIPTS its OCF agents.
 * @depends: other packages run before it starts
 * @accounts: note their users and groups
 * @failover: it may run on only one node at a time */
struct assist_package;
void clconfd_services(const struct assist_package *package, unsigned int parts, bool depends,
		      bool accounts, bool failover, json_t *faults);

/* What a member has only while it runs: the daemons and subnets that a package's steps need. */
void clconfd_member(const struct clconfd *daemon, const struct assist_package *package,
		    unsigned int parts, json_t *faults);

/* Adds to @faults the units that two packages would start. */
void clconfd_shared_units(const struct conf *conf, const struct clconfd_scope *scope,
			  json_t *faults);

/*
 * Adds to @faults the agents that have the same unique parameters in two packages.
 * @returning: @conf was installed before, so these faults are warnings
 */
void clconfd_twins(const struct clconfd *daemon, const struct conf *conf,
		   const struct clconfd_scope *scope, bool returning, json_t *faults);

/* One more fault, severity "error" or "warning". */
void clconfd_fault_add(json_t *faults, const char *severity, const char *format, va_list args);

/* Is the node in the package's list? */
bool clconfd_runs_on(const struct conf_package *package, const struct conf_node *node);

/* The first @faults of each severity and how many more there are: what the answer of
 * all nodes together has room for. Takes @faults over. */
json_t *clconfd_verify_told(json_t *faults);

#endif
