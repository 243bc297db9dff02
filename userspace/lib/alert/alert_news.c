// SPDX-License-Identifier: GPL-2.0-or-later
/* What has changed since the last message, and whether the next one is due. */
#include "alert_private.h"

#include <status/problem.h>
#include <status/reports.h>

/* A message waits until nothing new has come for so long, and GATHER_S at most. */
#define QUIET_S		10
#define GATHER_S	60
/* A cluster that is started or restarted has no member for a while. */
#define NO_MEMBER_S	20
/* It also waits for the end of a takeover. */
#define TAKEOVER_S	300
/* A problem has not gone just because a daemon that reports it is silent. */
#define SILENT_S	300
/* Between two messages, after ALERT_BURST of them. */
#define GAP_S		180
/* Only the worst problems are told. */
#define PROBLEMS_MAX	500

static const json_t *packages_of(const struct alert_search *search)
{
	return json_object_get(search->look->status, "packages");
}

void alert_search_add(const struct alert_search *search, const char *list, json_t *item,
		      const char *key)
{
	json_array_append_new(json_object_get(search->news, list), item);
	if (key)
		utf8_object_set_new(search->urgent, key, json_true());
}

/* Is a takeover in progress? One that is blocked until somebody acts is not. */
static bool is_under_way(const struct alert_search *search)
{
	json_auto_t *down = alert_incidents_down(search->look->incidents);
	const json_t *item;
	size_t at;

	json_array_foreach(search->problems, at, item)
		if (problem_takeover(item) == TAKEOVER_STALLED &&
		    problem_has(item, PROBLEM_LASTING))
			return false;
	json_array_foreach(json_object_get(search->look->status, "nodes"), at, item)
		if (base_json_flag(item, "safe_waiting") ||
		    base_json_is(item, "state", "reforming"))
			return true;
	json_array_foreach(search->problems, at, item)
		if (base_json_is(item, "id", "package_changing") &&
		    json_object_get(down, base_json_text(item, "object")))
			return true;
	return false;
}

/* ---- problems ---- */

/* It tells of the past, so its end is no news. */
static bool is_told_once(const json_t *problem)
{
	return base_json_is(problem, "id", "quorum_returned");
}

/* Return: the keys of all problems that are worth a message. */
static json_t *find_new(const struct alert_search *search)
{
	const json_t *told = json_object_get(search->book, "told");
	json_t *present = json_object(), *problem;
	char key[ALERT_KEY_MAX];
	size_t at;

	json_array_foreach(search->problems, at, problem) {
		size_t count;

		if ((problem_severity(problem) < PROBLEM_WARNING && !is_told_once(problem)) ||
		    json_object_get(present, alert_key(problem, key)))
			continue;
		utf8_object_set_new(present, key, json_true());
		if (at >= PROBLEMS_MAX || json_object_get(told, key))
			continue;
		count = alert_history_count(search->book, key, search->look->now);
		json_object_set_new(problem, "flapping", json_boolean(count + 1 >= ALERT_FLAPS));
		alert_search_add(search, "problems", json_incref(problem), key);
	}
	return present;
}

static bool is_changing(const struct alert_search *search, const char *package)
{
	const json_t *problem;
	size_t at;

	json_array_foreach(search->problems, at, problem)
		if (base_json_is(problem, "object", package) &&
		    (base_json_is(problem, "id", "package_changing") ||
		     base_json_is(problem, "id", "package_unknown")))
			return true;
	return false;
}

/* Is the package configured, and not running? @node: only this instance; "": any */
static bool is_down(const struct alert_search *search, const char *name, const char *node)
{
	const json_t *package = base_json_named(packages_of(search), name);
	const json_t *instances = json_object_get(package, "instances");

	if (instances)
		package = *node ? base_json_named(instances, node) :
			  base_json_find(instances, "state", "running") ?: package;
	return package && !base_json_is(package, "state", "running") &&
	       !base_json_is(package, "status", "up") &&
	       !base_json_is(package, "status", "detached");
}

/* Most problems of a package leave the list when it is halted, though nothing is repaired. */
static bool awaits_start(const struct alert_search *search, const json_t *problem)
{
	static const char *const also_halted[] = {
		"service_outside", "storage_unavailable", "standby_not_ready", "standby_differs",
		"package_unknown", "package_detached",
	};
	const char *node = base_json_text(problem, "node");

	for (size_t i = 0; i < sizeof(also_halted) / sizeof(also_halted[0]); i++)
		if (base_json_is(problem, "id", also_halted[i]))
			return false;
	if (base_json_is(problem, "id", "package_partly_down"))
		node = base_json_text(problem, "part");
	else if (!base_json_is(problem, "id", "package_halt_failed"))
		node = "";
	return is_down(search, alert_package_of(problem), node);
}

