// SPDX-License-Identifier: GPL-2.0-or-later
/* When each package is checked, and the findings for those who ask. */
#include "cmclconfd_account.h"
#include "cmclconfd_agree.h"
#include "cmclconfd_calls.h"
#include "cmclconfd_digest.h"
#include "cmclconfd_guest_problems.h"
#include "cmclconfd_observed.h"
#include "cmclconfd_proof.h"
#include "cmclconfd_record.h"
#include "cmclconfd_replaced.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tree.h"
#include "cmclconfd_upkeep.h"
#include "cmclconfd_verdict.h"
#include "cmclconfd_verify.h"
#include "cmclconfd_watch.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <conf/conf_item.h>
#include <log/spool.h>
#include <status/reports.h>
#include <unistd.h>

#define LOOK_NS		(5 * BASE_NS_PER_S)
/* While the node is no member, or in standby: a failback waits for the first turn after that. */
#define JOIN_NS		(1 * BASE_NS_PER_S)
/* The sweep checks all packages, for what sends no event: after LOOK_NS for each, within these. */
#define SWEEP_NS_MIN	(20 * BASE_NS_PER_S)
#define SWEEP_NS_MAX	(80 * BASE_NS_PER_S)
/* A sweep examines the disks of so many packages, in turn. */
#define SWEEP_DISKS	16
#define FORGET_NS	(3600 * BASE_NS_PER_S)
/* An agreement of the files is renewed in each turn, and expires if this thread hangs. */
#define AGREED_TURNS	3
#define NICE		10
/* While so many packages start or halt, systemd is left to those, but at most for so long. */
#define RUSH_FROM	20
#define RUSH_NS		(30 * BASE_NS_PER_S)
/* It changes with most calls of "systemctl disable", which may also remove an alias. */
#define ENABLED_UNITS	"/etc/systemd/system/multi-user.target.wants"

/*
 * @findings: by package; @complete: each has had its turn since this daemon started;
 * @waits: see clconfd_agree_turn(); @synced: see clconfd_trees();
 * @renew: a set of packages that are due; "" stands for all
 */
static struct {
	pthread_mutex_t lock;
	json_t *findings, *local_accounts, *waits, *synced, *renew;
	bool complete;
	sem_t wake;
} shared = { .lock = PTHREAD_MUTEX_INITIALIZER };

/**
 * struct standby - the thread's own
 * @plans: by package of this node: definition (a digest), files to watch, their stamp at the last
 *	check, here (it was on this node then), failed, due_ns, untold (cmcld lacks the verdict),
 *	accounts (see clconfd_accounts_matter()), unsettled (it was in the last turn), skips_disks
 *	(in this sweep)
 * @synced: a plan with files, stamp and due_ns for the paths that cmsync has copied
 * @agreed: see struct clconfd_agree
 * @events_stamp: of the cluster's events, when the status was last fetched
 * @sweep_ns, @forget_ns: the times of the next sweep, and of clconfd_verdicts_forget()
 * @sweeps: how many there were
 * @joined_ns: when this node was first seen as a member; 0: it is none
 * @has_choice: a failback or a preference may move a package to this node
 * @status, @conf: loaded only for a turn in which something is to do
 * @packages: those of @status, by name
 * @rush_ns: since when RUSH_FROM packages or more start or halt; 0: fewer do
 * @incarnation: of this node's cmcld
 */
struct standby {
	const struct clconfd *daemon;
	u64 conf_stamp, events_stamp, sweep_ns, forget_ns, sweeps, joined_ns, rush_ns;
	json_t *plans, *synced, *status, *packages, *agreed;
	bool has_choice;
	const struct conf *conf;
	char incarnation[CLCONFD_ID_MAX];
};

enum place { PLACE_ELSEWHERE, PLACE_HERE, PLACE_UNSETTLED };

/* ---- findings ---- */

