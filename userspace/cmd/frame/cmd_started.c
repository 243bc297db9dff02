// SPDX-License-Identifier: GPL-2.0-or-later
/* Warnings about a package that a command has just started. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"

#include <string.h>

/* No start undoes cmmodpkg -d, "auto_run no", or a failure that has disabled AUTO_RUN. */
static void auto_run_warn(const json_t *package)
{
	const char *name = view_text(package, "name");

	if (json_is_false(json_object_get(package, "auto_run")) &&
	    !json_is_true(json_object_get(package, "maintenance")))
		cmd_note("warning: %s would not %s, because AUTO_RUN is disabled; run tocsin start "
			 "--enable %s", name, view_is_multi_node(package) ||
			 json_array_size(json_object_get(package, "nodes")) < 2 ?
			 "start again by itself" : "fail over", name);
}

void cluster_warn_started(const char *package)
{
	json_t *status = NULL;
	const json_t *item, *address;
	size_t i, k;

	if (cluster_call("status", cluster_only(package), &status))
		return;
	json_array_foreach(json_object_get(status, "packages"), i, item) {
		if (strcmp(view_text(item, "name"), package))
			continue;
		auto_run_warn(item);
		json_array_foreach(json_object_get(item, "addresses"), k, address)
			if (json_object_get(address, "why"))
				fprintf(stderr, "%s: warning: package %s runs, and its address %s "
					"has a fault: %s\n", cmd_name, package,
					view_text(address, "address"), view_text(address, "why"));
	}
	json_decref(status);
}
