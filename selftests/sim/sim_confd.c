// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_confd.h"

#include <conf/conf_outcome.h>

/* Steps that a staged node leaves to the leader, and that a cmcld may answer with EAGAIN. */
#define PATIENCE	20

struct change {
	struct sim_conf conf;
	struct conf_roles roles;
};

/* Lost with the power. @todo: the nodes that this phase has yet to ask. */
struct job {
	enum sim_confd_phase phase;
	struct change change;
	u32 boot, waited, todo, party, members;
	bool deputy, deputy_came;
	enum conf_answer answer[SIM_NODES_MAX];
};

/**
 * struct confd - one node
 * @staged: on disk while the node's field staged is set
 * @forgotten: by leader, the change whose upload an answer "none" has removed
 * @expecting: the life of the cmcld that has agreed to @staged, or 0
 */
static struct confd {
	struct change staged;
	struct job job;
	u32 forgotten[SIM_NODES_MAX], expecting;
} confd[SIM_NODES_MAX];

/* The newest commit on any node, and the newest epoch at that time. */
static struct sim_conf committed;
static u64 committed_epoch;

void sim_confd_init(void)
{
	memset(confd, 0, sizeof(confd));
	memset(&committed, 0, sizeof(committed));
	committed_epoch = 0;
}

static u32 everyone(const struct sim_world *world)
{
	return (1u << world->params.nodes) - 1;
}

static bool reaches(struct sim_world *world, u32 from, u32 to)
{
	return sim_node_runs(world, to) && (from == to || !world->net.cut[from][to][0]);
}

static struct job *job_of(struct sim_world *world, u32 node)
{
	struct job *job = &confd[node].job;

	if (job->boot != world->node[node].boot)
		*job = (struct job){ .boot = world->node[node].boot };
	return job;
}

static bool has_staged(struct sim_world *world, u32 node, const struct change *change)
{
	return world->node[node].staged && confd[node].staged.conf.change == change->conf.change;
}

static bool expects(struct sim_world *world, u32 node)
{
	return world->node[node].user.alive && confd[node].expecting == world->node[node].user.life;
}

/* ---- the properties ---- */

static void commit_check(struct sim_world *world, u32 node, const struct sim_conf *conf)
{
	if (conf->change == committed.change)
		return;
	if (conf->generation <= committed.generation)
		check_fail(world, "a generation has one content", "n%u commits %u as generation %u",
			   node + 1, conf->change, (u32)conf->generation);
	committed = *conf;
	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		const struct core_view *view = sim_user_view(world, peer);

		if (view && view->epoch > committed_epoch)
			committed_epoch = view->epoch;
	}
}

void sim_confd_check(struct sim_world *world)
{
	for (u32 node = 0; node < world->params.nodes; node++) {
		const struct core_view *view = sim_user_view(world, node);
		const struct sim_node *n = &world->node[node];
		u64 generation = !expects(world, node) ? n->used.generation :
				 n->staged ?: n->conf.generation;

		if (view && view->epoch >= committed_epoch && generation < committed.generation)
			check_fail(world, "a member has the committed configuration",
				   "n%u has generation %u in %s", node + 1, (u32)generation,
				   sim_view_text(view));
	}
}

/* ---- what a node does when it is asked ---- */

static void staged_end(struct sim_world *world, u32 node, bool install)
{
	sim_trace(world, node, "confd", "%s change %u", install ? "installs" : "drops",
		  confd[node].staged.conf.change);
	if (install)
		world->node[node].conf = confd[node].staged.conf;
	world->node[node].staged = 0;
	sim_user_start(world, node);
}

static bool prepare(struct sim_world *world, u32 from, u32 node, const struct change *change)
{
	struct sim_node *n = &world->node[node];

	if (n->staged || n->conf.generation >= change->conf.generation ||
	    confd[node].forgotten[from] >= change->conf.change)
		return false;
	confd[node].staged = *change;
	n->staged = change->conf.generation;
	sim_trace(world, node, "confd", "stages change %u", change->conf.change);
	return true;
}

static bool deputy_note(struct sim_world *world, u32 from, u32 node, const struct change *change)
{
	if (!has_staged(world, node, change) || change->roles.leader >> node & 1)
		return false;
	confd[node].staged.roles.deputies |= 1u << from;
	job_of(world, node)->deputy_came = true;
	return true;
}

static void reload(struct sim_world *world, u32 node)
{
	if (!expects(world, node) || !sim_conf_take(world, node, &world->node[node].conf))
		return;
	member_open(world->node[node].user.member);
	confd[node].expecting = 0;
}

static int agree(struct sim_world *world, u32 node, const struct job *job)
{
	bool closes = job->party != everyone(world) && job->members >> node & 1;
	struct sim_node *n = &world->node[node];
	u16 id[SIM_NODES_MAX], count = 0;

	if (!n->user.alive)
		return closes ? -ENOENT : 0;
	/* As in clconfd_running_check(). */
	if (n->used.generation != n->conf.generation)
		reload(world, node);
	if (!n->staged || n->used.generation != n->conf.generation)
		return -ESTALE;
	confd[node].expecting = n->user.life;
	for (u32 peer = 0; peer < world->params.nodes; peer++)
		if (job->members >> peer & 1)
			id[count++] = peer + 1;
	return closes ? member_close(n->user.member, id, count) : 0;
}

static enum conf_answer outcome(struct sim_world *world, u32 node, const struct change *change)
{
	u32 *forgotten = &confd[node].forgotten[__builtin_ctzll(change->roles.leader)];
	const struct sim_conf *own = &world->node[node].conf;
	const struct job *job = job_of(world, node);