/* @findings: taken over */
static void publish(const char *package, json_t *findings)
{
	json_t *local = json_object_get(findings, "accounts") ? clconfd_accounts_local() : NULL;
	char before[CLCONFD_TEXT_MAX], now[CLCONFD_TEXT_MAX];

	base_str_print(now, sizeof(now), "%s", base_json_text(findings, "error"));
	pthread_mutex_lock(&shared.lock);
	base_str_print(before, sizeof(before), "%s",
		       base_json_text(json_object_get(shared.findings, package), "error"));
	if (json_object_get(findings, "accounts")) {
		json_decref(shared.local_accounts);
		shared.local_accounts = local;
	}
	utf8_object_set_new(shared.findings, package, findings);
	pthread_mutex_unlock(&shared.lock);
	if (*now && strcmp(before, now))
		base_log(BASE_LOG_WARNING, "Package %s could not start on this node; tocsin status "
			 "-v says why", package);
	else if (!*now && *before)
		base_log(BASE_LOG_NOTICE, "Package %s passes its checks on this node again",
			 package);
}

/* Drops the findings of packages without a plan. */
static void publish_only(const json_t *plans)
{
	const char *name;
	json_t *findings;
	void *next;

	pthread_mutex_lock(&shared.lock);
	json_object_foreach_safe(shared.findings, next, name, findings)
		if (!json_object_get(plans, name))
			json_object_del(shared.findings, name);
	shared.complete = true;
	pthread_mutex_unlock(&shared.lock);
}

json_t *clconfd_standby_fresh(const struct clconfd *daemon, const struct conf *conf,
			      const json_t *names)
{
	json_t *packages = json_object(), *local;
	const json_t *item;
	size_t at;

	json_array_foreach(names, at, item) {
		const char *name = json_string_value(item) ?: "";
		const struct conf_package *package = conf_package_by_name(conf, name);
		json_t *findings;

		if (!package)
			continue;
		pthread_mutex_lock(&shared.lock);
		findings = json_deep_copy(json_object_get(shared.findings, name));
		pthread_mutex_unlock(&shared.lock);
		if (!findings)
			continue;
		clconfd_digest_add(findings, daemon, conf, package);
		utf8_object_set_new(packages, name, findings);
	}
	pthread_mutex_lock(&shared.lock);
	local = json_deep_copy(shared.local_accounts);
	pthread_mutex_unlock(&shared.lock);
	return utf8_pack("{s:o, s:o*}", "packages", packages, "local_accounts", local);
}

static void run_fresh(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));

	if (conf)
		job->result = clconfd_standby_fresh(clconfd_of(job), conf,
						    json_object_get(job->args, "fresh"));
	else
		ipc_job_fail(job, ENOENT, "no configuration can be read on this node");
}

void clconfd_standby(struct ipc_request *request, json_t *args, void *arg)
{
	json_t *answer, *rolling;

	if (json_object_get(args, "fresh")) {
		clconfd_job_start(&(struct ipc_job){
			.arg = arg, .request = request, .args = args, .run = run_fresh });
		return;
	}
	rolling = json_load_file(clconfd_run(arg, "rolling.summary"), 0, NULL);
	pthread_mutex_lock(&shared.lock);
	answer = utf8_pack("{s:b, s:o, s:s*, s:o*}", "complete", shared.complete, "packages",
			   json_deep_copy(shared.findings) ?: json_object(),
			   "installed", clconfd_installed_version(), "rolling", rolling);
	json_object_set_new(answer, "local_accounts", json_deep_copy(shared.local_accounts));
	json_object_set_new(answer, "waits", json_deep_copy(shared.waits));
	json_object_set_new(answer, "synced", json_deep_copy(shared.synced));
	pthread_mutex_unlock(&shared.lock);
	json_object_set_new(answer, "unsupported_calls", clconfd_calls_list(arg));
	json_object_set_new(answer, "guest_problems", clconfd_guest_problems_list(arg));
	clconfd_record_report(answer);
	clconfd_upkeep_report(answer);
	clconfd_observed_report(arg, answer);
	ipc_reply_result(request, answer);
}

