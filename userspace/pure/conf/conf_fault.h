/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Faults of a configuration: where, what, and the next step. */
#ifndef TOCSIN_CONF_FAULT_H
#define TOCSIN_CONF_FAULT_H

#include "core_limits.h"

/* Where something was written; line 0: not from a file of this run. */
struct conf_place {
	u32 line;
	u16 column;
	u16 file;		/* index into conf_report.file */
};

#define CONF_ERRORS_MAX		64

enum conf_severity {
	CONF_WARNING,
	CONF_ERROR,
};

/**
 * struct conf_error - one fault; every text is complete and printable
 * @what: keyword or object at fault
 * @found: what stands there
 * @allowed: what may stand there, or why it is wrong
 * @remedy: the next step; may be empty
 * @more: further lines of which the same is to be said
 */
struct conf_error {
	enum conf_severity severity;
	struct conf_place place;
	u32 more;
	char what[64];
	char found[160];
	char allowed[200];
	char remedy[200];
};

/**
 * struct conf_report - all faults of a run
 * @file: names for conf_place.file, given by the caller; may be NULL
 * @count: of @error, which holds the errors and then the warnings, in the order of
 *	the files; what is beyond CONF_ERRORS_MAX is counted only
 * @errors, @warnings: all of them; they stay at their largest value
 */
struct conf_report {
	const char *const *file;
	u16 count;
	u32 errors;
	u32 warnings;
	struct conf_error error[CONF_ERRORS_MAX];
};

/* Faults of a severity that were counted, but are not in the list. */
u32 conf_report_unlisted(const struct conf_report *report, enum conf_severity severity);

#endif
