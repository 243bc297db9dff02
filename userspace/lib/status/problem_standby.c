// SPDX-License-Identifier: GPL-2.0-or-later
/* Problems that the nodes find when they check whether they could start their packages. */
#include "problem_private.h"
#include "reports.h"
#include "status_account.h"

#include <base/base_shell.h>

#define TEXT_MAX	1024

const json_t *problem_findings(const struct problem_search *search, const json_t *package,
			       const char *name)
{
	const json_t *report = reports_get(search->reports, name, "cmclconfd");
	const json_t *findings = json_object_get(json_object_get(report, "packages"),
						 base_json_text(package, "name"));

	return findings && problem_is_member(search, name) ? findings : NULL;
}

/* The node that the others are compared with: the package's own, or else its first. */
static const json_t *model_of(const struct problem_search *search, const json_t *package)
{
	const json_t *node, *first = NULL;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		if (!problem_findings(search, package, base_json_text(node, "name")))
			continue;
		if (base_json_flag(node, "current"))
			return node;
		first = first ?: node;
	}
	return first;
}

static void count_more(char why[TEXT_MAX], json_int_t count)
{
	size_t used = strlen(why);

	if (count > 1)
		base_str_print(why + used, TEXT_MAX - used, " (and %lld more)", count - 1);
}

static void find_errors(const struct problem_search *search, const json_t *package,
			const json_t *node)
{
	const char *name = base_json_text(node, "name");
	const json_t *findings = problem_findings(search, package, name);
	char why[TEXT_MAX];

	if (!base_json_int(findings, "errors"))
		return;
	base_str_print(why, sizeof(why), "%s", base_json_text(findings, "error"));
	count_more(why, base_json_int(findings, "errors"));
	problem_add(search, "standby_not_ready", base_json_text(package, "name"), name, name, why,
		    .text = base_json_flag(node, "current") ?
			    "{object} runs on {part}, but could not start there again" : NULL);
}

static struct status_accounts accounts_of(const struct problem_search *search,
					  const json_t *package, const json_t *node)
{
	const char *name = base_json_text(node, "name");

	return (struct status_accounts){
		name, json_object_get(problem_findings(search, package, name), "accounts"),
		json_object_get(reports_get(search->reports, name, "cmclconfd"), "local_accounts"),
	};
}

static bool find_accounts(const struct problem_search *search, const json_t *package,
			  const json_t *node, const json_t *model)
{
	const struct status_accounts own = accounts_of(search, package, node);
	const struct status_accounts right = accounts_of(search, package, model);
	json_auto_t *differences = status_accounts_compare(&own, &right);
	const json_t *first = json_array_get(differences, 0);
	char why[TEXT_MAX];

	if (!first)
		return false;
	base_str_print(why, sizeof(why), "%s", base_json_text(first, "why"));
	count_more(why, (json_int_t)json_array_size(differences));
	problem_add(search, "standby_differs", base_json_text(package, "name"), own.node, own.node,
		    why, .remedy = base_json_text(first, "remedy"));
	return true;
}

/* A script that is missing on either node is an error there, and no difference. */
static void find_differences(const struct problem_search *search, const json_t *package,
			     const json_t *node, const json_t *model)
{
	const json_t *right = problem_findings(search, package, base_json_text(model, "name"));
	const char *path, *name = base_json_text(node, "name");
	json_int_t count = 0;
	char why[TEXT_MAX], remedy[TEXT_MAX], word[TEXT_MAX];
	json_t *digest;

	json_object_foreach(json_object_get(problem_findings(search, package, name), "scripts"),
			    path, digest) {
		const json_t *other = json_object_get(json_object_get(right, "scripts"), path);

		if (!other || json_equal(digest, other) || count++)
			continue;
		base_str_print(why, sizeof(why), "%s differs from the file on %s", path,
			       base_json_text(model, "name"));
		/* -p alone leaves out a script below /usr. */
		base_str_print(remedy, sizeof(remedy), "Run cmsync -p {object} %s on the node that "
			       "has the right version.", base_shell_word(path, word, sizeof(word)));
	}
	if (!count)
		return;
	count_more(why, count);
	problem_add(search, "standby_differs", base_json_text(package, "name"), name, name, why,
		    .remedy = remedy);
}

static void find_calls(const struct problem_search *search, const json_t *package, const char *node)
{
	const json_t *call, *report = reports_get(search->reports, node, "cmclconfd");
	const char *name = base_json_text(package, "name");
	char why[TEXT_MAX];
	size_t at;

	json_array_foreach(json_object_get(report, "unsupported_calls"), at, call) {
		if (!base_json_is(call, "package", name) || !problem_is_member(search, node))
			continue;
		base_str_print(why, sizeof(why), "service %s ran %s",
			       base_json_text(call, "service"), base_json_text(call, "call"));
		problem_add(search, "agent_call_unsupported", name, node, node, why);
		return;
	}
}

static bool is_silent(const struct problem_search *search, const char *name)
{
	const char *self = base_json_text(search->own, "self");

	if (!reports_get(search->reports, name, REPORTS_UNANSWERED) ||
	    reports_get(search->reports, name, "cmclconfd"))
		return false;
	/* All reports of another node come through its cmclconfd, and through ours. */
	return !strcmp(name, self) || (reports_get(search->reports, self, "cmclconfd") &&
				       !reports_get(search->reports, name, "cmcld"));
}

/* A node that was away has an older record of the run. */
static void find_rolling(const struct problem_search *search)
{
	const json_t *answers, *newest = NULL;
	const char *name;

	json_object_foreach((json_t *)search->reports, name, answers) {
		const json_t *own = json_object_get(json_object_get(answers, "cmclconfd"),
						    "rolling");

		if (base_json_int(own, "serial") > base_json_int(newest, "serial"))
			newest = own;
	}
	if (*base_json_text(newest, "stopped_at"))
		problem_add(search, "rolling_stopped", .part = base_json_text(newest, "stopped_at"),
			    .why = base_json_text_or(newest, "why", "a step has failed"));
}

void problem_find_standbys(const struct problem_search *search)
{
	const json_t *package, *node;
	size_t i, k;

	if (!search->reports)
		return;
	find_rolling(search);
	json_array_foreach(json_object_get(search->own, "nodes"), i, node)
		if (base_json_is(node, "state", "running") &&
		    is_silent(search, base_json_text(node, "name")))
			problem_add(search, "node_unchecked", base_json_text(node, "name"));
	json_array_foreach(json_object_get(search->status, "packages"), i, package) {
		const json_t *model = model_of(search, package);

		json_array_foreach(json_object_get(package, "nodes"), k, node)
			find_calls(search, package, base_json_text(node, "name"));
		/* What an administrator does to a package under manual control is no fault. */
		if (!model || base_json_is(package, "state", "maintenance"))
			continue;
		json_array_foreach(json_object_get(package, "nodes"), k, node) {
			find_errors(search, package, node);
			if (!find_accounts(search, package, node, model))
				find_differences(search, package, node, model);
		}
	}
}
