// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Server-sent events.  A stream that is behind gets the newest state and not what was in
 * between, so who reads slowly costs no memory, and the text of an event is shared by all
 * who may read the same.
 */
#include "cmomd_client.h"
#include "cmomd_page.h"
#include "cmomd_role.h"
#include "cmomd_watch.h"

#include <stdio.h>
#include <stdlib.h>

/* A browser that has gone is noticed when something is sent to it. */
#define ALIVE_US	(15 * 1000000ULL)
#define BLOCK_SIZE	(32 * 1024)
#define LISTS		3

static const char *const list_names[LISTS] = { "nodes", "packages", "holds" };

struct stream {
	struct stream *next;
	struct omd_streams *all;
	struct MHD_Connection *connection;
	const struct omd_client *client;	/* valid while @suspended, and in on_room() */
	bool suspended;
	bool alive;			/* owes a sign of life */
	u64 told[LISTS];		/* versions */
	u64 told_down;
	struct omd_shared *text;	/* under way, from @offset on */
	size_t offset;
};

/**
 * struct omd_streams
 * @version: of each list, from a common count
 * @down: the count when cmcld went away; 0: it is there
 * @event: texts that were made since the last change, by the lists that are in them
 * @data: what each of those texts was made of
 */
struct omd_streams {
	struct omd *omd;
	struct omd_watch *watch;
	sd_event_source *timer;
	struct stream *first;
	u64 count;
	u64 version[LISTS];
	json_t *list[LISTS];
	u64 down;
	struct omd_shared *event[1 << LISTS];
	json_t *data[1 << LISTS];
};

/* ---- texts ---- */

/* An event; @data is taken over. */
static struct omd_shared *event_make(const char *name, u64 id, json_t *data)
{
	struct omd_shared *shared = omd_shared_json(data);
	char *text = NULL;
	int size = -1;

	if (shared)
		size = asprintf(&text, "id: %llu\nevent: %s\ndata: %s\n\n", (unsigned long long)id,
				name, shared->text);
	if (size < 0) {
		omd_shared_drop(shared);
		return NULL;
	}
	free(shared->text);
	shared->text = text;
	shared->size = (size_t)size;
	return shared;
}

static void event_forget(struct omd_streams *all, unsigned int mask)
{
	omd_shared_drop(all->event[mask]);
	json_decref(all->data[mask]);
	all->event[mask] = NULL;
	all->data[mask] = NULL;
}

static struct omd_shared *status_text(const struct stream *stream, unsigned int mask)
{
	const struct redact_reader reader = omd_role_reader(stream->client->call);
	struct omd_streams *all = stream->all;
	json_auto_t *data = json_object();

	for (int i = 0; i < LISTS; i++)
		if (mask & 1U << i)
			utf8_object_set(data, list_names[i], all->list[i]);
	redact_replace(&reader, &data);
	if (!all->event[mask] || !json_equal(data, all->data[mask])) {
		event_forget(all, mask);
		all->data[mask] = json_incref(data);
		all->event[mask] = event_make("status", all->count, json_incref(data));
	}
	if (all->event[mask])
		all->event[mask]->references++;
	return all->event[mask];
}

/* What the stream has not been told; NULL: nothing. */
static struct omd_shared *next_text(struct stream *stream)
{
	struct omd_streams *all = stream->all;
	unsigned int mask = 0;

	if (all->down != stream->told_down) {
		stream->told_down = all->down;
		/* What follows is whole again. */
		memset(stream->told, 0, sizeof(stream->told));
		if (all->down)
			return event_make("down", all->count, utf8_pack(
				"{s:s}", "why", "cmcld does not run on this node"));
	}
	for (int i = 0; i < LISTS && !all->down; i++) {
		if (stream->told[i] == all->version[i])
			continue;
		stream->told[i] = all->version[i];
		mask |= 1U << i;
	}
	return mask ? status_text(stream, mask) : NULL;
}

/* ---- sending ---- */

