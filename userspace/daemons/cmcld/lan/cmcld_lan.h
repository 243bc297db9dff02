/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The network manager's thread: it runs this node's half of pure/lan against the kernel.
 * It may block; the real-time thread sends it plans and gets states, and never waits.
 */
#ifndef CMCLD_LAN_H
#define CMCLD_LAN_H

#include "cmcld_lan_reach.h"

struct cmcld_lan;

/* Comes with each change and each tick. @order: of the plan that is carried out. */
struct cmcld_lan_news {
	struct lan_state state;
	u64 checked_ns;
	u32 order;
	enum cmcld_reach reach;
};

/* Return: 0 or -errno. */
int cmcld_lan_start(const struct lan_plan *plan, struct cmcld_lan **out);
/* Addresses stay where they are; the next start finds them. */
void cmcld_lan_stop(struct cmcld_lan *lan);

/* Return: false: the thread is behind; try again after its next news. */
bool cmcld_lan_plan(struct cmcld_lan *lan, const struct lan_plan *plan);
/* Readable when there may be news. */
int cmcld_lan_fd(const struct cmcld_lan *lan);
/* The oldest news; false: there is none. */
bool cmcld_lan_news(struct cmcld_lan *lan, struct cmcld_lan_news *news);

#endif
