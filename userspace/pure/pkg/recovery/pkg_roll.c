// SPDX-License-Identifier: GPL-2.0-or-later
#include <member/member_value.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

#define WAIT_NS_MAX	(2 * CORE_NS_PER_S)
/* A result is used for so long. */
#define VALID_NS	(500 * CORE_NS_PER_MS)

void pkg_roll_enable(struct pkg *pkg)
{
	pkg->roll.enabled = true;
}

u64 pkg_roll_next(struct pkg *pkg)
{
	if (!pkg->roll.unsent)
		return 0;
	pkg->roll.unsent = false;
	return pkg->roll.number;
}

void pkg_roll_take(struct pkg *pkg, u64 number, u16 node, enum pkg_roll_answer answer)
{
	struct pkg_roll *roll = &pkg->roll;

	if (number != roll->number || node > CORE_NODE_ID_MAX || answer <= roll->answer[node])
		return;
	roll->answer[node] = answer;
	pkg_wake(pkg, pkg->now_ns);
}

/* A tie takes two writes within a lease, so a slower answer is of no use. */
static void roll_begin(struct pkg *pkg)
{
	u64 wait_ns = pkg->takeover_wait_ns / 2;
	struct pkg_roll *roll = &pkg->roll;

	roll->unsent = true;
	roll->number++;
	roll->epoch = pkg->view.epoch;
	roll->due_ns = pkg->now_ns + (wait_ns < WAIT_NS_MAX ? wait_ns : WAIT_NS_MAX);
	roll->expires_ns = roll->due_ns + VALID_NS;
	memset(roll->answer, PKG_ROLL_SILENT, sizeof(roll->answer));
}

/* Only the coordinator has the nodes' statuses. */
static enum pkg_roll_answer expected_of(const struct pkg *pkg, const struct core_member *member)
{
	const struct pkg_node_status *status = &pkg->node[member->id];

	if (pkg->voteless[member->id] || pkg_reset_going_down(pkg, member->id))
		return PKG_ROLL_SILENT;
	if (!pkg_is_coordinator(pkg))
		return PKG_ROLL_ARBITER;
	if (status->incarnation != member->incarnation || status->leaving)
		return PKG_ROLL_SILENT;
	return status->arbiter_lost ? PKG_ROLL_PRESENT : PKG_ROLL_ARBITER;
}

/* @answers: NULL if all answer as expected. */
static bool quorum_stays(const struct pkg *pkg, u16 node, const u8 *answers)
{
	bool arbiter = true, proof = !answers || answers[node] == PKG_ROLL_ARBITER;
	u16 stay = 0;

	for (u16 i = 0; i < pkg->view.count; i++) {
		const struct core_member *member = &pkg->view.member[i];
		enum pkg_roll_answer answer = expected_of(pkg, member);

		if (answers && answers[member->id] < answer)
			answer = answers[member->id];
		if (member->id == node || answer == PKG_ROLL_SILENT)
			continue;
		stay++;
		arbiter = arbiter && answer == PKG_ROLL_ARBITER;
	}
	return pkg->view.count && member_rest_goes_on(&pkg->view, stay, arbiter, proof);
}

enum pkg_quorum pkg_quorum_without(struct pkg *pkg, u16 node)
{
	struct pkg_roll *roll = &pkg->roll;

	if (!quorum_stays(pkg, node, NULL))
		return PKG_QUORUM_LOST;
	if (!roll->enabled)
		return PKG_QUORUM_KEPT;
	if (roll->epoch != pkg->view.epoch || pkg->now_ns >= roll->expires_ns)
		roll_begin(pkg);
	if (quorum_stays(pkg, node, roll->answer)) {
		if (roll->expires_ns > pkg->now_ns + VALID_NS)
			roll->expires_ns = pkg->now_ns + VALID_NS;
		return PKG_QUORUM_KEPT;
	}
	if (pkg->now_ns >= roll->due_ns)
		return PKG_QUORUM_LOST;
	pkg_wake(pkg, roll->due_ns);
	return PKG_QUORUM_ASKING;
}
