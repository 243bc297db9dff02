// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_guard.h"

#include "cmcld_job_state.h"
#include "cmcld_preview.h"

#include <base/base_json.h>

static bool packages_interact(const struct conf *conf)
{
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf->package[i].placement.dependency_count ||
		    conf->package[i].placement.preference_count)
			return true;
	return conf->cluster.placement.capacities.count;
}

/* Return: false if the user lacks the role for a package that is affected; @text says which. */
static bool effects_allowed(const struct cmcld_job *job, char text[CMCLD_REPLY_TEXT_MAX])
{
	const struct role_user user = cmcld_who_user(&job->who);
	const json_t *effect;
	size_t at;

	json_array_foreach(json_object_get(job->values, "effects"), at, effect) {
		const char *package = base_json_text(effect, "package");

		if (role_of(cmcld_job_conf(job), &user, package) >= ROLE_PACKAGE_ADMIN)
			continue;
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "permission denied: %s on %s needs the "
			       "role PACKAGE_ADMIN for package %s, too: %s", user.name, user.host,
			       package, base_json_text(effect, "text"));
		return false;
	}
	return true;
}

static void previewed(struct cmcld_job *job, int code, const char *text)
{
	char refusal[CMCLD_REPLY_TEXT_MAX];

	job->preview = false;
	job->previewed = NULL;
	if (code) {
		cmcld_job_end(job, code, text);
	} else if (!effects_allowed(job, refusal)) {
		cmcld_job_end(job, EACCES, refusal);
	} else {
		json_object_clear(job->values);
		cmcld_job_ask(job, &job->wish, job->wish_next);
	}
}

void cmcld_guard_preview(struct cmcld_job *job, json_t *args, const struct cmcld_request *request,
			 cmcld_job_next_fn next)
{
	job->wish = *request;
	job->wish_next = next;
	job->preview = true;
	job->previewed = previewed;
	cmcld_preview_start(job, args, request);
}

void cmcld_guard_ask(struct cmcld_job *job, json_t *args, struct cmcld_request *request,
		     cmcld_job_next_fn next)
{
	const struct role_user user = cmcld_who_user(&job->who);
	const struct conf *conf = cmcld_job_conf(job);

	if (role_of(conf, &user, NULL) >= ROLE_PACKAGE_ADMIN || !packages_interact(conf))
		cmcld_job_ask(job, request, next);
	else
		cmcld_guard_preview(job, args, request, next);
}
