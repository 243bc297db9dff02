// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_roster.h"

#include <base/base.h>

/* The pause doubles while the runs are shorter than the longest one. */
#define PAUSE_NS_MIN	BASE_NS_PER_S
#define PAUSE_NS_MAX	(32 * BASE_NS_PER_S)

#define each_duty(duty, roster) \
	for (duty = (roster)->duty; duty < (roster)->duty + CONF_RESOURCES_MAX; duty++)

static int index_of(const struct cmcld_roster *roster, const char *resource)
{
	for (int i = 0; i < CONF_RESOURCES_MAX; i++)
		if (!strcmp(roster->duty[i].resource, resource))
			return i;
	return -1;
}

static u32 block_of(const struct conf *conf, const struct conf_monitor *monitor)
{
	char rest[64];

	base_str_print(rest, sizeof(rest), "%d %u %llu", monitor->extended, monitor->restart,
		       (unsigned long long)monitor->halt_timeout_ns);
	return pkg_name_digest(conf_text(conf, monitor->cmd)) ^ pkg_name_digest(rest);
}

static void halt(struct cmcld_duty *duty, u64 now_ns)
{
	duty->phase = CMCLD_DUTY_HALTING;
	duty->unsent = true;
	duty->due_ns = now_ns + duty->halt_timeout_ns + 2 * ASSIST_MONITOR_SLACK_NS;
}

/* ---- the configuration ---- */

/* A monitor whose block is changed or gone is halted, and then forgotten. */
static void retire(struct cmcld_duty *duty, const struct conf *conf, bool wanted, u64 now_ns)
{
	const struct conf_monitor *monitor = conf_monitor_find(&conf->cluster.monitors,
							       duty->resource);

	if (wanted && monitor && monitor->cmd && block_of(conf, monitor) == duty->block)
		return;
	if (duty->phase == CMCLD_DUTY_IDLE)
		*duty = (struct cmcld_duty){ 0 };
	else if (duty->phase != CMCLD_DUTY_HALTING)
		halt(duty, now_ns);
}

/* Without a free entry it waits for the halt of one that was removed. */
static void enlist(struct cmcld_roster *roster, const struct conf *conf,
		   const struct conf_monitor *monitor)
{
	struct cmcld_duty *duty;
	int at;

	if (!monitor->cmd || index_of(roster, monitor->name) >= 0)
		return;
	at = index_of(roster, "");
	if (at < 0)
		return;
	duty = &roster->duty[at];
	memcpy(duty->resource, monitor->name, sizeof(duty->resource));
	duty->block = block_of(conf, monitor);
	duty->restart_limit = monitor->restart;
	duty->halt_timeout_ns = monitor->halt_timeout_ns;
}

static void plan(struct cmcld_roster *roster, const struct conf *conf, bool wanted, u64 now_ns)
{
	struct cmcld_duty *duty;

	each_duty(duty, roster)
		if (*duty->resource)
			retire(duty, conf, wanted, now_ns);
	for (u16 i = 0; wanted && i < conf->cluster.monitors.count; i++)
		enlist(roster, conf, &conf->cluster.monitors.entry[i]);
	each_duty(duty, roster) {
		if (!*duty->resource || duty->phase != CMCLD_DUTY_IDLE || duty->failed ||
		    now_ns < duty->due_ns)
			continue;
		duty->phase = CMCLD_DUTY_STARTING;
		duty->run = ++roster->last_run;
		duty->started_ns = now_ns;
		duty->unsent = true;
		duty->ended = false;
	}
}

const struct cmcld_duty *cmcld_roster_next(struct cmcld_roster *roster, const struct conf *conf,
					   bool wanted, u64 now_ns)
{
	struct cmcld_duty *duty;

	plan(roster, conf, wanted, now_ns);
	each_duty(duty, roster) {
		if (duty->unsent) {
			duty->unsent = false;
			return duty;
		}
	}
	return NULL;
}

/* ---- cmsrvassistd ---- */

