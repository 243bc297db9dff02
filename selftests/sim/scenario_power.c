// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of two members that break their tie by power (membership.rst, rule 32). */
#include "scenario.h"

enum { BUSY, IDLE, STARTS, EPOCH };
enum { STAGE_END = 10, STAGE_HEAL, STAGE_WORD, STAGE_ON };

#define PAIR		(SCENARIO_POWER)
#define ISOLATED_PAIR	(SCENARIO_POWER | SCENARIO_ISOLATION)

static u32 *roles(struct sim_world *world)
{
	u32 *flag = story(world)->flag;

	flag[BUSY] = story_owner(world);
	flag[IDLE] = !flag[BUSY];
	flag[STARTS] = world->check.takeovers;
	flag[EPOCH] = check_newest(world)->epoch;
	return flag;
}

static void after(struct sim_world *world, u32 timeouts, u32 stage)
{
	story_later(world, timeouts * world->params.timeout_ns, stage);
}

/* In the calm part the devices tell the truth, and a node that is reset boots again. */
static void ends(struct sim_world *world)
{
	world->params.power.lies = false;
	world->params.reboot = true;
	world->check.healthy = 0;
}

static void undisturbed_then(struct sim_world *world, u32 stage)
{
	u32 *flag = story(world)->flag;

	story_expect(world, story_owner(world) == flag[BUSY] &&
		     world->check.takeovers == flag[STARTS] && !world->check.openings &&
		     check_can_act(world, flag[BUSY]), "the package has not been interrupted");
}

static void alone_then(struct sim_world *world, u32 stage)
{
	undisturbed_then(world, stage);
	story_expect(world, check_newest(world)->count == 1, "one member is left");
	story_expect(world, world->power.requests <= 2, "a node that boots switches nobody off");
}

static void taken_then(struct sim_world *world, u32 stage)
{
	story_expect(world, world->check.owner[story(world)->flag[IDLE]][0].incarnation,
		     "the other node runs the package");
	ends(world);
}

/* -- the networks fail, in one direction or in both: the node with the package wins -- */

static void split_begin(struct sim_world *world)
{
	/* Otherwise the package would always be on the coordinator. */
	if (world->params.seed & 8 && !story(world)->count++) {
		world->node[0].user.app.wish[0] = true;
		after(world, 3, STAGE_ON);
		return;
	}
	world->check.healthy = 1u << roles(world)[BUSY];
	if (world->params.seed & 4)
		story_one_way(world, 0, 1);
	else
		story_cut(world, 0, 1, true);
	after(world, 20, STAGE_END);
}

static void split_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_ON)
		split_begin(world);
	else
		alone_then(world, stage);
}

/* -- a node loses its power, and its device answers or not -- */

static void idle_lost_begin(struct sim_world *world)
{
	u32 *flag = roles(world);

	world->check.healthy = 1u << flag[BUSY];
	world->params.power.fail_ppm = world->params.seed % 2 ? SIM_PPM : 0;
	story_off(world, flag[IDLE]);
	after(world, 25, STAGE_END);
}

static void busy_lost_begin(struct sim_world *world)
{
	u32 *flag = roles(world);

	world->check.healthy = 1u << flag[IDLE];
	story_off(world, flag[BUSY]);
	after(world, 5, STAGE_END);
}

/* -- the node with the package cannot write its vote, so the other one wins -- */

static void overtaken_begin(struct sim_world *world)
{
	u32 *flag = roles(world);
	struct member_event health = {
		.type = MEMBER_EVENT_HEALTH, .health.disk = MEMBER_DISK_FAILS,
	};

	world->check.healthy = 1u << flag[IDLE];
	story_cut(world, 0, 1, true);
	sim_user_event(world, flag[BUSY], &health, NULL);
	after(world, 6, STAGE_END);
}

/* -- a node that has lost its clients, or is leaving, goes last, unless its partner does too -- */

static void stranded_begin(struct sim_world *world)
{
	u32 *flag = roles(world);
	u32 stranded = 1 + world->params.seed % 3;

	world->params.stranded = stranded;
	world->check.healthy = 1u << flag[stranded == 1u << flag[BUSY] ? IDLE : BUSY];
	story_cut(world, 0, 1, true);
	after(world, 20, STAGE_END);
}

static void stranded_then(struct sim_world *world, u32 stage)
{
	if (world->check.healthy == 1u << story(world)->flag[BUSY])
		alone_then(world, stage);
	else
		taken_then(world, stage);
}

/* -- no device answers: nothing is taken over, and both go on when they meet again -- */

static void fails_begin(struct sim_world *world)
{
	roles(world);
	world->check.healthy = 3;
	world->params.power.fail_ppm = SIM_PPM;
	story_cut(world, 0, 1, true);
	after(world, 12, STAGE_HEAL);
}

static void fails_then(struct sim_world *world, u32 stage)
{
	undisturbed_then(world, stage);
	if (stage == STAGE_END) {
		story_expect(world, check_together(world), "both are members again");
		return;
	}
	story_cut(world, 0, 1, false);
	after(world, 4, STAGE_END);
}

/* -- a power failure silences the device, too: a word or the node's return ends the wait -- */

static void silent_begin(struct sim_world *world)
{
	u32 *flag = roles(world);

	world->check.healthy = 1u << flag[IDLE];
	world->params.power.fail_ppm = SIM_PPM;
	story_off(world, flag[BUSY]);
	after(world, 12, world->params.seed % 2 ? STAGE_WORD : STAGE_ON);
}

