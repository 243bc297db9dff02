// SPDX-License-Identifier: GPL-2.0-or-later
/* The layout of "tocsin status". Programs read the other formats, so it may change. */
#include "cmd_view.h"

#include <string.h>

#define ROW	"%-*s  %-12s  %s\n"

/* Return: one word for the status and the state of a package or an instance. */
static const char *run_word(const json_t *run)
{
	static const char *const waiting[] = { "start_wait", "relocate_wait", NULL };
	static const char *const telling[] = { "frozen", "restarting", "partially_down", NULL };

	if (base_json_flag(run, "maintenance"))
		return "maintenance";
	if (view_wanted(waiting, view_text(run, "status")))
		return "waiting";
	return view_text(run, view_wanted(telling, view_text(run, "status")) ? "status" : "state");
}

static const char *node_word(const json_t *node)
{
	return base_json_flag(node, "standby") && view_is(node, "state", "running") ? "standby" :
	       view_text(node, "state");
}

static bool has_old_definition(const json_t *run)
{
	return view_is(run, "state", "running") && base_json_flag(run, "changed_since_start") &&
	       !base_json_flag(run, "change_undone");
}

static int name_width(const json_t *status, const char *list, int width)
{
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(status, list), at, item)
		if ((int)strlen(view_text(item, "name")) > width)
			width = (int)strlen(view_text(item, "name"));
	return width;
}

/* Prints "n2: replica, streaming (synchronous), lag 0 bytes". */
static void instance_print(FILE *out, const json_t *instance, int width)
{
	const char *role = base_json_text(instance, "role");
	const char *state = base_json_text(instance, "replica_state");

	fprintf(out, "%*s  %-12s  %s", width, "", run_word(instance), view_text(instance, "name"));
	if (*role && view_is(instance, "state", "running"))
		fprintf(out, ": %s", role);
	if (*state && strcmp(state, role))
		fprintf(out, ", %s", state);
	if (*base_json_text(instance, "detail"))
		fprintf(out, " (%s)", view_text(instance, "detail"));
	if (json_object_get(instance, "lag_bytes"))
		fprintf(out, ", lag %lld bytes", base_json_int(instance, "lag_bytes"));
	fputc('\n', out);
	if (!view_is(instance, "status", "up"))
		fprintf(out, "      Why: %s\n", view_text(instance, "why"));
	if (json_object_get(instance, "waits"))
		fprintf(out, "      Waits: %s\n", view_text(instance, "waits"));
}

static void package_print(FILE *out, const json_t *package, const struct view_filter *filter,
			  int width)
{
	const json_t *instance, *instances = json_object_get(package, "instances");
	const char *name = view_text(package, "name");
	bool old = !instances && has_old_definition(package);
	size_t at;

	fprintf(out, ROW, width, name, run_word(package), view_text(package, "node"));
	json_array_foreach(instances, at, instance) {
		if (view_wanted(filter->nodes, view_text(instance, "name")))
			instance_print(out, instance, width);
		old |= has_old_definition(instance);
	}
	if (!instances)
		view_package_notes_print(out, package, filter);
	if (old)
		fprintf(out, "      It still runs with its old definition: tocsin restart %s\n",
			name);
	if (!instances && view_is(package, "state", "running") &&
	    view_is(package, "status", "up") && !base_json_flag(package, "auto_run"))
		fprintf(out, "      It does not fail over: tocsin start %s\n", name);
}

static bool is_wanted(const json_t *package, const struct view_filter *filter)
{
	bool there = !filter->nodes;

	for (const char *const *node = filter->nodes; node && *node; node++)
		there |= view_is(package, "node", *node) || view_find(package, "instances", *node);
	return there && view_wanted(filter->packages, view_text(package, "name"));
}

/* Nagios shows the first line. */
static void summary_print(FILE *out, const json_t *status, const struct view_filter *filter)
{
	const json_t *cluster = json_object_get(status, "cluster");

	fprintf(out, "Cluster %s: %s", view_text(cluster, "name"),
		view_summary(status, NULL, cluster));
	for (const char *const *name = filter->nodes; name && *name; name++)
		fprintf(out, "; node %s: %s", *name,
			view_summary(status, "node", view_find(status, "nodes", *name)));
	for (const char *const *name = filter->packages; name && *name; name++)
		fprintf(out, "; package %s: %s", *name,
			view_summary(status, "package", view_find(status, "packages", *name)));
	fputc('\n', out);
	view_waiting_print(out, cluster);
}

void view_overview_print(FILE *out, const json_t *status, const struct view_filter *filter)
{
	int width = name_width(status, "packages", name_width(status, "nodes", sizeof("PACKAGE")));
	bool headed = false;
	const json_t *item;
	size_t at;

	summary_print(out, status, filter);
	view_lead_print(out, status, filter);
	if (filter->nodes || !filter->packages) {
		fprintf(out, "\n%-*s  STATE\n", width, "NODE");
		json_array_foreach(json_object_get(status, "nodes"), at, item)
			if (view_wanted(filter->nodes, view_text(item, "name")))
				fprintf(out, "%-*s  %s\n", width, view_text(item, "name"),
					node_word(item));
	}
	json_array_foreach(json_object_get(status, "packages"), at, item) {
		if (!is_wanted(item, filter))
			continue;
		if (!headed)
			fprintf(out, "\n" ROW, width, "PACKAGE", "STATE", "NODE");
		headed = true;
		package_print(out, item, filter, width);
	}
	if (!filter->packages && !filter->nodes)
		view_problems_print(out, status, filter);
}
