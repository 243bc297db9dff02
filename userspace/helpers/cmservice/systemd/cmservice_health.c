// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crash.h"
#include "cmservice_daemon.h"
#include "cmservice_health.h"
#include "cmservice_jobs.h"
#include "cmservice_output.h"

#include <stdlib.h>

/* A crash loop: so many failures in a row, or fewer that take longer than STEADY_US together. */
#define LOOP_FAILURES		5
#define SLOW_LOOP_FAILURES	3
/* A run of this length ends a row of failures. */
#define STEADY_US		(30 * 1000000ULL)

/* One of the started units with the highest rank must run. */
enum rank { RANK_NONE, RANK_STARTED, RANK_DAEMON };

/**
 * struct member - a unit that is watched
 * @counts: its failure is a failure of the service
 * @was_up: since the last time that it was seen inactive
 * @failures: in a row; @first_us: the time of the first
 * @restarts, @active_since: what systemd showed at the last of these failures
 */
struct member {
	char unit[UNIT_NAME_SIZE];
	enum rank rank;
	bool counts, was_up;
	unsigned int failures;
	u64 first_us, restarts, active_since;
	struct daemon_watch processes;
};

/* @needed: the highest rank; @absent_ns: since when no unit of that rank runs, or 0 */
static struct health {
	struct member *member;
	size_t count;
	enum rank needed;
	u64 absent_ns;
} health;

/* Timers, sockets and paths start their units only later, so those are left out. */
static void started_add(const struct family *family, const char *unit, json_t *started)
{
	json_auto_t *pulled = json_object();

	service_unit_pulls(unit, pulled);
	each_unit(pulled, name) {
		if (json_object_get(started, name))
			continue;
		utf8_object_set_new(started, name, json_true());
		if (json_object_get(family->members, name))
			started_add(family, name, started);
	}
}

/* A daemon with a socket may end when it is idle. */
static enum rank rank_of(const struct family *family, const char *unit)
{
	bool own = json_object_get(family->members, unit);
	struct unit_state state;

	if ((!own && !json_object_get(family->others, unit)) || service_bus_state(unit, &state) < 0)
		return RANK_NONE;
	if (!unit_is_loaded(&state))
		return unit_is(unit, ".service") && strcmp(state.load, "not-found") ? RANK_DAEMON :
		       RANK_STARTED;
	if (!own || service_unit_is_group(unit) || service_unit_is_job(unit))
		return RANK_NONE;
	return service_unit_is_daemon(unit) && !json_object_get(family->members, state.trigger) &&
	       !json_object_get(family->named, state.trigger) ? RANK_DAEMON : RANK_STARTED;
}

/* The highest rank whose need is met by units that are not watched here. */
static enum rank rank_met(const struct family *family, const char *head, json_t *started)
{
	enum rank met = service_unit_is_group(head) ? RANK_NONE : RANK_STARTED;
	struct unit_state state;

	if (service_unit_is_daemon(head))
		return RANK_DAEMON;
	each_unit(started, name) {
		if (json_object_get(family->named, name) && service_unit_is_daemon(name))
			return RANK_DAEMON;
		if (!service_unit_is_basic(name) && !rank_of(family, name) &&
		    !service_unit_is_group(name) && service_bus_state(name, &state) >= 0 &&
		    unit_is_loaded(&state))
			met = RANK_STARTED;
	}
	return met;
}

bool service_health_begin(struct service *service, const struct family *family)
{
	json_auto_t *started = json_object(), *units = json_copy(family->members);

	service_bus_remember(true);
	started_add(family, service->unit, started);
	json_object_update_missing(units, family->others);
	for (size_t i = 0; i < health.count; i++)
		service_daemon_forget(&health.member[i].processes);
	free(health.member);
	health = (struct health){ .member = calloc(json_object_size(units) + 1,
						   sizeof(struct member)) };
	if (!health.member)
		return service_fail(service, ASSIST_CAUSE_START, "%s", strerror(ENOMEM));
	each_unit(units, name) {
		struct member *member = &health.member[health.count];

		member->rank = json_object_get(started, name) ? rank_of(family, name) : RANK_NONE;
		if (!member->rank &&
		    (!json_is_true(json_object_get(units, name)) || service_unit_is_job(name)))
			continue;
		base_str_print(member->unit, sizeof(member->unit), "%s", name);
		/* A daemon can do without a helper that has never started. */
		member->counts = json_object_get(family->members, name) &&
				 !service_unit_is_daemon(service->unit);
		if (member->rank > health.needed)
			health.needed = member->rank;
		service_bus_follow(name);
		health.count++;
	}
	if (health.needed <= rank_met(family, service->unit, started))
		health.needed = RANK_NONE;
	service_jobs_begin(service, family);
	service_bus_remember(false);
	return true;
}

