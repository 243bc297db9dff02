// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A failed probe or monitor kills the service. That must not happen while an administrator
 * works on it, or while it is detached and nothing would restart it.
 */
#include "cmservice.h"

#include <base/base_json.h>
#include <ipc/ipc.h>
#include <pkg/pkg_detach.h>

#include <libgen.h>
#include <stdlib.h>
#include <sys/stat.h>

static bool in_maintenance(const json_t *status, const char *name)
{
	const json_t *packages = json_object_get(status, "packages");

	return base_json_flag(base_json_named(packages, name), "maintenance");
}

/* A package of replicas has no maintenance mode; that of its primary holds for its node. */
static bool primary_in_maintenance(const json_t *status, const char *name)
{
	const json_t *primary = base_json_find(json_object_get(status, "packages"), "primary_of",
					       name);

	return base_json_flag(primary, "maintenance") &&
	       base_json_is(primary, "node", getenv("SG_NODE") ?: "");
}

/* The note is /run/tocsin/packages/PACKAGE.active/NAME. */
void service_cmcld_path(const struct service *service, char path[BASE_PATH_MAX])
{
	char note[BASE_PATH_MAX];

	base_str_print(note, sizeof(note), "%s", service->note);
	base_str_print(path, BASE_PATH_MAX, "%s/cmcld.sock", dirname(dirname(dirname(note))));
}

bool service_is_unwatched(const struct service *service)
{
	const char *package = getenv("SG_PACKAGE") ?: "";
	json_auto_t *only = utf8_pack("{s:[s]}", "packages", package);
	const struct ipc_call call = {
		.op = "status", .args = only, .timeout_ns = 5 * BASE_NS_PER_S,
	};
	char path[BASE_PATH_MAX];
	json_t *status = NULL;
	struct stat detached;
	bool paused;
	int err;

	service_cmcld_path(service, path);
	err = ipc_call_path(path, &call, &status);
	if (err == -ENOENT || err == -ECONNREFUSED)
		paused = !stat(PKG_DETACHED_FILE, &detached) && detached.st_size;
	else
		paused = !err && (in_maintenance(status, package) ||
				  primary_in_maintenance(status, package));
	json_decref(status);
	return paused;
}

bool service_is_paused(const struct service *service)
{
	bool paused = service_is_unwatched(service);

	if (paused)
		service_log(service, "a failure is ignored: maintenance mode, or detached");
	return paused;
}
