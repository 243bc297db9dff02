// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_inherit.h"

#include <stdlib.h>
#include <pkg/pkg_detach.h>

#include "cmcld_held.h"
#include "cmcld_hold.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_mode.h"
#include "cmcld_pkg.h"
#include "cmcld_saver.h"

#define LOOK_NS		(5 * BASE_NS_PER_MS)
#define RETRY_NS	BASE_NS_PER_S
/* The ids of the socket's requests count from 1. */
#define FIRST_ID	(1ULL << 63)
/* The other places are left to the daemons. */
#define ASKS_MAX	(HOLD_ASKS_MAX / 4)

struct list {
	char magic[4];
	struct hold_thing thing[HOLD_SLOTS];
};

static_assert(sizeof(struct hold_thing) == 172, "it is part of the file's format");

/* @id: of the request that is under way; 0: none */
struct wanted {
	struct hold_thing thing;
	u64 id;
	u64 not_before_ns;
};

/**
 * struct cmcld_inherit
 * @unlisted: no file was found, and the records have not been searched instead yet
 * @pinned: the packages are kept detached
 * @retry_ns: after a failed write, when to write again
 */
struct cmcld_inherit {
	struct cmcld_saver *saver;
	struct cmcld_saver_file file;
	int timer;
	bool unlisted;
	bool pinned;
	u64 retry_ns;
	u64 last_id;
	u16 count;
	struct wanted wanted[HOLD_SLOTS];
	struct list written;
	struct list current;
};

static size_t list_size(size_t count)
{
	return offsetof(struct list, thing) + count * sizeof(struct hold_thing);
}

/* ---- requesting ---- */

/*
 * STORED: release 0.2 has detached the packages and left no file.  If the cluster has run on,
 * its records still tell what this node held.
 */
static void records_search(struct cmcld *cmcld)
{
	struct cmcld_inherit *inherit = cmcld->inherit;
	struct hold_status hold;
	struct pkg_status status;

	inherit->unlisted = false;
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		bool named = false;

		if (!hold_status_get(cmcld_hold_library(cmcld), n, &hold) ||
		    hold.node != cmcld->self || hold.state == HOLD_HELD)
			continue;
		for (u16 i = 0; !named && i < cmcld->conf->package_count; i++) {
			pkg_status_on(cmcld_pkg_library(cmcld), i, cmcld->self, &status);
			named = status.status == PKG_STATUS_DETACHED &&
				status.node == cmcld->self &&
				cmcld_held_by(cmcld->conf, i, &hold.thing);
		}
		if (named)
			inherit->wanted[inherit->count++].thing = hold.thing;
	}
}

static void request_all(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_inherit *inherit = cmcld->inherit;

	for (u16 i = 0; i < inherit->count && i < ASKS_MAX && cmcld_hold_room(cmcld); i++) {
		struct cmcld_request request = { .op = CMCLD_OP_HOLD };
		struct wanted *wanted = &inherit->wanted[i];

		if (wanted->id || now_ns < wanted->not_before_ns || !cmcld_mode_engage(cmcld))
			continue;
		wanted->id = ++inherit->last_id;
		request.id = wanted->id;
		request.thing = wanted->thing;
		cmcld_hold_ask(cmcld, &request);
	}
}

static void forget(struct cmcld_inherit *inherit, u16 i)
{
	inherit->count--;
	memmove(&inherit->wanted[i], &inherit->wanted[i + 1],
		(inherit->count - i) * sizeof(inherit->wanted[0]));
}

bool cmcld_inherit_result(struct cmcld *cmcld, const struct hold_action *action)
{
	struct cmcld_inherit *inherit = cmcld->inherit;
	const struct hold_thing *thing = &action->thing;

	if (action->id < FIRST_ID)
		return false;
	for (u16 i = 0; i < inherit->count; i++) {
		if (inherit->wanted[i].id != action->id)
			continue;
		if (action->result == HOLD_E_HELD)
			cmcld_log(LOG_CRIT, "Node %s has taken %s %s while this node was detached",
				  cmcld_node_name(cmcld, action->node),
				  hold_kind_noun(thing->kind), thing->name);
		if (action->result == HOLD_DONE || action->result == HOLD_E_HELD) {
			forget(inherit, i);
			break;
		}
		if (!inherit->wanted[i].not_before_ns)
			cmcld_log(LOG_ERR, "Packages stay detached until %s %s is held again: %s",
				  hold_kind_noun(thing->kind), thing->name,
				  action->result == HOLD_E_FULL ? "the table of holds is full" :
				  "the coordinator does not answer");
		inherit->wanted[i].id = 0;
		inherit->wanted[i].not_before_ns = base_clock_ns() + RETRY_NS;
	}
	return true;
}

void cmcld_inherit_drop(struct cmcld *cmcld, const struct hold_thing *thing)
{
	struct cmcld_inherit *inherit = cmcld->inherit;

	for (u16 i = 0; inherit && i < inherit->count; i++) {
		const struct wanted *wanted = &inherit->wanted[i];
		u64 id = wanted->id;

		if (wanted->thing.kind != thing->kind || strcmp(wanted->thing.id, thing->id))
			continue;
		forget(inherit, i);
		if (id)
			cmcld_hold_cancel(cmcld, id);
		cmcld_inherit_changed(cmcld);
		return;
	}
}

