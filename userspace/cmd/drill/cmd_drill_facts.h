/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls scripts/drill-node. Its arguments and its output are facts (cmd_drill_text.h). */
#ifndef TOCSIN_CMD_DRILL_FACTS_H
#define TOCSIN_CMD_DRILL_FACTS_H

#include "cmd_drill.h"
#include "cmd_remote_run.h"

/* Adds what the configuration says of a package; with @service, only of that service. */
void drill_facts_configured(const struct drill *drill, json_t *facts, const char *package,
			    const char *service);
/* Return: new facts of all packages that a move interrupts, with their profile. */
json_t *drill_facts_all(const struct drill *drill);

/* Return: the new facts of that node; NULL: see @drill->error. */
json_t *drill_facts_ask(struct drill *drill, const char *node, const char *verb, json_t *facts);
/* Gives the output to @run, whose argv is not used. Any thread may call it. As remote_run(). */
int drill_facts_follow(struct remote_node *node, const char *verb, json_t *facts,
		       const struct remote_run *run);
/* A request without an answer, for a node that will not live to give one. */
void drill_facts_send(struct drill *drill, const char *node, const char *verb, json_t *facts);

#endif
