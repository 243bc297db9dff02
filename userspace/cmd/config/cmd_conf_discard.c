// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_discard.h"
#include "cmd.h"
#include "cmd_cluster.h"

#include <base/base_json.h>

static bool deletes_any(const struct cmd_conf *run)
{
	for (u16 i = 0; run->old && i < run->old->package_count; i++)
		if (!conf_package_by_name(run->conf, run->old->package[i].name))
			return true;
	return false;
}

/* @instance: NULL for a failover package */
static int discard(const char *member, const json_t *package, const json_t *instance)
{
	const json_t *run = instance ?: package;

	if (!base_json_is(run, "state", "halt_aborted") && !base_json_is(run, "state", "halting"))
		return CMD_OK;
	return cluster_remote_call(member, "haltpkg", utf8_pack(
		"{s:O,s:O*,s:b}", "package", json_object_get(package, "name"),
		"node", json_object_get(instance, "name"), "discard", true), NULL);
}

int cmd_conf_discard(const struct cmd_conf *run)
{
	const char *member = run->running && deletes_any(run) ? cluster_member() : NULL;
	json_auto_t *status = member ? cluster_ask(member, "status", NULL) : NULL;
	const json_t *package, *instance;
	int code = CMD_OK;
	size_t i, k;

	json_array_foreach(json_object_get(status, "packages"), i, package) {
		const json_t *instances = json_object_get(package, "instances");
		const char *name = base_json_text(package, "name");

		if (conf_package_by_name(run->conf, name) || !base_json_flag(package, "untried"))
			continue;
		if (!instances)
			code = code ?: discard(member, package, NULL);
		json_array_foreach(instances, k, instance)
			code = code ?: discard(member, package, instance);
	}
	return code ? cmd_error("nothing was changed") : CMD_OK;
}