	if (own->change == change->conf.change)
		return CONF_ANSWER_COMMITTED;
	if (job->phase && job->phase != SIM_CONFD_RESOLVE &&
	    job->change.conf.change == change->conf.change)
		return CONF_ANSWER_ACTIVE;
	if (has_staged(world, node, change))
		return CONF_ANSWER_STAGED;
	if (*forgotten < change->conf.change)
		*forgotten = change->conf.change;
	return own->generation >= change->conf.generation ? CONF_ANSWER_SUPERSEDED :
							    CONF_ANSWER_NONE;
}

/* ---- leader and deputy ---- */

static void enter(struct job *job, enum sim_confd_phase phase)
{
	job->phase = phase;
	job->todo = job->party;
	job->waited = 0;
}

static bool gather(struct sim_world *world, u32 node, struct job *job)
{
	const struct core_view *newest = NULL;

	job->party = job->members = 0;
	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		const struct core_view *view = sim_user_view(world, peer);

		if (!reaches(world, node, peer))
			continue;
		job->party |= 1u << peer;
		if (view && (!newest || view->epoch > newest->epoch))
			newest = view;
	}
	for (u16 i = 0; newest && i < newest->count; i++)
		job->members |= 1u << (newest->member[i].id - 1);
	job->members = job->members ?: everyone(world);
	return !(job->members & ~job->party);
}

void sim_confd_apply(struct sim_world *world, u32 node)
{
	struct job *job = job_of(world, node);

	if (!sim_node_runs(world, node) || job->phase || world->node[node].staged ||
	    !gather(world, node, job))
		return;
	job->change.conf = sim_conf_next(world, &world->node[node].conf,
					 world->node[node].conf.generation + 1);
	job->change.roles = (struct conf_roles){ .leader = 1u << node, .optional = ~job->members };
	job->deputy = false;
	enter(job, SIM_CONFD_PREPARE);
}

static void resolved(struct sim_world *world, u32 node, struct job *job)
{
	enum conf_outcome found = conf_outcome_decide(&job->change.roles, job->answer,
						      world->params.nodes);

	enter(job, SIM_CONFD_IDLE);
	if (!has_staged(world, node, &job->change) || job->deputy_came)
		return;
	if (found == CONF_OUTCOME_INSTALL || found == CONF_OUTCOME_DROP)
		staged_end(world, node, found == CONF_OUTCOME_INSTALL);
	if (found != CONF_OUTCOME_COMPLETE || !gather(world, node, job) ||
	    !(job->members >> node & 1))
		return;
	job->party = job->members;
	job->deputy = true;
	enter(job, SIM_CONFD_PREPARE);
}

static int request(struct sim_world *world, u32 node, u32 to, struct job *job)
{
	const struct change *change = &job->change;
	bool reached = reaches(world, node, to);

	switch (job->phase) {
	case SIM_CONFD_PREPARE:
		if (reached)
			return !(job->deputy ? deputy_note : prepare)(world, node, to, change);
		job->party &= ~(1u << to);
		return job->members >> to & 1;
	case SIM_CONFD_AGREE:
		return reached ? agree(world, to, job) : -EHOSTDOWN;
	case SIM_CONFD_RESOLVE:
		job->answer[to] = reached ? outcome(world, to, change) : CONF_ANSWER_SILENT;
		return 0;
	default:
		if (reached && has_staged(world, to, change) &&
		    (job->phase == SIM_CONFD_COMMIT || !confd[to].staged.roles.deputies))
			staged_end(world, to, job->phase == SIM_CONFD_COMMIT);
		return 0;
	}
}

static void ask_next(struct sim_world *world, u32 node, struct job *job)
{
	u32 to;
	int err;

	do {
		to = sim_rng_below(&world->rng_fault, world->params.nodes);
	} while (!(job->todo >> to & 1));
	err = request(world, node, to, job);
	if (err == -EAGAIN && job->waited++ < PATIENCE)
		return;
	job->todo &= ~(1u << to);
	if (err)
		enter(job, job->deputy ? SIM_CONFD_IDLE : SIM_CONFD_ABORT);
	else if (!job->todo && job->phase == SIM_CONFD_RESOLVE)
		resolved(world, node, job);
	else if (!job->todo)
		enter(job, job->phase < SIM_CONFD_DECIDE ? job->phase + 1 : SIM_CONFD_IDLE);
}

static void decide(struct sim_world *world, u32 node, struct job *job)
{
	if (has_staged(world, node, &job->change)) {
		commit_check(world, node, &job->change.conf);
		staged_end(world, node, true);
	}
	enter(job, world->node[node].conf.change == job->change.conf.change ? SIM_CONFD_COMMIT :
									      SIM_CONFD_ABORT);
}

static void staged_look(struct sim_world *world, u32 node, struct job *job)
{
	if (confd[node].staged.roles.leader >> node & 1) {
		staged_end(world, node, false);
	} else if (job->waited++ >= PATIENCE) {
		job->change = confd[node].staged;
		job->party = everyone(world);
		job->deputy_came = false;
		enter(job, SIM_CONFD_RESOLVE);
	}
}

enum sim_confd_phase sim_confd_step(struct sim_world *world, u32 node)
{
	struct job *job = job_of(world, node);
	enum sim_confd_phase before = job->phase;
	struct sim_node *n = &world->node[node];

	if (!sim_node_runs(world, node))
		return SIM_CONFD_IDLE;
	if (!n->staged)
		reload(world, node);
	if (job->phase == SIM_CONFD_DECIDE)
		decide(world, node, job);
	else if (job->phase)
		ask_next(world, node, job);
	else if (n->staged)
		staged_look(world, node, job);
	return job->phase == before ? SIM_CONFD_IDLE : job->phase;
}
