// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_move.h"

#include <stdlib.h>
#include <base/version.h>
#include <ipc/ipc.h>
#include <pkg/pkg_types.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_guest_job.h"
#include "cmd_packages.h"
#include "cmd_view.h"

#define ANSWER_NS	(5 * BASE_NS_PER_S)

static json_t *preview_args(const char *op, json_t *args)
{
	return utf8_pack("{s:s, s:O}", "op", op, "args", args);
}

static bool is_among(const json_t *list, const json_t *value)
{
	for (size_t at = 0; at < json_array_size(list); at++)
		if (json_equal(json_array_get(list, at), value))
			return true;
	return false;
}

/* A node that fails its check tells the cluster, so the next preview prefers another one. */
int cmd_move_preview(const char *member, const char *op, json_t *args, bool force,
		     json_t **preview)
{
	json_auto_t *tried = json_array();

	for (;;) {
		json_t *effects;

		*preview = NULL;
		if (cluster_remote_call(member, "preview", preview_args(op, args), preview))
			return CMD_FAILED;
		effects = json_object_get(*preview, "effects");
		if (force)
			return CMD_OK;
		if (is_among(tried, effects) || cmd_guest_jobs_check(effects))
			return CMD_FAILED;
		if (!cmd_targets_check(effects))
			return CMD_OK;
		json_array_append(tried, effects);
		json_decref(*preview);
	}
}

/* ---- requests; @moves is a list of objects with "package" and perhaps "node" ---- */

/*
 * Return: the arguments. Release 0.6 knows only "movepkg"; the other request also succeeds for a
 * package that has just reached its node.
 */
static json_t *args_of(const char *op, json_t *moves)
{
	return strcmp(op, "movepkg") ? utf8_pack("{s:O}", "moves", moves) :
	       json_incref(json_array_get(moves, 0));
}

static int preview_error(const char *member, const char *op, json_t *moves)
{
	json_auto_t *args = args_of(op, moves), *reply = NULL;
	const struct ipc_call call = {
		.op = "preview", .args = preview_args(op, args), .timeout_ns = ANSWER_NS,
	};

	return cluster_request(cluster_other(member), "cmcld", &call, &reply);
}

static json_t *move_of(json_t *places, const char *name)
{
	return utf8_pack("{s:s,s:s*}", "package", name, "node",
			 json_string_value(json_object_get(places, name)));
}

static bool all_have_this_release(const json_t *status)
{
	const json_t *nodes = json_object_get(status, "nodes"), *node;
	size_t at;

	json_array_foreach(nodes, at, node)
		if (!view_is(node, "status", "down") && !view_is(node, "version", TOCSIN_VERSION))
			return false;
	return json_array_size(nodes);
}

/* @status may be NULL. It saves a preview, for which the coordinator copies its state. */
static const char *op_for(const char *member, const json_t *status, json_t *places)
{
	const char *first = json_object_iter_key(json_object_iter(places));
	json_auto_t *moves = first && !all_have_this_release(status) ?
			     utf8_pack("[o]", move_of(places, first)) : NULL;

	return moves && preview_error(member, "movepkgs", moves) == -EOPNOTSUPP ? "movepkg" :
	       "movepkgs";
}

/* Return: the moves for each request; there is only one, unless they do not fit. */
static json_t *batches_of(const char *op, const json_t *status, json_t *places)
{
	size_t size = strcmp(op, "movepkg") ? PKG_MOVES_MAX : 1, count = 0;
	char **names = calloc(json_object_size(places) + 1, sizeof(*names));
	json_t *batches = names ? json_array() : NULL;

	for (void *at = json_object_iter(places); names && at;
	     at = json_object_iter_next(places, at))
		names[count++] = (char *)json_object_iter_key(at);
	cmd_packages_sort(status, names, (int)count, false);
	for (size_t i = 0; i < count; i++) {
		if (i % size == 0)
			json_array_append_new(batches, json_array());
		json_array_append_new(json_array_get(batches, i / size), move_of(places, names[i]));
	}
	free(names);
	return batches;
}

bool cmd_move_possible(const char *member, json_t *places)
{
	const char *op = op_for(member, NULL, places);
	json_auto_t *batches = batches_of(op, NULL, places);

	for (size_t at = 0; at < json_array_size(batches); at++)
		if (preview_error(member, op, json_array_get(batches, at)))
			return false;
	return true;
}

/* ---- one batch ---- */

static json_t *status_ask(const char *member, json_t *places)
{
	const char *first = json_object_iter_key(json_object_iter(places));

	return cluster_ask(member, "status",
			   json_object_size(places) == 1 ? cluster_only(first) : NULL);
}

/* @first: the status when the command began */
struct job {
	const struct cmd_move *how;
	const char *op;
	const json_t *first;
	json_t *places;
};

/* The node on which the package is up, or NULL. */
static const char *node_of(const json_t *status, const char *name)
{
	const json_t *package = view_find(status, "packages", name);

	if (!view_is(package, "status", "up") && !view_is(package, "status", "restarting"))
		return NULL;
	return json_string_value(json_object_get(package, "node"));
}

