// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The key files of this node:
 *
 *	after		key	key.next	key.former
 *	"add"		old	new
 *	"use"		new			old
 *	"drop"		new
 */
#include "cmclconfd_key.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_store.h"

#include <stdio.h>
#include <unistd.h>

#define NEXT	"key" BASE_KEY_NEXT
#define FORMER	"key" BASE_KEY_FORMER

/* @wanted: the new key, as the request names it */
struct keys {
	const struct clconfd *daemon;
	struct base_key own, other, wanted;
	bool has_next, has_former;
};

static int key_write(const struct keys *keys, const char *name, const struct base_key *key)
{
	char text[BASE_KEY_TEXT_MAX];
	int err;

	base_key_print(key, text);
	err = base_file_write(clconfd_etc(keys->daemon, name), text, strlen(text), 0600);
	base_key_wipe(text, sizeof(text));
	return err;
}

static u32 next_id(const struct keys *keys)
{
	return keys->own.id % 255 + 1;
}

static int add(const struct keys *keys)
{
	if (base_key_same(&keys->own, &keys->wanted) ||
	    (keys->has_next && base_key_same(&keys->other, &keys->wanted)))
		return 0;
	if (keys->has_next || keys->has_former || keys->wanted.id != next_id(keys))
		return -ESTALE;
	return key_write(keys, NEXT, &keys->wanted);
}

/* The key of the change that is under way here, else a new one. */
static int draw(struct keys *keys)
{
	if (keys->has_next)
		keys->wanted = keys->other;
	else if (keys->has_former)
		keys->wanted = keys->own;
	else
		base_key_generate(next_id(keys), &keys->wanted);
	return add(keys);
}

static int use(const struct keys *keys)
{
	int err;

	if (base_key_same(&keys->own, &keys->wanted))
		return clconfd_store_sync(keys->daemon);
	if (!keys->has_next || !base_key_same(&keys->other, &keys->wanted))
		return -ESTALE;
	err = key_write(keys, FORMER, &keys->own);
	if (!err && rename(clconfd_etc(keys->daemon, NEXT), clconfd_etc(keys->daemon, "key")))
		err = -errno;
	return err ? err : clconfd_store_sync(keys->daemon);
}

static int drop(const struct keys *keys)
{
	if (!base_key_same(&keys->own, &keys->wanted))
		return -ESTALE;
	if (keys->has_former && unlink(clconfd_etc(keys->daemon, FORMER)))
		return -errno;
	return clconfd_store_sync(keys->daemon);
}

static int step_run(struct keys *keys, const char *step)
{
	if (!strcmp(step, "look"))
		return 0;
	if (!strcmp(step, "draw"))
		return draw(keys);
	if (!strcmp(step, "add"))
		return add(keys);
	if (!strcmp(step, "use"))
		return use(keys);
	return strcmp(step, "drop") ? -EINVAL : drop(keys);
}

static void step_answer(struct ipc_request *request, struct keys *keys, const char *step)
{
	char text[BASE_KEY_TEXT_MAX] = "";
	int err;

	keys->has_next = !access(clconfd_etc(keys->daemon, NEXT), F_OK);
	keys->has_former = !access(clconfd_etc(keys->daemon, FORMER), F_OK);
	err = step_run(keys, step);
	if (err) {
		ipc_reply_error(request, -err, "%s: %s", clconfd_etc(keys->daemon, "key"),
				err == -ESTALE ? "it is in another change of the key" :
						 strerror(-err));
		return;
	}
	if (!strcmp(step, "draw"))
		base_key_print(&keys->wanted, text);
	/* A cmcld that opens its socket after this look reads the files once more. */
	ipc_reply_result(request, utf8_pack("{s:b,s:b,s:i,s:s}", "changing",
					    keys->has_next || keys->has_former, "cmcld",
					    clconfd_cmcld_runs(keys->daemon), "id",
					    (int)keys->wanted.id, "key", text));
	base_key_wipe(text, sizeof(text));
}

void clconfd_key(struct ipc_request *request, json_t *args, void *arg)
{
	struct keys keys = { .daemon = arg };
	const char *step, *text = NULL, *reason;
	char error[CLCONFD_TEXT_MAX];
	struct conf_binary_head head;
	json_int_t generation;

	if (!clconfd_args(request, args, "{s:s,s:I,s?s}", "step", &step, "generation", &generation,
			  "key", &text))
		return;
	clconfd_store_current(arg, NULL, &head, &reason);
	/* Else the leader might not know all nodes. */
	if (head.generation != (u64)generation ||
	    !access(clconfd_etc(arg, "cmclconfig.staged"), F_OK))
		ipc_reply_error(request, EBUSY, "its configuration is being changed, or differs");
	else if (base_key_read_pair(clconfd_etc(arg, "key"), &keys.own, &keys.other, error,
				    sizeof(error)) ||
		 (text && base_key_parse("the new key", text, &keys.wanted, error, sizeof(error))))
		ipc_reply_error(request, EINVAL, "%s", error);
	else
		step_answer(request, &keys, step);
	base_key_wipe(&keys, sizeof(keys));
}

void clconfd_key_warn(const struct clconfd *daemon, json_t *faults)
{
	if (access(clconfd_etc(daemon, NEXT), F_OK) && access(clconfd_etc(daemon, FORMER), F_OK))
		return;
	json_array_append_new(faults, utf8_pack("{s:s,s:s}", "severity", "warning", "text",
						"a change of the key is not finished, and the old "
						"key is still accepted; run cmkeygen -r"));
}
