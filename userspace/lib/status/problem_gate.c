// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_gate.h"
#include "problem_private.h"

#include <base/base.h>

#include "core_isolation.h"

#define TEXT_MAX	256
#define NS_PER_MS	((long long)BASE_NS_PER_MS)

/* The latency is a mean; the last request of a queue takes twice as long. */
static void run_judge(const struct problem_search *search, const char *package, const json_t *run)
{
	const json_t *cluster = json_object_get(search->status, "cluster");
	long long lease_ms = base_json_int(cluster, "member_timeout_ns") / NS_PER_MS;
	long long ms = base_json_int(run, "gate_latency_ns") / NS_PER_MS;
	long long needed_ms = 2 * ms * CORE_CLOSING_DIVISOR;
	const char *node = base_json_text(run, "name");
	char why[TEXT_MAX];
	char remedy[TEXT_MAX] = "Repair the storage, or use disks with reservations.";

	if (ms <= 0 || needed_ms <= lease_ms)
		return;
	base_str_print(why, sizeof(why), "requests took %lld ms on average, and the last write "
		       "must end within %lld ms", ms, lease_ms / CORE_CLOSING_DIVISOR);
	if (needed_ms <= (long long)CORE_MEMBER_TIMEOUT_NS_MAX / NS_PER_MS)
		base_str_print(remedy, sizeof(remedy), "Use disks with reservations, or raise "
			       "MEMBER_TIMEOUT to %llds, which delays each takeover.",
			       (needed_ms + 999) / 1000);
	problem_add(search, "isolation_disk_slow", package, .part = node, .node = node, .why = why,
		    .remedy = remedy);
}

void problem_find_gate_waits(const struct problem_search *search)
{
	const json_t *package, *run;
	size_t at, position;

	json_array_foreach(json_object_get(search->status, "packages"), at, package)
		json_array_foreach(json_object_get(package, "nodes"), position, run)
			run_judge(search, base_json_text(package, "name"), run);
}
