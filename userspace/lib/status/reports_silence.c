// SPDX-License-Identifier: GPL-2.0-or-later
/* What a long silence would cost a member (membership.rst, rules 24, 31, 32 and 35). */
#include "reports.h"

static const json_t *status_of(const json_t *reports, const json_t *status, const char *name)
{
	return base_json_is(status, "self", name) ? status : reports_get(reports, name, "cmcld");
}

/* Has another member a fence device of the node @name that works, and has passed its drill? */
static bool can_be_fenced(const json_t *reports, const json_t *status, const char *name)
{
	const json_t *observer, *device;
	size_t i, k;

	json_array_foreach(json_object_get(status, "nodes"), i, observer) {
		const json_t *theirs = status_of(reports, status, base_json_text(observer, "name"));
		const json_t *node = base_json_named(json_object_get(theirs, "nodes"), name);

		json_array_foreach(json_object_get(node, "fence_devices"), k, device)
			if (base_json_is(device, "status", "up") &&
			    base_json_flag(device, "measured"))
				return true;
	}
	return false;
}

static bool is_alone(const json_t *status)
{
	const json_t *node;
	size_t at, members = 0;

	json_array_foreach(json_object_get(status, "nodes"), at, node)
		members += base_json_is(node, "status", "up");
	return members == 1;
}

static json_t *costs(const char *cost, const char *why)
{
	return utf8_pack("{s:s, s:s}", "silence_cost", cost, "silence_why", why);
}

static const char *reset_why(const json_t *isolation)
{
	if (!isolation)
		return "ISOLATION_TIMEOUT is 0";
	return base_json_text_or(isolation, "obstacle", NULL) ?:
	       base_json_text_or(isolation, "purge_obstacle", NULL) ?:
	       "its cmcld or kernel module does not offer a purge";
}

json_t *reports_silence(const json_t *reports, const json_t *status, const char *name)
{
	const json_t *own = status_of(reports, status, name);
	const json_t *isolation = json_object_get(own, "isolation");
	const json_t *fencing = json_object_get(json_object_get(own, "cluster"), "fencing");
	bool fenced = fencing && can_be_fenced(reports, status, name);

	if (!reports_is_member(own) || base_json_flag(isolation, "isolated"))
		return NULL;
	if (is_alone(own))
		return costs("none", "it is the only member");
	if (base_json_flag(fencing, "arbiter"))
		return fenced ? costs("power_off", "its partner may switch it off in a tie") :
		       costs("none", "its partner cannot break a tie, so its packages run on");
	if (base_json_is(isolation, "mode", "idle"))
		return costs("none", "it runs nothing");
	if (fenced)
		return costs("power_off", "its fence device is used before a takeover");
	if (base_json_flag(isolation, "can_purge"))
		return costs("move", "it ends its packages, and joins again without a reboot");
	return costs("reset", reset_why(isolation));
}
