// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_purge.h"

#include <inttypes.h>
#include <stdlib.h>

#include <linux/tocsin.h>

#include <base/base_pause.h>
#include <nl/nl.h>

#include "cmcld_disarm.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_mode.h"
#include "cmcld_pet.h"

#define LOOK_NS		(10 * BASE_NS_PER_MS)

/* @asked: the gates are shut, and cmsrvassistd is at work. */
struct cmcld_purge {
	int timer;
	u64 began_ns;
	bool asked;
	struct nl_status status;
};

static void fail(struct cmcld *cmcld, const char *why)
{
	char text[TOCSIN_REASON_MAX + 1];

	cmcld_log(LOG_EMERG, "Resetting this node now: it is excluded, and %s", why);
	base_str_print(text, sizeof(text), "excluded, and %s", why);
	cmcld_event("toc-request", "why=purge-failed text=\"%s\"", why);
	cmcld_pet_toc(cmcld, text);
}

/* The stops need the packages' clock. cmsrvassistd sees the request before it would thaw them. */
static void ask(struct cmcld *cmcld)
{
	cmcld->purge->asked = true;
	base_pause_set(true);
	base_purge_set(BASE_PURGE_ASKED, "");
	base_pause_set(false);
}

static void finish(struct cmcld *cmcld, u64 now_ns)
{
	u64 took_ns = now_ns - cmcld->purge->began_ns;
	int err = cmcld_disarm_purged(cmcld);

	if (err) {
		fail(cmcld, err == -EIO ? "a write waits at its disk gate" :
			    "its gates are no longer shut");
		return;
	}
	cmcld_log(LOG_NOTICE, "Nothing of this node's packages is left: the gates open, and cmcld "
		  "restarts to join as a new incarnation");
	cmcld_event("purge-end", "took_ns=%" PRIu64, took_ns);
	cmcld_member_purged(cmcld);
}

static bool gates_are_shut(struct cmcld *cmcld)
{
	struct nl_status *status = &cmcld->purge->status;

	return !cmcld_kernel_status(cmcld->kernel, status) &&
	       status->isolation.state == CORE_ISOLATION_PURGING;
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_purge *purge = cmcld->purge;
	enum base_purge state = base_purge_state();

	if (!purge->asked && gates_are_shut(cmcld))
		ask(cmcld);
	if (state == BASE_PURGE_DONE)
		finish(cmcld, now_ns);
	else if (state == BASE_PURGE_FAILED)
		fail(cmcld, base_purge_why());
	else
		cmcld_loop_timer_set(cmcld->loop, purge->timer, now_ns + LOOK_NS);
}

void cmcld_purge_begin(struct cmcld *cmcld, enum member_reason reason)
{
	struct cmcld_purge *purge = cmcld->purge;
	char why[GATES_WHY_MAX];

	purge->began_ns = base_clock_ns();
	if (cmcld_mode_purge_obstacle(cmcld, why)) {
		fail(cmcld, why);
		return;
	}
	if (cmcld_mode_unsafe(cmcld)) {
		fail(cmcld, cmcld_mode_obstacle(cmcld));
		return;
	}
	cmcld_log(LOG_ERR, "This node ends its packages behind shut gates: %s",
		  member_reason_name(reason));
	cmcld_event("purge-begin", "why=\"%s\"", member_reason_name(reason));
	cmcld_loop_timer_set(cmcld->loop, purge->timer, purge->began_ns);
}

bool cmcld_purge_begun(const struct cmcld *cmcld)
{
	return cmcld->purge && cmcld->purge->began_ns;
}

int cmcld_purge_create(struct cmcld *cmcld)
{
	cmcld->purge = calloc(1, sizeof(*cmcld->purge));
	if (!cmcld->purge)
		return -ENOMEM;
	/* The attach has succeeded, so the former incarnation has disarmed. */
	base_purge_set(BASE_PURGE_NONE, "");
	cmcld->purge->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->purge->timer < 0 ? cmcld->purge->timer : 0;
}

void cmcld_purge_destroy(struct cmcld *cmcld)
{
	free(cmcld->purge);
	cmcld->purge = NULL;
}
