/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Questions to a container engine or to systemctl. */
#ifndef CMSERVICE_ASK_H
#define CMSERVICE_ASK_H

#include <base/base.h>
#include <base/child.h>

#include <stdlib.h>

#define ASK_NS		(25 * BASE_NS_PER_S)
#define ASK_OUTPUT_MAX	(1 << 20)

#define ARGV(...)	((const char *const[]){ __VA_ARGS__, NULL })

/* Return: the program's output, which the caller frees; NULL if it fails. */
static inline char *output_of(const char *const *argv)
{
	struct child_run run = { .timeout_ns = ASK_NS, .output_max = ASK_OUTPUT_MAX };

	if (!child_exec(&run, argv, NULL))
		return run.output ?: strdup("");
	free(run.output);
	return NULL;
}

#endif