/* ---- saving ---- */

/* Return: how many things are held or still wanted. */
static u16 list_fill(const struct cmcld *cmcld, struct list *list)
{
	const struct cmcld_inherit *inherit = cmcld->inherit;
	u16 count = 0;

	memcpy(list->magic, CMCLD_INHERIT_MAGIC, sizeof(list->magic));
	for (; count < inherit->count; count++)
		list->thing[count] = inherit->wanted[count].thing;
	for (u16 n = 0; n < HOLD_SLOTS && count < HOLD_SLOTS; n++) {
		const struct hold_thing *thing = hold_in_use(cmcld_hold_library(cmcld), n);

		if (thing)
			list->thing[count++] = *thing;
	}
	return count;
}

bool cmcld_inherit_saved(const struct cmcld *cmcld)
{
	struct cmcld_inherit *inherit = cmcld->inherit;
	u16 count;
	int err;

	if (!inherit)
		return true;
	err = cmcld_saver_result(inherit->saver);
	count = list_fill(cmcld, &inherit->current);
	/* A full file system must not keep a node without holds from leaving. */
	if (err)
		return err != -EINPROGRESS && !count;
	return list_size(count) == inherit->file.size &&
	       !memcmp(&inherit->current, &inherit->written, inherit->file.size);
}

static void save(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_inherit *inherit = cmcld->inherit;
	int err = cmcld_saver_result(inherit->saver);

	if (err == -EINPROGRESS || (err && now_ns < inherit->retry_ns))
		return;
	if (err && !inherit->retry_ns)
		cmcld_log(LOG_ERR, "Cannot write %s: %s", inherit->file.path, strerror(-err));
	inherit->retry_ns = err ? now_ns + RETRY_NS : 0;
	inherit->file.size = list_size(list_fill(cmcld, &inherit->written));
	cmcld_saver_write(inherit->saver, &inherit->file, 1);
}

static void on_timer(void *arg, u64 now_ns)
{
	const struct pkg_event event = { .type = PKG_TIMER };
	struct cmcld *cmcld = arg;
	struct cmcld_inherit *inherit = cmcld->inherit;
	bool member = cmcld_member_view(cmcld) && !cmcld_member_left(cmcld);

	if (member && inherit->unlisted)
		records_search(cmcld);
	if (member)
		request_all(cmcld, now_ns);
	if (member && inherit->pinned && !inherit->count) {
		inherit->pinned = false;
		pkg_detach_pin(cmcld_pkg_library(cmcld), false);
		cmcld_pkg_event(cmcld, &event);
	}
	if (!cmcld_inherit_saved(cmcld))
		save(cmcld, now_ns);
	else if (!member || !inherit->pinned)
		return;
	cmcld_loop_timer_set(cmcld->loop, inherit->timer, now_ns + LOOK_NS);
}

void cmcld_inherit_changed(struct cmcld *cmcld)
{
	if (cmcld->inherit)
		cmcld_loop_timer_set(cmcld->loop, cmcld->inherit->timer, base_clock_ns());
}

/* ---- start and end ---- */

static bool thing_valid(const struct hold_thing *thing)
{
	return thing->kind && thing->id[0] && !thing->id[HOLD_ID_MAX] &&
	       !thing->name[HOLD_NAME_MAX] && !thing->purpose[HOLD_PURPOSE_MAX];
}

static int load(struct cmcld_inherit *inherit)
{
	struct list *list = &inherit->written;
	char *bytes;
	ssize_t size = base_file_read(inherit->file.path, sizeof(*list), &bytes);
	size_t count = 0;

	if (size < 0)
		return (int)size;
	memcpy(list, bytes, (size_t)size);
	free(bytes);
	while (count < HOLD_SLOTS && thing_valid(&list->thing[count]))
		count++;
	if ((size_t)size != list_size(count) ||
	    memcmp(list->magic, CMCLD_INHERIT_MAGIC, sizeof(list->magic)))
		return -EBADMSG;
	for (; inherit->count < count; inherit->count++)
		inherit->wanted[inherit->count].thing = list->thing[inherit->count];
	return 0;
}

int cmcld_inherit_create(struct cmcld *cmcld, const char *path)
{
	struct cmcld_inherit *inherit;
	int err;

	if (!path)
		return 0;
	inherit = calloc(1, sizeof(*inherit));
	if (!inherit)
		return -ENOMEM;
	cmcld->inherit = inherit;
	inherit->file = (struct cmcld_saver_file){ path, .data = &inherit->written };
	err = load(inherit);
	if (err && err != -ENOENT)
		cmcld_log(LOG_WARNING, "%s is ignored: %s", path, strerror(-err));
	inherit->file.size = list_size(list_fill(cmcld, &inherit->written));
	inherit->unlisted = err;
	inherit->pinned = true;
	inherit->last_id = FIRST_ID;
	pkg_detach_pin(cmcld_pkg_library(cmcld), true);
	inherit->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return inherit->timer < 0 ? inherit->timer : cmcld_saver_start(&inherit->saver);
}

void cmcld_inherit_destroy(struct cmcld *cmcld)
{
	if (cmcld->inherit)
		cmcld_saver_stop(cmcld->inherit->saver);
	free(cmcld->inherit);
	cmcld->inherit = NULL;
}