static ssize_t on_room(void *arg, uint64_t position, char *out, size_t size)
{
	static const char sign[] = ": alive\n\n";
	struct stream *stream = arg;
	size_t rest;

	if (!stream->text) {
		stream->text = next_text(stream);
		stream->offset = 0;
	}
	if (!stream->text && stream->alive && size >= sizeof(sign)) {
		stream->alive = false;
		memcpy(out, sign, sizeof(sign) - 1);
		return sizeof(sign) - 1;
	}
	if (!stream->text) {
		MHD_suspend_connection(stream->connection);
		stream->suspended = true;
		return 0;
	}
	stream->alive = false;
	rest = stream->text->size - stream->offset;
	size = rest < size ? rest : size;
	memcpy(out, stream->text->text + stream->offset, size);
	stream->offset += size;
	if (size == rest) {
		omd_shared_drop(stream->text);
		stream->text = NULL;
	}
	return (ssize_t)size;
}

static void wake_all(struct omd_streams *all)
{
	for (struct stream *stream = all->first; stream; stream = stream->next) {
		if (!stream->suspended)
			continue;
		stream->suspended = false;
		MHD_resume_connection(stream->connection);
	}
	omd_http_wake(all->omd);
}

void omd_streams_wake(struct omd *omd)
{
	for (struct stream *stream = omd->streams->first; stream; stream = stream->next)
		stream->alive |= stream->suspended && stream->client->dropped;
	wake_all(omd->streams);
}

static int on_alive(sd_event_source *source, uint64_t usec, void *arg)
{
	struct omd_streams *all = arg;

	if (!all->first)
		return 0;
	for (struct stream *stream = all->first; stream; stream = stream->next)
		stream->alive = true;
	wake_all(all);
	sd_event_source_set_time_relative(source, ALIVE_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static void on_news(void *arg, const json_t *lists)
{
	struct omd_streams *all = arg;

	omd_clients_review(all->omd);
	all->count++;
	for (unsigned int mask = 0; mask < 1 << LISTS; mask++)
		event_forget(all, mask);
	if (!lists) {
		if (all->down)
			return;
		all->down = all->count;
	}
	for (int i = 0; i < LISTS && lists; i++) {
		json_t *list = json_object_get(lists, list_names[i]);

		if (!list)
			continue;
		json_decref(all->list[i]);
		all->list[i] = json_incref(list);
		all->version[i] = all->count;
		all->down = 0;
	}
	wake_all(all);
}

/* ---- streams come and go ---- */

static void on_end(void *arg)
{
	struct stream *stream = arg, **at;
	struct omd_streams *all = stream->all;

	for (at = &all->first; *at != stream;)
		at = &(*at)->next;
	*at = stream->next;
	omd_shared_drop(stream->text);
	free(stream);
	if (!all->first)
		omd_watch_stop(all->watch);
}

static void begin(struct omd_streams *all)
{
	memset(all->version, 0, sizeof(all->version));
	all->down = 0;
	omd_watch_start(all->watch);
	sd_event_source_set_time_relative(all->timer, ALIVE_US);
	sd_event_source_set_enabled(all->timer, SD_EVENT_ONESHOT);
}

void omd_stream(struct omd_call *call)
{
	struct omd_streams *all = call->omd->streams;
	struct stream *stream = calloc(1, sizeof(*stream));
	struct MHD_Response *response = !stream ? NULL :
		MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_SIZE, on_room, stream,
						  on_end);

	if (!response) {
		free(stream);
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
		return;
	}
	stream->all = all;
	stream->connection = call->connection;
	stream->client = call->client;
	/* The browser knows at once that it is connected. */
	stream->alive = true;
	if (!all->first)
		begin(all);
	stream->next = all->first;
	all->first = stream;
	MHD_add_response_header(response, "Content-Type", "text/event-stream");
	MHD_add_response_header(response, "Cache-Control", "no-store");
	omd_headers_add(response);
	omd_reply(call, 200, response);
}

int omd_streams_create(struct omd *omd)
{
	struct omd_streams *all = calloc(1, sizeof(*all));
	int err;

	if (!all)
		return -ENOMEM;
	all->omd = omd;
	omd->streams = all;
	err = omd_watch_create(omd, on_news, all, &all->watch);
	if (err)
		return err;
	err = sd_event_add_time_relative(omd->event, &all->timer, CLOCK_BOOTTIME, ALIVE_US, 0,
					 on_alive, all);
	return err < 0 ? err : 0;
}
