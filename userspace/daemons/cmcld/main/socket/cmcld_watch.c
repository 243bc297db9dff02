// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_watch.h"

#include <stdlib.h>

#include <status/redact.h>

#include "cmcld_json.h"

#define PARTS	3

/* One for all watchers. @version: grows with each change; 0: never looked at */
struct part {
	const char *name;
	json_t *(*make)(const struct cmcld_snapshot *snapshot);
	json_t *value;
	u64 version;
};

struct watcher {
	struct cmcld_watches *watches;
	struct ipc_request *request;	/* NULL: free */
	bool root;
	u64 told[PARTS];		/* versions */
};

struct cmcld_watches {
	struct part part[PARTS];
	unsigned int count, max;
	struct watcher watcher[];
};

struct cmcld_watches *cmcld_watches_create(unsigned int max)
{
	struct cmcld_watches *watches =
		calloc(1, sizeof(*watches) + max * sizeof(watches->watcher[0]));

	if (!watches)
		return NULL;
	watches->max = max;
	watches->part[0] = (struct part){ .name = "nodes", .make = cmcld_json_nodes };
	watches->part[1] = (struct part){ .name = "packages", .make = cmcld_json_packages };
	watches->part[2] = (struct part){ .name = "holds", .make = cmcld_json_holds };
	return watches;
}

void cmcld_watches_destroy(struct cmcld_watches *watches)
{
	int i;

	if (!watches)
		return;
	for (i = 0; i < PARTS; i++)
		json_decref(watches->part[i].value);
	free(watches);
}

static void on_gone(void *arg)
{
	struct watcher *watcher = arg;
	struct ipc_request *request = watcher->request;

	watcher->request = NULL;
	watcher->watches->count--;
	ipc_reply_error(request, ECANCELED, "the caller has disconnected");
}

static void parts_look(struct cmcld_watches *watches, const struct cmcld_snapshot *snapshot)
{
	int i;

	for (i = 0; i < PARTS; i++) {
		struct part *part = &watches->part[i];
		json_t *value = part->make(snapshot);

		if (!value || json_equal(value, part->value)) {
			json_decref(value);
			continue;
		}
		json_decref(part->value);
		part->value = value;
		part->version++;
	}
}

static void tell(struct cmcld_watches *watches, struct watcher *watcher)
{
	json_t *news;
	int i;

	/* At most one state is kept for who does not read. */
	if (!ipc_request_taken(watcher->request))
		return;
	news = json_object();
	for (i = 0; i < PARTS; i++) {
		const struct part *part = &watches->part[i];

		if (watcher->told[i] == part->version)
			continue;
		watcher->told[i] = part->version;
		utf8_object_set(news, part->name, part->value);
	}
	if (!watcher->root)
		redact_replace(NULL, &news);
	if (json_object_size(news))
		ipc_reply_progress(watcher->request, news);
	else
		json_decref(news);
}

void cmcld_watches_look(struct cmcld_watches *watches, const struct cmcld_snapshot *snapshot)
{
	unsigned int i;

	if (!watches->count || !snapshot)
		return;
	parts_look(watches, snapshot);
	for (i = 0; i < watches->max; i++)
		if (watches->watcher[i].request)
			tell(watches, &watches->watcher[i]);
}

void cmcld_watches_add(struct cmcld_watches *watches, struct ipc_request *request, bool root,
		       const struct cmcld_snapshot *snapshot)
{
	struct watcher *watcher = watches->watcher;

	if (watches->count == watches->max) {
		ipc_reply_error(request, EBUSY, "%u programs watch already", watches->max);
		return;
	}
	while (watcher->request)
		watcher++;
	*watcher = (struct watcher){ .watches = watches, .request = request, .root = root };
	watches->count++;
	ipc_request_on_cancel(request, on_gone, watcher);
	if (!snapshot)
		return;
	parts_look(watches, snapshot);
	tell(watches, watcher);
}
