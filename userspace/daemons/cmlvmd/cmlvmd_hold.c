// SPDX-License-Identifier: GPL-2.0-or-later
/* Exclusive holds: cmcld decides who may have a group, this daemon only asks. */
#include "cmlvmd_work.h"

static const char kind[] = "vg";

static struct holder holder_of(const struct lvmd_work *work)
{
	return (struct holder){
		.job = work->job,
		.run = work->daemon->options.run,
		.node = work->node.name,
		.kind = kind,
		.id = lvmd_work_id(work),
		.name = work->vg.name,
		.tidying = LVMD_TIDYING,
		.pause_ns = work->daemon->options.pause_ns,
	};
}

int lvmd_hold(struct lvmd_work *work, const char *what_for, char former[LVMD_NODE_MAX])
{
	const struct holder holder = holder_of(work);

	return holder_take(&holder, what_for, former);
}

int lvmd_release(struct lvmd_work *work)
{
	const struct holder holder = holder_of(work);
	json_t *holds = lvmd_holds(work->daemon);
	enum holder_who who = holder_find(holds, &holder, NULL);
	int err = who == HOLDER_SELF || who == HOLDER_UNKNOWN ? lvmd_drain(work) : 0;

	json_decref(holds);
	return err ? err : holder_release(&holder);
}

json_t *lvmd_holds(const struct lvmd *daemon)
{
	return holder_list(daemon->options.run);
}

enum holder_who lvmd_holder(const json_t *holds, const char *id, const char *node,
			    const json_t **found)
{
	const struct holder holder = { .kind = kind, .id = id, .node = node };

	return holder_find(holds, &holder, found);
}

enum holder_who lvmd_held_by(const struct lvmd_work *work)
{
	json_t *holds = lvmd_holds(work->daemon);
	enum holder_who holder = lvmd_holder(holds, lvmd_work_id(work), work->node.name, NULL);

	json_decref(holds);
	return holder;
}
