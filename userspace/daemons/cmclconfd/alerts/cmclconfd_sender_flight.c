// SPDX-License-Identifier: GPL-2.0-or-later
/* Deliveries under way. Each has a thread, so one that hangs delays no other. */
#include "cmclconfd_sender.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <base/base_pool.h>

/* Of one channel. Each takes up a job of some node's cmclconfd. */
#define FLIGHTS_MAX	4

static const char *const channels[] = { ALERT_MAIL, ALERT_COMMAND };

/* @call: the thread's, until @ended */
struct clconfd_flight {
	struct clconfd_flight *next;
	struct clconfd_sender *sender;
	const char *channel;
	char id[CLCONFD_ID_MAX], subject[CLCONFD_TEXT_MAX];
	struct clconfd_call call;
	atomic_bool ended;
};

static void fly(void *arg)
{
	struct clconfd_flight *flight = arg;
	struct clconfd_sender *sender = flight->sender;

	clconfd_call_run(sender->daemon, &flight->call);
	flight->ended = true;
	sem_post(&sender->wake);
}

static bool may_start(const struct clconfd_sender *sender, const json_t *entry, const char *channel)
{
	const char *id = base_json_text(json_object_get(entry, "message"), "id");
	unsigned int count = 0;

	for (const struct clconfd_flight *flight = sender->flights; flight; flight = flight->next)
		if (flight->channel == channel &&
		    (!strcmp(flight->id, id) || ++count == FLIGHTS_MAX))
			return false;
	return alert_outbox_is_due(entry, channel, time(NULL));
}

bool clconfd_flights_are_due(const struct clconfd_sender *sender)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(sender->book, "outbox"), at, entry)
		for (size_t i = 0; i < sizeof(channels) / sizeof(channels[0]); i++)
			if (may_start(sender, entry, channels[i]))
				return true;
	return false;
}

/* This node tries first. It may be the one that cannot reach the server, so the others follow. */
static const char *node_for(const struct clconfd_sender *sender, size_t tries)
{
	const char *self = sender->daemon->options.node;
	const json_t *node;
	size_t at;

	json_array_foreach(sender->nodes, at, node)
		if (!strcmp(json_string_value(node), self))
			return json_string_value(json_array_get(
				sender->nodes, (at + tries) % json_array_size(sender->nodes)));
	return self;
}

static void start(struct clconfd_sender *sender, const json_t *entry, const char *channel)
{
	const json_t *message = json_object_get(entry, "message");
	size_t tries = (size_t)base_json_int(json_object_get(entry, channel), "tries");
	struct clconfd_flight *flight = calloc(1, sizeof(*flight));

	if (!flight)
		return;
	flight->sender = sender;
	flight->channel = channel;
	base_str_print(flight->id, sizeof(flight->id), "%s", base_json_text(message, "id"));
	base_str_print(flight->subject, sizeof(flight->subject), "%s",
		       base_json_text(message, "subject"));
	clconfd_sender_call(sender, &flight->call, node_for(sender, tries), "alert-deliver",
			    utf8_pack("{s:s, s:b, s:o*, s:o*}", "channel", channel,
				      "last", alert_outbox_is_last(tries),
				      "message", json_deep_copy(message),
				      "to", json_deep_copy(json_object_get(entry, "to"))));
	flight->call.timeout_ns = 2 * ALERT_DELIVERY_NS;
	if (base_pool_start(fly, flight)) {
		clconfd_call_clear(&flight->call);
		free(flight);
		return;
	}
	flight->next = sender->flights;
	sender->flights = flight;
}

void clconfd_flights_start(struct clconfd_sender *sender)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(sender->book, "outbox"), at, entry)
		for (size_t i = 0; i < sizeof(channels) / sizeof(channels[0]); i++)
			if (may_start(sender, entry, channels[i]))
				start(sender, entry, channels[i]);
}

static void settle(struct clconfd_sender *sender, const struct clconfd_flight *flight)
{
	const struct clconfd_call *call = &flight->call;
	char error[CLCONFD_TEXT_MAX + CONF_NAME_MAX + 8];
	unsigned int again_s;

	base_str_print(error, sizeof(error), "%s: %s", call->node, call->text);
	again_s = alert_outbox_settle(sender->book, flight->id, flight->channel,
				      call->error ? error : NULL, time(NULL));
	/* The journal does not get what ALERT_COMMAND has printed. */
	if (strcmp(flight->channel, ALERT_MAIL))
		base_str_print(error, sizeof(error), "%s: cmalert --test shows why", call->node);
	if (!call->error)
		base_log(BASE_LOG_INFO, "Alert sent by %s on %s: %s", flight->channel, call->node,
			 flight->subject);
	else if (again_s)
		base_log(BASE_LOG_WARNING, "Alert not sent by %s, next attempt in %u s: %s",
			 flight->channel, again_s, error);
	else
		base_log(BASE_LOG_ERROR, "Alert not sent by %s, and given up: %s; it was: %s",
			 flight->channel, error, flight->subject);
}

void clconfd_flights_collect(struct clconfd_sender *sender)
{
	struct clconfd_flight **link = &sender->flights, *flight;

	while ((flight = *link)) {
		if (!flight->ended) {
			link = &flight->next;
			continue;
		}
		*link = flight->next;
		settle(sender, flight);
		clconfd_call_clear(&flight->call);
		free(flight);
	}
}