static const struct cmcld_duty *end(struct cmcld_duty *duty, u64 now_ns)
{
	if (duty->phase != CMCLD_DUTY_STARTING && duty->phase != CMCLD_DUTY_UP)
		return NULL;
	duty->ended = true;
	duty->failed = duty->restarts >= duty->restart_limit;
	duty->restarts += !duty->failed;
	if (!duty->pause_ns || now_ns - duty->started_ns > PAUSE_NS_MAX)
		duty->pause_ns = PAUSE_NS_MIN;
	else if (duty->pause_ns < PAUSE_NS_MAX)
		duty->pause_ns *= 2;
	halt(duty, now_ns);
	return duty;
}

/* What was sent may be lost. A monitor that cmsrvassistd has lost starts again uncounted. */
static void ready(struct cmcld_roster *roster, u64 now_ns)
{
	struct cmcld_duty *duty;

	each_duty(duty, roster) {
		if (duty->phase == CMCLD_DUTY_UP && !duty->found)
			halt(duty, now_ns);
		duty->unsent = duty->phase == CMCLD_DUTY_STARTING ||
			       duty->phase == CMCLD_DUTY_HALTING;
		duty->found = false;
	}
}

static const struct cmcld_duty *take(struct cmcld_duty *duty, const struct assist_head *head,
				     u64 now_ns)
{
	switch (head->type) {
	case ASSIST_FOUND:
	case ASSIST_STARTED:
		duty->found = head->type == ASSIST_FOUND;
		if (duty->found ? !head->number : head->number != PKG_OK)
			return end(duty, now_ns);
		if (duty->phase == CMCLD_DUTY_STARTING)
			duty->phase = CMCLD_DUTY_UP;
		return NULL;
	case ASSIST_SERVICE_EXIT:
		return end(duty, now_ns);
	case ASSIST_HALTED:
		/* What could not be killed makes the next start fail. */
		if (duty->phase == CMCLD_DUTY_HALTING) {
			duty->phase = CMCLD_DUTY_IDLE;
			duty->unsent = false;
			duty->due_ns = duty->ended ? now_ns + duty->pause_ns : 0;
		}
		return NULL;
	default:
		return NULL;
	}
}

const struct cmcld_duty *cmcld_roster_news(struct cmcld_roster *roster,
					   const struct assist_message *news, u64 now_ns)
{
	struct cmcld_duty *duty;

	if (news->head.type == ASSIST_READY) {
		ready(roster, now_ns);
		return NULL;
	}
	/* No two starts have the same run. */
	each_duty(duty, roster)
		if (duty->run && duty->run == news->head.run)
			return take(duty, &news->head, now_ns);
	return NULL;
}

/* ---- administrators ---- */

void cmcld_roster_forgive(struct cmcld_roster *roster, const char *resource)
{
	int at = index_of(roster, resource);
	struct cmcld_duty *duty;

	if (at < 0)
		return;
	duty = &roster->duty[at];
	duty->restarts = 0;
	duty->failed = false;
	duty->pause_ns = 0;
	if (duty->phase == CMCLD_DUTY_IDLE)
		duty->due_ns = 0;
}

bool cmcld_roster_busy(const struct cmcld_roster *roster, u64 now_ns)
{
	const struct cmcld_duty *duty;

	each_duty(duty, roster)
		if (duty->phase == CMCLD_DUTY_HALTING ? now_ns < duty->due_ns :
							duty->phase != CMCLD_DUTY_IDLE)
			return true;
	return false;
}

struct cmcld_monitor_status cmcld_roster_status(const struct cmcld_roster *roster,
						const char *resource)
{
	struct cmcld_monitor_status status = { .state = CMCLD_MONITOR_HALTED };
	int at = index_of(roster, resource);
	const struct cmcld_duty *duty;

	if (at < 0)
		return status;
	duty = &roster->duty[at];
	status.restarts = duty->restarts;
	if (duty->failed)
		status.state = CMCLD_MONITOR_FAILED;
	else if (duty->ended)
		status.state = CMCLD_MONITOR_RESTARTING;
	else if (duty->phase == CMCLD_DUTY_STARTING || duty->phase == CMCLD_DUTY_UP)
		status.state = CMCLD_MONITOR_RUNNING;
	return status;
}
