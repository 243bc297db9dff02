// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_join.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include "cmcld_catchup.h"
#include "cmcld_health.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_ontime.h"
#include "cmcld_publish.h"
#include "cmcld_purge.h"
#include "cmcld_resets.h"

#define BOOT_ID		"/proc/sys/kernel/random/boot_id"

struct cmcld_join {
	int timer;
	bool begun;
	u64 due_ns;
	u64 not_before_ns;		/* it went down too often */
	unsigned int downs;		/* within an hour */
	struct cmcld_ontime ontime;
	const char *path;
	struct cmcld_resets resets;
	struct nl_stats stats;		/* scratch */
};

/* ---- the past ---- */

static bool boot_id(char id[CMCLD_BOOT_MAX + 1])
{
	char *text;
	ssize_t size = base_file_read(BOOT_ID, 2 * CMCLD_BOOT_MAX, &text);
	int err;

	if (size < 0)
		return false;
	err = base_str_copy(id, CMCLD_BOOT_MAX + 1, base_str_trim(text));
	free(text);
	return !err && *id;
}

static void save(struct cmcld_join *join)
{
	int err = cmcld_resets_save(&join->resets, join->path);

	if (err)
		cmcld_log(LOG_WARNING, "Cannot write %s: %s. If this node is reset repeatedly, its "
			  "rejoin delay will not grow.", join->path,
			  strerror(-err));
}

void cmcld_join_remember(struct cmcld *cmcld, const char *resets)
{
	struct cmcld_join *join = cmcld->join;
	char boot[CMCLD_BOOT_MAX + 1];

	if (!resets || !boot_id(boot))
		return;
	join->path = resets;
	cmcld_resets_load(&join->resets, resets);
	join->downs = cmcld_resets_begin(&join->resets, boot, (u64)time(NULL));
	save(join);
	join->not_before_ns = base_clock_ns() + cmcld_resets_wait_ns(join->downs);
}

/* ---- the present ---- */

/* Return: false: the kernel does not do it yet. */
static bool begin(struct cmcld *cmcld)
{
	if (cmcld_kernel_speak(cmcld->kernel))
		return false;
	cmcld->join->begun = true;
	cmcld_event("takes-part", "incarnation=%016" PRIx64, cmcld->incarnation);
	cmcld_publish_mark(cmcld);
	cmcld_member_start(cmcld);
	return true;
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_join *join = cmcld->join;
	u64 late_ns = now_ns > join->due_ns ? now_ns - join->due_ns : 0;
	int err = cmcld_kernel_stats(cmcld->kernel, &join->stats);
	bool good = cmcld_ontime_look(&join->ontime, now_ns, late_ns, err ? NULL : &join->stats);

	if (cmcld_member_left(cmcld) ||
	    (good && now_ns >= join->not_before_ns && cmcld_catchup_allows(cmcld, now_ns) &&
	     cmcld_health_writes(cmcld) && begin(cmcld)))
		return;
	/* From before the request: one that takes long makes this thread late, too. */
	join->due_ns = now_ns + cmcld->conf->cluster.interval_ns;
	cmcld_loop_timer_set(cmcld->loop, join->timer, join->due_ns);
}

void cmcld_join_start(struct cmcld *cmcld)
{
	struct cmcld_join *join = cmcld->join;

	join->due_ns = base_clock_ns();
	cmcld_ontime_init(&join->ontime, &cmcld->conf->cluster, join->due_ns);
	cmcld_loop_timer_set(cmcld->loop, join->timer, join->due_ns);
}

void cmcld_join_now(struct cmcld *cmcld)
{
	struct cmcld_join *join = cmcld->join;

	if (!join->begun && join->not_before_ns > base_clock_ns())
		cmcld_log(LOG_NOTICE, "An administrator lets this node skip its rejoin delay (it "
			  "was excluded or went down %u times)", join->downs);
	join->not_before_ns = 0;
	cmcld_publish_mark(cmcld);
}

/* ---- in words ---- */

static void waits_for_time(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	const struct cmcld_ontime *ontime = &cmcld->join->ontime;
	u64 while_ms = ontime->while_ns / BASE_NS_PER_MS;

	if (ontime->what == CMCLD_LATE_NOTHING) {
		base_str_print(wait->what, sizeof(wait->what), "this node, which must run without "
			       "delays for %" PRIu64 " ms before it joins", while_ms);
		return;
	}
	base_str_print(wait->what, sizeof(wait->what), "this node to run without delays for "
		       "%" PRIu64 " ms: %s late by more than %" PRIu64 " ms, and as a member it "
		       "would be reset for that (MEMBER_TIMEOUT is %" PRIu64 " ms)", while_ms,
		       ontime->what == CMCLD_LATE_CMCLD ? "cmcld was" : "its heartbeats were",
		       (u64)(ontime->limit_ns / BASE_NS_PER_MS),
		       (u64)(cmcld->conf->cluster.member_timeout_ns / BASE_NS_PER_MS));
	base_str_print(wait->remedy, sizeof(wait->remedy), "look for what keeps its CPUs or its "
		       "host busy, or raise MEMBER_TIMEOUT");
}

bool cmcld_join_waits(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	const struct cmcld_join *join = cmcld->join;

	if (join->begun)
		return false;
	if (join->not_before_ns <= base_clock_ns()) {
		waits_for_time(cmcld, wait);
		return true;
	}
	wait->until_ns = join->not_before_ns;
	base_str_print(wait->what, sizeof(wait->what), "the end of the rejoin delay: this node was "
		       "excluded or went down %u times within an hour; see tocsin why --list",
		       join->downs);
	base_str_print(wait->remedy, sizeof(wait->remedy), "to let it join now: tocsin start %s",
		       cmcld_node_name(cmcld, cmcld->self));
	return true;
}

/* ---- begin and end ---- */

int cmcld_join_create(struct cmcld *cmcld)
{
	struct cmcld_join *join = calloc(1, sizeof(*join));

	if (!join)
		return -ENOMEM;
	cmcld->join = join;
	join->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return join->timer < 0 ? join->timer : 0;
}

void cmcld_join_destroy(struct cmcld *cmcld)
{
	struct cmcld_join *join = cmcld->join;

	if (!join)
		return;
	if (join->path && cmcld_member_left(cmcld)) {
		/* An administrator may have removed the file, to clear the count. */
		cmcld_resets_load(&join->resets, join->path);
		boot_id(join->resets.boot);
		join->resets.left = cmcld_purge_begun(cmcld) ? CMCLD_LEFT_PURGED :
							       CMCLD_LEFT_IN_ORDER;
		save(join);
	}
	free(join);
	cmcld->join = NULL;
}
