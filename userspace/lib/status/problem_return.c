// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems of a cluster with two histories: a node is kept out, or the arbiter refuses. */
#include "problem_private.h"

#include <base/base.h>
#include <base/version.h>
#include <conf/conf_binary.h>

#define TEXT_MAX	512
#define COMMAND_MAX	(CONF_NODES_MAX * (CONF_NAME_MAX + 4) + TEXT_MAX)

static const json_t *conflict_in(const json_t *status, const char *name)
{
	return json_object_get(base_json_named(json_object_get(status, "nodes"), name), "kept_out");
}

/* Return: the conflict that keeps node @name from joining, or NULL. */
const json_t *problem_kept_out(const struct problem_search *search, const char *name)
{
	return conflict_in(search->status, name) ?: conflict_in(search->own, name);
}

/*
 * cmhaltcl works only on a member, and cmruncl starts nothing if one of its nodes is away. That
 * member may have release 0.6, whose verbs lack --cluster.
 */
static void restart_print(const struct problem_search *search, const char *member,
			  char command[COMMAND_MAX])
{
	char options[COMMAND_MAX] = " -f";
	const json_t *node;
	bool all = true;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");

		if (problem_is_member(search, name) || problem_kept_out(search, name))
			base_str_print(options + strlen(options), sizeof(options) - strlen(options),
				       " -n %s", name);
		else
			all = false;
	}
	base_str_print(command, COMMAND_MAX, "cmexec %s 'cmhaltcl -f && cmruncl%s'", member,
		       all ? "" : options);
}

static void add_content(const struct problem_search *search, const char *name,
			const json_t *conflict)
{
	char why[TEXT_MAX];

	base_str_print(why, sizeof(why), "both have generation %lld of the configuration, with "
		       "different contents", (long long)base_json_int(conflict, "generation"));
	problem_add(search, "node_kept_out", name, base_json_text(conflict, "with"), .why = why,
		    .remedy = "Give {object} the configuration of {part}. Its own is kept as "
			      CONF_BINARY_PATH ".old.",
		    .command = "cmexec {part} 'cmexec {object} systemctl stop tocsin-cmcld && "
			       "cmexec {object} mv " CONF_BINARY_PATH " " CONF_BINARY_PATH ".old "
			       "&& cmrunnode {object}'");
}

static bool find_too_old(const struct problem_search *search, const char *name)
{
	const json_t *node = base_json_named(json_object_get(search->status, "nodes"), name);
	const char *version = base_json_text_or(node, "too_old", NULL);
	char why[BASE_VERSION_REFUSAL_MAX];

	if (!version)
		return false;
	problem_add(search, "node_kept_out", name, base_json_text(search->status, "self"),
		    .why = base_version_refusal("it", version, why),
		    .remedy = "See tocsin help node_kept_out.");
	return true;
}

bool problem_find_kept_out(const struct problem_search *search, const char *name)
{
	const json_t *conflict = problem_kept_out(search, name);
	const char *with = base_json_text(conflict, "with");
	long long own = base_json_int(conflict, "generation");
	long long theirs = base_json_int(conflict, "their_generation");
	char why[TEXT_MAX], remedy[TEXT_MAX], command[COMMAND_MAX];

	if (!conflict)
		return find_too_old(search, name);
	if (base_json_is(conflict, "cause", "content")) {
		add_content(search, name, conflict);
		return true;
	}
	if (base_json_is(conflict, "cause", "era"))
		base_str_print(why, sizeof(why), "it has gone on by cmruncl --powered-off, which "
			       "the members have missed");
	else
		base_str_print(why, sizeof(why), "it has generation %lld of the configuration, and "
			       "the members run with %lld", own, theirs);
	base_str_print(remedy, sizeof(remedy), "Restart the cluster, which interrupts all "
		       "packages. It then uses the configuration of %s, and drops the changes of "
		       "the other side; see tocsin help node_kept_out.",
		       own > theirs ? "{object}" : "the members");
	restart_print(search, with, command);
	problem_add(search, "node_kept_out", name, with, .why = why, .remedy = remedy,
		    .command = command);
	return true;
}

static bool restart_is_advised(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node)
		if (base_json_is(problem_kept_out(search, base_json_text(node, "name")), "cause",
				 "era"))
			return true;
	return false;
}

/* A restart would need the nodes of the arbiter's view. A new state helps without them. */
static const char *refusal_remedy(const struct problem_search *search, const char *node,
				  const json_t *arbiter, bool lun, char command[COMMAND_MAX])
{
	const json_t *cluster = json_object_get(search->status, "cluster");

	if (base_json_is(arbiter, "refusal", "identity")) {
		base_str_print(command, COMMAND_MAX, "%s", lun ? "cmdo cmdisklock check" : "");
		return lun ? "Give all members the same LUN." :
			     "Let all members reach the same server at QS_HOST and QS_ADDR.";
	}
	if (restart_is_advised(search)) {
		restart_print(search, node, command);
		return "Restart the cluster, which interrupts all packages; see tocsin help "
		       "node_kept_out.";
	}
	if (lun) {
		base_str_print(command, COMMAND_MAX, "cmdisklock -f reset");
		return "Make sure that no other node runs packages, then reset the LUN. The "
		       "packages keep running.";
	}
	base_str_print(command, COMMAND_MAX, "systemctl stop tocsin-qs && rm /var/lib/tocsin/qs/*."
		       "%s.state; systemctl start tocsin-qs", base_json_text(cluster, "id"));
	return "Make sure that no other node runs packages, then give this command on {part}. The "
	       "packages keep running.";
}

bool problem_find_refusal(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		const json_t *cluster = json_object_get(problem_status_of(search, name), "cluster");
		const json_t *lun = json_object_get(cluster, "lock_lun");
		const json_t *arbiter = lun ?: json_object_get(cluster, "quorum_server");
		char command[COMMAND_MAX];
		const char *remedy;

		if (!json_object_get(arbiter, "refusal"))
			continue;
		remedy = refusal_remedy(search, name, arbiter, lun, command);
		problem_add(search, "tie_breaker_refuses", .part = base_json_text(arbiter, "name"),
			    .node = name, .why = base_json_text(arbiter, "why"), .remedy = remedy,
			    .command = command,
			    .text = lun ? "Lock LUN {part} would refuse its vote to {node}" : NULL);
		return true;
	}
	return false;
}