void clconfd_standby_renew(const char *package)
{
	pthread_mutex_lock(&shared.lock);
	if (shared.renew && !json_object_size(shared.renew))
		sem_post(&shared.wake);
	utf8_object_set_new(shared.renew, package ?: "", json_true());
	pthread_mutex_unlock(&shared.lock);
}

/* ---- plans ---- */

static const struct conf_node *conf_load(struct standby *standby)
{
	standby->conf = standby->conf ?: clconfd_conf_installed(standby->daemon);
	return standby->conf ? conf_node_by_name(standby->conf, standby->daemon->options.node) :
	       NULL;
}

static json_t *files_to_watch(const struct standby *standby, const struct conf_package *package)
{
	json_t *files = clconfd_digest_paths(standby->daemon, standby->conf, package);

	if (conf_item_next(standby->conf, package, NULL, "service_unit"))
		json_array_append_new(files, utf8_string(ENABLED_UNITS));
	if (clconfd_accounts_matter(standby->conf, package)) {
		json_array_append_new(files, utf8_string("/etc/passwd"));
		json_array_append_new(files, utf8_string("/etc/group"));
	}
	clconfd_guest_definitions_add(files, standby->conf, package);
	return files;
}

/* Makes @plan due if the definition of its package or of the cluster has changed. Return: @plan. */
static json_t *plan_update(const struct standby *standby, const struct conf_package *package,
			   json_t *plan)
{
	json_int_t definition = (json_int_t)package->stored_sum;

	if (definition == base_json_int(plan, "definition") && !base_json_flag(plan, "failed"))
		return plan;
	json_object_del(plan, "due_ns");
	json_object_update_new(plan, utf8_pack(
		"{s:I, s:o, s:b}", "definition", definition,
		"files", files_to_watch(standby, package),
		"accounts", clconfd_accounts_matter(standby->conf, package)));
	return plan;
}

/* Return: the configuration has changed. */
static bool plans_update(struct standby *standby)
{
	u64 stamp = clconfd_watch_stamp(clconfd_etc(standby->daemon, "cmclconfig"));
	const struct conf_node *self;
	json_t *plans;

	if (stamp == standby->conf_stamp)
		return false;
	standby->conf_stamp = stamp;
	self = conf_load(standby);
	plans = json_object();
	standby->has_choice = false;
	for (u16 i = 0; self && i < standby->conf->package_count; i++) {
		const struct conf_package *package = &standby->conf->package[i];
		json_t *plan = json_object_get(standby->plans, package->name);

		if (!clconfd_runs_on(package, self))
			continue;
		standby->has_choice |= clconfd_agree_matters(package);
		utf8_object_set_new(plans, package->name, plan_update(
			standby, package, json_incref(plan) ?: json_object()));
	}
	json_decref(standby->plans);
	standby->plans = plans;
	return true;
}

/* Makes the plans due that were asked for, or with @all each of them. */
static void plans_renew(struct standby *standby, bool all)
{
	const char *name;
	json_t *plan;

	pthread_mutex_lock(&shared.lock);
	all |= !!json_object_get(shared.renew, "");
	json_object_foreach(standby->plans, name, plan)
		if (all || json_object_get(shared.renew, name))
			json_object_del(plan, "due_ns");
	json_object_clear(shared.renew);
	pthread_mutex_unlock(&shared.lock);
	if (all)
		json_object_del(standby->synced, "due_ns");
}

