// SPDX-License-Identifier: GPL-2.0-or-later
/* What must hold before a node's turn, and again after it. */
#include "cmd_rolling.h"
#include "cmd_caught_up.h"
#include "cmd_cluster.h"
#include "cmd_wait.h"

#include <status/problem.h>
#include <status/reports.h>

#define REPORTS_NS	(10 * BASE_NS_PER_S)
/* For what does not depend on the amount of data. */
#define BRIEF_S		120
/* A package without AUTO_RUN is halted for a moment also on its way to another node. */
#define HALTED_S	10
#define NOTE_NS		(5 * BASE_NS_PER_S)

json_t *rolling_status(void)
{
	const char *member = cluster_member();
	json_t *status = NULL;

	if (member)
		cluster_remote_call(member, "status", NULL, &status);
	else
		cmd_error("no node answers as a member of a running cluster; see tocsin status");
	return status;
}

static bool breaks_ties(const json_t *status, const char *kind)
{
	const json_t *arbiter = json_object_get(json_object_get(status, "cluster"), kind);

	return base_json_is(arbiter, "status", "up") && base_json_flag(arbiter, "arbiter");
}

/* Two members without an arbiter do not need each other's vote to keep their packages. */
static bool keeps_packages(const json_t *status)
{
	const json_t *fencing = json_object_get(json_object_get(status, "cluster"), "fencing");

	return base_json_flag(fencing, "arbiter");
}

/* A shutdown may hang or crash before the node has left, so the others must not need its vote. */
static int quorum_check(const json_t *status, const char *name)
{
	json_auto_t *theirs = NULL;
	const char *other = NULL;
	const json_t *node;
	int others = 0;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		if (!base_json_is(node, "status", "up") || base_json_is(node, "name", name) ||
		    json_object_get(node, "disk_fault"))
			continue;
		other = base_json_text(node, "name");
		others++;
	}
	if (!other)
		return cmd_error("the reboot of %s would end the cluster: no other member has a "
				 "vote", name);
	theirs = others > 1 ? NULL : cluster_ask(other, "status", NULL);
	if (others > 1 || breaks_ties(theirs, "quorum_server") || breaks_ties(theirs, "lock_lun") ||
	    keeps_packages(theirs))
		return CMD_OK;
	return cmd_error("the reboot of %s could cost the quorum: only %s would stay, and it "
			 "reports no working quorum server or lock LUN", name, other);
}

int rolling_check(json_t *record, const json_t *status, const char *name)
{
	const json_t *node = base_json_named(json_object_get(status, "nodes"), name);

	if (!base_json_is(node, "status", "up"))
		return cmd_error("%s is not a member; run tocsin start %s, or give a new run the "
				 "other nodes with -n", name, name);
	if (base_json_flag(record, "reboot") &&
	    (quorum_check(status, name) || rolling_kernel_check(record, name)))
		return CMD_FAILED;
	return cluster_remote_call(base_json_text(status, "self"), "preview",
				   utf8_pack("{s:s,s:{s:s,s:b}}", "op", "standby", "args", "node",
					     name, "force", base_json_flag(record, "force")), NULL);
}

/* rolling_check() refuses a turn that lacks a tie-breaker, or a node for a package. */
static bool is_awaited(const json_t *problem)
{
	enum problem_takeover takeover = problem_takeover(problem);

	if (takeover == TAKEOVER_TIE || takeover == TAKEOVER_NONE)
		return problem_has(problem, PROBLEM_SLOW);
	return takeover != TAKEOVER_UNAFFECTED;
}

static int patience_s(const json_t *problem)
{
	if (problem_has(problem, PROBLEM_LASTING))
		return 0;
	return problem_has(problem, PROBLEM_SLOW) ? ROLLING_WAIT_S : BRIEF_S;
}

/* Return: an object with the "text" and "wait_s" of each problem that counts. */
static json_t *problems_of(const json_t *status)
{
	json_auto_t *reports = reports_ask(cmd_path(CMD_RUN, "."), status, REPORTS_NS);
	json_auto_t *list = problem_list(status, reports);
	json_t *found = json_object();
	const json_t *problem;
	char key[300];
	size_t at;

	json_array_foreach(list, at, problem) {
		base_str_print(key, sizeof(key), "%s %s %s", base_json_text(problem, "id"),
			       base_json_text(problem, "object"), base_json_text(problem, "part"));
		if (is_awaited(problem))
			utf8_object_set_new(found, key, utf8_pack("{s:s,s:i}", "text",
				base_json_text(problem, "text"), "wait_s", patience_s(problem)));
	}
	return found;
}

static json_t *enabled_nodes(const json_t *package)
{
	json_t *names = json_array(), *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node)
		if (base_json_flag(node, "switching"))
			json_array_append(names, json_object_get(node, "name"));
	return names;
}

