// SPDX-License-Identifier: GPL-2.0-or-later
#include "sim_handover.h"

#include "sim_world.h"

static struct member_handover handover;

static struct member_ids ids_of(const struct sim_world *world, u32 mask)
{
	struct member_ids ids = { 0 };

	for (u32 node = 0; node < world->params.nodes; node++)
		if (mask >> node & 1)
			member_ids_add(&ids, node + 1);
	return ids;
}

static void gather(struct sim_world *world, u32 leader)
{
	struct member_disk disk;

	memset(&handover, 0, sizeof(handover));
	for (u32 node = 0; node < world->params.nodes; node++)
		if (sim_node_runs(world, node) && !world->node[node].user.alive &&
		    !world->net.cut[leader][node][0])
			member_handover_add(&handover, node + 1,
					    sim_disk_read(world, node, &disk) ? &disk : NULL);
}

static struct member_arbiter_answer arbiter_ask(struct sim_world *world, u16 type)
{
	static struct member_message request, answer;
	struct sim_arbiter *arbiter = world->arbiter;
	bool changed;

	request = (struct member_message){ .cluster = SIM_CLUSTER, .type = type };
	if (type == MEMBER_MESSAGE_ARBITER_ACCEPT) {
		request.arbiter_accept = handover.value;
	} else {
		request.arbiter_prepare.ballot = handover.value.ballot;
		request.arbiter_prepare.epoch = handover.value.view.epoch;
	}
	arbiter_step(&arbiter->state, &request, &answer, &changed);
	arbiter->length = arbiter_encode(&arbiter->state, arbiter->bytes);
	return answer.arbiter_answer;
}

static bool write_all(struct sim_world *world, bool commit, u32 *writes)
{
	struct member_disk disk;

	for (u16 i = 0; i < handover.voters.count; i++) {
		u32 node = handover.voters.id[i] - 1;
		struct sim_file *file = &world->node[node].user.disk.synced;

		if (!*writes || !sim_disk_read(world, node, &disk))
			return false;
		--*writes;
		if (commit)
			member_handover_commit(&disk, &handover.value.view);
		else if (member_handover_accept(&disk, &handover.value))
			return false;
		file->length = member_disk_encode(&disk, file->bytes);
		sim_trace(world, node, "handover", "%s %s", commit ? "commits" : "accepts",
			  sim_view_text(&handover.value.view));
	}
	return true;
}

static bool accept_all(struct sim_world *world, u32 *writes)
{
	struct member_arbiter_answer answer;

	if (!write_all(world, false, writes))
		return false;
	if (!handover.verdict.arbiter_needed)
		return true;
	answer = arbiter_ask(world, MEMBER_MESSAGE_ARBITER_PREPARE);
	return *writes && member_handover_promised(&handover, &answer) &&
	       arbiter_ask(world, MEMBER_MESSAGE_ARBITER_ACCEPT).granted;
}

bool sim_handover_halt(struct sim_world *world, u32 leader, u32 writes)
{
	struct member_ids configured = ids_of(world, ~world->node[leader].conf.absent);

	gather(world, leader);
	return !member_handover_halt(&handover, &configured) && accept_all(world, &writes) &&
	       write_all(world, true, &writes);
}

bool sim_handover_remove(struct sim_world *world, u32 leader, u32 removed, u32 off, u32 writes)
{
	struct sim_conf next = world->node[leader].conf;
	struct member_ids configured = ids_of(world, ~next.absent), stated = ids_of(world, off);
	struct member_ids staying = ids_of(world, ~(next.absent | removed));
	struct member_arbiter_answer answer;

	gather(world, leader);
	if (world->params.arbiter) {
		answer = arbiter_ask(world, MEMBER_MESSAGE_ARBITER_QUERY);
		member_census_arbiter(&handover.census, &answer);
	}
	if (member_handover_remove(&handover, &configured, &staying, &stated) ||
	    !accept_all(world, &writes))
		return false;
	next.absent |= removed;
	next.generation++;
	for (u16 i = 0; i < staying.count; i++)
		world->node[staying.id[i] - 1].conf = next;
	sim_trace(world, leader, "conf", "mask %#x is removed", removed);
	if (handover.final)
		write_all(world, true, &writes);
	return true;
}

bool sim_handover_override(struct sim_world *world, u32 leader, u32 off, u32 writes)
{
	struct member_ids configured = ids_of(world, ~world->node[leader].conf.absent);
	struct member_ids stated = ids_of(world, off);
	struct member_arbiter_answer answer;
	int err;

	gather(world, leader);
	if (world->params.arbiter && !world->net.cut[leader][SIM_ARBITER][0]) {
		answer = arbiter_ask(world, MEMBER_MESSAGE_ARBITER_QUERY);
		member_census_arbiter(&handover.census, &answer);
	}
	err = member_handover_override(&handover, &configured, &stated);
	if (err)
		return err == -EALREADY;
	return accept_all(world, &writes) && write_all(world, true, &writes);
}
