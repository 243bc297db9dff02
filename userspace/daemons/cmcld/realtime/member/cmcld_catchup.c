// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_catchup.h"

#include <inttypes.h>
#include <stdlib.h>

#include "cmcld_fetcher.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pet.h"

#define LOOK_NS		(20 * BASE_NS_PER_MS)
#define AGAIN_NS	(10 * BASE_NS_PER_S)
#define FIRST_NS	(3 * BASE_NS_PER_S)

struct cmcld_catchup {
	struct cmcld_fetcher *fetcher;
	int timer;
	bool under_way;
	bool again;			/* the request under way began too early to count */
	u64 first_until_ns;		/* 0: an answer has come */
	struct cmcld_fetched last;
};

static void look_in(struct cmcld *cmcld, u64 delay_ns)
{
	cmcld_loop_timer_set(cmcld->loop, cmcld->catchup->timer, base_clock_ns() + delay_ns);
}

static void answer_take(struct cmcld *cmcld, const struct cmcld_fetched *answer)
{
	struct cmcld_catchup *catchup = cmcld->catchup;
	/* A generation that this cmcld has agreed to is taken over without a restart. */
	bool newer = answer->generation > cmcld->conf->cluster.generation &&
		     answer->generation != cmcld->expected;

	catchup->last = *answer;
	catchup->first_until_ns = 0;
	cmcld_member_event(cmcld, &(struct member_event){ .type = MEMBER_EVENT_EPOCH_SEEN,
							  .epoch = answer->epoch });
	if (answer->removed) {
		cmcld_log(LOG_WARNING, "This node was removed from the cluster, as another node's "
			  "newer configuration shows; cmcld exits");
		cmcld_member_leave(cmcld);
	} else if (newer) {
		cmcld_log(LOG_NOTICE, "Configuration generation %" PRIu64 " was fetched from "
			  "another node; cmcld restarts with it", answer->generation);
		cmcld_member_generation(cmcld, answer->generation);
	} else if (!*answer->failure && !catchup->again) {
		cmcld_member_generation(cmcld, cmcld->conf->cluster.generation);
	}
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_catchup *catchup = cmcld->catchup;
	const struct cmcld_fetched *answer = cmcld_fetcher_answer(catchup->fetcher);

	if (cmcld_pet_armed(cmcld) || cmcld_member_left(cmcld))
		return;
	if (!catchup->under_way) {
		catchup->under_way = true;
		catchup->again = false;
		cmcld_fetcher_ask(catchup->fetcher);
	} else if (answer) {
		catchup->under_way = false;
		answer_take(cmcld, answer);
	}
	look_in(cmcld, catchup->under_way || catchup->again ? LOOK_NS : AGAIN_NS);
}

void cmcld_catchup_ask(struct cmcld *cmcld)
{
	cmcld->catchup->again = true;
	look_in(cmcld, 0);
}

bool cmcld_catchup_allows(const struct cmcld *cmcld, u64 now_ns)
{
	const struct cmcld_catchup *catchup = cmcld->catchup;

	return !catchup || (now_ns >= catchup->first_until_ns && !*catchup->last.failure);
}

bool cmcld_catchup_waits(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	const char *failure = cmcld->catchup ? cmcld->catchup->last.failure : "";

	if (!*failure && !cmcld_member_outdated(cmcld))
		return false;
	base_str_print(wait->what, sizeof(wait->what), "the newer configuration that another node "
		       "has; this node has generation %" PRIu64, cmcld->conf->cluster.generation);
	if (*failure)
		base_str_print(wait->remedy, sizeof(wait->remedy), "%s", failure);
	else
		base_str_print(wait->remedy, sizeof(wait->remedy), "cmclconfd fetches it over TCP "
			       "port %d, which must be open between the nodes", CONF_CLCONFD_PORT);
	return true;
}

int cmcld_catchup_create(struct cmcld *cmcld, const char *socket)
{
	struct cmcld_catchup *catchup;

	if (!socket)
		return 0;
	catchup = calloc(1, sizeof(*catchup));
	if (!catchup)
		return -ENOMEM;
	cmcld->catchup = catchup;
	catchup->first_until_ns = base_clock_ns() + FIRST_NS;
	catchup->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (catchup->timer < 0)
		return catchup->timer;
	look_in(cmcld, 0);
	return cmcld_fetcher_start(socket, &catchup->fetcher);
}

void cmcld_catchup_destroy(struct cmcld *cmcld)
{
	if (cmcld->catchup)
		cmcld_fetcher_stop(cmcld->catchup->fetcher);
	free(cmcld->catchup);
	cmcld->catchup = NULL;
}
