/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests to systemd (org.freedesktop.systemd1(5)). All return a negative errno on failure. */
#ifndef CMSERVICE_BUS_H
#define CMSERVICE_BUS_H

#include "cmservice.h"

/**
 * struct unit_state - properties of the interface Unit
 * @job: id of its queued job; 0: none
 * @drop_in: systemd has loaded a file named UNIT_DROP_IN for it
 * @trigger: a socket, timer or path unit that starts it; "": none
 */
struct unit_state {
	char load[32];
	char active[32];
	char file[32];
	char trigger[256];
	u32 job;
	u64 active_since;
	bool drop_in;
	bool needs_reload;
};

#define UNIT_DROP_IN	"zz-tocsin.conf"

/* Call a method of the manager; again if the connection is lost. */
int service_bus_call(const char *method, const char *types, ...);
int service_bus_state(const char *unit, struct unit_state *state);
/* A string, or a boolean as "yes" or "no", of the interface Service; "" on failure. */
const char *service_bus_property(const char *unit, const char *name);
/* A time of the interface Service, in microseconds of CLOCK_MONOTONIC; 0: none, or failure. */
u64 service_bus_time(const char *unit, const char *name);
/**
 * service_bus_failure - has a command of the list @name, such as ExecStop, failed?
 * @began_us: set to when it was started
 * Return: 1, with @text saying which and how; 0; or a negative errno.
 */
int service_bus_failure(const char *unit, const char *name, u64 *began_us, char *text, size_t size);
/* Return when the unit may have changed, at the latest at @until_ns. */
void service_bus_wait(const char *unit, u64 until_ns);
/* The text of the last failure. */
const char *service_bus_error(void);

#endif