static void silent_then(struct sim_world *world, u32 stage)
{
	u32 *flag = story(world)->flag;

	if (stage == STAGE_END) {
		story_expect(world, world->check.takeovers > flag[STARTS],
			     "the package runs again");
		return;
	}
	story_expect(world, world->check.takeovers == flag[STARTS], "nothing is taken over");
	if (stage == STAGE_WORD)
		sim_power_vouch(world, flag[IDLE], flag[BUSY]);
	else
		sim_node_power_on(world, flag[BUSY]);
	after(world, 4, STAGE_END);
}

/* -- last words need no device -- */

static void words_begin(struct sim_world *world)
{
	world->params.gasp_ppm = SIM_PPM;
	sim_node_panic(world, roles(world)[BUSY]);
	after(world, 5, STAGE_END);
}

static void words_then(struct sim_world *world, u32 stage)
{
	story_expect(world, !world->power.requests, "the node keeps its crash dump");
	taken_then(world, stage);
}

/* -- the device calls a suspended machine "off"; it resumes where it hears nobody -- */

static void suspend(struct sim_world *world, u32 node)
{
	world->check.healthy = 1u << !node;
	world->params.power.lies = true;
	story_cut(world, 0, 1, true);
	sim_node_freeze(world, node, 6 * world->params.timeout_ns);
	after(world, 20, STAGE_END);
}

static void busy_suspended_begin(struct sim_world *world)
{
	suspend(world, roles(world)[BUSY]);
}

static void idle_suspended_begin(struct sim_world *world)
{
	suspend(world, roles(world)[IDLE]);
}

static void idle_suspended_then(struct sim_world *world, u32 stage)
{
	alone_then(world, stage);
	ends(world);
}

/* -- the networks return while the device works: no view may count on the doomed node -- */

static void heals_striking(struct sim_world *world, u32 node)
{
	story_expect(world, check_newest(world)->epoch == story(world)->flag[EPOCH],
		     "no view is chosen while the request is under way");
	world->power.striking = NULL;
}

static void heals_begin(struct sim_world *world)
{
	world->check.healthy = 1u << roles(world)[BUSY];
	world->params.power.percent_min = 100;
	world->power.striking = heals_striking;
	story_cut(world, 0, 1, true);
	story_later(world, 0, STAGE_HEAL);
}

static void heals_then(struct sim_world *world, u32 stage)
{
	if (world->power.requests)
		story_cut(world, 0, 1, false);
	else
		story_later(world, world->params.interval_ns, STAGE_HEAL);
}

/* -- n1 and n2 choose a view with the joiner n3; n1 tells only n3, and dies -- */

static void binds_begin(struct sim_world *world)
{
	sim_user_leave(world, 2);
	after(world, 6, STAGE_ON);
}

static bool binds_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	const struct member_message *message = &envelope->message;

	if (!story(world)->count || message->type != MEMBER_MESSAGE_COMMIT || to != 1 ||
	    message->commit.view.count != 3)
		return true;
	if (!from)
		story_later(world, 1, STAGE_END);
	return false;
}

static void binds_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_ON) {
		story_expect(world, core_view_by_power(check_newest(world)),
			     "power breaks the tie");
		story(world)->count = 1;
		sim_node_power_on(world, 2);
	} else if (story(world)->count++ == 1) {
		story_off(world, 0);
	}
}

const struct scenario scenario_power[] = {
	{ "power-split", "the node with the package switches the other off", 2, PAIR, 10,
	  split_begin, NULL, split_then },
	{ "power-split-gates", "and its gates stay open", 2, ISOLATED_PAIR, 10,
	  split_begin, NULL, split_then },
	{ "power-idle-lost", "the loss of the idle node interrupts nothing", 2, ISOLATED_PAIR, 10,
	  idle_lost_begin, NULL, undisturbed_then },
	{ "power-busy-lost", "the idle node takes over", 2, ISOLATED_PAIR, 10,
	  busy_lost_begin, NULL, taken_then },
	{ "power-bad-disk", "a node that cannot vote switches nobody off", 2, PAIR, 10,
	  overtaken_begin, NULL, taken_then },
	{ "power-stranded", "a stranded node goes last, even with the package", 2, PAIR, 12,
	  stranded_begin, NULL, stranded_then },
	{ "power-fails", "without a device both wait, and go on together", 2, ISOLATED_PAIR, 10,
	  fails_begin, NULL, fails_then },
	{ "power-silent", "a word or a restart replaces a silent device", 2, PAIR, 10,
	  silent_begin, NULL, silent_then },
	{ "power-words", "last words replace the device", 2, PAIR, 10,
	  words_begin, NULL, words_then },
	{ "power-suspended", "a node that was only suspended does not go on", 2, PAIR, 10,
	  busy_suspended_begin, NULL, taken_then },
	{ "power-suspended-idle", "nor does it switch its partner off", 2, ISOLATED_PAIR, 10,
	  idle_suspended_begin, NULL, idle_suspended_then },
	{ "power-heals", "the networks return while the device works", 2, PAIR, 20,
	  heals_begin, NULL, heals_then },
	{ "power-binds", "an accepted value binds the survivor", 3, PAIR, 20,
	  binds_begin, binds_sees, binds_then },
	{ NULL },
};
