// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_lun.h"

#include <stdlib.h>

#include "sim_world.h"

#define PROMISES	"the lock LUN keeps its promises"
#define TORN_BYTES	(SIM_LUN_RECORD / 10)

static void step_begin(struct sim_world *world, u32 node, enum lun_step step);

void sim_lun_init(struct sim_world *world)
{
	const struct lun_header header = { SIM_CLUSTER, world->arbiter->state.identity };

	world->lun = calloc(1, sizeof(*world->lun));
	core_assert(world->lun);
	lun_header_encode(&header, world->lun->disk);
	for (u32 node = 0; node < world->params.nodes; node++)
		lun_init(&world->lun->node[node].lun, SIM_CLUSTER, node + 1);
}

static bool chance(struct sim_world *world, u32 percent)
{
	return sim_rng_chance(&world->rng_disk, percent * (SIM_PPM / 100));
}

static u64 io_time(struct sim_world *world)
{
	u64 most_ns = world->params.interval_ns / 25;

	if (world->lun->slow_ns)
		return sim_rng_range(&world->rng_disk, world->lun->slow_ns / 2,
				     world->lun->slow_ns);
	if (sim_rng_chance(&world->rng_disk, world->lun->stall_ppm))
		most_ns *= 10;
	return sim_rng_range(&world->rng_disk, most_ns / 10, most_ns);
}

static u8 *disk_of(struct sim_world *world, const struct sim_lun_node *n)
{
	return n->copy ? world->lun->copy : world->lun->disk;
}

static void land(struct sim_world *world, const struct sim_lun_node *n,
		 struct sim_lun_write *write)
{
	if (write->offset)
		memcpy(disk_of(world, n) + write->offset, write->bytes, sizeof(write->bytes));
	write->offset = 0;
}

static void orphan_lands(struct sim_world *world, struct sim_event *event)
{
	struct sim_lun_write *orphan = &world->lun->node[event->arg[0]].orphan;

	if (orphan->offset && orphan->number == event->arg[1]) {
		sim_trace(world, event->arg[0], "lun", "a late write lands at %u", orphan->offset);
		land(world, &world->lun->node[event->arg[0]], orphan);
	}
}

/* Rule 20 does not cover a write that is still on its way when its node begins anew once more. */
static void write_abandon(struct sim_world *world, u32 node)
{
	struct sim_lun_node *n = &world->lun->node[node];
	struct sim_event event = { .fn = orphan_lands, .node = SIM_NOBODY };
	bool writes = n->busy && n->step == LUN_WRITE;
	bool lost = !writes || chance(world, 30);

	if (writes)
		land(world, n, &n->before);
	if (n->lun.open || !lost)
		land(world, n, &n->orphan);
	if (lost)
		return;
	if (!n->tore && chance(world, 30)) {
		n->tore = true;
		memcpy(disk_of(world, n) + n->lun.offset, n->lun.block, TORN_BYTES);
		sim_trace(world, node, "lun", "a write stays torn at %u", n->lun.offset);
		return;
	}
	n->orphan.offset = n->lun.offset;
	n->orphan.number = n->number;
	n->orphan.sequence = n->lun.open ? n->lun.sequence : 0;
	memcpy(n->orphan.bytes, n->lun.block, SIM_LUN_RECORD);
	event.arg[0] = node;
	event.arg[1] = n->number;
	event.at_ns = world->now_ns + sim_rng_log(&world->rng_disk, world->params.interval_ns / 50,
						  8 * world->params.timeout_ns);
	sim_queue_put(&world->queue, &event);
}

static void slots_read(struct sim_world *world, struct sim_lun_node *n, u64 which)
{
	for (u32 block = 0; block <= world->params.nodes * LUN_SLOTS; block++)
		if (which >> block & 1)
			memcpy(n->seen + block * LUN_BLOCK, disk_of(world, n) + block * LUN_BLOCK,
			       SIM_LUN_RECORD);
}

static u64 rank_of(u64 epoch, const struct member_ballot *ballot)
{
	return epoch << 40 | ballot->counter << 8 | ballot->node;
}

/* An acceptor that accepts a ballot reports it, or a later one, to each higher ballot. */
static bool breaks(const struct sim_lun_grant *low, const struct sim_lun_grant *high)
{
	return low->accepted == low->asked && low->asked < high->asked &&
	       high->accepted < low->asked;
}

