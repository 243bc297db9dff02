// SPDX-License-Identifier: GPL-2.0-or-later
/* cmquerycl: says which timeouts the cluster will get, and what longer ones cost. */
#include "cmd_survey.h"

#include <base/base.h>

#define MS		BASE_NS_PER_MS
/* Two nodes then need about two thirds of the longest MEMBER_TIMEOUT. */
#define PAUSE_S_MAX	120

int survey_pause_read(const char *text, int *pause_s)
{
	u64 seconds;

	if (base_str_u64(text, 0, PAUSE_S_MAX, &seconds))
		return cmd_usage_error("--pause '%.60s': a number of seconds from 0 to %d is "
				       "allowed, without a unit", text, PAUSE_S_MAX);
	*pause_s = (int)seconds;
	return 0;
}

static unsigned int heartbeat_interfaces(const json_t *node)
{
	const json_t *interface, *address;
	unsigned int count = 0;
	size_t i, k;

	survey_each(node, "interfaces", i, interface) {
		bool heartbeat = false;

		survey_each(interface, "addresses", k, address)
			heartbeat |= view_is(address, "use", "heartbeat");
		count += heartbeat;
	}
	return count;
}

#define say(times, ...) \
	base_str_print((times)->why + strlen((times)->why), \
		       sizeof((times)->why) - strlen((times)->why), __VA_ARGS__)

static void say_cloud(struct survey_times *times, const struct cmd_cloud *cloud)
{
	if (!cloud->pause_s) {
		say(times, "Nodes run in %s. No figure is known for its pauses.\n",
		    cloud->name);
		return;
	}
	say(times, "Nodes run in %s, whose maintenance pauses a machine for up to %u s",
	    cloud->name, cloud->pause_s);
	if (cloud->rare_pause_s)
		say(times, ",\nand rarely for about %u s", cloud->rare_pause_s);
	say(times, ".\n");
}

static void say_cost(struct survey_times *times)
{
	struct member_pause timing = times->chosen.timing;
	u64 usual_ns = times->chosen.usual_ns, margin_ns = times->chosen.margin_ns;

	say(times, "With MEMBER_TIMEOUT %llus a node survives a pause of %llu ms",
	    timing.timeout_ns / BASE_NS_PER_S, member_pause_ns(&timing) / MS);
	if (!timing.tie) {
		timing.tie = true;
		say(times, ",\nor of %llu ms while only two nodes are members",
		    member_pause_ns(&timing) / MS);
	}
	say(times, ". A longer pause can reset it.\n");
	if (timing.timeout_ns > usual_ns)
		say(times, "In return, the packages of a failed node wait for %llu ms instead of "
		    "%llu ms.\n", (timing.timeout_ns + margin_ns) / MS,
		    (usual_ns + margin_ns) / MS);
	say(times, "The option --pause chooses the timeouts for another pause.\n");
}

void survey_times_choose(const json_t *report, int pause_s, struct survey_times *times)
{
	struct cmd_platform platform = {
		.isolation = base_json_int(report, "isolation_timeout_ns"),
	};
	const json_t *node;
	size_t i;

	survey_each(report, "nodes", i, node) {
		cmd_platform_add(&platform, node);
		platform.one_network |= heartbeat_interfaces(node) < 2;
		platform.nodes++;
	}
	*times = (struct survey_times){
		.chosen = cmd_times_choose(&platform, pause_s), .asked = pause_s >= 0,
	};
	if (platform.cloud)
		say_cloud(times, platform.cloud);
	if (platform.cloud || times->asked)
		say_cost(times);
}
