/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of the alerts' thread share. Only that thread uses them. */
#ifndef CMCLCONFD_SENDER_H
#define CMCLCONFD_SENDER_H

#include "cmclconfd_alert.h"
#include "cmclconfd_peer.h"

#include <alert/alert.h>
#include <status/reports.h>
#include <semaphore.h>

struct clconfd_flight;

/**
 * struct clconfd_sender
 * @settings, @peers: of the configuration with @stamp; by name, as clconfd_call_read() takes them
 * @status: of this node's cmcld, which last answered at @cmcld_ns; else of the configuration
 * @nodes: the names of those that take part: the members, or without any, all that answer
 * @cache: the reports for problem_list()
 * @record: the list of incidents at @record_stamp, or NULL
 * @leader: the sender that this node knows of; it is asked again at @elect_ns
 * @ready: by the last look, this node may be the sender
 * @book: NULL unless this node is the sender; @shared: as the other nodes have got it
 * @missed: the nodes that did not confirm @shared; they get it again at @again_ns, and before each
 *	delivery
 * @flights: deliveries under way; each posts @wake when it ends
 */
struct clconfd_sender {
	const struct clconfd *daemon;
	u64 stamp, record_stamp, cmcld_ns, elect_ns, again_ns;
	json_t *settings, *peers, *status, *nodes, *record, *book, *shared, *missed;
	char leader[CONF_NAME_MAX + 1];
	bool ready;
	struct reports_cache cache;
	struct alert_watch watch;
	struct clconfd_flight *flights;
	sem_t wake;
};

/* ---- cmclconfd_sender_peers.c ---- */

/* A call with short timeouts. @args: taken over */
void clconfd_sender_call(const struct clconfd_sender *sender, struct clconfd_call *call,
			 const char *node, const char *op, json_t *args);

/**
 * clconfd_sender_ask - the same question to several nodes at once
 * @args: borrowed, or NULL
 * Return: a new object with each answer under its node's name, in the order of @nodes.
 */
json_t *clconfd_sender_ask(const struct clconfd_sender *sender, const json_t *nodes,
			   const char *op, const json_t *args);

/* As reports_ask(), but a node that does not answer leaves no job behind in this daemon. */
json_t *clconfd_sender_reports(const struct clconfd_sender *sender);

/* Makes this node the sender if there is none and it is the first that is ready. */
void clconfd_sender_elect(struct clconfd_sender *sender);
void clconfd_sender_resign(struct clconfd_sender *sender);

/*
 * Gives a changed book to all nodes, and an unchanged one to the nodes that have missed it.
 * Resigns if an earlier node is a sender, too, or if others have formed a cluster meanwhile.
 * @delivers: a delivery is about to begin
 */
void clconfd_sender_share(struct clconfd_sender *sender, bool delivers);

/* ---- cmclconfd_sender_flight.c ---- */

/* Would clconfd_flights_start() begin one? */
bool clconfd_flights_are_due(const struct clconfd_sender *sender);
/* Begins the deliveries that are due, each in a thread. */
void clconfd_flights_start(struct clconfd_sender *sender);
/* Notes those that have ended in the book. */
void clconfd_flights_collect(struct clconfd_sender *sender);

#endif
