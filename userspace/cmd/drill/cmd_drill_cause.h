/* SPDX-License-Identifier: GPL-2.0-or-later */
/* From evidence to the cause and the remedy of a failed step. No I/O. */
#ifndef TOCSIN_CMD_DRILL_CAUSE_H
#define TOCSIN_CMD_DRILL_CAUSE_H

#include "cmd_drill_text.h"

/**
 * struct drill_case - all but @step are facts, and may be NULL
 * @node: where the step has failed; @model: where the package works, or NULL
 * @needs: what the package is known to use
 * @seen: the output and the network of @node during the step
 * @bad, @good: the answers of @node and @model to "compare"
 */
struct drill_case {
	json_t *step;
	const char *package, *node, *model;
	json_t *needs, *seen, *bad, *good;
};

/* Removes the lines from @seen that the package also prints where it works. */
void drill_usual_drop(json_t *seen, const json_t *usual);
/* Adds the files and libraries that the lines name to @c->needs. */
void drill_suspects_add(struct drill_case *c);
/* Sets cause, remedy, evidence and perhaps command and ruled_out in @c->step. */
void drill_cause_find(const struct drill_case *c);

#endif
