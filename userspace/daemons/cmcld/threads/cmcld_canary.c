// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_canary.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "cmcld_aside.h"

#define PERIOD_NS	(2 * BASE_NS_PER_S)
#define GAP_NS		(5 * BASE_NS_PER_S)

/* @since_ns is written before @ran_ns, and read after it. */
struct cmcld_canary {
	struct cmcld_aside aside;
	_Atomic u64 since_ns;
	_Atomic u64 ran_ns;
};

u64 cmcld_canary_since(struct cmcld_canary *canary, u64 now_ns)
{
	return now_ns > canary->ran_ns + GAP_NS ? now_ns : canary->since_ns;
}

static u64 note(struct cmcld_aside *aside)
{
	struct cmcld_canary *canary = (struct cmcld_canary *)aside;
	u64 now_ns = base_clock_ns();

	canary->since_ns = cmcld_canary_since(canary, now_ns);
	canary->ran_ns = now_ns;
	return PERIOD_NS;
}

static void release(struct cmcld_aside *aside)
{
	free(aside);
}

int cmcld_canary_start(struct cmcld_canary **out)
{
	struct cmcld_canary *canary = calloc(1, sizeof(*canary));
	int err;

	if (!canary)
		return -ENOMEM;
	canary->aside.work = note;
	canary->aside.release = release;
	err = cmcld_aside_start(&canary->aside, "cmcld-canary");
	if (err)
		free(canary);
	else
		*out = canary;
	return err;
}

void cmcld_canary_stop(struct cmcld_canary *canary)
{
	if (canary)
		cmcld_aside_end(&canary->aside);
}
