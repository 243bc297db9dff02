// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A device that was left anywhere between free and claimed.
 *
 *	claim noted	hold		what follows
 *	yes		this node's	see to the reservation
 *	yes		nobody's	cmcld has begun anew: take the hold again
 *	yes		another's	the claim is over
 *	no		this node's	a claim or release was cut off: it is a claim
 *	no		nobody's	end a reservation of this node's earlier life
 */
#include "cmtaped_work.h"

static int taken_away(struct taped_work *work)
{
	base_log(BASE_LOG_CRITICAL, "%s, claimed here for %s, is held by another node: %s",
		 work->tape.name, work->former.what_for, work->job->text);
	taped_table_guard(work->daemon->table, work->tape.serial, TAPED_GUARD_NONE, "");
	return taped_table_claim(work->daemon->table, work->tape.serial, "");
}

static int hold_again(struct taped_work *work)
{
	const struct holder holder = taped_holder(work);
	char former[HOLDER_NODE_MAX];
	int err = holder_take(&holder, work->former.what_for, former);

	if (err == -EBUSY)
		return taken_away(work);
	return err ? err : taped_guard_keep(work);
}

/* Whoever asked is told by the next request; the claim is as good as any. */
static int adopt(struct taped_work *work, const json_t *entry)
{
	const char *what_for = json_string_value(json_object_get(entry, "for"));
	int err = taped_guard_take(work, true);

	return err ? err : taped_table_claim(work->daemon->table, work->tape.serial,
					     what_for && *what_for ? what_for : "somebody");
}

static int let_go(struct taped_work *work)
{
	const struct holder holder = taped_holder(work);

	taped_guard_drop(work);
	return holder_release(&holder);
}

static int tidy(struct taped_work *work)
{
	const struct holder holder = taped_holder(work);
	char former[HOLDER_NODE_MAX];
	int err = 0;

	if (work->former.tidied || !work->device || !work->device->sg.path_count)
		return 0;
	if (taped_guard_is_left(work)) {
		err = holder_take(&holder, TAPED_TIDYING, former);
		if (err)
			return err == -EBUSY ? 0 : err;
		err = let_go(work);
	}
	taped_table_tidied(work->daemon->table, work->tape.serial);
	return err;
}

static bool is_tidying(const json_t *entry)
{
	const char *what_for = json_string_value(json_object_get(entry, "for"));

	return what_for && !strcmp(what_for, TAPED_TIDYING);
}

int taped_settle(struct taped_work *work)
{
	const struct holder holder = taped_holder(work);
	json_t *holds = holder_list(holder.run);
	const json_t *entry;
	enum holder_who who = holder_find(holds, &holder, &entry);
	bool claimed = work->former.what_for[0];
	int err = 0;

	if (who == HOLDER_SELF && is_tidying(entry))
		err = let_go(work);
	else if (who == HOLDER_SELF)
		err = claimed ? taped_guard_keep(work) : adopt(work, entry);
	else if (claimed && who != HOLDER_UNKNOWN)
		err = hold_again(work);
	else if (who == HOLDER_NONE)
		err = tidy(work);
	else if (who == HOLDER_OTHER)
		/* Its claim has ended what was there. */
		taped_table_tidied(work->daemon->table, work->tape.serial);
	json_decref(holds);
	return err;
}
