/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls scripts/drill-node. Its arguments and its output are facts (cmd_drill_text.h). */
#ifndef TOCSIN_CMD_DRILL_FACTS_H
#define TOCSIN_CMD_DRILL_FACTS_H

#include "cmd_drill.h"

/* Adds what the configuration says of a package; with @service, only of that service. */
void drill_facts_configured(const struct drill *drill, json_t *facts, const char *package,
			    const char *service);
/* Return: new facts of all packages that a move interrupts, with their profile. */
json_t *drill_facts_all(const struct drill *drill);

/* Return: the new facts of that node; NULL: see @drill->error. */
json_t *drill_facts_ask(struct drill *drill, const char *node, const char *verb, json_t *facts);
/* The same without waiting, for a node that will not live to answer. */
void drill_facts_send(struct drill *drill, const char *node, const char *verb, json_t *facts);

#endif
