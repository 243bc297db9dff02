// SPDX-License-Identifier: GPL-2.0-or-later
#include "latency.h"
#include "mounts.h"

#include <base/base_pause.h>

#include <stdlib.h>
#include <string.h>

/* The two clocks are not read at the same moment. */
#define JITTER_NS	(20 * (int64_t)BASE_NS_PER_MS)

/*
 * Counters that have wrapped, or are those of a new device, say nothing.  Nor do requests that have
 * waited behind shut gates.
 */
static void sample(struct latency *latency, const struct latency_counters *now)
{
	const struct latency_counters *last = &latency->last;
	int64_t paused_ns = (int64_t)(base_clock_machine_ns() - base_pause_clock_ns());
	bool counts = latency->sampled_ns && paused_ns < latency->paused_ns + JITTER_NS;

	latency->ms = 0;
	for (int i = 0; counts && i < LATENCY_KINDS; i++) {
		u64 mean;

		if (now->count[i] <= last->count[i] || now->ms[i] < last->ms[i])
			continue;
		mean = (now->ms[i] - last->ms[i]) / (now->count[i] - last->count[i]);
		if (mean > latency->ms && mean <= UINT32_MAX)
			latency->ms = (u32)mean;
	}
	latency->last = *now;
	latency->paused_ns = paused_ns;
	latency->sampled_ns = base_clock_ns();
}

void latency_sample_disk(struct latency *latency, const char *stat)
{
	struct latency_counters now;

	if (sscanf(stat, "%llu %*u %*u %llu %llu %*u %*u %llu", &now.count[LATENCY_READ],
		   &now.ms[LATENCY_READ], &now.count[LATENCY_WRITE], &now.ms[LATENCY_WRITE]) == 4)
		sample(latency, &now);
}

/* "device SOURCE mounted on DIRECTORY with fstype nfs4 statvers=1.1" */
static bool is_mount_of(char *line, const char *directory)
{
	char *word = NULL;

	for (int i = 0; i < 5; i++)
		word = strsep(&line, " ");
	if (word)
		mounts_unescape(word);
	return word && !strcmp(word, directory);
}

/*
 * "NAME: requests transmissions timeouts sent received queue_ms round_trip_ms total_ms".  The
 * client's queue ends with the client, so the round trip counts.  The monitor's read is statfs().
 */
static void operation_take(const char *line, struct latency_counters *counters)
{
	unsigned long long count, ms;
	char name[16];
	int kind;

	if (sscanf(line, "%15s %llu %*u %*u %*u %*u %*u %llu", name, &count, &ms) != 3)
		return;
	if (!strcmp(name, "WRITE:"))
		kind = LATENCY_WRITE;
	else if (!strcmp(name, "FSSTAT:") || !strcmp(name, "STATFS:"))
		kind = LATENCY_READ;
	else
		return;
	counters->count[kind] = count;
	counters->ms[kind] = ms;
}

void latency_sample_nfs(struct latency *latency, FILE *stats, const char *directory)
{
	struct latency_counters now = { 0 };
	bool inside = false;
	char *line = NULL;
	size_t size = 0;

	while (getline(&line, &size, stats) > 0)
		if (!strncmp(line, "device ", 7))
			inside = is_mount_of(line, directory);
		else if (inside)
			operation_take(line, &now);
	free(line);
	sample(latency, &now);
}
