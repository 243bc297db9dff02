// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_records.h"

#include "cmcld_attr.h"
#include "cmcld_hold.h"
#include "cmcld_pkg.h"
#include "cmcld_placed.h"

const struct cmcld_consumer cmcld_consumers[] = {
	{
		.name = "packages",
		.range = { { PKG_KEY_FIRST, PKG_SLOTS }, { PKG_KEY_CLUSTER, 1 } },
		.committed = cmcld_pkg_committed,
		.failed = cmcld_pkg_failed,
		.view = cmcld_pkg_view,
		.safe = cmcld_pkg_safe,
	},
	{
		.name = "holds",
		.range = { { HOLD_KEY_FIRST, HOLD_SLOTS } },
		.committed = cmcld_hold_committed,
		.failed = cmcld_hold_failed,
		.view = cmcld_hold_view,
		.safe = cmcld_hold_safe,
	},
	{
		.name = "attributes",
		.range = { { ATTR_KEY_FIRST, ATTR_KEYS } },
		.committed = cmcld_attr_committed,
		.failed = cmcld_attr_failed,
		.view = cmcld_attr_view,
	},
	{ },
};

/* Every key that was ever used has its place in the state of each node. */
static_assert(PKG_SLOTS + 1 + HOLD_SLOTS + ATTR_KEYS <= MEMBER_RECORDS_MAX,
	      "all quotas fit into the state");

const struct cmcld_consumer *cmcld_records_consumer(u32 key)
{
	const struct cmcld_consumer *consumer;
	int i;

	for (consumer = cmcld_consumers; consumer->name; consumer++)
		for (i = 0; i < CMCLD_RANGES_MAX; i++)
			if (key - consumer->range[i].first < consumer->range[i].quota)
				return consumer;
	return NULL;
}

void cmcld_records_committed(struct cmcld *cmcld, const struct member_record *record)
{
	const struct cmcld_consumer *consumer = cmcld_records_consumer(record->key);

	if (consumer)
		consumer->committed(cmcld, record);
}

void cmcld_records_failed(struct cmcld *cmcld, u32 key)
{
	const struct cmcld_consumer *consumer = cmcld_records_consumer(key);

	if (consumer)
		consumer->failed(cmcld, key);
}

void cmcld_records_view(struct cmcld *cmcld, const struct core_view *view,
			const struct member_wait *left, u16 left_count)
{
	const struct cmcld_consumer *consumer;

	for (consumer = cmcld_consumers; consumer->name; consumer++)
		consumer->view(cmcld, view, left, left_count);
}

void cmcld_records_safe(struct cmcld *cmcld, const struct core_member *peer)
{
	const struct cmcld_consumer *consumer;

	cmcld_placed_waits(cmcld, peer);
	for (consumer = cmcld_consumers; consumer->name; consumer++)
		if (consumer->safe)
			consumer->safe(cmcld, peer);
}
