/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Can this node reach the packages' clients? It finds out while a tie may be near (rule 19). It
 * polls the POLLING_TARGETs of the packages' subnets, or else the gateway. It misses a fault that
 * begins after the polls, and any fault if MEMBER_TIMEOUT is below seven heartbeat intervals. The
 * result of the node that asks for the vote stands for its half.
 */
#ifndef CMCLD_LAN_REACH_H
#define CMCLD_LAN_REACH_H

#include "cmcld_lan_link.h"

enum cmcld_reach {
	CMCLD_REACH_ASSUMED,	/* a target answers, or nothing is known */
	CMCLD_REACH_NO_LINK,
	CMCLD_REACH_NO_ROUTE,
	CMCLD_REACH_NO_ANSWER,
};

/* @fd: the socket for its answers; @neighbour: it is not polled by echo */
struct cmcld_lan_target {
	struct conf_address address;
	u8 interface;
	int fd;
	bool neighbour;
};

/* All zero at first. @due_ns: of the next round of polls; 0: the plan asks for none. */
struct cmcld_lan_reach {
	enum cmcld_reach found;
	u64 due_ns;
	u32 rounds, misses;
	u16 count;
	struct cmcld_lan_target target[CONF_SUBNETS_MAX];
};

/* Begins, continues or ends the polls, as the plan of @node says. @link: by interface. */
void cmcld_lan_reach_check(struct cmcld_lan_reach *reach, const struct lan_node *node,
			   const struct cmcld_lan_link *link, const struct lan_state *state);
void cmcld_lan_reach_exit(struct cmcld_lan_reach *reach);

#endif
