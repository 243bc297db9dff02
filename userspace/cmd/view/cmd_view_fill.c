// SPDX-License-Identifier: GPL-2.0-or-later
/* What only the other nodes know of themselves. */
#include "cmd_view.h"

#include <status/reports.h>

static void fill_interface(json_t *link, const json_t *theirs)
{
	const json_t *other;
	size_t at;

	json_array_foreach(theirs, at, other)
		if (view_is(other, "name", view_text(link, "name")) &&
		    view_is(other, "address", view_text(link, "address")))
			json_object_set(link, "status", json_object_get(other, "status"));
}

static void fill_node(json_t *node, const json_t *status)
{
	const json_t *self = view_find(status, "nodes", view_text(node, "name"));
	const json_t *cluster = json_object_get(status, "cluster");
	json_t *link;
	size_t at;

	json_array_foreach(json_object_get(node, "interfaces"), at, link)
		if (view_is(link, "status", "unknown"))
			fill_interface(link, json_object_get(self, "interfaces"));
	/* json_object_set() ignores NULL. */
	json_object_set(node, "quorum_server", json_object_get(cluster, "quorum_server"));
	json_object_set(node, "lock_lun", json_object_get(cluster, "lock_lun"));
	if (json_object_get(self, "low_space"))
		json_object_set(node, "low_space", json_object_get(self, "low_space"));
}

/* Only the member that has asked the fence devices of a lost node knows that they have failed. */
static void fill_fencing(json_t *status, const json_t *theirs)
{
	static const char *const keys[] = { "fencing", "fencing_why", "fence_devices" };
	json_t *node;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		const json_t *seen = view_is(node, "fencing", "pending") ?
				     view_find(theirs, "nodes", view_text(node, "name")) : NULL;

		if (!view_is(seen, "fencing", "blocked"))
			continue;
		for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
			utf8_object_set(node, keys[i], json_object_get(seen, keys[i]));
	}
}

void view_fill(json_t *status, const json_t *reports)
{
	json_t *node;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		const json_t *theirs = reports_get(reports, view_text(node, "name"), "cmcld");

		if (!theirs || theirs == status || !view_is(node, "status", "up"))
			continue;
		fill_node(node, theirs);
		fill_fencing(status, theirs);
	}
}
