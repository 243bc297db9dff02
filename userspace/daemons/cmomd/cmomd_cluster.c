// SPDX-License-Identifier: GPL-2.0-or-later
/* Cluster, nodes and quorum server: cmcld's status. */
#include "cmomd_class.h"

#include <status/reports.h>

static const struct omd_field cluster_fields[] = {
	{ "self", "string", "The name of the answering node." },
	{ }
};

static void cluster_list(const struct omd_view *view, json_t *items)
{
	const json_t *cluster = json_object_get(view->status, "cluster");

	if (cluster)
		json_array_append_new(items, omd_object_with(
			"self", json_object_get(view->status, "self"), cluster));
}

const struct omd_class omd_class_cluster = {
	.name = "cluster", .text = "the cluster of the node that answers",
	.sources = OMD_CMCLD, .key = { "name" }, .fields = cluster_fields,
	.object = &status_cluster, .list = cluster_list,
};

/* The node that answers knows more about itself. */
static json_t *with_own(const struct omd_view *view, json_t *node)
{
	json_t *out;

	if (strcmp(base_json_text(node, "name"), base_json_text(view->status, "self")))
		return json_incref(node);
	out = json_copy(node);
	for (const struct status_field *field = status_document.fields; field->name; field++) {
		json_t *value = json_object_get(view->status, field->name);

		if (value && field->type & STATUS_OWN)
			utf8_object_set(out, field->name, value);
	}
	return out;
}

static void node_list(const struct omd_view *view, json_t *items)
{
	json_t *node;
	size_t i;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node)
		json_array_append_new(items, with_own(view, node));
}

const struct omd_class omd_class_node = {
	.name = "node", .text = "nodes of the cluster",
	.sources = OMD_CMCLD, .key = { "name" }, .object = &status_node, .own = true,
	.list = node_list,
};

static const struct omd_field version_fields[] = {
	{ "node", "string", "The name of the node." },
	{ "version", "string", "The release of its cmcld, while that runs." },
	{ "installed_version", "string", "The release that is installed on it, if that differs." },
	{ "unchecked", "boolean", "True if it is a member whose own checks were not obtained." },
	{ }
};

static void version_list(const struct omd_view *view, json_t *items)
{
	const json_t *node;
	size_t i;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node) {
		json_auto_t *versions = reports_versions(view->reports, node);

		if (base_json_is(node, "state", "running") &&
		    !reports_get(view->reports, base_json_text(node, "name"), "cmclconfd"))
			json_object_set_new(versions, "unchecked", json_true());
		json_array_append_new(items, omd_object_with("node", json_object_get(node, "name"),
							     versions));
	}
}

/* A class of its own, because the class node must not wait for other nodes. */
const struct omd_class omd_class_version = {
	.name = "version", .text = "the release that each node runs, and the installed one",
	.sources = OMD_CMCLD | OMD_REPORTS, .key = { "node" }, .fields = version_fields,
	.list = version_list,
};

static void quorum_list(const struct omd_view *view, json_t *items)
{
	json_t *server = json_object_get(json_object_get(view->status, "cluster"),
					 "quorum_server");

	if (server)
		json_array_append(items, server);
}

const struct omd_class omd_class_quorum_server = {
	.name = "quorum_server", .text = "the quorum server, when one is configured",
	.sources = OMD_CMCLD, .key = { "name" }, .object = &status_quorum_server,
	.list = quorum_list,
};
