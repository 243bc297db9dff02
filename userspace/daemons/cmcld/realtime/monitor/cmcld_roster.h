/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which monitors of generic resources this node runs, and which it has to start or halt next.  It
 * only decides; cmcld_resource_cmd.c carries it out.  A restart is a halt, a pause and a start.
 */
#ifndef CMCLD_ROSTER_H
#define CMCLD_ROSTER_H

#include <assist/assist_monitor.h>

#include "cmcld_values.h"

enum cmcld_duty_phase {
	CMCLD_DUTY_IDLE,
	CMCLD_DUTY_STARTING,
	CMCLD_DUTY_UP,
	CMCLD_DUTY_HALTING,
};

/**
 * struct cmcld_duty - one monitor
 * @resource: "": the entry is free
 * @block: a digest of the block that it is run by
 * @unsent: the START or HALT of its phase has to be sent
 * @found: cmsrvassistd has named it since its last READY
 * @ended: it has ended by itself since its last start; @failed: and has no restart left
 * @due_ns: IDLE: no start before; HALTING: nobody waits for it any longer
 * @pause_ns: before the last restart
 */
struct cmcld_duty {
	char resource[CONF_NAME_MAX + 1];
	enum cmcld_duty_phase phase;
	u32 block, run, restarts, restart_limit;
	bool unsent, found, ended, failed;
	u64 halt_timeout_ns, started_ns, due_ns, pause_ns;
};

/* Zeroed, it is empty. */
struct cmcld_roster {
	u32 last_run;
	struct cmcld_duty duty[CONF_RESOURCES_MAX];
};

/**
 * cmcld_roster_next - bring the monitors in line with @conf; call it until it returns NULL
 * @wanted: false: all are halted
 * Return: a monitor whose START or HALT is to be sent, as its phase says.
 */
const struct cmcld_duty *cmcld_roster_next(struct cmcld_roster *roster, const struct conf *conf,
					   bool wanted, u64 now_ns);

/**
 * cmcld_roster_news - take a message of cmsrvassistd about a monitor, or its READY
 * Return: the monitor if it has just ended by itself, else NULL.
 */
const struct cmcld_duty *cmcld_roster_news(struct cmcld_roster *roster,
					   const struct assist_message *news, u64 now_ns);

/* Resets the restart counter; a monitor that has ended starts again at once. */
void cmcld_roster_forgive(struct cmcld_roster *roster, const char *resource);

/* Does a monitor run, or is its halt still waited for? */
bool cmcld_roster_busy(const struct cmcld_roster *roster, u64 now_ns);

struct cmcld_monitor_status cmcld_roster_status(const struct cmcld_roster *roster,
						const char *resource);

#endif
