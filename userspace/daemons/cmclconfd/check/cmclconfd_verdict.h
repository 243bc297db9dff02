/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The last verdict of "cmservice --validate" on each service_unit, which costs systemd far more
 * than the other checks cost this daemon. A good verdict holds until the service's definition or
 * one of the verdict's source files changes. Any thread may ask.
 */
#ifndef CMCLCONFD_VERDICT_H
#define CMCLCONFD_VERDICT_H

#include "cmclconfd.h"

/* The first word of a line of the output that names a source file. */
#define CLCONFD_VERDICT_SOURCE	"source"

/* A question about @unit: the environment of cmservice, and when it was asked. */
struct clconfd_question {
	const char *unit;
	u64 digest, asked_ns;
};

struct clconfd_question clconfd_verdict_question(const char *unit, char *const *environment);

/* Return: a copy of the output if it still holds, or NULL. The caller frees it. */
char *clconfd_verdict_recall(const struct clconfd_question *question);

/* @output: NULL if cmservice has failed */
void clconfd_verdict_keep(const struct clconfd_question *question, const char *output);

/* Drops all verdicts, and so those of deleted packages. */
void clconfd_verdicts_forget(void);

#endif