static void grant_check(struct sim_world *world, const struct member_arbiter_answer *answer)
{
	struct sim_lun *lun = world->lun;
	const struct sim_lun_grant grant = {
		rank_of(answer->epoch, &answer->ballot),
		rank_of(answer->accepted.view.epoch, &answer->accepted.ballot),
	};

	for (u32 i = 0; i < SIM_LUN_GRANTS && i < lun->grant_count; i++)
		if (breaks(&grant, &lun->grant[i]) || breaks(&lun->grant[i], &grant))
			check_fail(world, PROMISES, "ballot %u.%u of epoch %u",
				   (u32)answer->ballot.counter, answer->ballot.node,
				   (u32)answer->epoch);
	lun->grant[lun->grant_count++ % SIM_LUN_GRANTS] = grant;
}

static void answer_give(struct sim_world *world, u32 node)
{
	const struct lun *lun = &world->lun->node[node].lun;
	const struct member_arbiter_answer *answer = &lun->answer.arbiter_answer;
	struct sim_envelope *envelope;

	if (answer->granted && answer->request != MEMBER_MESSAGE_ARBITER_QUERY)
		grant_check(world, answer);
	if (world->lun->node[node].looks || !world->params.arbiter)
		return;
	envelope = calloc(1, sizeof(*envelope));
	core_assert(envelope);
	envelope->message = lun->answer;
	check_message(world, SIM_ARBITER, node, &envelope->message);
	sim_world_deliver(world, SIM_ARBITER, node, envelope);
	sim_nemesis_step(world, SIM_ARBITER, node, MEMBER_MESSAGE_ARBITER_ANSWER);
}

/* Without a path, or while the array is off, I/O hangs for two timeouts and then fails. */
static void step_end(struct sim_world *world, struct sim_event *event)
{
	u32 node = event->node;
	struct sim_lun_node *n = &world->lun->node[node];
	bool there = world->arbiter->running && sim_net_reachable(&world->net, node, SIM_ARBITER);

	if (n->number != event->arg[0])
		return;
	if (!there && world->now_ns < n->since_ns + 2 * world->params.timeout_ns) {
		event->at_ns = world->now_ns + world->params.interval_ns / 2;
		sim_queue_put(&world->queue, event);
	} else if (n->step == LUN_PAUSE) {
		step_begin(world, node, LUN_READ);
	} else if (n->step == LUN_READ) {
		slots_read(world, n, n->late);
		step_begin(world, node, lun_read(&n->lun, n->seen, there ? 0 : -EIO));
	} else if (!there || sim_rng_chance(&world->rng_disk, world->lun->error_ppm)) {
		write_abandon(world, node);
		step_begin(world, node, lun_written(&n->lun, -EIO));
	} else {
		memcpy(disk_of(world, n) + n->lun.offset, n->lun.block, SIM_LUN_RECORD);
		/* Only in lun-duel, which has no rollback. The harm itself is too rare to find. */
		if (world->lun->error_ppm && n->orphan.offset &&
		    n->orphan.sequence >= n->lun.sequence)
			check_fail(world, PROMISES, "n%u does not outrank a late write", node + 1);
		step_begin(world, node, lun_written(&n->lun, 0));
	}
}

static void hurry(struct sim_world *world, struct sim_lun_node *n)
{
	n->pause_ns = world->params.timeout_ns / 8;
	n->probe_ns = 0;
}

static void claim_send(struct sim_world *world, u32 node)
{
	const struct lun_claim *claim = &world->lun->node[node].claim;

	for (u32 peer = 0; peer < world->params.nodes; peer++) {
		struct sim_lun_node *to = &world->lun->node[peer];

		if (peer == node || !world->node[peer].user.alive ||
		    !sim_net_reachable(&world->net, node, peer))
			continue;
		if (to->peers.claim[node].proven != claim->proven)
			hurry(world, to);
		to->peers.claim[node] = *claim;
		to->peers.claim_ns[node] = world->now_ns;
	}
}

static void request_begin(struct sim_world *world, u32 node, const struct member_message *request)
{
	static const struct member_message query = { .type = MEMBER_MESSAGE_ARBITER_QUERY };
	struct sim_lun_node *n = &world->lun->node[node];
	/* Rule 21 does not cover a formation by a node that has no file yet. */
	bool copy = n->next_copy && n->kept.identity && !world->nemesis.over;

	if (copy != n->copy) {
		sim_trace(world, node, "lun", "uses the %s", copy ? "copy" : "original");
		land(world, n, &n->orphan);
	}
	n->copy = copy;
	n->looks = !request;
	if (!request && !n->peers.epoch)
		request = &query;
	n->peers.now_ns = world->now_ns;
	if (member_quorum_lost(world->node[node].user.member))
		lun_peers_no_quorum(&n->peers, world->now_ns);
	n->peers.patience_ns = world->params.safety_ns + 4 * world->params.timeout_ns;
	n->lun.proof.peers = n->peers;
	n->lun.proof.device = copy && n->renamed;
	for (u32 peer = 0; peer < world->params.nodes; peer++)
		n->peers.claim[peer].sequence = 0;
	step_begin(world, node, lun_begin(&n->lun, request));
}

