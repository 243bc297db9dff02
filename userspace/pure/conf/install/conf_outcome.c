// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_outcome.h>

enum conf_outcome conf_outcome_decide(const struct conf_roles *roles,
				      const enum conf_answer *answer, unsigned int count)
{
	u64 said[CONF_ANSWER_SUPERSEDED + 1] = { 0 };
	bool given_up;

	for (unsigned int i = 0; i < count; i++)
		said[answer[i]] |= 1ULL << i;
	if (said[CONF_ANSWER_COMMITTED])
		return CONF_OUTCOME_INSTALL;
	if (said[CONF_ANSWER_SUPERSEDED])
		return CONF_OUTCOME_DROP;
	if (said[CONF_ANSWER_ACTIVE] & (roles->leader | roles->deputies))
		return CONF_OUTCOME_WAIT;
	given_up = roles->leader & ~said[CONF_ANSWER_SILENT] ||
		   said[CONF_ANSWER_NONE] & ~roles->optional;
	if (given_up && !(roles->deputies & said[CONF_ANSWER_SILENT]))
		return CONF_OUTCOME_DROP;
	return CONF_OUTCOME_COMPLETE;
}
