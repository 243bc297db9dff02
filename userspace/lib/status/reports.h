/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports: what the nodes know only of themselves, as one JSON object
 *
 *	{ NODE: { DAEMON: answer } }
 *
 * with the answers of cmcld, cmlvmd and cmtaped to "status", and of cmclconfd to "standby"
 * if the node that asks is a member, else to "ping".
 * A daemon that did not answer is left out. Every function accepts NULL for the reports.
 */
#ifndef TOCSIN_REPORTS_H
#define TOCSIN_REPORTS_H

#include <base/base.h>
#include <base/base_json.h>

/* In place of a DAEMON: the node's cmclconfd was asked in vain. */
#define REPORTS_UNANSWERED	"unanswered"
/* Beside it: the time ran out, so the daemon may only be slow. */
#define REPORTS_LATE		"late"

/* Is this the status of a member of a running cluster? */
bool reports_is_member(const json_t *status);

/* Are reports that were fetched for @one still valid for @other: same members and configuration? */
bool reports_same_view(const json_t *one, const json_t *other);

/**
 * reports_questions - whom to ask, given this node's status
 * A member asks only the members that it hears, so a dead node delays nothing.
 * Return: a new array of objects with the texts node, daemon and op.
 */
json_t *reports_questions(const json_t *status);

/**
 * reports_collect - ask all those questions, @at_once at a time, and wait for the answers
 * @ask: runs in several threads. It returns an answer as reports_put() takes it, or JSON's false
 *	if the question was not asked.
 * Return: new reports.
 */
json_t *reports_collect(const json_t *status, size_t at_once,
			json_t *(*ask)(const void *arg, const json_t *question), const void *arg);

/**
 * reports_ask - reports_collect() with ipc_call_node(); blocks for up to @patience_ns
 * @run: the directory of this node's sockets
 * Return: new reports.
 */
json_t *reports_ask(const char *run, const json_t *status, u64 patience_ns);
/* The same, but the status of another node need not list any package. */
json_t *reports_ask_briefly(const char *run, const json_t *status, u64 patience_ns);

/* @answer: borrowed; NULL if the request has failed; JSON's null if the time ran out. */
void reports_put(json_t *reports, const char *node, const char *daemon, json_t *answer);
json_t *reports_get(const json_t *reports, const char *node, const char *daemon);

/* The status that a member has reported, or NULL. @status: this node's, which is no member. */
json_t *reports_member(const json_t *reports, const json_t *status);

/* Return: a new object with "version" and "installed_version" of a status's @node, if known. */
json_t *reports_versions(const json_t *reports, const json_t *node);

/* Return: a new object with "silence_cost" and "silence_why" of the member @name, or NULL. */
json_t *reports_silence(const json_t *reports, const json_t *status, const char *name);

/* Has every node of @status reported that its cmcld does not run? */
bool reports_all_halted(const json_t *reports, const json_t *status);

/**
 * reports_cluster - the status to show for the cluster
 * @own: of this node's cmcld, or else made from the configuration
 * @own_only: never take the status of another node
 * Return: a new reference to @own if this node is a member; else to the status of a member; else,
 * if no cmcld runs anywhere, to a copy of @own that shows a halted cluster; else to @own.
 */
json_t *reports_cluster(const json_t *reports, const json_t *own, bool own_only);

/* @reports were fetched for @status, and new ones are due at @due_ns. All zeroes is empty. */
struct reports_cache {
	json_t *reports, *status;
	u64 due_ns;
};

/* @reports are taken over. With NULL for both, the cache is freed. */
void reports_cache_put(struct reports_cache *cache, json_t *reports, const json_t *status,
		       u64 due_ns);

/* Are the cached reports young enough, and for the members and configuration of @status? */
bool reports_cache_is_fresh(const struct reports_cache *cache, const json_t *status);

#endif