/* Return: those of @moves that are still to do. A package may have gone along with another. */
static json_t *moves_open(const struct job *job, json_t *moves, bool tells)
{
	json_auto_t *status = status_ask(job->how->member, job->places);
	json_t *move, *open = json_array();
	size_t at;

	json_array_foreach(moves, at, move) {
		const char *name = base_json_text(move, "package"), *now = node_of(status, name);

		if (!now || (json_object_get(move, "node") ? !base_json_is(move, "node", now) :
			     view_is(view_find(job->first, "packages", name), "node", now)))
			json_array_append(open, move);
		else if (tells)
			printf("%s runs on %s already\n", name, now);
	}
	return open;
}

static int batch_check(const struct job *job, json_t *moves, json_t **preview)
{
	json_auto_t *args = args_of(job->op, moves);

	return cmd_move_preview(job->how->member, job->op, args, job->how->force, preview);
}

/* Return: the part of @moves that passes its check alone. */
static json_t *moves_possible(const struct job *job, json_t *moves)
{
	json_t *move, *possible = json_array();
	size_t at;

	json_array_foreach(moves, at, move) {
		json_auto_t *alone = utf8_pack("[O]", move), *preview = NULL;

		if (json_array_size(moves) > 1 && !batch_check(job, alone, &preview))
			json_array_append(possible, move);
		else
			cmd_error("%s was not moved to %s", base_json_text(move, "package"),
				  base_json_text(move, "node"));
	}
	return possible;
}

static void tell_moved(const struct cmd_move *how, const json_t *moves, const json_t *effects)
{
	const json_t *item;
	size_t at;

	json_array_foreach(moves, at, item)
		if (how->verbose && !effects)
			printf("%s runs on %s\n", base_json_text(item, "package"),
			       base_json_text_or(item, "node", "another node"));
	json_array_foreach(effects, at, item) {
		if (!base_json_is(item, "action", "move"))
			continue;
		if (how->verbose)
			printf("%s runs on %s\n", base_json_text(item, "package"),
			       base_json_text(item, "to"));
		if (how->warns)
			cluster_warn_started(base_json_text(item, "package"));
	}
}

/* The packages go to the nodes that were checked. */
static int batch_send(const struct job *job, json_t *moves, const json_t *effects)
{
	json_t *move;
	size_t at;

	json_array_foreach(moves, at, move) {
		const char *name = base_json_text(move, "package");
		json_t *to = json_object_get(base_json_find(effects, "package", name), "to");

		if (!json_object_get(move, "node") && json_is_string(to))
			json_object_set(move, "node", to);
	}
	if (cluster_remote_call(job->how->member, job->op, args_of(job->op, moves), NULL))
		return CMD_FAILED;
	tell_moved(job->how, moves, effects);
	return CMD_OK;
}

static int not_moved(const json_t *moves, bool checked)
{
	if (json_array_size(moves) > 1)
		return cmd_error("no package was moved");
	return !checked ? CMD_FAILED :
	       cmd_error("%s was not moved, and nothing was halted",
			 base_json_text(json_array_get(moves, 0), "package"));
}

static int batch_move(const struct job *job, json_t *batch)
{
	const struct cmd_move *how = job->how;
	json_auto_t *moves = moves_open(job, batch, how->verbose || how->preview);
	json_auto_t *preview = NULL, *possible = NULL;

	if (!json_array_size(moves))
		return CMD_OK;
	if ((how->preview || !how->force) && batch_check(job, moves, &preview)) {
		if (!how->partly)
			return not_moved(moves, preview);
		possible = moves_possible(job, moves);
		if (json_array_size(possible))
			batch_send(job, possible, NULL);
		return CMD_FAILED;
	}
	if (!how->preview)
		return batch_send(job, moves, json_object_get(preview, "effects"));
	cluster_preview_print(preview);
	return CMD_OK;
}

/* One package that cannot move keeps all where they are. */
static int batches_check(const struct job *job, json_t *batches)
{
	int code = CMD_OK;

	for (size_t at = 0; at < json_array_size(batches); at++) {
		json_auto_t *moves = moves_open(job, json_array_get(batches, at), false);
		json_auto_t *preview = NULL;

		if (json_array_size(moves) && batch_check(job, moves, &preview))
			code = CMD_FAILED;
	}
	return code ? cmd_error("no package was moved") : CMD_OK;
}

int cmd_move(const struct cmd_move *move, json_t *places)
{
	json_auto_t *first = status_ask(move->member, places);
	const struct job job = { move, op_for(move->member, first, places), first, places };
	json_auto_t *batches = batches_of(job.op, first, places);
	int code = CMD_OK;

	if (!batches)
		return cmd_error("out of memory");
	if (json_array_size(batches) > 1 && !move->preview && !move->force && !move->partly &&
	    batches_check(&job, batches))
		return CMD_FAILED;
	for (size_t at = 0; at < json_array_size(batches); at++)
		if (batch_move(&job, json_array_get(batches, at)))
			code = CMD_FAILED;
	return code;
}
