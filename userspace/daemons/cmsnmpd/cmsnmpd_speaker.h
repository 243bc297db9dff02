/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Only the coordinator's node sends the cluster's traps. It may leave or fail before it has seen
 * the last changes of packages, so its successor begins with those of the last seconds.
 */
#ifndef CMSNMPD_SPEAKER_H
#define CMSNMPD_SPEAKER_H

#include "cmsnmpd_trap.h"

#define SNMPD_HANDOVER_NS	(5 * BASE_NS_PER_S)

/* All zero at first. @first, @last: the traps of packages that were left to another node */
struct snmpd_speaker {
	struct snmpd_unsent *first, *last;
};

/* As snmpd_changes(), if this node is the one that speaks. */
void snmpd_speaker_changes(struct snmpd_speaker *speaker, const json_t *old, const json_t *new,
			   u64 now_ns, snmpd_tell *tell, void *arg);

#endif
