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
#include "cmclconfd_verify.h"
#include "cmclconfd_watch.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <conf/conf_item.h>
#include <status/reports.h>
#include <unistd.h>

#define LOOK_NS		(5 * BASE_NS_PER_S)
/* While the node is no member, or in standby: a failback waits for the first turn after that. */
#define JOIN_NS		(1 * BASE_NS_PER_S)
/* Checks are repeated that often, unless they would take more than one part in SHARE of a CPU. */
#define OFTEN_NS	(20 * BASE_NS_PER_S)
#define SHARE		50
#define AGAIN_NS	(3600 * BASE_NS_PER_S)
/* After an error, so that the problem goes soon after it is fixed. */
#define SOON_NS		(60 * BASE_NS_PER_S)
/* An agreement of the files is renewed in each turn, and expires if this thread hangs. */
#define AGREED_TURNS	3
/* While more packages than this start or halt, the move of a package makes no check due. */
#define BUSY_PACKAGES	8
#define NICE		10
/* It changes with most calls of "systemctl disable", which may also remove an alias. */
#define ENABLED_UNITS	"/etc/systemd/system/multi-user.target.wants"

/*
 * @findings: by package; @complete: each has had its turn since this daemon started;
 * @waits: see clconfd_agree_turn(); @synced: see clconfd_trees()
 */
static struct {
	pthread_mutex_t lock;
	json_t *findings, *local_accounts, *waits, *synced;
	bool complete;
	atomic_bool renew;
	bool started;
	sem_t wake;
} shared = { .lock = PTHREAD_MUTEX_INITIALIZER };

/**
 * struct standby - the thread's own
 * @plans: by package of this node: files to watch, their stamp at the last check, here (it was
 *	on this node then), failed, due_ns, untold (cmcld lacks the verdict), accounts
 *	(see clconfd_accounts_matter())
 * @synced: a plan with files, stamp and due_ns for the paths that cmsync has copied
 * @agreed: see struct clconfd_agree
 * @has_choice: a failback or a preference may move a package to this node
 * @busy: see BUSY_PACKAGES
 * @conf: loaded only for a round in which something is due
 * @incarnation: of this node's cmcld
 */
struct standby {
	const struct clconfd *daemon;
	u64 conf_stamp;
	json_t *plans, *synced, *status, *agreed;
	bool has_choice, busy;
	struct conf *conf;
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
		base_log(BASE_LOG_WARNING, "Package %s could not start on this node; cmviewcl -v "
			 "says why", package);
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
	struct conf *conf = clconfd_store_conf(clconfd_of(job));