/* Would the problem be in the list if it were still there? */
static bool is_judged(const struct alert_search *search, const json_t *problem)
{
	const json_t *status = search->look->status;
	const char *node = base_json_text(problem, "node");

	if (!reports_is_member(status))
		return false;
	if (alert_package_of(problem) &&
	    (is_changing(search, alert_package_of(problem)) || awaits_start(search, problem)))
		return false;
	return !base_json_flag(problem, "witness") || alert_node_runs(status, node) ||
	       !base_json_named(json_object_get(status, "nodes"), node);
}

static bool is_silent(const struct alert_search *search, const char *node)
{
	json_auto_t *questions = reports_questions(search->look->status);
	const json_t *question;
	size_t at;

	/* A cmclconfd that has just started has not checked the packages yet. */
	if (json_is_false(json_object_get(reports_get(search->look->reports, node, "cmclconfd"),
					  "complete")))
		return true;
	json_array_foreach(questions, at, question)
		if (base_json_is(question, "node", node) &&
		    !reports_get(search->look->reports, node, base_json_text(question, "daemon")))
			return true;
	return false;
}

/* How long a problem must be absent before it has gone. */
static time_t patience_s(const struct alert_search *search, const json_t *problem)
{
	if (base_json_flag(problem, "flapping") || is_told_once(problem))
		return ALERT_FLAP_PAUSE_S;
	return base_json_flag(problem, "witness") &&
	       is_silent(search, base_json_text(problem, "node")) ? SILENT_S : 0;
}

static void find_resolved(const struct alert_search *search, const json_t *present)
{
	json_t *told = json_object_get(search->book, "told"), *absent = json_object(), *problem;
	time_t now = search->look->now;
	const char *key;
	void *next;

	json_object_foreach_safe(told, next, key, problem) {
		time_t since = base_json_int(search->watch->absent, key) ?: now;
		json_t *copy;

		if (json_object_get(present, key) || !is_judged(search, problem))
			continue;
		utf8_object_set_new(absent, key, json_integer(since));
		if (alert_age(since, now) < patience_s(search, problem))
			continue;
		if (is_told_once(problem)) {
			json_object_del(told, key);
			continue;
		}
		copy = json_copy(problem);
		json_object_del(copy, "witness");
		alert_search_add(search, "resolved", copy, key);
	}
	json_decref(search->watch->absent);
	search->watch->absent = absent;
}

static void find_still_down(const struct alert_search *search)
{
	json_auto_t *down = alert_book_down(search->book);
	const char *name;
	json_t *value;

	json_object_foreach(down, name, value)
		if (reports_is_member(search->look->status) && is_down(search, name, ""))
			alert_search_add(search, "still_down", utf8_string(name), NULL);
}

/* ---- when ---- */

static bool is_due(const struct alert_search *search)
{
	struct alert_watch *watch = search->watch;
	time_t now = search->look->now;

	watch->unrest = is_under_way(search) ? watch->unrest ?: now : 0;
	if (!json_equal(search->urgent, watch->pending))
		watch->changed = now;
	json_decref(watch->pending);
	watch->pending = json_incref(search->urgent);
	watch->first = json_object_size(search->urgent) ? watch->first ?: now : 0;
	if (!watch->first)
		return false;
	if (watch->unrest && alert_age(watch->unrest, now) < TAKEOVER_S) {
		/* The problems that a takeover leaves show only after its end. */
		watch->changed = now;
		if (alert_age(watch->first, now) < TAKEOVER_S) {
			watch->held = now;
			return false;
		}
	}
	if (alert_history_count(search->book, ALERT_ALL, now) >= ALERT_BURST &&
	    alert_history_age(search->book, ALERT_ALL, now) < GAP_S)
		return false;
	if (alert_age(watch->first, now) >= GATHER_S && alert_age(watch->held, now) >= QUIET_S)
		return true;
	return alert_age(watch->changed, now) >=
	       (reports_is_member(search->look->status) ? QUIET_S : NO_MEMBER_S);
}

json_t *alert_news(struct alert_watch *watch, json_t *book, const struct alert_look *look)
{
	json_auto_t *problems = problem_list(look->status, look->reports);
	json_auto_t *news = utf8_pack("{s:[], s:[], s:[], s:[], s:[]}", "incidents", "takeovers",
				      "problems", "resolved", "still_down");
	json_auto_t *urgent = json_object(), *present = NULL;
	const struct alert_search search = { watch, book, look, problems, news, urgent };

	/* An isolated node knows too little, and its messages would not leave it. */
	if (base_json_flag(json_object_get(look->status, "isolation"), "isolated")) {
		alert_watch_clear(watch);
		return NULL;
	}
	/* An outage that the next one has followed is told at once. Problems go with the last. */
	if (alert_incidents_find(&search))
		return json_incref(news);
	present = find_new(&search);
	find_resolved(&search, present);
	find_still_down(&search);
	return is_due(&search) ? json_incref(news) : NULL;
}

void alert_watch_clear(struct alert_watch *watch)
{
	json_decref(watch->pending);
	json_decref(watch->absent);
	*watch = (struct alert_watch){ 0 };
}