/* All plans become due together, and so share one status and one reading of the configuration. */
static void sweep_plan(struct standby *standby)
{
	u64 now_ns = base_clock_ns(), wait_ns = LOOK_NS * json_object_size(standby->plans);
	u64 turns = (json_object_size(standby->plans) + SWEEP_DISKS - 1) / SWEEP_DISKS, at;
	const char *name;
	json_t *plan;

	if (now_ns < standby->sweep_ns)
		return;
	at = standby->sweeps++;
	json_object_foreach(standby->plans, name, plan)
		json_object_set_new(plan, "skips_disks", json_boolean(at++ % turns));
	wait_ns = wait_ns < SWEEP_NS_MIN ? SWEEP_NS_MIN : wait_ns;
	standby->sweep_ns = now_ns + (wait_ns < SWEEP_NS_MAX ? wait_ns : SWEEP_NS_MAX);
	if (now_ns < standby->forget_ns)
		return;
	standby->forget_ns = now_ns + FORGET_NS;
	clconfd_verdicts_forget();
}

static json_int_t files_stamp(const json_t *plan)
{
	const json_t *path;
	u64 stamp = 0;
	size_t at;

	json_array_foreach(json_object_get(plan, "files"), at, path)
		stamp = stamp * 1000003 + clconfd_watch_stamp(json_string_value(path)) + 1;
	return (json_int_t)(stamp >> 1);
}

/* @stamp: of its files now */
static bool is_due(const json_t *plan, json_int_t stamp)
{
	return base_clock_ns() >= (u64)base_json_int(plan, "due_ns") ||
	       stamp != base_json_int(plan, "stamp");
}

/* ---- checking ---- */

/* A start or a halt has the disks to itself, and what a check saw of it would be no fault. */
static enum place place_of(const struct standby *standby, const char *name)
{
	const json_t *package = json_object_get(standby->packages, name);
	const char *self = base_json_text(standby->status, "self");
	const json_t *instance = base_json_named(json_object_get(package, "instances"), self);
	const json_t *part = instance ?: package;
	bool here = instance || base_json_is(package, "node", self);

	if (base_json_is(part, "state", "running"))
		return here ? PLACE_HERE : PLACE_ELSEWHERE;
	if (base_json_is(part, "state", "halted") || base_json_is(part, "state", "failed"))
		return PLACE_ELSEWHERE;
	return PLACE_UNSETTLED;
}

static bool has_events(const struct standby *standby)
{
	return standby->events_stamp != clconfd_watch_stamp(clconfd_run(standby->daemon,
									SPOOL_NAME));
}

static void status_forget(struct standby *standby)
{
	json_object_clear(standby->packages);
	json_decref(standby->status);
	standby->status = NULL;
}

/* Only the agreement on the files needs more than the places. */
static void status_update(struct standby *standby, u64 *pause_ns)
{
	unsigned int unsettled = 0;
	json_t *package;
	size_t at;

	standby->events_stamp = clconfd_watch_stamp(clconfd_run(standby->daemon, SPOOL_NAME));
	status_forget(standby);
	standby->status = standby->has_choice ? clconfd_watch_status(standby->daemon, pause_ns) :
						clconfd_watch_places(standby->daemon, pause_ns);
	json_array_foreach(json_object_get(standby->status, "packages"), at, package) {
		const char *name = base_json_text(package, "name");

		utf8_object_set(standby->packages, name, package);
		unsettled += place_of(standby, name) == PLACE_UNSETTLED;
	}
	standby->rush_ns = unsettled < RUSH_FROM ? 0 : standby->rush_ns ?: base_clock_ns();
}

static bool is_rush(const struct standby *standby)
{
	return standby->rush_ns && base_clock_ns() < standby->rush_ns + RUSH_NS;
}

static void tell(const struct standby *standby, const char *name, json_t *plan)
{
	if (base_json_flag(plan, "untold") &&
	    clconfd_standby_tell(standby->daemon, name, !base_json_flag(plan, "failed")))
		json_object_del(plan, "untold");
}

/* What the check of a due plan has to include. @stamp: of its files now */
static unsigned int parts_of(const json_t *plan, json_int_t stamp, bool here)
{
	if (json_object_get(plan, "stamp") && stamp != base_json_int(plan, "stamp"))
		return CLCONFD_ALL;
	if (json_object_get(plan, "due_ns") && base_json_flag(plan, "skips_disks") &&
	    base_json_flag(plan, "here") == here && !base_json_flag(plan, "failed"))
		return CLCONFD_ALL & ~(CLCONFD_FRESH | CLCONFD_DISKS);
	return CLCONFD_ALL & ~CLCONFD_FRESH;
}

