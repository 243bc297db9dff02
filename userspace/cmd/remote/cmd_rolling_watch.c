// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_rolling_watch.h"
#include "cmd_cluster.h"
#include "cmd_standby.h"
#include "cmd_wait.h"

#include <conf/conf_service.h>

/* The bounds of the time without --settle. */
#define SETTLE_MIN_MS	10000
#define SETTLE_MAX_MS	300000
/* The cluster begins a start of its own within this time. */
#define PLAN_NS		(2 * BASE_NS_PER_S)

/**
 * struct watch - a run is a failover package, or an instance of a multi-node package
 * @seen: by package and instance, each watched run as it was first seen up
 * @quiet: since the last of them came up
 */
struct watch {
	struct rolling *rolling;
	json_t *seen;
	struct cmd_wait quiet;
};

/* ---- how long ---- */

static u64 setting(const struct conf *conf, const struct conf_package *package, u8 service,
		   const char *keyword, u64 usual)
{
	const struct conf_item *item = conf_service_next(conf, package, service, NULL, keyword);

	return item ? item->value : usual;
}

/* By then a probe that hangs, or a monitor that fails, has ended the service. */
static u64 verdict_ms(const struct conf *conf, const struct conf_package *p, u8 i)
{
	u64 round_ms = setting(conf, p, i, "service_probe_interval", CONF_PROBE_INTERVAL_S * 1000) +
		       setting(conf, p, i, "service_probe_timeout", CONF_PROBE_TIMEOUT_S * 1000);
	u64 rounds = setting(conf, p, i, "service_probe_failures", CONF_PROBE_FAILURES) + 2;
	u64 monitor_ms = setting(conf, p, i, "ocf_monitor_interval", CONF_OCF_INTERVAL_S * 1000);

	return (conf_service_next(conf, p, i, NULL, "service_probe") ? rounds * round_ms : 0) +
	       (conf_service_next(conf, p, i, NULL, "ocf_agent") ? 2 * monitor_ms : 0);
}

static u64 settle_ns(const struct rolling *rolling, const char *name)
{
	const struct conf *conf = rolling->remote.conf;
	u64 ms = SETTLE_MIN_MS;

	if (json_object_get(rolling->record, "settle_s"))
		return (u64)base_json_int(rolling->record, "settle_s") * BASE_NS_PER_S;
	for (u16 at = 0; at < conf->package_count; at++) {
		const struct conf_package *package = &conf->package[at];

		for (u8 i = 0; i < package->service_count && !strcmp(package->name, name); i++)
			if (verdict_ms(conf, package, i) > ms)
				ms = verdict_ms(conf, package, i);
	}
	return (ms < SETTLE_MAX_MS ? ms : SETTLE_MAX_MS) * BASE_NS_PER_MS;
}

/* ---- the watch ---- */

static json_int_t restarts_of(const json_t *run)
{
	json_int_t count = base_json_int(run, "restarts");
	const json_t *service;
	size_t at;

	json_array_foreach(json_object_get(run, "services"), at, service)
		count += base_json_int(service, "restarts");
	return count;
}

static bool is_same_run(const json_t *one, const json_t *other)
{
	return base_json_int(one, "run") == base_json_int(other, "run");
}

static bool is_changing(const json_t *run)
{
	return base_json_is(run, "state", "starting") || base_json_is(run, "state", "halting");
}

static bool was_asked_for(const json_t *run)
{
	return base_json_is(run, "cause", "administrator") ||
	       base_json_is(run, "cause", "failback") || base_json_is(run, "cause", "preference") ||
	       base_json_flag(run, "maintenance");
}

static int fail(struct rolling *rolling, const char *name, const char *node)
{
	json_object_set_new(rolling->record, "why",
			    utf8_sprintf("%s has not stayed up on %s", name, node));
	return cmd_error("%s; see tocsin why %s", base_json_text(rolling->record, "why"), name);
}

/* @before: the run when the turn began */
static int run_look(struct watch *watch, const char *name, const json_t *before, json_t *run)
{
	json_auto_t *key = utf8_sprintf("%s %s", name, base_json_text(run, "name"));
	const json_t *seen = json_object_get(watch->seen, json_string_value(key));
	bool runs = base_json_is(run, "state", "running");
	bool goes_on = seen && runs && is_same_run(seen, run);
	u64 limit_ns = settle_ns(watch->rolling, name);

	if (goes_on ? restarts_of(run) > restarts_of(seen) : seen && !was_asked_for(run))
		return fail(watch->rolling, name,
			    base_json_text_or(seen, "node", base_json_text(seen, "name")));
	if (goes_on ? !base_json_is(run, "status", "restarting") :
	    is_same_run(before, run) || !(runs || is_changing(run)))
		return CMD_OK;
	if (runs)
		utf8_object_set(watch->seen, json_string_value(key), run);
	watch->quiet = cmd_wait_begin(limit_ns > watch->quiet.limit_ns ? limit_ns :
				      watch->quiet.limit_ns);
	return CMD_OK;
}

static bool is_patched(const struct rolling *rolling, const char *node)
{
	return base_json_has(json_object_get(rolling->record, "done"), node) ||
	       (base_json_is(json_object_get(rolling->record, "turn"), "step", "return") &&
		!strcmp(rolling_current(rolling), node));
}

/* The package may have failed on a patched node, and have moved on, before the first look. */
static int switches_look(struct rolling *rolling, const json_t *before, const json_t *package)
{
	const char *name = base_json_text(package, "name");
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *place = base_json_text(node, "name");

		if (base_json_flag(node, "switching") ||
		    !base_json_has(json_object_get(before, "enabled"), place) ||
		    !is_patched(rolling, place))
			continue;
		fail(rolling, name, place);
		return cmd_error("when %s is repaired, run tocsin start --enable %s %s", place,
				 name, place);
	}
	return CMD_OK;
}

