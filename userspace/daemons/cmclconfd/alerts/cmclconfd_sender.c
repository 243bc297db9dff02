// SPDX-License-Identifier: GPL-2.0-or-later
/* The alerts' thread: it looks at the cluster and, on the sender, makes the messages. */
#include "cmclconfd_sender.h"
#include "cmclconfd_record.h"
#include "cmclconfd_store.h"
#include "cmclconfd_watch.h"

#include <stdlib.h>
#include <status/redact.h>
#include <status/reports.h>
#include <status/status_conf.h>
#include <status/story.h>

#define LOOK_NS		(2 * BASE_NS_PER_S)
/* How often a node asks whether the sender is still there. */
#define ELECT_NS	(15 * BASE_NS_PER_S)
#define REPORTS_NS(nodes)	((20 + (nodes)) * BASE_NS_PER_S)
/* After the end of cmcld: long enough to say that the cluster is halted. */
#define LINGER_NS	(50 * BASE_NS_PER_S)
/* For the story: how far back the journals are read, and the events of all nodes together. */
#define STORY_S		3600
#define STORY_EVENTS	8000

static void replace(json_t **old, json_t *new)
{
	json_decref(*old);
	*old = new;
}

/* ---- looking ---- */

static void settings_update(struct clconfd_sender *sender)
{
	u64 stamp = clconfd_watch_stamp(clconfd_etc(sender->daemon, "cmclconfig"));
	clconfd_conf_auto_t *conf = NULL;

	if (stamp == sender->stamp)
		return;
	conf = clconfd_conf_installed(sender->daemon);
	sender->stamp = stamp;
	replace(&sender->settings, conf ? alert_settings(conf) : NULL);
	replace(&sender->peers, json_object());
	for (u16 i = 0; conf && i < conf->cluster.node_count; i++) {
		struct clconfd_call call;

		clconfd_call_init(&call, conf, &conf->cluster.node[i]);
		utf8_object_set_new(sender->peers, call.node, clconfd_call_node(&call));
	}
	if (!alert_book_fits(sender->book, base_json_text(sender->settings, "id")))
		clconfd_sender_resign(sender);
}

static json_t *status_without_cmcld(const struct clconfd_sender *sender)
{
	const char *self = sender->daemon->options.node;
	clconfd_conf_auto_t *conf = clconfd_conf_installed(sender->daemon);
	json_t *status = conf ? status_conf_document(conf, STATUS_CONF_STATES, self) : NULL;

	json_object_set_new(status, "self", utf8_string(self));
	return status;
}

static json_t *names_of(const json_t *status, bool all)
{
	json_t *names = json_array(), *node;
	size_t at;

	json_array_foreach(json_object_get(status, "nodes"), at, node)
		if (all || base_json_is(node, "status", "up") ||
		    base_json_is(node, "state", "reforming"))
			json_array_append(names, json_object_get(node, "name"));
	return names;
}

/*
 * A node that is no member speaks for the cluster only if most nodes answer, and none of them is
 * a member. Otherwise it may be cut off from a cluster that sends its own alerts.
 */
static bool has_no_member(struct clconfd_sender *sender)
{
	json_auto_t *all = names_of(sender->status, true), *answers = NULL;
	json_auto_t *nodes = json_array(), *reports = json_object();
	const char *node;
	json_t *answer;

	answers = clconfd_sender_ask(sender, all, "alert-state", NULL);
	json_object_foreach(answers, node, answer) {
		if (base_json_flag(answer, "member"))
			return false;
		json_array_append_new(nodes, utf8_string(node));
		reports_put(reports, node, "cmclconfd", answer);
	}
	if (2 * json_array_size(nodes) <= json_array_size(all))
		return false;
	replace(&sender->nodes, json_incref(nodes));
	reports_cache_put(&sender->cache, json_incref(reports), sender->status, 0);
	return true;
}

static void announce(const struct clconfd_sender *sender, bool ready)
{
	clconfd_alert_announce(sender->book ? CLCONFD_DUTY_SENDER :
			       ready ? CLCONFD_DUTY_READY : CLCONFD_DUTY_NONE,
			       reports_is_member(sender->status));
}

/* Return: this node may be the sender. */
static bool look(struct clconfd_sender *sender, u64 *pause_ns)
{
	json_t *status = NULL;

	settings_update(sender);
	if (alert_is_wanted(sender->settings)) {
		status = clconfd_watch_status(sender->daemon, pause_ns);
		if (status)
			sender->cmcld_ns = base_clock_ns();
		else if (sender->cmcld_ns && base_clock_ns() - sender->cmcld_ns < LINGER_NS)
			status = status_without_cmcld(sender);
	}
	if (!reports_same_view(status, sender->status))
		sender->elect_ns = 0;
	redact_replace(NULL, &status);
	replace(&sender->status, status);
	if (reports_is_member(status)) {
		replace(&sender->nodes, names_of(status, false));
		return true;
	}
	/* This node's own answer must be up to date. */
	announce(sender, sender->ready);
	*pause_ns *= status ? 2 : 1;
	return status && has_no_member(sender);
}

