// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A node takes part only with the others' configuration, and not from a later era (membership.rst,
 * rule 30). Both sides apply the rule.
 */
#include <member/member_handover.h>
#include <member/member_state.h>

/* @epoch: of the others' view; 0: they have none. An origin that is not known is all 0. */
static enum member_conflict_cause compare(const struct member_origin *node,
					  const struct member_origin *others, u64 epoch)
{
	if (epoch && member_era_later(node->disk_epoch, epoch))
		return MEMBER_CONFLICT_ERA;
	if (!node->generation || !others->generation)
		return MEMBER_CONFLICT_NONE;
	if (node->generation < others->generation)
		return MEMBER_CONFLICT_OLDER;
	if (node->generation > others->generation)
		return MEMBER_CONFLICT_NEWER;
	if (node->checksum != others->checksum)
		return MEMBER_CONFLICT_CONTENT;
	return MEMBER_CONFLICT_NONE;
}

static struct member_origin own_origin(const struct member *m)
{
	return (struct member_origin){
		.generation = m->config.generation,
		.checksum = m->config.checksum,
		.disk_epoch = member_disk_epoch(&m->disk),
	};
}

enum member_conflict_cause member_conflict_of(const struct member *m,
					      const struct member_peer *peer)
{
	struct member_origin own = own_origin(m);

	return compare(&peer->origin, &own, m->installed.epoch);
}

static enum member_conflict_cause own_conflict(const struct member *m,
					       const struct member_peer *peer)
{
	struct member_origin own = own_origin(m);

	return compare(&own, &peer->origin, peer->installed_epoch);
}

bool member_origin_known(const struct member_peer *peer)
{
	return peer->heard && peer->origin_incarnation == peer->incarnation;
}

/* A node with an older view is about to learn that it is no member. */
static u64 newest_heard(const struct member *m)
{
	u64 epoch = 0;

	for (u16 i = 0; i < m->peer_count; i++)
		if (m->peer[i].heard)
			epoch = member_later(epoch, m->peer[i].installed_epoch);
	return epoch;
}

/* The conflict that keeps @peer out of this node's view, or else this node out of @peer's. */
static enum member_conflict_cause lasting_conflict(const struct member *m,
						   const struct member_peer *peer)
{
	enum member_conflict_cause cause;

	if (!member_origin_known(peer))
		return MEMBER_CONFLICT_NONE;
	if (member_installed(m)) {
		if (peer->installed_epoch ||
		    core_view_holds(&m->installed, peer->id, peer->incarnation))
			return MEMBER_CONFLICT_NONE;
		cause = member_conflict_of(m, peer);
	} else {
		if (m->installing.active || peer->installed_epoch != newest_heard(m))
			return MEMBER_CONFLICT_NONE;
		cause = own_conflict(m, peer);
		/* A node that is no member fetches a newer generation by itself. */
		if (cause == MEMBER_CONFLICT_NEWER && !peer->installed_epoch)
			return MEMBER_CONFLICT_NONE;
	}
	return cause == MEMBER_CONFLICT_OLDER ? MEMBER_CONFLICT_NONE : cause;
}

void member_origin_take(struct member *m, const struct member_message *message)
{
	struct member_peer *peer = member_peer_find(m, message->from);
	enum member_conflict_cause cause;

	if (!peer)
		return;
	if (peer->origin_incarnation != message->incarnation) {
		peer->conflict_ns = 0;
		member_join_answered(m, peer);
	}
	peer->origin_incarnation = message->incarnation;
	peer->origin = (struct member_origin){
		.generation = message->generation,
		.checksum = message->checksum,
		.disk_epoch = message->disk_epoch,
	};
	cause = lasting_conflict(m, peer);
	if (!cause) {
		peer->conflict_ns = 0;
	} else if (!peer->conflict_ns) {
		peer->conflict_ns = m->now_ns;
		/* The shell then offers this node's configuration to the members. */
		if (cause == MEMBER_CONFLICT_NEWER && !member_installed(m) && m->config.asks)
			member_act(m, MEMBER_ACTION_ASK_GENERATION);
	}
}

struct member_conflict member_conflict_find(const struct member *m, u16 id)
{
	bool installed = member_installed(m);

	if (installed == (id == m->config.node_id))
		return (struct member_conflict){ 0 };
	for (u16 i = 0; i < m->peer_count; i++) {
		const struct member_peer *peer = &m->peer[i];
		u64 own = m->config.generation, theirs = peer->origin.generation;

		if ((installed && peer->id != id) || !lasting_conflict(m, peer))
			continue;
		return (struct member_conflict){
			.cause = lasting_conflict(m, peer),
			.with = installed ? m->config.node_id : peer->id,
			.generation = installed ? theirs : own,
			.their_generation = installed ? own : theirs,
			.since_ns = peer->conflict_ns ?: m->now_ns,
		};
	}
	return (struct member_conflict){ 0 };
}

/*
 * This node's disk may say that it is the last member, so that it would form a second cluster as
 * soon as it heard nobody. A formation needs a quorum of the committed view and of each later value
 * (rule 9). So the running view becomes the former, and a later view of this node the latter.
 */
void member_conflict_record(struct member *m, const struct member_message *message)
{
	const struct member_peer *peer = member_peer_find(m, message->from);
	const struct core_view *view = &message->commit.view;
	struct member_disk *disk = &m->disk;

	/* An empty disk must not begin to count as a vote. */
	if (member_installed(m) || !peer || !lasting_conflict(m, peer) || !member_disk_epoch(disk))
		return;
	if (view->epoch > disk->committed.epoch) {
		member_handover_commit(disk, view);
	} else {
		/* A view with this node is from this node's own past. */
		if (member_view_same(view, &disk->committed) ||
		    core_view_find(view, m->config.node_id) >= 0 ||
		    core_view_find(&disk->committed, m->config.node_id) < 0 ||
		    disk->value_count == MEMBER_VALUES_MAX)
			return;
		disk->value[disk->value_count++] = (struct member_value){
			.ballot = { .counter = 1, .node = disk->committed.coordinator },
			.formed = true,
			.view = disk->committed,
		};
		disk->committed = *view;
	}
	member_disk_write(m);
}

bool member_may_catch_up(const struct member *m, u64 generation)
{
	if (!member_installed(m) || generation == m->config.generation + 1)
		return true;
	return m->installed.count == 1 && member_phase(m) == MEMBER_PHASE_MEMBER;
}
