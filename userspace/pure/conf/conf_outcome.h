/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a node does with a staged generation that nobody has ended (membership.rst, rule 28). */
#ifndef TOCSIN_CONF_OUTCOME_H
#define TOCSIN_CONF_OUTCOME_H

#include "conf.h"

/* What another node says about the change. */
enum conf_answer {
	CONF_ANSWER_SILENT,
	CONF_ANSWER_NONE,	/* neither staged nor installed, and never will be staged */
	CONF_ANSWER_STAGED,
	CONF_ANSWER_ACTIVE,	/* the node leads or completes the change right now */
	CONF_ANSWER_COMMITTED,
	CONF_ANSWER_SUPERSEDED,	/* another configuration of this generation, or a later one */
};

enum conf_outcome {
	CONF_OUTCOME_WAIT,
	CONF_OUTCOME_INSTALL,
	CONF_OUTCOME_DROP,
	CONF_OUTCOME_COMPLETE,	/* try to become a deputy, and to commit with the members */
};

/**
 * struct conf_roles - sets of nodes; bit i stands for answer i
 * @leader: has begun the change
 * @deputies: may commit in the leader's place
 * @optional: the leader may have committed without these nodes
 */
struct conf_roles {
	u64 leader, deputies, optional;
};

/* @answer: of all nodes, the asking one included */
enum conf_outcome conf_outcome_decide(const struct conf_roles *roles,
				      const enum conf_answer *answer, unsigned int count);

#endif
