// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_cloud.h"

#include <base/base.h>

/*
 * Only the vendors' own figures belong here. Azure, "Maintenance for virtual machines in Azure":
 * almost always less than 10 s, and about 30 s at most once in 18 months. Google, "Live migration
 * process during maintenance events": the clock jumps by up to 5 s, and a longer pause is not ruled
 * out.
 */
static const struct cmd_cloud clouds[] = {
	{ "azure", "Azure", 10, 30 },
	{ "google", "Google Cloud", 5, 0 },
	{ "aws", "AWS", 0, 0 },
};

const struct cmd_cloud *cmd_cloud_find(const char *id)
{
	for (size_t i = 0; i < sizeof(clouds) / sizeof(clouds[0]); i++)
		if (!strcmp(clouds[i].id, id))
			return &clouds[i];
	return NULL;
}

u64 cmd_cloud_timeout_ns(const struct member_pause *timing, unsigned int pause_s)
{
	/* The way of the first heartbeat after the pause counts as a part of it. */
	u64 pause_ns = pause_s * BASE_NS_PER_S + timing->interval_ns;
	struct member_pause trial = *timing;

	while (member_pause_ns(&trial) < pause_ns)
		trial.timeout_ns += BASE_NS_PER_S - trial.timeout_ns % BASE_NS_PER_S;
	return trial.timeout_ns;
}