static void request_end(struct sim_world *world, u32 node, bool answered)
{
	struct sim_lun_node *n = &world->lun->node[node];
	u64 number = n->number;

	n->up = answered;
	n->claim = lun_claim(&n->lun);
	claim_send(world, node);
	n->probe_ns = world->now_ns + (answered || n->lun.error == -ENOKEY ? n->pause_ns : 0);
	if (answered)
		answer_give(world, node);
	else
		sim_trace(world, node, "lun", "error %d", n->lun.error);
	if (n->number != number)
		return;
	n->busy = n->waiting.type && !(answered && lun_answers(&n->lun.answer, &n->waiting));
	if (n->busy)
		request_begin(world, node, &n->waiting);
	n->waiting.type = 0;
}

static void step_begin(struct sim_world *world, u32 node, enum lun_step step)
{
	struct sim_lun_node *n = &world->lun->node[node];
	struct sim_event event = {
		.fn = step_end, .node = node, .boot = world->node[node].boot,
		.at_ns = world->now_ns + io_time(world), .arg = { ++n->number },
	};

	n->kept = n->lun.proof.kept;
	n->lun.proof.dirty = false;
	n->busy = true;
	n->step = step;
	n->since_ns = world->now_ns;
	if (step == LUN_ANSWERED || step == LUN_FAILED) {
		request_end(world, node, step == LUN_ANSWERED);
		return;
	}
	if (step == LUN_PAUSE) {
		event.at_ns = world->now_ns + sim_rng_below(&world->rng_disk,
							    n->lun.pause * io_time(world));
	} else if (step == LUN_READ) {
		n->late = sim_rng_next(&world->rng_disk);
		slots_read(world, n, ~n->late);
	} else {
		n->before.offset = n->lun.offset;
		memcpy(n->before.bytes, disk_of(world, n) + n->lun.offset, SIM_LUN_RECORD);
		if (chance(world, 50))
			memcpy(disk_of(world, n) + n->lun.offset, n->lun.block, TORN_BYTES);
	}
	sim_queue_put(&world->queue, &event);
}

void sim_lun_request(struct sim_world *world, u32 node, const struct member_message *request)
{
	struct sim_lun_node *n = &world->lun->node[node];

	if (!n->busy)
		request_begin(world, node, request);
	else if (!n->waiting.type || request->type != MEMBER_MESSAGE_ARBITER_QUERY)
		n->waiting = *request;
}

bool sim_lun_poll(struct sim_world *world, u32 node)
{
	struct sim_lun_node *n = &world->lun->node[node];

	if (!node && world->params.lun_copy_ns && world->now_ns >= world->params.lun_copy_ns) {
		world->params.lun_copy_ns = 0;
		sim_lun_copy(world);
		sim_lun_migrate(world, sim_rng_below(&world->rng_disk, world->params.nodes), true);
	}
	claim_send(world, node);
	if (!n->busy && world->now_ns >= n->probe_ns) {
		n->pause_ns *= 2;
		if (!n->pause_ns || n->pause_ns > world->params.timeout_ns)
			n->pause_ns = world->params.timeout_ns;
		request_begin(world, node, NULL);
	}
	return n->up;
}

void sim_lun_view(struct sim_world *world, u32 node, const struct core_view *view)
{
	lun_peers_view(&world->lun->node[node].peers, view, node + 1);
	hurry(world, &world->lun->node[node]);
}

void sim_lun_copy(struct sim_world *world)
{
	memcpy(world->lun->copy, world->lun->disk, LUN_BYTES);
}

void sim_lun_migrate(struct sim_world *world, u32 node, bool renamed)
{
	world->lun->node[node].next_copy = true;
	world->lun->node[node].renamed = renamed;
}

void sim_lun_restart(struct sim_world *world, u32 node)
{
	struct sim_lun_node *n = &world->lun->node[node];

	write_abandon(world, node);
	n->number++;
	n->busy = false;
	n->up = false;
	n->probe_ns = 0;
	n->waiting.type = 0;
	n->claim = (struct lun_claim){ 0 };
	memset(&n->peers, 0, sizeof(n->peers));
	lun_init(&n->lun, SIM_CLUSTER, node + 1);
	n->lun.proof.kept = n->kept;
}