json_t *rolling_places(const json_t *status)
{
	json_t *places = json_object(), *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		json_t *instances = json_object_get(package, "instances");

		if (instances || base_json_is(package, "state", "running"))
			utf8_object_set_new(places, base_json_text(package, "name"), utf8_pack(
				"{s:O*,s:O*,s:I,s:b,s:o}", "instances", instances,
				"node", json_object_get(package, "node"),
				"run", base_json_int(package, "run"),
				"auto_run", base_json_flag(package, "auto_run"),
				"enabled", enabled_nodes(package)));
	}
	return places;
}

json_t *rolling_turn_new(const json_t *status, const char *name)
{
	const json_t *node = base_json_named(json_object_get(status, "nodes"), name);
	json_t *problems = problems_of(status), *problem;
	const char *key;

	json_object_foreach(problems, key, problem)
		json_object_clear(problem);
	return utf8_pack("{s:b,s:o,s:o}", "standby", base_json_flag(node, "standby"), "packages",
			 rolling_places(status), "problems", problems);
}

static bool has_failed(const json_t *run)
{
	return base_json_is(run, "state", "failed") || base_json_is(run, "state", "halt_aborted");
}

/* Return: a new text that says what is missing, or NULL. @wait_s: how long that may last */
static json_t *package_lack(const json_t *before, const json_t *now, unsigned int *wait_s)
{
	const json_t *was, *instances = json_object_get(now, "instances");
	const char *name = base_json_text(now, "name");
	size_t at;

	/* An administrator has halted it meanwhile. */
	if (base_json_is(now, "state", "halted") && !base_json_flag(now, "auto_run") &&
	    base_json_is(now, "cause", "administrator"))
		return NULL;
	*wait_s = !instances && has_failed(now) ? 0 : ROLLING_WAIT_S;
	json_array_foreach(json_object_get(before, "instances"), at, was)
		if (base_json_is(was, "status", "up") &&
		    has_failed(base_json_named(instances, base_json_text(was, "name"))))
			*wait_s = 0;
	if (instances)
		return cmd_caught_up_lack(before, now);
	if (base_json_is(now, "state", "running") || base_json_flag(now, "maintenance"))
		return NULL;
	if (base_json_is(now, "state", "halted") && base_json_is(now, "status", "down") &&
	    !base_json_flag(now, "auto_run")) {
		*wait_s = HALTED_S;
		return utf8_sprintf("%s is halted, and its AUTO_RUN is disabled: run cmrunpkg -n "
				    "%s %s", name, base_json_text(before, "node"), name);
	}
	return utf8_sprintf("the state of %s is %s", name, base_json_text(now, "state"));
}

static json_t *lack_of(const json_t *turn, const json_t *status, unsigned int *wait_s)
{
	json_auto_t *problems = NULL;
	const json_t *item;
	const char *key;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, item) {
		const json_t *before = json_object_get(json_object_get(turn, "packages"),
						       base_json_text(item, "name"));
		json_t *lack = before ? package_lack(before, item, wait_s) : NULL;

		if (lack)
			return lack;
	}
	problems = problems_of(status);
	json_object_foreach(problems, key, item) {
		*wait_s = (unsigned int)base_json_int(item, "wait_s");
		if (!json_object_get(json_object_get(turn, "problems"), key))
			return base_json_text_copy(item, "text");
	}
	return NULL;
}

/* For cmdo --status: a leader that has taken the run over has no terminal. */
static void wait_note(struct rolling *rolling, json_t *lack)
{
	json_object_set(rolling->record, "wait", lack);
	rolling_save(rolling);
	json_object_del(rolling->record, "wait");
}

int rolling_ready_await(struct rolling *rolling, const json_t *turn)
{
	const struct cmd_wait all = cmd_wait_begin(ROLLING_WAIT_S * BASE_NS_PER_S);
	struct cmd_wait own = all;
	u64 noted_ns = all.began_ns;
	json_auto_t *noted = NULL;
	unsigned int wait_s = 0;

	for (;;) {
		json_auto_t *status = rolling_status();
		json_auto_t *lack = status ? lack_of(turn, status, &wait_s) : NULL;
		u64 now_ns = base_clock_ns();

		if (!lack)
			return status ? CMD_OK : CMD_FAILED;
		if (own.limit_ns != wait_s * BASE_NS_PER_S)
			own = cmd_wait_begin(wait_s * BASE_NS_PER_S);
		if (cmd_wait_elapsed_ns(&all) > all.limit_ns ||
		    !cmd_wait_more(&own, "waiting: %s", json_string_value(lack)))
			return cmd_error("%s; see tocsin status -v", json_string_value(lack));
		if (now_ns - noted_ns < NOTE_NS || json_equal(lack, noted))
			continue;
		wait_note(rolling, lack);
		json_decref(noted);
		noted = json_incref(lack);
		noted_ns = now_ns;
	}
}
