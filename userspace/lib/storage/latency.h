/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The latency of storage, from the kernel's counters.  They include the application's writes,
 * which a test read may overtake.  No call waits for the storage.
 */
#ifndef TOCSIN_LATENCY_H
#define TOCSIN_LATENCY_H

#include <base/base.h>

#include <stdio.h>

#define LATENCY_NFS_STATS	"/proc/self/mountstats"

enum { LATENCY_READ, LATENCY_WRITE, LATENCY_KINDS };

/* Completed requests, and the sum of their times. */
struct latency_counters {
	unsigned long long count[LATENCY_KINDS];
	unsigned long long ms[LATENCY_KINDS];
};

/*
 * Zero at first.  @ms: the mean of the slower kind between the last two samples
 * @paused_ns: how long the node's gates had been shut until the last one
 */
struct latency {
	struct latency_counters last;
	u64 sampled_ns;
	u32 ms;
	int64_t paused_ns;
};

/* @stat: the text of /sys/class/block/NAME/stat */
void latency_sample_disk(struct latency *latency, const char *stat);
/* @stats: as LATENCY_NFS_STATS */
void latency_sample_nfs(struct latency *latency, FILE *stats, const char *directory);

#endif
