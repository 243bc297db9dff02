// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The tables: packages as configured (index in struct conf) and packages as the
 * cluster has them (slot, that is, record key).  The two are matched by name, so
 * that a new configuration may list packages in another order.
 */
#include "pkg_table.h"
#include "pkg_lookup.h"
#include "pkg_private.h"

bool pkg_bit_get(const u8 *bits, u16 bit)
{
	return bits[bit / 8] >> (bit % 8) & 1;
}

void pkg_bit_set(u8 *bits, u16 bit, bool value)
{
	u8 mask = (u8)(1U << (bit % 8));

	if (value)
		bits[bit / 8] |= mask;
	else
		bits[bit / 8] &= (u8)~mask;
}

bool pkg_name_equal(const char *a, const char *b)
{
	for (u16 i = 0; i <= CONF_NAME_MAX; i++) {
		if (a[i] != b[i])
			return false;
		if (!a[i])
			return true;
	}
	return true;
}

u16 pkg_settings_find(const struct pkg *pkg, const char *name)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg_name_equal(pkg->settings[i].name, name))
			return i;
	return PKG_NOBODY;
}

struct pkg_settings *pkg_slot_settings(struct pkg *pkg, u16 slot)
{
	core_assert(slot < PKG_SLOTS);
	if (pkg->slot[slot].index == PKG_NOBODY)
		return NULL;
	return &pkg->settings[pkg->slot[slot].index];
}

u16 pkg_slot_free(const struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_SLOTS; i++)
		if (!pkg->slot[i].known && !pkg->slot[i].pending)
			return i;
	return PKG_NOBODY;
}

static void unbind(struct pkg *pkg, u16 n)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	u16 node = pkg->slot[n].bound_node;

	if (!settings)
		return;
	if (settings->slot == n)
		settings->slot = PKG_NOBODY;
	if (settings->instance[node] == n)
		settings->instance[node] = PKG_NOBODY;
	if (node)
		settings->instance_count--;
}

/* Tie a slot to the settings of the package its record names. */
void pkg_slot_bind(struct pkg *pkg, u16 n)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *record = pkg_slot_latest(slot);
	u16 node = record->instance ? record->home : 0;
	bool used = slot->known || slot->pending;

	if (used && n >= pkg->slot_count)
		pkg->slot_count = (u16)(n + 1);
	if (used && settings && slot->bound_node == node &&
	    pkg_name_equal(settings->name, record->name))
		return;
	unbind(pkg, n);
	slot->index = used ? pkg_settings_find(pkg, record->name) : PKG_NOBODY;
	slot->bound_node = node;
	settings = pkg_slot_settings(pkg, n);
	if (!settings)
		return;
	if (node) {
		settings->instance[node] = n;
		settings->instance_count++;
	} else {
		settings->slot = n;
	}
	pkg->tell_status |= settings->local.unmet || settings->local.readiness.lacks ||
			    pkg_ready_matters(settings);
}

void pkg_await_fencing(struct pkg *pkg, u16 node, u64 incarnation)
{
	core_assert(node <= CORE_NODE_ID_MAX);
	pkg->fenced_incarnation[node] = incarnation;
}

void pkg_takeover_wait_set(struct pkg *pkg, u64 takeover_wait_ns)
{
	pkg->takeover_wait_ns = takeover_wait_ns;
}

void pkg_wake(struct pkg *pkg, u64 at_ns)
{
	if (at_ns < pkg->deadline_ns)
		pkg->deadline_ns = at_ns;
}

bool pkg_owns_key(u32 key)
{
	return (key >= PKG_KEY_FIRST && key < PKG_KEY_FIRST + PKG_SLOTS) ||
	       key == PKG_KEY_CLUSTER;
}