	if (conf)
		job->result = clconfd_standby_fresh(clconfd_of(job), conf,
						    json_object_get(job->args, "fresh"));
	else
		ipc_job_fail(job, ENOENT, "no configuration can be read on this node");
	free(conf);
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

void clconfd_standby_renew(void)
{
	if (shared.started && !atomic_exchange(&shared.renew, true))
		sem_post(&shared.wake);
}

/* ---- plans ---- */

static const struct conf_node *conf_load(struct standby *standby)
{
	standby->conf = standby->conf ?: clconfd_store_conf(standby->daemon);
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

/* cmapplyconf has just checked what changes, so a new configuration makes few packages due. */
static void plans_update(struct standby *standby)
{
	u64 stamp = clconfd_watch_stamp(clconfd_etc(standby->daemon, "cmclconfig"));
	const struct conf_node *self;
	json_t *plans;

	if (stamp == standby->conf_stamp)
		return;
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
		plan = plan && !base_json_flag(plan, "failed") ? json_incref(plan) : json_object();
		json_object_set_new(plan, "files", files_to_watch(standby, package));
		json_object_set_new(plan, "accounts",
				    json_boolean(clconfd_accounts_matter(standby->conf, package)));
		utf8_object_set_new(plans, package->name, plan);
	}
	json_decref(standby->plans);
	standby->plans = plans;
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

/* ---- checking ---- */

/* A start or a halt has the disks to itself, and what a check saw of it would be no fault. */
static enum place place_of(const json_t *status, const char *name)
{
	const json_t *package = base_json_named(json_object_get(status, "packages"), name);
	const char *self = base_json_text(status, "self");
	const json_t *instance = base_json_named(json_object_get(package, "instances"), self);
	const json_t *part = instance ?: package;
	bool here = instance || base_json_is(package, "node", self);

	if (base_json_is(part, "state", "running"))
		return here ? PLACE_HERE : PLACE_ELSEWHERE;
	if (base_json_is(part, "state", "halted") || base_json_is(part, "state", "failed"))
		return PLACE_ELSEWHERE;
	return PLACE_UNSETTLED;
}

static void status_update(struct standby *standby, u64 *pause_ns)
{
	const json_t *package;
	size_t at, count = 0;

	json_decref(standby->status);
	standby->status = clconfd_watch_status(standby->daemon, pause_ns);
	json_array_foreach(json_object_get(standby->status, "packages"), at, package)
		count += base_json_is(package, "state", "starting") ||
			 base_json_is(package, "state", "halting");
	standby->busy = count > BUSY_PACKAGES;
}

/* Of this thread, and of the daemon's children. */
static u64 cpu_ns(void)
{
	struct rusage used[2];
	u64 us = 0;

	getrusage(RUSAGE_THREAD, &used[0]);
	getrusage(RUSAGE_CHILDREN, &used[1]);
	for (int i = 0; i < 2; i++)
		us += (u64)(used[i].ru_utime.tv_sec + used[i].ru_stime.tv_sec) * 1000000 +
		      (u64)(used[i].ru_utime.tv_usec + used[i].ru_stime.tv_usec);
	return us * 1000;
}

static json_int_t due_ns(const struct standby *standby, u64 cost_ns, bool failed)
{
	u64 wait_ns = cost_ns * SHARE * (json_object_size(standby->plans) ?: 1);
	u64 most_ns = failed ? SOON_NS : AGAIN_NS;

	wait_ns = wait_ns < OFTEN_NS ? OFTEN_NS : wait_ns;
	return (json_int_t)(base_clock_ns() + (wait_ns < most_ns ? wait_ns : most_ns));
}

static void tell(const struct standby *standby, const char *name, json_t *plan)
{
	if (base_json_flag(plan, "untold") &&
	    clconfd_standby_tell(standby->daemon, name, !base_json_flag(plan, "failed")))
		json_object_del(plan, "untold");
}

/* Return: it has taken its turn. */
static bool check_if_due(struct standby *standby, const char *name, json_t *plan)
{
	enum place place = place_of(standby->status, name);
	json_int_t stamp = place == PLACE_UNSETTLED ? 0 : files_stamp(plan);
	const struct conf_package *package;
	const struct conf_node *self;
	u64 pause_ns = 0, begin_ns;
	json_t *findings;
	bool failed;

	/* After a start that has worked, only a former error or the accounts in use can be news. */
	if (place == PLACE_HERE && !base_json_flag(plan, "failed") &&
	    !base_json_flag(plan, "accounts"))
		json_object_set_new(plan, "here", json_true());
	if (place == PLACE_UNSETTLED ||
	    (base_clock_ns() < (u64)base_json_int(plan, "due_ns") &&
	     stamp == base_json_int(plan, "stamp") &&
	     (standby->busy || base_json_flag(plan, "here") == (place == PLACE_HERE))))
		return false;
	self = conf_load(standby);
	package = self ? conf_package_by_name(standby->conf, name) : NULL;
	if (!package)
		return false;
	begin_ns = cpu_ns();
	findings = clconfd_standby_check(standby->daemon, standby->conf, package,
					 place == PLACE_HERE);
	failed = base_json_int(findings, "errors");
	if (failed)
		status_update(standby, &pause_ns);
	if (place_of(standby->status, name) != place) {
		json_decref(findings);
		return true;
	}
	json_object_update_new(plan, utf8_pack(
		"{s:I, s:b, s:b, s:b, s:I}", "stamp", stamp, "here", place == PLACE_HERE,
		"failed", failed, "untold", true,
		"due_ns", due_ns(standby, cpu_ns() - begin_ns, failed)));
	/* A unit may have got another drop-in. */
	json_object_set_new(plan, "files", files_to_watch(standby, package));
	if (failed)
		tell(standby, name, plan);
	publish(name, findings);
	return true;
}

/* Reads the paths that cmsync has copied, if they have changed or are due. */
static void synced_check(struct standby *standby, bool renew)
{
	json_int_t stamp = files_stamp(standby->synced);
	json_t *files, *trees;
	u64 begin_ns;

	if (!renew && stamp == base_json_int(standby->synced, "stamp") &&
	    base_clock_ns() < (u64)base_json_int(standby->synced, "due_ns"))
		return;
	if (!conf_load(standby))
		return;
	begin_ns = cpu_ns();
	files = json_array();
	clconfd_trees_watch(standby->daemon, standby->conf, NULL, files);
	json_object_set_new(standby->synced, "files", files);
	stamp = files_stamp(standby->synced);
	trees = clconfd_trees(standby->daemon, standby->conf, NULL);
	json_object_update_new(standby->synced, utf8_pack(
		"{s:I, s:I}", "stamp", stamp, "due_ns", !json_object_size(trees) ?
		(json_int_t)(base_clock_ns() + AGAIN_NS) :
		due_ns(standby, cpu_ns() - begin_ns, false)));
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

static void turn(struct standby *standby, u64 *pause_ns)
{
	bool renew = atomic_exchange(&shared.renew, false);
	u64 status_ns = base_clock_ns();
	const char *name;
	json_t *plan;

	status_update(standby, pause_ns);
	if (!reports_is_member(standby->status)) {
		*pause_ns = *pause_ns > LOOK_NS ? *pause_ns : JOIN_NS;
		return;
	}
	clconfd_proofs_fetch(standby->daemon, standby->status);
	plans_update(standby);
	if (has_joined(standby) || renew)
		json_object_foreach(standby->plans, name, plan)
			json_object_del(plan, "due_ns");
	json_object_foreach(standby->plans, name, plan) {
		/* Checks take their time, and meanwhile the packages move. */
		if (!check_if_due(standby, name, plan) ||
		    base_clock_ns() - status_ns < *pause_ns / 10)
			continue;
		status_update(standby, pause_ns);
		status_ns = base_clock_ns();
	}
	/* Good verdicts come last: a failback takes other packages along. */
	json_object_foreach(standby->plans, name, plan)
		tell(standby, name, plan);
	publish_only(standby->plans);
	files_compare(standby, *pause_ns);
	synced_check(standby, renew);
	if (standby->has_choice && *pause_ns == LOOK_NS &&
	    base_json_flag(self_of(standby->status), "standby"))
		*pause_ns = JOIN_NS;
}

static void *run(void *arg)
{
	struct standby standby = {
		.daemon = arg, .synced = json_object(), .agreed = json_object(),
	};

	/* Of this thread only, and of the programs that it starts. */
	setpriority(PRIO_PROCESS, (id_t)gettid(), NICE);
	clconfd_store_rolling_recall(standby.daemon);
	for (;;) {
		u64 pause_ns = LOOK_NS;
		struct timespec until;

		turn(&standby, &pause_ns);
		json_decref(standby.status);
		free(standby.conf);
		standby.status = NULL;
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
	shared.started = !sem_init(&shared.wake, 0, 0);
	return clconfd_watch_thread(run, daemon);
}
