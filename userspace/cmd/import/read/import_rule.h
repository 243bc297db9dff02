/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_RULE_H
#define TOCSIN_IMPORT_RULE_H

#include "import_pass.h"

/* Sets of nodes have a bit for each. false: the configuration does not fix it. */
u64 import_node_bits(const struct import *im, const char *uname);
bool import_rule_nodes(struct import *im, const struct element *rule, u64 *nodes);
/* Sets the entries of @score for @nodes to their values of @attribute. */
bool import_rule_scores(struct import *im, const char *attribute, u64 nodes, int *score);

#endif
