/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What has happened between two states of the cluster. No I/O, no clock. */
#ifndef CMSNMPD_TRAP_H
#define CMSNMPD_TRAP_H

#include "cmsnmpd_state.h"

#define SNMPD_NAME_MAX	64
#define SNMPD_WHY_MAX	256

/* Up to SNMPD_HP_TRAPS the numbers are those of HP's cluster MIB. */
enum snmpd_event {
	SNMPD_SUBAGENT_UP = 1,
	SNMPD_RECONFIG,
	SNMPD_CLUSTER_UP,
	SNMPD_CLUSTER_DOWN,
	SNMPD_CONFIG_CHANGE,
	SNMPD_PKG_START,
	SNMPD_PKG_UP,
	SNMPD_PKG_HALT,
	SNMPD_PKG_DOWN,
	SNMPD_SVC_DOWN,
	SNMPD_PKG_FLAGS,
	SNMPD_IP_UP,
	SNMPD_IP_DOWN,
	SNMPD_LOCAL_SWITCH,		/* to a standby interface, or back */
	SNMPD_SUBNET_UP,
	SNMPD_SUBNET_DOWN,
	SNMPD_NODE_UP,
	SNMPD_NODE_HALTED,
	SNMPD_NODE_FAILED,
	SNMPD_HP_TRAPS = SNMPD_NODE_FAILED,
	SNMPD_QUORUM_UP,		/* of the project's own MIB: 1, 2 */
	SNMPD_QUORUM_DOWN,
};

/**
 * struct snmpd_trap - one event; what does not belong to it is ""
 * @object: service, address, subnet or quorum server
 * @from, @to: its state before and now
 * @number: of this agent's traps since its start, from 1
 * @real_ms: when it was seen, of the wall clock
 */
struct snmpd_trap {
	enum snmpd_event event;
	char cluster[SNMPD_NAME_MAX];
	char node[SNMPD_NAME_MAX];
	char package[SNMPD_NAME_MAX];
	char object[SNMPD_NAME_MAX];
	char from[SNMPD_NAME_MAX];
	char to[SNMPD_NAME_MAX];
	char why[SNMPD_WHY_MAX];
	char reporter[SNMPD_NAME_MAX];
	u32 number;
	u64 real_ms;
};

/* Takes @trap without number and time. */
typedef void snmpd_tell(void *arg, const struct snmpd_trap *trap);

/* Cut to fit, between two characters. */
void snmpd_trap_text(char *out, size_t size, const char *text);

/* A trap of this cluster from this node, for the other fields to be set. */
struct snmpd_trap snmpd_trap_new(const json_t *state, enum snmpd_event event);

/**
 * snmpd_changes - tell what has happened, in the order in which it makes sense
 * What is seen for the first time is told of only where it is known what was before.
 */
void snmpd_changes(const json_t *old, const json_t *new, snmpd_tell *tell, void *arg);

/* ---- cmsnmpd_trap_package.c ---- */

struct snmpd_teller {
	const json_t *state;
	snmpd_tell *tell;
	void *arg;
};

/* The same of one package. */
void snmpd_changes_package(const struct snmpd_teller *teller, const json_t *old,
			   const json_t *new);

#endif
