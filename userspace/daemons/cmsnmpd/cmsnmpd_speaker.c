// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd_speaker.h"

#include <stdlib.h>

struct snmpd_unsent {
	struct snmpd_unsent *next;
	u64 seen_ns;
	struct snmpd_trap trap;
};

struct keeping {
	struct snmpd_speaker *speaker;
	u64 now_ns;
};

static void keep(void *arg, const struct snmpd_trap *trap)
{
	const struct keeping *keeping = arg;
	struct snmpd_speaker *speaker = keeping->speaker;
	struct snmpd_unsent *unsent = *trap->package ? malloc(sizeof(*unsent)) : NULL;

	if (!unsent)
		return;
	*unsent = (struct snmpd_unsent){ .seen_ns = keeping->now_ns, .trap = *trap };
	if (speaker->first)
		speaker->last->next = unsent;
	else
		speaker->first = unsent;
	speaker->last = unsent;
}

static void first_drop(struct snmpd_speaker *speaker)
{
	struct snmpd_unsent *first = speaker->first;

	speaker->first = first->next;
	free(first);
}

void snmpd_speaker_changes(struct snmpd_speaker *speaker, const json_t *old, const json_t *new,
			   u64 now_ns, snmpd_tell *tell, void *arg)
{
	while (speaker->first && speaker->first->seen_ns + SNMPD_HANDOVER_NS < now_ns)
		first_drop(speaker);
	if (!snmpd_state_speaks(new)) {
		snmpd_changes(old, new, keep, &(struct keeping){ speaker, now_ns });
		return;
	}
	for (; speaker->first; first_drop(speaker))
		tell(arg, &speaker->first->trap);
	snmpd_changes(old, new, tell, arg);
}