static int package_look(struct watch *watch, const json_t *before, json_t *package)
{
	const char *name = base_json_text(package, "name");
	json_t *run, *instances = json_object_get(package, "instances");
	size_t at;

	if (!instances)
		return switches_look(watch->rolling, before, package) ?:
		       run_look(watch, name, before, package);
	json_array_foreach(instances, at, run)
		if (run_look(watch, name, base_json_named(json_object_get(before, "instances"),
							  base_json_text(run, "name")), run))
			return CMD_FAILED;
	return CMD_OK;
}

int rolling_watch(struct rolling *rolling, const json_t *turn)
{
	const struct cmd_wait all = cmd_wait_begin(ROLLING_WAIT_S * BASE_NS_PER_S);
	json_auto_t *seen = json_object();
	struct watch watch = { rolling, seen, cmd_wait_begin(0) };

	do {
		json_auto_t *status = rolling_status();
		const json_t *before;
		const char *name;

		if (!status)
			return CMD_FAILED;
		json_object_foreach(json_object_get(turn, "packages"), name, before) {
			json_t *now = base_json_named(json_object_get(status, "packages"), name);

			if (now && package_look(&watch, before, now))
				return CMD_FAILED;
		}
		if (watch.quiet.began_ns - all.began_ns > all.limit_ns)
			return cmd_error("a package is still starting or halting; see tocsin "
					 "status");
	} while (cmd_wait_more(&watch.quiet, "watching the packages that have moved for %llu s",
			       (unsigned long long)(watch.quiet.limit_ns / BASE_NS_PER_S)));
	return CMD_OK;
}

/* ---- the way back ---- */

/* Return: the package when the cluster has done what it does by itself; or NULL. */
static json_t *package_at_rest(const char *name)
{
	const struct cmd_wait all = cmd_wait_begin(ROLLING_WAIT_S * BASE_NS_PER_S);
	struct cmd_wait idle = cmd_wait_begin(PLAN_NS);

	while (cmd_wait_elapsed_ns(&all) < all.limit_ns) {
		json_auto_t *status = rolling_status();
		json_t *package = base_json_named(json_object_get(status, "packages"), name);

		if (is_changing(package) || base_json_is(package, "status", "relocate_wait"))
			idle = cmd_wait_begin(PLAN_NS);
		if (!package || base_json_is(package, "state", "running") ||
		    !cmd_wait_more(&idle, "waiting for %s", name))
			return json_incref(package);
	}
	return NULL;
}

static bool is_stuck_on_patched(const struct rolling *rolling, const json_t *package)
{
	return base_json_is(package, "state", "halt_aborted") &&
	       base_json_is(package, "recovery_policy", "automatic") &&
	       is_patched(rolling, base_json_text(package, "node"));
}

/*
 * The patch has broken the package's stop, too. Only the recovery can tell that nothing is left, if
 * necessary by a reset.  Return: the package afterwards; or NULL.
 */
static json_t *package_recover(const char *name, const json_t *place, const json_t *package)
{
	cmd_progress_end();
	printf("%s could not be halted on %s, so its recovery may reset that node\n", name,
	       base_json_text(package, "node"));
	fflush(stdout);
	if (cluster_remote_call(base_json_text(place, "node"), "recoverpkg",
				utf8_pack("{s:s,s:b}", "package", name, "force",
					  base_json_flag(place, "auto_run")), NULL))
		return NULL;
	return package_at_rest(name);
}

static bool runs_on(const json_t *package, const char *node)
{
	return base_json_is(package, "node", node) && base_json_is(package, "state", "running");
}

static int package_order(const char *name, const char *home, const json_t *package)
{
	if (runs_on(package, home))
		return CMD_OK;
	return cluster_remote_call(home, base_json_is(package, "state", "running") ? "movepkg" :
				   "runpkg", utf8_pack("{s:s,s:s}", "package", name, "node", home),
				   NULL);
}

static int package_send(const struct rolling *rolling, const char *name, const json_t *place)
{
	const char *home = base_json_text(place, "node");
	json_auto_t *package = NULL, *recovered = NULL;

	if (cmd_standby_end(home, &(struct cmd_standby){ .verbose = true }))
		return CMD_FAILED;
	package = package_at_rest(name);
	if (package && !is_stuck_on_patched(rolling, package)) {
		if (!package_order(name, home, package))
			return CMD_OK;
		/* The halt of this move may have failed. */
		json_decref(package);
		package = package_at_rest(name);
	}
	if (is_stuck_on_patched(rolling, package))
		recovered = package_recover(name, place, package);
	return recovered ? package_order(name, home, recovered) : CMD_FAILED;
}

static bool has_failed(const json_t *package)
{
	if (base_json_is(package, "state", "running"))
		return restarts_of(package) || base_json_is(package, "cause", "service_failed");
	return !was_asked_for(package) && !base_json_is(package, "state", "halt_aborted");
}

void rolling_send_back(const struct rolling *rolling, json_t *turn, const json_t *places)
{
	json_auto_t *status = rolling_status();
	const json_t *place;
	const char *name;

	json_object_foreach((json_t *)places, name, place) {
		const json_t *now = base_json_named(json_object_get(status, "packages"), name);
		const char *home = base_json_text(place, "node");

		if (!*home || !now || is_same_run(place, now) ||
		    !(has_failed(now) || is_stuck_on_patched(rolling, now)) ||
		    package_send(rolling, name, place))
			continue;
		cmd_progress_end();
		printf("%s is back on %s\n", name, home);
		json_object_set_new(json_object_get(json_object_get(turn, "packages"), name),
				    "sent_back", json_true());
	}
}
