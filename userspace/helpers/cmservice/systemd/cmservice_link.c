// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The connection to systemd goes through the watcher. While no watcher runs it is direct, so that
 * no start, stop or detection of a failure depends on the watcher.
 */
#include "cmservice_link.h"
#include "cmservice_bus.h"

#include <stdlib.h>
#include <sys/epoll.h>

#define RETRY_NS	(200 * BASE_NS_PER_MS)
#define TRIES		35
/* A watcher that has gone gets so many tries to restart. */
#define WATCHER_TRIES	10
/* How often a process with a direct connection looks for the watcher. */
#define RETURN_NS	(10 * BASE_NS_PER_S)
/* A request may queue behind those of all other units. The watcher ends it if systemd hangs. */
#define QUEUED_US	(300 * 1000000ULL)

static sd_bus *bus;
static bool uses_watcher, signals_lost;
static u64 return_ns;
static char error_text[200];
static json_t *followed;
static int wake_fd = -1;

int service_link_open(const char *address, sd_bus **out)
{
	int err;

	*out = NULL;
	err = sd_bus_new(out);
	if (err >= 0)
		err = sd_bus_set_address(*out, address);
	if (err >= 0)
		err = sd_bus_start(*out);
	if (err < 0)
		*out = sd_bus_close_unref(*out);
	return err;
}

static bool is_open(void)
{
	return bus && sd_bus_is_open(bus) > 0;
}

/* The watcher reads this before the next request, so no later change is missed. */
static void follow_send(const char *unit)
{
	if (uses_watcher && is_open() &&
	    sd_bus_emit_signal(bus, "/", WATCHER_INTERFACE, WATCHER_FOLLOW, "s", unit) < 0)
		sd_bus_close(bus);
}

/* On failure the former connection stays. */
static int connect_to(bool watcher)
{
	sd_bus *fresh;
	int err = service_link_open(watcher ? "unix:path=" WATCHER_SOCKET :
				    "unix:path=" SYSTEMD_SOCKET, &fresh);

	return_ns = base_clock_ns() + RETURN_NS;
	if (err < 0)
		return err;
	if (watcher)
		sd_bus_set_method_call_timeout(fresh, QUEUED_US);
	signals_lost = bus;
	sd_bus_close_unref(bus);
	bus = fresh;
	uses_watcher = watcher;
	each_unit(followed, unit)
		follow_send(unit);
	return 0;
}

static int reconnect(int tries)
{
	int err;

	if (tries > WATCHER_TRIES)
		return connect_to(false);
	err = connect_to(true);
	return err && !uses_watcher ? connect_to(false) : err;
}

int service_link_call(const char *path, const char *interface, const char *method,
		      sd_bus_message **reply, const char *types, va_list args)
{
	for (int tries = 1; ; tries++) {
		sd_bus_error error = SD_BUS_ERROR_NULL;
		int err = is_open() ? 0 : reconnect(tries);
		va_list copy;

		va_copy(copy, args);
		if (err >= 0)
			err = sd_bus_call_methodv(bus, SYSTEMD, path, interface, method, &error,
						  reply, types, copy);
		va_end(copy);
		if (err < 0)
			base_str_print(error_text, sizeof(error_text), "systemd: %s",
				       error.message ?: strerror(-err));
		sd_bus_error_free(&error);
		if (err >= 0 || is_open() || tries == TRIES)
			return err;
		service_wait(-1, base_clock_ns() + RETRY_NS);
	}
}

const char *service_bus_error(void)
{
	return error_text;
}

/* ---- signals ---- */

const char *service_link_job_unit(sd_bus_message *signal)
{
	const char *unit;

	return sd_bus_message_is_signal(signal, SYSTEMD ".Manager", "JobRemoved") > 0 &&
	       sd_bus_message_read(signal, "uos", NULL, NULL, &unit) > 0 ? unit : NULL;
}

char *service_link_path_unit(sd_bus_message *signal)
{
	const char *path = sd_bus_message_get_path(signal);
	char *unit;

	return path && sd_bus_path_decode(path, SYSTEMD_PATH "/unit", &unit) > 0 ? unit : NULL;
}

/* A direct connection gets the signals of all units. Return: a followed unit may have changed. */
static bool signals_take(const char *id, bool *job_ended)
{
	sd_bus_message *message = NULL;
	bool changed = false;
	int err;

	while ((err = sd_bus_process(bus, &message)) > 0) {
		char *unit = message ? service_link_path_unit(message) : NULL;

		if (unit && json_object_get(followed, unit))
			changed = true;
		if (message && !strcmp(service_link_job_unit(message) ?: "", id))
			changed = *job_ended = true;
		free(unit);
		message = sd_bus_message_unref(message);
	}
	return changed || err < 0;
}

static bool wake_take(void)
{
	struct epoll_event event;

	return epoll_wait(wake_fd, &event, 1, 0) > 0;
}

bool service_bus_wait(const struct unit_state *state, u64 until_ns)
{
	bool job_ended = false;

	if (!state->id[0] || !is_open()) {
		service_wait(-1, base_clock_ns() + RETRY_NS);
		return false;
	}
	if (signals_lost || !json_object_get(followed, state->id)) {
		signals_lost = false;
		service_bus_follow(state->id);
		return true;
	}
	while (!signals_take(state->id, &job_ended) && base_clock_ns() < until_ns) {
		if (!uses_watcher && base_clock_ns() >= return_ns && !connect_to(true))
			break;
		service_wait_either(sd_bus_get_fd(bus), wake_fd, until_ns);
		if (wake_fd >= 0 && wake_take())
			break;
	}
	return job_ended;
}

void service_bus_follow(const char *unit)
{
	followed = followed ?: json_object();
	if (!json_object_get(followed, unit) && !utf8_object_set_new(followed, unit, json_true()))
		follow_send(unit);
}

void service_bus_wake_on(int epoll)
{
	wake_fd = epoll;
}
