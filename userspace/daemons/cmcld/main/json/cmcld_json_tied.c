// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_tied.h"

#include <conf/conf_replica.h>

/* Marks both if one is marked. Return: that has changed something. */
static bool tie(bool *tied, u16 one, u16 other)
{
	if (tied[one] == tied[other])
		return false;
	return tied[one] = tied[other] = true;
}

static bool ties_follow(const struct conf *conf, u16 index, bool *tied)
{
	const struct conf_package *package = &conf->package[index];
	const struct conf_package *replicas = conf_replicas_of(conf, package);
	bool grown = replicas && tie(tied, index, (u16)(replicas - conf->package));

	for (u8 i = 0; i < package->placement.dependency_count; i++)
		grown |= tie(tied, index, package->placement.dependency[i].package);
	for (u8 i = 0; i < package->placement.after_count; i++)
		grown |= tie(tied, index, package->placement.after[i].package);
	for (u8 i = 0; i < package->placement.preference_count; i++)
		grown |= tie(tied, index, package->placement.preference[i].package);
	return grown;
}

void cmcld_json_tied(const struct conf *conf, const json_t *names, bool tied[CONF_PACKAGES_MAX])
{
	bool grown = false;

	/* Any package may have to make room for any other. */
	memset(tied, json_array_size(names) && conf->cluster.placement.capacities.count,
	       conf->package_count);
	for (size_t i = 0; i < json_array_size(names); i++) {
		const char *name = json_string_value(json_array_get(names, i));
		const struct conf_package *package = conf_package_by_name(conf, name ?: "");

		if (package)
			grown = tied[package - conf->package] = true;
	}
	while (grown) {
		grown = false;
		for (u16 i = 0; i < conf->package_count; i++)
			grown |= ties_follow(conf, i, tied);
	}
}
