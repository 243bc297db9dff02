// SPDX-License-Identifier: GPL-2.0-or-later
/* Making the list of problems, and reading it. */
#include "problem_frozen.h"
#include "problem_gate.h"
#include "problem_guest.h"
#include "problem_observed.h"
#include "problem_private.h"
#include "problem_upkeep.h"
#include "reports.h"

#include <stdlib.h>
#include <string.h>

static const char *const severities[] = {
	[PROBLEM_OK] = "ok", [PROBLEM_NOTICE] = "notice", [PROBLEM_WARNING] = "warning",
	[PROBLEM_CRITICAL] = "critical",
};

static const struct problem_row *row_of(const char *id)
{
	for (const struct problem_row *row = problem_table; row->id; row++)
		if (!strcmp(row->id, id))
			return row;
	return NULL;
}

/* ---- one problem ---- */

/* @why is appended as it is: it may quote a script, and is no template. */
static json_t *expand(const char *template, const json_t *problem, const char *why)
{
	char *text = NULL, name[16];
	size_t size;
	FILE *out = open_memstream(&text, &size);
	json_t *result;

	if (!out)
		return utf8_string("");
	for (const char *at = template; *at; at++) {
		int length = 0;

		if (sscanf(at, "{%15[a-z]}%n", name, &length) == 1 && length) {
			fputs(base_json_text(problem, name), out);
			at += length - 1;
		} else {
			fputc(*at, out);
		}
	}
	if (*why)
		fprintf(out, ": %s", why);
	fclose(out);
	result = utf8_string(text);
	free(text);
	return result;
}

void problem_append(const struct problem_search *search, const struct problem_found *found)
{
	const json_t *cluster = json_object_get(search->status, "cluster");
	const struct problem_row *row = row_of(found->id);
	const char *object = found->object ?: base_json_text(cluster, "name");
	const char *error = found->error ?: "", *rest = found->why ?: "";
	json_auto_t *whole = utf8_sprintf("%s%s%s", error, *error && *rest ? "; " : "", rest);
	const char *why = json_string_value(whole) ?: rest;
	json_t *out;

	if (!row)
		abort();
	out = utf8_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "id", row->id,
			"severity", severities[row->severity], "kind", row->kind, "object", object,
			"part", found->part ?: "",
			"node", found->node ?: strcmp(row->kind, "node") ? "" : object);
	json_object_set_new(out, "text", expand(found->text ?: row->text, out, why));
	json_object_set_new(out, "why", utf8_string(why));
	json_object_set_new(out, "remedy", expand(found->remedy ?: row->remedy, out, ""));
	json_object_set_new(out, "command", expand(found->command ?: row->command, out, ""));
	json_object_set_new(out, "takeover", utf8_string(problem_takeovers[row->takeover].name));
	if (*error)
		json_object_set_new(out, "error", utf8_string(error));
	if (found->nodes)
		json_object_set_new(out, "nodes", found->nodes);
	json_array_append_new(search->list, out);
}

enum problem_severity problem_severity(const json_t *problem)
{
	const struct problem_row *row = row_of(base_json_text(problem, "id"));

	return row ? row->severity : PROBLEM_OK;
}

const char *problem_severity_name(enum problem_severity severity)
{
	return severities[severity];
}

enum problem_takeover problem_takeover(const json_t *problem)
{
	const struct problem_row *row = row_of(base_json_text(problem, "id"));

	return row ? row->takeover : TAKEOVER_DOUBTFUL;
}

bool problem_has(const json_t *problem, enum problem_flag flag)
{
	const struct problem_row *row = row_of(base_json_text(problem, "id"));

	return row && row->flags & flag;
}

/* ---- for the files that search ---- */

const json_t *problem_node(const struct problem_search *search, const char *name)
{
	return base_json_named(json_object_get(search->status, "nodes"), name);
}

bool problem_is_member(const struct problem_search *search, const char *name)
{
	return base_json_is(problem_node(search, name), "status", "up");
}

size_t problem_member_count(const struct problem_search *search)
{
	const json_t *node;
	size_t at, count = 0;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		count += base_json_is(node, "status", "up");
	return count;
}

const json_t *problem_status_of(const struct problem_search *search, const char *name)
{
	const json_t *status = base_json_is(search->status, "self", name) ? search->status :
			       reports_get(search->reports, name, "cmcld");

	return problem_is_member(search, name) && reports_is_member(status) ? status : NULL;
}

/* ---- the list ---- */

static json_t *worst_first(const json_t *list)
{
	json_t *sorted = json_array(), *problem;
	size_t at;

	for (int severity = PROBLEM_CRITICAL; severity > PROBLEM_OK; severity--)
		json_array_foreach(list, at, problem)
			if (base_json_is(problem, "severity", severities[severity]))
				json_array_append(sorted, problem);
	return sorted;
}

json_t *problem_list(const json_t *status, const json_t *reports)
{
	const json_t *member = reports_is_member(status) ? status : reports_member(reports, status);
	json_auto_t *list = json_array();
	const struct problem_search search = { member ?: status, status, reports, list };

	if (problem_find_isolation(&search))
		return worst_first(list);
	if (member) {
		problem_find_frozen(&search);
		problem_find_packages(&search);
		problem_find_guests(&search);
		problem_find_observed(&search);
		problem_find_cluster(&search);
		problem_find_nodes(&search);
		problem_find_standbys(&search);
		problem_find_gate_waits(&search);
	} else {
		problem_find_no_member(&search);
	}
	problem_find_disks(&search);
	problem_find_upkeep(&search);
	return worst_first(list);
}

static bool affects(const json_t *problem, const char *kind, const char *name)
{
	if (base_json_is(problem, "object", name) && base_json_is(problem, "kind", kind))
		return true;
	return !strcmp(kind, "node") && base_json_has(json_object_get(problem, "nodes"), name);
}

/* @seen: the packages that were looked at already */
static bool waits_for(const json_t *packages, const char *name, const char *other, json_t *seen)
{
	const json_t *package = base_json_named(packages, name), *need;
	size_t at;

	if (!strcmp(name, other) || base_json_is(package, "primary_of", other))
		return true;
	if (json_object_get(seen, name))
		return false;
	utf8_object_set_new(seen, name, json_true());
	json_array_foreach(json_object_get(package, "dependencies"), at, need)
		if (base_json_is(need, "condition", "UP") && !base_json_flag(need, "satisfied") &&
		    waits_for(packages, base_json_text(need, "package"), other, seen))
			return true;
	json_array_foreach(json_object_get(package, "start_after"), at, need)
		if (base_json_flag(need, "awaited") &&
		    waits_for(packages, base_json_text(need, "name"), other, seen))
			return true;
	return false;
}

bool problem_concerns(const json_t *problem, const json_t *status, const char *name)
{
	json_auto_t *seen = json_object();

	return base_json_is(problem, "kind", "package") &&
	       waits_for(json_object_get(status, "packages"), name,
			 base_json_text(problem, "object"), seen);
}

enum problem_severity problem_worst(const json_t *list, const char *kind, const char *name)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(list, at, problem)
		if (!kind || affects(problem, kind, name))
			return problem_severity(problem);
	return PROBLEM_OK;
}
