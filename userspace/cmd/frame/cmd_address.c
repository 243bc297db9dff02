// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"

#include <string.h>

void cluster_warn_addresses(const char *package)
{
	json_t *status = NULL;
	const json_t *item, *address;
	size_t i, k;

	if (cluster_call("status", NULL, &status))
		return;
	json_array_foreach(json_object_get(status, "packages"), i, item) {
		if (strcmp(view_text(item, "name"), package))
			continue;
		json_array_foreach(json_object_get(item, "addresses"), k, address)
			if (json_object_get(address, "why"))
				fprintf(stderr, "%s: warning: package %s runs, and its address %s "
					"has a fault: %s\n", cmd_name, package,
					view_text(address, "address"), view_text(address, "why"));
	}
	json_decref(status);
}
