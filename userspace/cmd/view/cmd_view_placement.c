// SPDX-License-Identifier: GPL-2.0-or-later
/* Tables of dependencies, weights, capacities, and the instances of multi-node packages. */
#include "cmd_view.h"

#include <string.h>

bool view_is_multi_node(const json_t *package)
{
	return view_is(package, "type", "multi_node") ||
	       view_is(package, "type", "system_multi_node");
}

void view_node_placement(FILE *out, const json_t *node)
{
	const json_t *item, *list = json_object_get(node, "capacities");
	size_t at;

	if (json_object_get(node, "site"))
		fprintf(out, "\n    Site: %s\n", view_text(node, "site"));
	if (list)
		fprintf(out, "\n    Capacity_Parameters:\n    %-14s %-12s %s\n", "CAPACITY_NAME",
			"LIMIT", "USED");
	json_array_foreach(list, at, item) {
		fprintf(out, "    %-14s %-12.10g %.10g\n", view_text(item, "name"),
			base_json_real(item, "limit"), base_json_real(item, "used"));
	}
}

void view_package_placement(FILE *out, const json_t *package)
{
	const json_t *item, *list = json_object_get(package, "dependencies");
	size_t at;

	if (list)
		fprintf(out, "\n      Dependency_Parameters:\n      %-16s %-10s %-15s %s\n",
			"DEPENDENCY_NAME", "SATISFIED", "LOCATION", "CONDITION");
	json_array_foreach(list, at, item) {
		fprintf(out, "      %-16s %-10s %-15s %s = %s\n", view_text(item, "name"),
			!json_object_get(item, "satisfied") ? "unknown" :
			base_json_flag(item, "satisfied") ? "yes" : "no",
			view_text(item, "location"), view_text(item, "package"),
			view_text(item, "condition"));
	}
	list = json_object_get(package, "start_after");
	if (list)
		fprintf(out, "\n      Order_Parameters:\n      %-16s %s\n", "START_AFTER",
			"AWAITED");
	json_array_foreach(list, at, item)
		fprintf(out, "      %-16s %s\n", view_text(item, "name"),
			base_json_flag(item, "awaited") ? "yes" : "no");
	list = json_object_get(package, "preferences");
	if (list)
		fprintf(out, "\n      Preference_Parameters:\n      %-16s %s\n", "PREFER", "OTHER");
	json_array_foreach(list, at, item)
		fprintf(out, "      %-16s %s\n", view_text(item, "prefer"),
			view_text(item, "name"));
	list = json_object_get(package, "weights");
	if (list)
		fprintf(out, "\n      Weight_Parameters:\n      %-16s %s\n", "WEIGHT_NAME",
			"VALUE");
	json_array_foreach(list, at, item) {
		fprintf(out, "      %-16s %.10g\n", view_text(item, "name"),
			base_json_real(item, "value"));
	}
}

static void role_print(FILE *out, const json_t *instance)
{
	const json_t *score = json_object_get(instance, "score");

	if (score)
		fprintf(out, " %-10s ", view_text(instance, "role"));
	if (json_is_integer(score))
		fprintf(out, "%lld", (long long)json_integer_value(score));
	fputs(json_is_null(score) ? "none\n" : "\n", out);
}

/* "State: streaming (synchronous), timeline 2, lag 0 bytes" */
static void report_print(FILE *out, const json_t *instance)
{
	const char *detail = base_json_text(instance, "detail");
	const json_t *progress = json_object_get(instance, "progress_percent");
	const json_t *timeline = json_object_get(instance, "timeline");
	const json_t *lag = json_object_get(instance, "lag_bytes");

	if (!json_object_get(instance, "replica_state") && !*detail && !progress && !timeline &&
	    !lag)
		return;
	fprintf(out, "        State: %s", view_text(instance, "replica_state"));
	if (*detail)
		fprintf(out, " (%s)", detail);
	if (progress && !strchr(detail, '%'))
		fprintf(out, ", %lld %% done", (long long)json_integer_value(progress));
	if (timeline)
		fprintf(out, ", timeline %lld", (long long)json_integer_value(timeline));
	if (lag)
		fprintf(out, ", lag %lld bytes", (long long)json_integer_value(lag));
	fputc('\n', out);
}

void view_instances(FILE *out, const json_t *package, const struct view_filter *filter)
{
	const json_t *node, *first = json_array_get(json_object_get(package, "instances"), 0);
	bool roles = json_object_get(first, "role");
	size_t at;

	fprintf(out, "\n      %-12s %-12s %s\n", "NODE_NAME", "STATUS",
		roles ? "SWITCHING    ROLE       SCORE" : "SWITCHING");
	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *name = view_text(node, "name");
		const json_t *instance = view_find(package, "instances", name);

		if (!view_wanted(filter->nodes, name))
			continue;
		fprintf(out, "      %-12s %-12s %-*s", name, view_text(instance, "status"),
			roles ? 12 : 0, view_switch(node, "switching"));
		role_print(out, instance);
		if (filter->level == VIEW_ALL)
			report_print(out, instance);
		if (!instance || filter->level != VIEW_ALL || view_is(instance, "status", "up"))
			continue;
		fprintf(out, "        Why: %s\n", view_text(instance, "why"));
		if (json_object_get(instance, "waits"))
			fprintf(out, "        Waits: %s\n", view_text(instance, "waits"));
	}
	json_array_foreach(json_object_get(package, "instances"), at, node) {
		const char *name = view_text(node, "name");

		if (view_find(package, "nodes", name) || !view_wanted(filter->nodes, name))
			continue;
		fprintf(out, "      %-12s %-12s %s\n", name, view_text(node, "status"), "disabled");
		if (filter->level == VIEW_ALL)
			fprintf(out, "        Why: %s; the node was removed from the package\n",
				view_text(node, "why"));
	}
}
