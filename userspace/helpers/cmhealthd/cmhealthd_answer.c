// SPDX-License-Identifier: GPL-2.0-or-later
/* The verdicts.  Paths, parameters and codes are those of Patroni's api.py. */
#include "cmhealthd.h"

#include <assist/assist_health.h>

/* A move ends the readers' sessions, so a short peak of the lag causes none. */
#define LEAVE_NS	(5 * BASE_NS_PER_S)
#define RETURN_NS	(10 * BASE_NS_PER_S)

/* Patroni ignores a limit that it cannot read. */
static bool is_near(const struct health *health, const struct health_query *query, u64 limit)
{
	assist_lag_read(base_str_trim(strdupa(query->lag ?: "")), &limit);
	return health->readable && health->lag <= limit;
}

static bool is_either(const char *path, const char *one, const char *other)
{
	return !strcmp(path, one) || !strcmp(path, other);
}

/* Patroni finds some words anywhere in the path, so sites have /replicas and /healthz, too. */
bool health_passes(const struct health *health, const char *path, const struct health_query *query)
{
	bool primary = health->role == CONF_REPLICA_PRIMARY;
	bool replica = is_near(health, query, HEALTH_NO_LIMIT) &&
		       (!query->state || (health->streaming && !strcmp(query->state, "streaming")));

	if (is_either(path, "/patroni", "/patroni/"))
		return true;
	if (is_either(path, "/liveness", "/liveness/"))
		return health->live;
	if (is_either(path, "/readiness", "/readiness/"))
		return primary || (health->streaming && is_near(health, query, health->lag_max));
	if (strstr(path, "standby-leader") || strstr(path, "standby_leader"))
		return false;
	if (!strcmp(path, "/") || strstr(path, "leader") || strstr(path, "master") ||
	    strstr(path, "primary") || strstr(path, "read-write"))
		return primary;
	if (query->tagged)
		return false;
	if (strstr(path, "replica"))
		return replica;
	if (strstr(path, "read-only") && !strstr(path, "sync") && !strstr(path, "quorum"))
		return primary || replica;
	if (strstr(path, "health"))
		return primary || health->readable;
	if (is_either(path, "/sync", "/synchronous"))
		return replica && health->synchronous;
	if (is_either(path, "/async", "/asynchronous"))
		return replica && !health->synchronous;
	if (is_either(path, "/read-only-sync", "/read-only-synchronous"))
		return primary || (replica && health->synchronous);
	return primary && !strcmp(path, "/read-only-quorum");
}

const char *health_body(const struct health *health)
{
	if (health->role == CONF_REPLICA_PRIMARY)
		return "{\"state\": \"running\", \"role\": \"primary\"}\n";
	if (health->readable)
		return "{\"state\": \"running\", \"role\": \"replica\"}\n";
	return "{\"state\": \"unknown\"}\n";
}

void health_resource_judge(struct health_resource *resource, const struct health *health,
			   u64 now_ns)
{
	bool fit = health->role == CONF_REPLICA_PRIMARY ||
		   (health->streaming && health->lag <= health->lag_max);

	/* Readers stay through a takeover. */
	if (health->role == CONF_REPLICA_CHANGING ||
	    (health->readable && !health->streaming && !health->settled))
		fit = resource->up;
	if (resource->known && health->readable && fit != resource->up &&
	    now_ns - resource->agreed_ns < (fit ? RETURN_NS : LEAVE_NS))
		return;
	*resource = (struct health_resource){ true, fit, now_ns };
}
