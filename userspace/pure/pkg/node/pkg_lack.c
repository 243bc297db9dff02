// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_lack.h"
#include <pkg/base/pkg_table.h>

static enum pkg_lack node_lack(const struct pkg *pkg)
{
	if (pkg->withdraws)
		return PKG_LACK_WITHDRAWS;
	if (pkg->detach.stage)
		return PKG_LACK_DETACHING;
	return pkg->assist_ready ? PKG_LACK_NOTHING : PKG_LACK_ASSIST;
}

static enum pkg_lack package_lack(const struct pkg *pkg, const struct pkg_settings *settings)
{
	static const u8 by_need[PKG_NEEDS] = {
		[PKG_NEED_SUBNET] = PKG_LACK_SUBNET, [PKG_NEED_ROUTE] = PKG_LACK_ROUTE,
		[PKG_NEED_RESOURCE] = PKG_LACK_RESOURCE, [PKG_NEED_START] = PKG_LACK_RESOURCE,
		[PKG_NEED_DISKS] = PKG_LACK_DISKS, [PKG_NEED_DEPENDENCY] = PKG_LACK_UNTOLD,
	};

	if (settings->local.unmet)
		return (enum pkg_lack)by_need[__builtin_ctz(settings->local.unmet)];
	return pkg_primary_lacks(pkg, settings) ? PKG_LACK_REPLICA : PKG_LACK_NOTHING;
}

/* One fault usually concerns many packages alike, so only the exceptions are listed. */
static void lack_add(struct pkg_lacks *lacks, u16 slot, enum pkg_lack lack)
{
	if (lack == lacks->usual)
		return;
	if (lacks->count == PKG_LACKS_NAMED) {
		lacks->usual = PKG_LACK_UNTOLD;
		return;
	}
	lacks->slot[lacks->count] = slot;
	lacks->lack[lacks->count++] = (u8)lack;
}

void pkg_lack_fill(const struct pkg *pkg, struct pkg_node_status *status)
{
	bool first = true;

	status->able = node_lack(pkg) == PKG_LACK_NOTHING;
	if (!status->able)
		status->lacks.node = (u8)node_lack(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[i];
		enum pkg_lack lack = package_lack(pkg, settings);

		if (settings->slot == PKG_NOBODY || lack == PKG_LACK_NOTHING)
			continue;
		pkg_bit_set(status->unfit, settings->slot, true);
		if (first)
			status->lacks.usual = (u8)lack;
		first = false;
		lack_add(&status->lacks, settings->slot, lack);
	}
}

bool pkg_node_takes_all(const struct pkg_node_status *status)
{
	static const u8 none[PKG_SLOT_BYTES];

	return status->able && !status->leaving && !memcmp(status->unfit, none, sizeof(none)) &&
	       !memcmp(status->unready, none, sizeof(none));
}

/* A later release may know more, and no number makes an unable node able. */
static enum pkg_lack known(u8 lack)
{
	return lack > PKG_LACK_UNHEARD && lack <= PKG_LACK_REPLICA ? (enum pkg_lack)lack :
	       PKG_LACK_UNTOLD;
}

enum pkg_lack pkg_lack_read(const struct pkg_node_status *status, u16 slot)
{
	if (status->leaving)
		return PKG_LACK_LEAVING;
	if (!status->able)
		return known(status->lacks.node);
	if (slot == PKG_NOBODY || !pkg_bit_get(status->unfit, slot))
		return PKG_LACK_NOTHING;
	for (u8 i = 0; i < status->lacks.count; i++)
		if (status->lacks.slot[i] == slot)
			return known(status->lacks.lack[i]);
	return known(status->lacks.usual);
}