/* Return: it has taken its turn. */
static bool check_if_due(struct standby *standby, const char *name, json_t *plan)
{
	enum place place = is_rush(standby) ? PLACE_UNSETTLED : place_of(standby, name);
	json_int_t stamp = place == PLACE_UNSETTLED ? 0 : files_stamp(plan);
	const struct conf_package *package;
	const struct conf_node *self;
	json_t *findings;
	bool failed, news;
	u64 pause_ns = 0;

	json_object_set_new(plan, "unsettled", json_boolean(place == PLACE_UNSETTLED));
	/* After a start that has worked, only a former error or the accounts in use can be news. */
	if (place == PLACE_HERE && !base_json_flag(plan, "failed") &&
	    !base_json_flag(plan, "accounts"))
		json_object_set_new(plan, "here", json_true());
	if (place == PLACE_UNSETTLED ||
	    (!is_due(plan, stamp) && base_json_flag(plan, "here") == (place == PLACE_HERE)))
		return false;
	self = conf_load(standby);
	package = self ? conf_package_by_name(standby->conf, name) : NULL;
	if (!package)
		return false;
	findings = clconfd_standby_check(standby->daemon, standby->conf, package,
					 place == PLACE_HERE,
					 parts_of(plan, stamp, place == PLACE_HERE));
	failed = base_json_int(findings, "errors");
	news = failed != base_json_flag(plan, "failed");
	if (failed && (news || has_events(standby)))
		status_update(standby, &pause_ns);
	if (place_of(standby, name) != place) {
		json_decref(findings);
		return true;
	}
	if (failed || news || !json_object_get(plan, "due_ns"))
		json_object_set_new(plan, "untold", json_true());
	json_object_update_new(plan, utf8_pack(
		"{s:I, s:b, s:b, s:I}", "stamp", stamp, "here", place == PLACE_HERE,
		"failed", failed, "due_ns", (json_int_t)standby->sweep_ns));
	/* A unit may have got another drop-in. */
	json_object_set_new(plan, "files", files_to_watch(standby, package));
	if (failed)
		tell(standby, name, plan);
	publish(name, findings);
	return true;
}

/* Reads the paths that cmsync has copied, if they have changed or are due. */
static void synced_check(struct standby *standby)
{
	json_int_t stamp = files_stamp(standby->synced);
	json_t *files, *trees;

	if (!is_due(standby->synced, stamp) || !conf_load(standby))
		return;
	files = json_array();
	clconfd_trees_watch(standby->daemon, standby->conf, NULL, files);
	json_object_set_new(standby->synced, "files", files);
	stamp = files_stamp(standby->synced);
	trees = clconfd_trees(standby->daemon, standby->conf, NULL);
	json_object_update_new(standby->synced, utf8_pack(
		"{s:I, s:I}", "stamp", stamp, "due_ns", (json_int_t)standby->sweep_ns));
	pthread_mutex_lock(&shared.lock);
	json_decref(shared.synced);
	shared.synced = trees;
	pthread_mutex_unlock(&shared.lock);
}

static const json_t *self_of(const json_t *status)
{
	return base_json_named(json_object_get(status, "nodes"), base_json_text(status, "self"));
}

static bool has_joined(struct standby *standby)
{
	const json_t *self = self_of(standby->status);
	bool same = base_json_is(self, "incarnation", standby->incarnation);

	base_str_print(standby->incarnation, sizeof(standby->incarnation), "%s",
		       base_json_text(self, "incarnation"));
	return !same;
}