/* The member waits for systemd's restart after a failure. Return: is that a crash loop? */
static bool failure_count(struct member *member, const struct unit_state *state)
{
	u64 restarts = service_bus_number(member->unit, "NRestarts");

	if (member->failures && restarts == member->restarts &&
	    state->active_since == member->active_since)
		return false;
	if (state->active_since != member->active_since &&
	    state->active_until > state->active_since + STEADY_US)
		member->failures = 0;
	if (!member->failures++)
		member->first_us = state->changed_us;
	member->restarts = restarts;
	member->active_since = state->active_since;
	return member->failures >= (state->changed_us > member->first_us + STEADY_US ?
				    SLOW_LOOP_FAILURES : LOOP_FAILURES);
}

/* @loops: systemd restarts it, and it fails again. */
static enum health_verdict member_failed(struct service *service, const char *unit, bool loops)
{
	const char *how = loops ? "fails again and again" : "has failed";

	if (service_unit_is_new() || loops)
		service_output_log(service, unit);
	service_fail(service, ASSIST_CAUSE_UNIT, "%s of %s %s (result: %s); see journalctl -u %s",
		     unit, service->unit, how, service_bus_property(unit, "Result"), unit);
	return HEALTH_FAILED;
}

static enum health_verdict member_ended(struct service *service, struct member *member,
					struct unit_state *state)
{
	struct service own = service_member(service, member->unit);

	member->was_up = false;
	if (!unit_is_loaded(state))
		service_unit_mark(member->unit, UNIT_STOP_DUE, true);
	service_bus_remember(false);
	if (member->rank == RANK_DAEMON && service_unit_upgrade_await(&own, state)) {
		service->restarted_ns = base_clock_ns();
		member->was_up = true;
		return HEALTH_UP;
	}
	service_log(service, "%s of %s has stopped", member->unit, service->unit);
	return HEALTH_DOWN;
}

/* A systemd that does not answer says nothing about the member. */
static enum health_verdict member_look(struct service *service, struct member *member)
{
	struct unit_state state;

	if (service_bus_state(member->unit, &state) < 0)
		return HEALTH_UP;
	if (unit_is_up(&state)) {
		member->counts = member->was_up = true;
		return service_daemon_lives(service, member->unit, &state, &member->processes) ?
		       HEALTH_UP : HEALTH_FAILED;
	}
	service_crash_review(service, member->unit, &state);
	/* No process may be left whose end the kernel would report. */
	if (!unit_is_down(&state))
		service_daemon_look_in(UNIT_POLL_NS);
	if (!state.job && !strcmp(state.sub, "auto-restart")) {
		/* A worker may exit with 0 after each piece of work. */
		if (!strcmp(service_bus_property(member->unit, "Result"), "success")) {
			member->failures = 0;
			return HEALTH_UP;
		}
		if (member->counts && failure_count(member, &state))
			return member_failed(service, member->unit, true);
	}
	if (state.job || !unit_is_down(&state))
		return HEALTH_COMING;
	if (member->counts && !strcmp(state.active, "failed"))
		return member_failed(service, member->unit, false);
	return member->was_up ? member_ended(service, member, &state) : HEALTH_DOWN;
}

static enum health_verdict absence_fail(struct service *service, const char *unit)
{
	struct unit_state state;

	service_bus_state(unit, &state);
	if (service_unit_is_new() || !unit_is_down(&state))
		service_output_log(service, unit);
	service_fail(service, ASSIST_CAUSE_UNIT, "no daemon of %s runs: %s is %s; see systemctl "
		     "status %s", service->unit, unit, !unit_is_loaded(&state) ? state.load :
		     state.checked_us && !state.condition_met ? "skipped by a Condition" :
		     state.active, unit);
	return HEALTH_FAILED;
}

enum health_verdict service_health_look(struct service *service, u64 patience_ns)
{
	enum health_verdict best = HEALTH_FAILED;
	const char *example = NULL;

	for (size_t i = 0; i < health.count; i++) {
		struct member *member = &health.member[i];
		enum health_verdict verdict;

		/* All properties of the member are then from one moment. */
		service_bus_remember(true);
		verdict = member_look(service, member);
		service_bus_remember(false);
		if (verdict == HEALTH_FAILED)
			return verdict;
		if (member->rank == health.needed && verdict > best) {
			best = verdict;
			example = member->unit;
		}
	}
	if (!health.needed || best == HEALTH_UP) {
		health.absent_ns = 0;
		return HEALTH_UP;
	}
	health.absent_ns = health.absent_ns ?: base_clock_ns();
	if (best == HEALTH_DOWN || base_clock_ns() - health.absent_ns > patience_ns)
		return absence_fail(service, example);
	return HEALTH_COMING;
}

bool service_health_blame(struct service *service)
{
	struct unit_state state;

	for (size_t i = 0; i < health.count; i++) {
		const char *unit = health.member[i].unit;

		if (service_bus_state(unit, &state) >= 0 && !strcmp(state.active, "failed")) {
			member_failed(service, unit, false);
			return true;
		}
	}
	return false;
}

void service_health_late_log(const struct service *service)
{
	struct unit_state state;

	for (size_t i = 0; i < health.count; i++)
		if (service_bus_state(health.member[i].unit, &state) >= 0 &&
		    !strcmp(state.active, "activating"))
			service_output_log(service, health.member[i].unit);
}