/* ---- sending ---- */

/* As the answer to "cluster-events", but a node that is away delays nothing. */
static json_t *events_fetch(const struct clconfd_sender *sender)
{
	json_auto_t *args = utf8_pack("{s:f, s:I}", "since", (double)time(NULL) - STORY_S, "limit",
				      (json_int_t)(STORY_EVENTS / json_array_size(sender->nodes)));
	json_auto_t *answers = clconfd_sender_ask(sender, sender->nodes, "events", args);
	json_t *nodes = json_array(), *answer;
	const char *node;

	json_object_foreach(answers, node, answer)
		if (!json_object_set_new(answer, "name", utf8_string(node)))
			json_array_append(nodes, answer);
	return nodes;
}

struct evidence {
	const struct clconfd_sender *sender;
	const json_t *events;
};

static json_t *story_of(const void *arg, const char *package, const char *incident)
{
	const struct evidence *evidence = arg;
	const struct clconfd *daemon = evidence->sender->daemon;
	json_auto_t *found = clconfd_record_case(daemon, package, incident);

	return story_ask(&(struct story_question){
		.nodes = evidence->events, .package = package, .incident = incident, .found = found,
		.status = evidence->sender->status });
}

static void compose(struct clconfd_sender *sender, const json_t *news,
		    const struct alert_look *seen)
{
	json_auto_t *events = events_fetch(sender), *to = alert_recipients(sender->settings, news);
	const struct alert_teller teller = { story_of, &(struct evidence){ sender, events } };
	json_auto_t *message = alert_message(sender->settings, news, &teller,
					     sender->daemon->options.node, seen->now);
	unsigned int dropped = alert_outbox_add(sender->book, sender->settings, message, to);

	alert_book_note(sender->book, news, seen);
	sender->watch.first = 0;
	if (dropped)
		base_log(BASE_LOG_ERROR, "%u alerts that could not be sent are given up, to make "
			 "room for a new one", dropped);
}

static const json_t *incidents_of(struct clconfd_sender *sender)
{
	u64 stamp;

	/* This reads the newest events, so the record does not lag behind the status. */
	clconfd_record_lock(sender->daemon);
	clconfd_record_unlock();
	stamp = clconfd_record_stamp();
	if (!sender->record || stamp != sender->record_stamp)
		replace(&sender->record, clconfd_record_list(sender->daemon));
	sender->record_stamp = stamp;
	return json_object_get(sender->record, "incidents");
}

/* What is due is confirmed with new reports first. */
static void find_news(struct clconfd_sender *sender)
{
	bool fresh = !reports_is_member(sender->status);
	const json_t *incidents = incidents_of(sender);
	struct alert_look seen;
	json_t *news;

	for (;;) {
		if (!fresh && !reports_cache_is_fresh(&sender->cache, sender->status)) {
			json_t *reports = clconfd_sender_reports(sender);

			reports_cache_put(&sender->cache, reports, sender->status, base_clock_ns() +
					  REPORTS_NS(json_array_size(sender->nodes)));
			fresh = true;
		}
		seen = (struct alert_look){ sender->status, sender->cache.reports, time(NULL),
					    incidents };
		news = alert_news(&sender->watch, sender->book, &seen);
		if (!news || fresh)
			break;
		json_decref(news);
		sender->cache.due_ns = 0;
	}
	if (news)
		compose(sender, news, &seen);
	json_decref(news);
}

/* The other nodes have a message before it is delivered, and learn at once that it was. */
static void turn(struct clconfd_sender *sender, u64 *pause_ns)
{
	bool delivers;

	clconfd_flights_collect(sender);
	clconfd_sender_share(sender, false);
	sender->ready = look(sender, pause_ns);
	if (!sender->ready && !sender->flights)
		clconfd_sender_resign(sender);
	announce(sender, sender->ready);
	if (!sender->ready)
		return;
	if (!sender->book && base_clock_ns() >= sender->elect_ns) {
		clconfd_sender_elect(sender);
		/* Without a sender the question is asked again soon. */
		sender->elect_ns = base_clock_ns() + (*sender->leader ? ELECT_NS : ELECT_NS / 4);
	}
	if (!sender->book)
		return;
	find_news(sender);
	delivers = clconfd_flights_are_due(sender);
	clconfd_sender_share(sender, delivers);
	if (delivers)
		clconfd_flights_start(sender);
}

static void *run(void *arg)
{
	struct clconfd_sender *sender = arg;

	for (;;) {
		u64 pause_ns = LOOK_NS;
		struct timespec until;

		turn(sender, &pause_ns);
		clock_gettime(CLOCK_MONOTONIC, &until);
		until.tv_sec += (time_t)(pause_ns / BASE_NS_PER_S);
		sem_clockwait(&sender->wake, CLOCK_MONOTONIC, &until);
	}
	return NULL;
}

int clconfd_sender_start(struct clconfd *daemon)
{
	static struct clconfd_sender sender;

	sender.daemon = daemon;
	sem_init(&sender.wake, 0, 0);
	return clconfd_watch_thread(run, &sender);
}
