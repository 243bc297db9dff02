/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmservice keeps for the OCF agents of a node, below /run/tocsin. */
#ifndef ASSIST_AGENTS_H
#define ASSIST_AGENTS_H

#define ASSIST_AGENTS		"agents"
/* The file PACKAGE:SERVICE:PHASE has the last unsupported call of a Pacemaker tool. */
#define ASSIST_AGENTS_CALLS	ASSIST_AGENTS "/unsupported"
#define ASSIST_AGENTS_CALL_MAX	240

#endif
