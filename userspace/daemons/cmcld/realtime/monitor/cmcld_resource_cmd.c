// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_resource_cmd.h"

#include <stdlib.h>

#include "cmcld_admin.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_resource.h"
#include "cmcld_roster.h"

/* For the end of a pause, and for a leave that was refused. */
#define LOOK_NS		(250 * BASE_NS_PER_MS)

struct cmcld_resource_cmds {
	int timer;
	struct cmcld_roster roster;
};

static void order(struct cmcld *cmcld, const struct cmcld_duty *duty)
{
	const struct conf_monitor *monitor = conf_monitor_find(&cmcld->conf->cluster.monitors,
							       duty->resource);
	bool start = duty->phase == CMCLD_DUTY_STARTING;

	if (!duty->ended)
		cmcld_log(LOG_NOTICE, "%s the monitor of generic resource %s",
			  start ? "Starting" : "Halting", duty->resource);
	cmcld_assist_monitor(cmcld->assist, duty->resource, duty->run,
			     start ? conf_text(cmcld->conf, monitor->cmd) : NULL,
			     duty->halt_timeout_ns);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_roster *roster = &cmcld->resource_cmds->roster;
	const struct conf_monitors *monitors = &cmcld->conf->cluster.monitors;
	bool wanted = cmcld_member_view(cmcld) && !cmcld_member_left(cmcld) &&
		      !cmcld_admin_leaving(cmcld);
	const struct cmcld_duty *duty;

	while (cmcld_assist_connected(cmcld->assist) &&
	       (duty = cmcld_roster_next(roster, cmcld->conf, wanted, now_ns)))
		order(cmcld, duty);
	for (u16 i = 0; i < monitors->count; i++)
		cmcld_resource_monitor_set(cmcld, i,
					   cmcld_roster_status(roster, monitors->entry[i].name));
	if (monitors->count)
		cmcld_loop_timer_set(cmcld->loop, cmcld->resource_cmds->timer, now_ns + LOOK_NS);
}

void cmcld_resource_cmd_changed(struct cmcld *cmcld)
{
	if (cmcld->resource_cmds)
		cmcld_loop_timer_set(cmcld->loop, cmcld->resource_cmds->timer, base_clock_ns());
}

static void log_end(const struct cmcld_duty *duty)
{
	char name[CONF_NAME_MAX + 1];

	assist_monitor_name(duty->resource, name);
	cmcld_log(duty->failed ? LOG_ERR : LOG_WARNING, "The monitor of generic resource %s has "
		  "ended, and %s; see " ASSIST_LOG_DIR "/%s.log", duty->resource,
		  duty->failed ? "has no restart left" : "is restarted", name);
	if (duty->failed)
		cmcld_event("monitor-failed", "resource=%s restarts=%u", duty->resource,
			    duty->restarts);
}

void cmcld_resource_cmd_news(void *arg, const struct assist_message *news)
{
	struct cmcld *cmcld = arg;
	const struct cmcld_duty *ended = cmcld_roster_news(&cmcld->resource_cmds->roster, news,
							   base_clock_ns());

	if (ended)
		log_end(ended);
	cmcld_resource_cmd_changed(cmcld);
}

void cmcld_resource_cmd_forgive(struct cmcld *cmcld, const char *resource)
{
	cmcld_roster_forgive(&cmcld->resource_cmds->roster, resource);
	cmcld_resource_cmd_changed(cmcld);
}

/* Without cmsrvassistd nothing can be halted; it ends the monitors at the next join. */
bool cmcld_resource_cmd_halted(struct cmcld *cmcld)
{
	cmcld_resource_cmd_changed(cmcld);
	return !cmcld->resource_cmds || !cmcld_assist_connected(cmcld->assist) ||
	       !cmcld_roster_busy(&cmcld->resource_cmds->roster, base_clock_ns());
}

int cmcld_resource_cmd_create(struct cmcld *cmcld)
{
	cmcld->resource_cmds = calloc(1, sizeof(*cmcld->resource_cmds));
	if (!cmcld->resource_cmds)
		return -ENOMEM;
	cmcld->resource_cmds->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->resource_cmds->timer < 0 ? cmcld->resource_cmds->timer : 0;
}

void cmcld_resource_cmd_destroy(struct cmcld *cmcld)
{
	free(cmcld->resource_cmds);
	cmcld->resource_cmds = NULL;
}
