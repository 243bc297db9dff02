// SPDX-License-Identifier: GPL-2.0-or-later
/* Which reports are needed, and what follows from them. */
#include "reports.h"

#include <base/version.h>

bool reports_is_member(const json_t *status)
{
	return base_json_is(json_object_get(status, "cluster"), "status", "up");
}

bool reports_same_view(const json_t *one, const json_t *other)
{
	const json_t *a = json_object_get(one, "cluster"), *b = json_object_get(other, "cluster");

	return reports_is_member(one) == reports_is_member(other) &&
	       base_json_int(a, "epoch") == base_json_int(b, "epoch") &&
	       base_json_int(a, "generation") == base_json_int(b, "generation");
}

static bool is_wanted(const json_t *status, const json_t *node, const char *daemon)
{
	bool self = base_json_is(status, "self", base_json_text(node, "name"));
	bool member = reports_is_member(status);

	if (member && !base_json_is(node, "state", "running"))
		return false;
	if (!strcmp(daemon, "cmcld"))
		return !self;
	return member || self || !strcmp(daemon, "cmclconfd");
}

static const char *op_of(const json_t *status, const char *daemon)
{
	if (strcmp(daemon, "cmclconfd"))
		return "status";
	return reports_is_member(status) ? "standby" : "ping";
}

json_t *reports_questions(const json_t *status)
{
	/* The most important first: a node that hangs uses up the time. */
	static const char *const daemons[] = { "cmcld", "cmclconfd", "cmlvmd", "cmtaped" };
	json_t *questions = json_array();
	const json_t *node;
	size_t at;

	for (size_t i = 0; i < sizeof(daemons) / sizeof(daemons[0]); i++)
		json_array_foreach(json_object_get(status, "nodes"), at, node)
			if (is_wanted(status, node, daemons[i]))
				json_array_append_new(questions, utf8_pack(
					"{s:s, s:s, s:s}", "node", base_json_text(node, "name"),
					"daemon", daemons[i], "op", op_of(status, daemons[i])));
	return questions;
}

void reports_put(json_t *reports, const char *node, const char *daemon, json_t *answer)
{
	bool late = json_is_null(answer), missing = late || !answer;

	if (missing && !strcmp(daemon, "cmclconfd")) {
		reports_put(reports, node, REPORTS_UNANSWERED, json_true());
		reports_put(reports, node, REPORTS_LATE, late ? json_true() : NULL);
	}
	if (missing)
		return;
	if (!json_object_get(reports, node))
		utf8_object_set_new(reports, node, json_object());
	utf8_object_set(json_object_get(reports, node), daemon, answer);
}

json_t *reports_get(const json_t *reports, const char *node, const char *daemon)
{
	return json_object_get(json_object_get(reports, node), daemon);
}

json_t *reports_member(const json_t *reports, const json_t *status)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		json_t *theirs = reports_get(reports, base_json_text(node, "name"), "cmcld");

		if (reports_is_member(theirs))
			return theirs;
	}
	return NULL;
}

json_t *reports_versions(const json_t *reports, const json_t *node)
{
	const char *name = base_json_text(node, "name"), *other;
	const char *runs = base_json_text_or(node, "version", NULL);
	const char *installed = base_json_text_or(reports_get(reports, name, "cmclconfd"),
						  "installed", NULL);
	const json_t *answers;

	if (!runs && !base_json_is(node, "state", "running"))
		return json_object();
	/* This node lacks the version of a member with which it has had no session. */
	json_object_foreach((json_t *)reports, other, answers) {
		const json_t *nodes = json_object_get(json_object_get(answers, "cmcld"), "nodes");

		runs = runs ?: base_json_text_or(base_json_named(nodes, name), "version", NULL);
	}
	return utf8_pack("{s:s*, s:s*}", "version", runs, "installed_version",
			 runs && installed && strcmp(runs, installed) ? installed : NULL);
}

/* Has the cmclconfd of every node answered, with a @field of that type? */
static bool all_say(const json_t *reports, const json_t *status, const char *field, json_type type)
{
	const json_t *node, *nodes = json_object_get(status, "nodes");
	size_t at;

	json_array_foreach(nodes, at, node) {
		const json_t *value = json_object_get(
			reports_get(reports, base_json_text(node, "name"), "cmclconfd"), field);

		if (!value || json_typeof(value) != type)
			return false;
	}
	return json_array_size(nodes);
}

bool reports_all_halted(const json_t *reports, const json_t *status)
{
	return all_say(reports, status, "cmcld", JSON_FALSE);
}

static void mark(json_t *list, const char *state)
{
	json_t *item;
	size_t at;

	json_array_foreach(list, at, item) {
		json_object_set_new(item, "status", utf8_string("down"));
		if (state)
			json_object_set_new(item, "state", utf8_string(state));
	}
}

/* Packages stay unknown unless every node has reported that it has no detached package. */
static void mark_halted(const json_t *reports, json_t *status)
{
	json_t *package, *packages = json_object_get(status, "packages");
	size_t at;

	json_object_set_new(json_object_get(status, "cluster"), "status", utf8_string("down"));
	mark(json_object_get(status, "nodes"), "halted");
	if (!all_say(reports, status, "detached", JSON_NULL))
		return;
	mark(packages, "halted");
	json_array_foreach(packages, at, package) {
		mark(json_object_get(package, "services"), NULL);
		mark(json_object_get(package, "addresses"), NULL);
	}
}

json_t *reports_cluster(const json_t *reports, const json_t *own, bool own_only)
{
	json_t *status = own_only ? NULL : reports_member(reports, own);

	if (reports_is_member(own) || (!status && !reports_all_halted(reports, own)))
		return json_incref((json_t *)own);
	if (status)
		return json_incref(status);
	status = json_deep_copy(own);
	mark_halted(reports, status);
	return status;
}

void reports_cache_put(struct reports_cache *cache, json_t *reports, const json_t *status,
		       u64 due_ns)
{
	json_decref(cache->reports);
	json_decref(cache->status);
	*cache = (struct reports_cache){ reports, json_incref((json_t *)status), due_ns };
}

bool reports_cache_is_fresh(const struct reports_cache *cache, const json_t *status)
{
	return base_clock_ns() < cache->due_ns && reports_same_view(cache->status, status);
}
