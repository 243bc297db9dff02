/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Fence devices: they switch a machine off and on, slowly, not at all, or after their timeout. */
#ifndef TOCSIN_SIM_POWER_H
#define TOCSIN_SIM_POWER_H

#include <stdio.h>

#include <member/member.h>

#include "sim_net.h"
#include "sim_rng.h"

struct sim_params;
struct sim_world;

/**
 * struct sim_power_params
 * @exists: each node has a device
 * @percent_min, @percent_max: from a request to its answer, in percent of the timeout
 * @fail_ppm: chance that a request fails; @late_ppm: that it switches off after that all the same
 * @behind: a node reaches them only while its port is up; an agent keeps trying for some timeouts
 * @shared: they admit one login at a time
 * @soft: "off" begins a shutdown, and cuts the power much later than at the drill
 * @unstoppable: bit mask of nodes that count as acting until their power is off
 * @lies: the devices call a frozen machine "off", and leave it alone
 */
struct sim_power_params {
	bool exists;
	enum member_fencing fencing;
	u32 percent_min, percent_max;
	u32 fail_ppm, late_ppm;
	bool behind, shared, soft;
	u32 unstoppable;
	bool lies;
};

/**
 * struct sim_power
 * @tie_loser, @lost_ns: by node, the incarnation that a tie has switched off, and when
 * @struck: bit mask of the nodes that a device has switched off
 * @stopping: bit mask of the nodes that a soft device has told to shut down
 * @stopped_ns: when the last of those shutdowns ends
 * @dark_ns: until then no device can be reached; @login_ns: until then a shared one is in use
 * @striking: a scenario's; it is called just before a running machine is switched off
 */
struct sim_power {
	struct sim_rng rng;
	u64 tie_loser[SIM_ENDS_MAX], lost_ns[SIM_ENDS_MAX];
	u32 requests, ties;
	u32 struck, stopping;
	u64 stopped_ns;
	u64 dark_ns, login_ns;
	void (*striking)(struct sim_world *world, u32 node);
};

/* A fifth of the random worlds get devices. */
void sim_power_draw(struct sim_params *params);
void sim_power_print(const struct sim_power_params *power, FILE *out);
/* Must the loss of one node be survived thanks to the devices, or to an administrator? */
bool sim_power_breaks_ties(const struct sim_params *params);
/* By how much working devices may lengthen a takeover. */
u64 sim_power_delay_ns(const struct sim_params *params);

/* cmcld has started, and checks its partners' devices from now on. */
void sim_power_start(struct sim_world *world, u32 node);
void sim_power_request(struct sim_world *world, u32 node, const struct member_request *request);
/* An administrator tells @node that the node @target is off. */
void sim_power_vouch(struct sim_world *world, u32 node, u32 target);

/* Will this incarnation never run again? */
bool sim_power_has_ended(const struct sim_world *world, const struct core_member *member);
void sim_power_check_view(struct sim_world *world, const struct core_view *view);
void sim_power_check_safe(struct sim_world *world, const struct core_member *member);

#endif