/* Only a package whose verdict this incarnation of cmcld has got can be agreed on. */
static void files_compare(struct standby *standby, u64 pause_ns)
{
	json_auto_t *checked = json_object();
	json_t *plan, *waits = NULL;
	const char *name;

	json_object_foreach(standby->plans, name, plan)
		utf8_object_set_new(checked, name, json_boolean(json_object_get(plan, "due_ns") &&
							       !base_json_flag(plan, "untold")));
	if (standby->has_choice && conf_load(standby))
		waits = clconfd_agree_turn(&(struct clconfd_agree){
			.daemon = standby->daemon, .conf = standby->conf, .status = standby->status,
			.checked = checked, .agreed = standby->agreed,
			.valid_ns = AGREED_TURNS * pause_ns });
	pthread_mutex_lock(&shared.lock);
	json_decref(shared.waits);
	shared.waits = waits;
	pthread_mutex_unlock(&shared.lock);
}

/* Is a turn worth the status, which grows with the cluster? Much settles just after a join. */
static bool has_work(const struct standby *standby)
{
	const char *name;
	json_t *plan;

	if (!standby->joined_ns || base_clock_ns() < standby->joined_ns + SWEEP_NS_MIN ||
	    standby->has_choice || has_events(standby))
		return true;
	json_object_foreach(standby->plans, name, plan)
		if (base_json_flag(plan, "untold") || base_json_flag(plan, "unsettled") ||
		    is_due(plan, files_stamp(plan)))
			return true;
	return is_due(standby->synced, files_stamp(standby->synced));
}

static void turn(struct standby *standby, u64 *pause_ns)
{
	bool changed = plans_update(standby);
	u64 status_ns = base_clock_ns();
	const char *name;
	json_t *plan;

	plans_renew(standby, false);
	if (!changed && !has_work(standby))
		return;
	status_update(standby, pause_ns);
	if (!reports_is_member(standby->status)) {
		standby->joined_ns = 0;
		*pause_ns = *pause_ns > LOOK_NS ? *pause_ns : JOIN_NS;
		return;
	}
	clconfd_proofs_fetch(standby->daemon, standby->status);
	if (has_joined(standby))
		plans_renew(standby, true);
	standby->joined_ns = standby->joined_ns ?: status_ns;
	sweep_plan(standby);
	json_object_foreach(standby->plans, name, plan) {
		/* Checks take their time, and meanwhile the packages move. */
		if (!check_if_due(standby, name, plan) ||
		    base_clock_ns() - status_ns < *pause_ns / 10 || !has_events(standby))
			continue;
		status_update(standby, pause_ns);
		status_ns = base_clock_ns();
	}
	/* Good verdicts come last: a failback takes other packages along. */
	json_object_foreach(standby->plans, name, plan)
		tell(standby, name, plan);
	if (!is_rush(standby))
		publish_only(standby->plans);
	files_compare(standby, *pause_ns);
	synced_check(standby);
	if (standby->has_choice && *pause_ns == LOOK_NS &&
	    base_json_flag(self_of(standby->status), "standby"))
		*pause_ns = JOIN_NS;
}

static void *run(void *arg)
{
	struct standby standby = {
		.daemon = arg, .synced = json_object(), .agreed = json_object(),
		.packages = json_object(),
	};

	/* Of this thread only, and of the programs that it starts. */
	setpriority(PRIO_PROCESS, (id_t)gettid(), NICE);
	clconfd_store_rolling_recall(standby.daemon);
	for (;;) {
		u64 pause_ns = LOOK_NS;
		struct timespec until;

		turn(&standby, &pause_ns);
		status_forget(&standby);
		clconfd_conf_put(&standby.conf);
		standby.conf = NULL;
		clock_gettime(CLOCK_MONOTONIC, &until);
		until.tv_sec += (time_t)(pause_ns / BASE_NS_PER_S);
		sem_clockwait(&shared.wake, CLOCK_MONOTONIC, &until);
	}
	return NULL;
}

int clconfd_standby_start(struct clconfd *daemon)
{
	shared.findings = json_object();
	shared.renew = sem_init(&shared.wake, 0, 0) ? NULL : json_object();
	return clconfd_watch_thread(run, daemon);
}
