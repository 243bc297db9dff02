// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_drill.h"
#include "cmservice.h"

#include <assist/assist_tag.h>

#include <inttypes.h>
#include <stdio.h>

#define PAUSE_NS	(100 * BASE_NS_PER_MS)
#define ANSWER_NS	(10 * BASE_NS_PER_S)
/* TCP's growing pauses between two SYNs would be measured as a part of the outage. */
#define CONNECT_US	500000

int service_drill_client(const char *probe)
{
	const struct service client = { .probe = probe, .probe_timeout_ns = ANSWER_NS };
	u64 begin_ns = base_clock_ns();
	char why[200];

	service_child_init();
	do {
		bool served = service_probe_within(&client, CONNECT_US, why, sizeof(why));

		printf("%c %" PRIu64 " %s\n", served ? '+' : '-',
		       (u64)((base_clock_ns() - begin_ns) / BASE_NS_PER_MS), served ? "" : why);
	} while (!fflush(stdout) && !service_wait(-1, base_clock_ns() + PAUSE_NS));
	return 1;
}

static bool session_print(const char *cgroup, void *arg)
{
	return printf("%s/\n", cgroup + strlen(assist_cgroup_root())) > 0;
}

int service_drill_sessions(const char *name)
{
	const char *slash = strchr(name, '/');
	char package[CONF_NAME_MAX + 1];

	if (!slash)
		return 2;
	base_str_print(package, sizeof(package), "%.*s", (int)(slash - name), name);
	return !assist_tag_sessions(package, slash + 1, session_print, NULL);
}
