// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_private.h"
#include "pkg_table.h"

/* pkg_record.barred has a bit for each disabled node, by ascending id. */
void pkg_bar_ordered(const struct pkg_record *record, u8 nodes[PKG_NODE_BYTES])
{
	u64 marks = record->barred;

	memset(nodes, 0, PKG_NODE_BYTES);
	for (u16 bit = 0; bit < CORE_NODE_ID_MAX && marks; bit++) {
		if (!pkg_bit_get(record->disabled, bit))
			continue;
		pkg_bit_set(nodes, bit, marks & 1);
		marks >>= 1;
	}
}

void pkg_bar_order(struct pkg_record *record, const u8 nodes[PKG_NODE_BYTES])
{
	record->barred = 0;
	for (u16 bit = 0, at = 0; bit < CORE_NODE_ID_MAX && at < 64; bit++)
		if (pkg_bit_get(record->disabled, bit))
			record->barred |= (u64)pkg_bit_get(nodes, bit) << at++;
}

void pkg_bar_advance(const struct pkg_record *before, struct pkg_record *next)
{
	u8 nodes[PKG_NODE_BYTES];

	if (!before->barred)
		return;
	pkg_bar_ordered(before, nodes);
	pkg_bar_order(next, nodes);
}

void pkg_bar_seen(const struct pkg *pkg, struct pkg_slot *slot, const struct pkg_record *record)
{
	u32 now_s = (u32)((pkg->now_ns + CORE_NS_PER_S - 1) / CORE_NS_PER_S);
	u32 before_s[PKG_EXPIRING_MAX];
	u16 from = 0, to = 0;

	if (pkg_nodes_none(record->expiring))
		return;
	memcpy(before_s, slot->barred_s, sizeof(before_s));
	for (u16 bit = 0; bit < CORE_NODE_ID_MAX; bit++) {
		bool was = pkg_bit_get(slot->record.expiring, bit);

		if (pkg_bit_get(record->expiring, bit))
			slot->barred_s[to++] = was ? before_s[from] : now_s;
		from += was;
	}
}

/* Something of it may be left on its node, or was until the node was reset. */
static bool halt_failed(const struct pkg_record *r)
{
	return r->state == PKG_HALT_FAILED || r->stall == PKG_STALL_RESET ||
	       r->why == PKG_WHY_HALT_SCRIPT || r->why == PKG_WHY_HALT_TIMEOUT;
}

/* With automatic recovery each node returns that no administrator has disabled. */
static void mark_all(const struct pkg_record *before, struct pkg_record *next)
{
	u8 ordered[PKG_NODE_BYTES];

	if (pkg_nodes_none(next->disabled))
		return;
	pkg_bar_ordered(before, ordered);
	for (u16 bit = 0, at = 0; bit < CORE_NODE_ID_MAX && at < PKG_EXPIRING_MAX; bit++) {
		if (!pkg_bit_get(next->disabled, bit))
			continue;
		pkg_bit_set(next->expiring, bit, !pkg_bit_get(ordered, bit));
		at++;
	}
}

static void mark_new(const struct pkg_record *before, struct pkg_record *next)
{
	for (u16 i = 0; i < PKG_NODE_BYTES; i++)
		next->expiring[i] |= (u8)(next->disabled[i] & ~before->disabled[i]);
	if (before->owner && halt_failed(next))
		pkg_bit_set(next->expiring, (u16)(before->owner - 1), false);
}

/* The owner is still halting the package, and that may fail. */
static void expire(struct pkg *pkg, const struct pkg_slot *slot, u64 timeout_ns,
		   struct pkg_record *next)
{
	u16 at = 0;

	for (u16 bit = 0; bit < CORE_NODE_ID_MAX; bit++) {
		u64 due_ns;

		if (!pkg_bit_get(slot->record.expiring, bit))
			continue;
		due_ns = slot->barred_s[at++] * CORE_NS_PER_S + timeout_ns;
		if (!pkg_bit_get(next->expiring, bit) || slot->record.owner == bit + 1)
			continue;
		if (pkg->now_ns < due_ns) {
			pkg_wake(pkg, due_ns);
			continue;
		}
		pkg_bit_set(next->expiring, bit, false);
		pkg_bit_set(next->disabled, bit, false);
		next->expired = true;
	}
}

bool pkg_bar_decide(struct pkg *pkg, u16 n, struct pkg_record *next)
{
	const struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	const struct pkg_slot *slot = &pkg->slot[n];

	if (settings && settings->recovers)
		mark_all(&slot->record, next);
	else if (settings && settings->failure_timeout_ns)
		mark_new(&slot->record, next);
	else
		memset(next->expiring, 0, sizeof(next->expiring));
	if (!pkg_nodes_none(next->expiring) && next->state != PKG_HALT_FAILED &&
	    settings->failure_timeout_ns)
		expire(pkg, slot, settings->failure_timeout_ns, next);
	return memcmp(next->expiring, slot->record.expiring, sizeof(next->expiring)) != 0;
}
