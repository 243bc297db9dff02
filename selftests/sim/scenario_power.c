// SPDX-License-Identifier: GPL-2.0-or-later
/* Stories of two members that break their tie by power (membership.rst, rule 32). */
#include "scenario.h"

enum { BUSY, IDLE, STARTS, EPOCH };
enum { STAGE_END = 10, STAGE_HEAL, STAGE_WORD, STAGE_ON };

#define PAIR		(SCENARIO_POWER)
#define BARE_PAIR	0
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

/* -- a node that could take no package switches nobody off -- */

static void stranded_begin(struct sim_world *world)
{
	u32 *flag = roles(world);
	u32 stranded = 1 + world->params.seed % 3;

	world->params.stranded = stranded;
	world->check.healthy = stranded == 3 ? 3 : 3 & ~stranded;
	story_cut(world, flag[BUSY], flag[IDLE], true);
	after(world, 20, STAGE_END);
}

static void stranded_then(struct sim_world *world, u32 stage)
{
	if (world->check.healthy >> story(world)->flag[BUSY] & 1)
		undisturbed_then(world, stage);
	else
		taken_then(world, stage);
}

/* -- but it believes a device that says "off", and so does the node that has to wait -- */

static void found_off_begin(struct sim_world *world)
{
	world->params.stranded = world->params.seed % 2 ? 3 : 0;
	world->params.power.percent_min = world->params.power.percent_max = 400;
	after(world, 3, STAGE_ON);
}

static void found_off_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_ON)
		busy_lost_begin(world);
	else
		taken_then(world, stage);
}

/* -- the switch before nodes and devices restarts; the devices may be back first -- */

static void outage_begin(struct sim_world *world)
{
	struct sim_rng *rng = &world->rng_fault;
	u64 timeout_ns = world->params.timeout_ns;
	u64 outage_ns = sim_rng_range(rng, timeout_ns, 25 * timeout_ns);

	roles(world);
	world->check.survivors = 3;
	world->params.reboot = true;
	world->params.power.behind = true;
	world->params.power.shared = world->params.seed & 4;
	world->power.dark_ns = world->now_ns + outage_ns - sim_rng_below(rng, outage_ns);
	story_cut(world, 0, 1, true);
	story_later(world, outage_ns, STAGE_HEAL);
}

static void outage_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_END) {
		undisturbed_then(world, stage);
		return;
	}
	story_cut(world, 0, 1, false);
	after(world, 4, STAGE_END);
}

/* -- "off" only begins a shutdown, which outlasts the wait of the node that gets it -- */

static void soft_begin(struct sim_world *world)
{
	roles(world);
	world->check.survivors = 3;
	world->params.power.soft = true;
	story_cut(world, 0, 1, true);
	after(world, 20, STAGE_END);
}

/* -- two nodes and nothing else -- */

static void bare_split_begin(struct sim_world *world)
{
	roles(world);
	world->check.survivors = world->check.healthy = 3;
	story_cut(world, 0, 1, true);
	after(world, 12, STAGE_HEAL);
}

static void bare_lost_begin(struct sim_world *world)
{
	u32 *flag = roles(world);

	world->check.survivors = world->check.healthy = 1u << flag[IDLE];
	story_off(world, flag[BUSY]);
	after(world, 12, world->params.seed % 2 ? STAGE_WORD : STAGE_ON);
}

/* -- a node dies at any moment of its join -- */

static void joiner_begin(struct sim_world *world)
{
	sim_user_leave(world, 1);
	after(world, 6, STAGE_ON);
}

static bool joiner_sees(struct sim_world *world, u32 from, u32 to, struct sim_envelope *envelope)
{
	if (story(world)->count == 1 && envelope->message.type == MEMBER_MESSAGE_JOIN) {
		story(world)->count++;
		story_later(world, sim_rng_below(&world->rng_fault, 6 * world->params.interval_ns),
			    STAGE_HEAL);
	}
	return true;
}

static void joiner_then(struct sim_world *world, u32 stage)
{
	if (stage == STAGE_ON) {
		roles(world);
		story(world)->count = 1;
		world->check.survivors = 1;
		sim_node_power_on(world, 1);
	} else {
		story_off(world, 1);
	}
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
	if (world->power.login_ns)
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
	const struct core_view *view = sim_user_view(world, 1);

	if (!story(world)->count || to != 1 || !view || view->count != 2)
		return true;
	if (message->type == MEMBER_MESSAGE_PREPARE)
		return from != 2;
	if (message->type != MEMBER_MESSAGE_COMMIT || message->commit.view.count != 3)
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
	{ "power-stranded", "a node that could take no package switches nobody off", 2, PAIR, 12,
	  stranded_begin, NULL, stranded_then },
	{ "power-found-off", "the answer off needs no turn", 2, PAIR, 10,
	  found_off_begin, NULL, found_off_then },
	{ "power-outage", "the devices are behind the network that fails", 2, PAIR, 10,
	  outage_begin, NULL, outage_then },
	{ "power-soft", "a node that shuts down switches nobody off", 2, PAIR, 10,
	  soft_begin, NULL, alone_then },
	{ "power-joiner", "the death of a joiner costs the member nothing", 2, PAIR, 10,
	  joiner_begin, joiner_sees, joiner_then },
	{ "power-none-split", "two nodes without devices keep what they have", 2, BARE_PAIR, 10,
	  bare_split_begin, NULL, fails_then },
	{ "power-none-lost", "and take over after a word or a restart", 2, BARE_PAIR, 10,
	  bare_lost_begin, NULL, silent_then },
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
