/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Units, OCF agents, probes and limits of services: services.rst. */
#ifndef TOCSIN_CONF_SERVICE_H
#define TOCSIN_CONF_SERVICE_H

#include "conf_item.h"

/* Defaults of a service's keywords. */
#define CONF_SCRIPT_TIMEOUT_MAX_S 4294	/* of a whole start or halt, and of a service's stop */
#define CONF_SCRIPT_SPARE_S	60	/* of these, for all but the services and storage */
#define CONF_UNIT_ENDLESS_S	3600	/* for a unit whose own timeout is infinity */
#define CONF_SERVICE_START_S	300
#define CONF_SERVICE_STOP_S	120	/* with service_halt_timeout 0 */
#define CONF_SERVICE_CRASH_S	5
#define CONF_OCF_INTERVAL_S	10
#define CONF_REPLICA_INTERVAL_S	2
#define CONF_OCF_TIMEOUT_S	30
#define CONF_PROBE_INTERVAL_S	5
#define CONF_PROBE_TIMEOUT_S	5
#define CONF_PROBE_FAILURES	2

enum conf_probe_type {
	CONF_PROBE_COMMAND,
	CONF_PROBE_TCP,
	CONF_PROBE_HTTP,
};

/* A service_probe, taken apart. An IPv6 @host has no brackets. */
struct conf_probe {
	enum conf_probe_type type;
	char host[256];
	u16 port;
	bool tls;
	char path[512];
};

/* Return: 0 or -EINVAL. */
int conf_probe_parse(const char *text, size_t length, struct conf_probe *probe);

/* "512M" in bytes, "150%" in percent of one CPU. Return: 0 if it is malformed or out of range. */
u64 conf_memory_parse(const char *text, size_t length);
u64 conf_cpu_parse(const char *text, size_t length);

/* Is it a timer, socket, path or target, whose work other units do? */
bool conf_unit_is_head(const char *unit);

/* As conf_item_next(), among the items of the package's service with this index. */
const struct conf_item *conf_service_next(const struct conf *conf,
					  const struct conf_package *package, u8 service,
					  const struct conf_item *item, const char *keyword);

/* The value of the service's ocf_param @name. Return: "" if it has none. */
const char *conf_service_param(const struct conf *conf, const struct conf_package *package,
			       u8 service, const char *name);

/* Has the service no command, unit or agent? Then its run_script starts it with cmrunserv. */
bool conf_service_is_scripted(const struct conf *conf, const struct conf_package *package,
			      u8 service);

#endif
