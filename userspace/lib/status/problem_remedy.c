// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_remedy.h"

#include <assist/assist_error.h>
#include <base/base.h>
#include <base/base_phrase.h>

#define TEXT_MAX	1024

const char *problem_until(const json_t *node)
{
	if (base_json_is(node, "until", "retry"))
		return "the cluster tries again";
	if (base_json_is(node, "until", "failure_timeout"))
		return "its failure_timeout has passed";
	return base_json_is(node, "until", "command") ? "that is enabled again" : NULL;
}

/* An instance that was halted has no switching either. */
static bool has_failed_on(const json_t *package, const json_t *node)
{
	const json_t *instance = base_json_named(json_object_get(package, "instances"),
						 base_json_text(node, "name"));

	return json_is_false(json_object_get(node, "switching")) &&
	       !base_json_flag(node, "on_purpose") &&
	       (!instance || base_json_is(instance, "state", "failed"));
}

struct problem_enabling problem_enabling_of(const json_t *package, const json_t *node)
{
	json_auto_t *names = json_array();
	struct problem_enabling enabling;
	const json_t *other;
	size_t at, used;

	base_str_print(enabling.command, sizeof(enabling.command), "tocsin start --enable %s",
		       base_json_text(package, "name"));
	json_array_foreach(json_object_get(package, "nodes"), at, other) {
		if (other != node &&
		    !(has_failed_on(package, node) && has_failed_on(package, other)))
			continue;
		status_names_add(names, base_json_text(other, "name"));
		used = strlen(enabling.command);
		base_str_print(enabling.command + used, sizeof(enabling.command) - used, " %s",
			       base_json_text(other, "name"));
	}
	status_names(names, enabling.nodes);
	return enabling;
}

/* The file to correct, or the room to make, may be on a volume that no node has mounted now. */
static const char *mount_advice(const json_t *package, char text[TEXT_MAX])
{
	const char *node = base_json_text(package, "error_node");

	if (!*node || !json_is_null(json_object_get(package, "node")) ||
	    json_object_get(package, "instances") || base_json_flag(package, "error_of_storage") ||
	    !base_json_find(json_object_get(package, "storage"), "kind", "file_system"))
		return "";
	base_str_print(text, TEXT_MAX, "To mount its volumes for that, run \"tocsin maintain "
		       "{object}; tocsin start --enable {object} %s; cmrunpkg -n %s -m "
		       "sg/filesystem {object}\", and afterwards \"tocsin stop {object}; tocsin "
		       "maintain --end {object}; tocsin start --enable {object}\". ", node, node);
	return text;
}

/* @then: what follows the repair */
static const char *repair_of(const json_t *package, const struct problem_error *error,
			     const char *then, char text[TEXT_MAX])
{
	const char *look = !strstr(error->text, ASSIST_ERROR_NONE) ? "" :
			   "Look for the cause in " PROBLEM_OUTPUT ". ";
	char mount[TEXT_MAX];

	/* Tocsin's own agents end their refusals with the commands that help. */
	if (strstr(error->text, PHRASE_ADVICE) || strstr(error->text, PHRASE_ADVICE_VERB))
		base_str_print(text, TEXT_MAX, "Follow the advice in that error. %s", then);
	else
		base_str_print(text, TEXT_MAX, "%sCorrect that on %s, or in the package file "
			       "(tocsin edit {object}). %s%s", look, error->nodes,
			       mount_advice(package, mount), then);
	return text;
}

static const char *disabled_remedy(const json_t *package, const json_t *node,
				   const struct problem_error *error, char text[TEXT_MAX])
{
	const char *until = base_json_is(node, "until", "command") ? NULL : problem_until(node);
	char then[100];

	base_str_print(then, sizeof(then), "Then enable it%s%s.", until ? ", or wait until " : "",
		       until ?: "");
	if (*error->text)
		return repair_of(package, error, then, text);
	if (!until)
		return "It is disabled on {node}. If it failed there, read " PROBLEM_OUTPUT
		       " and fix the cause. Then enable it.";
	base_str_print(text, TEXT_MAX, "It has failed on {node}, and is disabled there until %s. "
		       "Read " PROBLEM_OUTPUT " and fix the cause. Then you can enable it at "
		       "once.", until);
	return text;
}

/* The first node of each kind that the package is not on. */
struct spares {
	const json_t *disabled, *standby, *away;
};

static struct spares spares_of(const struct problem_search *search, const json_t *package,
			       const char *only)
{
	struct spares found = { NULL };
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");

		if (base_json_flag(node, "current") || (only && strcmp(name, only)))
			continue;
		if (!problem_is_member(search, name))
			found.away = found.away ?: node;
		else if (base_json_flag(problem_node(search, name), "standby"))
			found.standby = found.standby ?: node;
		else if (json_is_false(json_object_get(node, "switching")) &&
			 (!found.disabled || base_json_is(package, "next_node", name)))
			found.disabled = node;
	}
	return found;
}

/* The generic resource or subnet that the package manager waits for; or NULL. */
static const char *lack_of(const struct problem_search *search, const json_t *package)
{
	const char *node = base_json_text(package, "next_node");

	return base_json_is(package, "next", "wait") && problem_is_member(search, node) ?
	       problem_lack(package, problem_node(search, node), true) : NULL;
}

void problem_add_with_node(const struct problem_search *search, const json_t *package,
			   struct problem_found found, const struct problem_error *error)
{
	const struct spares spares = spares_of(search, package, found.part);
	/* A standby can be ended at once; an absent node may be dead. */
	const json_t *spare = spares.disabled ?: spares.standby ?: spares.away;
	const char *lack = found.part ? NULL : lack_of(search, package);
	struct problem_enabling enabling;
	char remedy[TEXT_MAX];

	found.error = error->text;
	found.node = spare ? base_json_text(spare, "name") : found.node;
	if (spares.disabled) {
		found.remedy = disabled_remedy(package, spare, error, remedy);
		enabling = problem_enabling_of(package, spare);
		found.command = enabling.command;
	} else if (lack && !found.remedy) {
		base_str_print(remedy, sizeof(remedy), "Repair %s on {node}. The package then "
			       "starts by itself.", lack);
		found.node = base_json_text(package, "next_node");
		found.remedy = remedy;
	} else if (spare && !found.remedy) {
		found.remedy = spares.standby ? "End the standby of {node}." : "Bring {node} back.";
		found.command = "tocsin start {node}";
	}
	problem_append(search, &found);
}

void problem_add_failed(const struct problem_search *search, const json_t *package,
			const char *why)
{
	const struct problem_error error = problem_error_of(package, NULL);
	char remedy[TEXT_MAX];

	repair_of(package, &error, "Then enable the package, which starts it.", remedy);
	problem_add(search, "package_failed", base_json_text(package, "name"), .why = why,
		    .error = error.text, .remedy = *error.text ? remedy : NULL);
}
