// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_reload.h"

#include <bytes/previous_release.h>

static void taken(struct cmcld_job *job, int code, const char *text)
{
	struct cmcld_config *config = cmcld_job_config(job);

	if (!code && cmcld_job_asked(job)->force)
		config->expecting = false;
	cmcld_config_settle(config, !code);
	cmcld_job_end(job, code, text);
}

static void expected(struct cmcld_job *job, int code, const char *text)
{
	u16 ids[CONF_NODES_MAX], count = cmcld_job_members(job, ids);
	json_t *members = json_array();

	for (u16 i = 0; i < count; i++)
		json_array_append_new(members, json_integer(ids[i]));
	cmcld_job_value(job, "members", members);
	cmcld_config_settle(cmcld_job_config(job), false);
	cmcld_job_end(job, code, text);
}

/* @only: the ids of the members that make the change without the other nodes, or NULL */
static void hand_over(struct cmcld_job *job, enum cmcld_op op, const json_t *only)
{
	struct cmcld_config *config = cmcld_job_config(job);
	struct cmcld_request request = { .op = op, .force = !cmcld_config_staged(config) };
	char error[CMCLD_CONFIG_TEXT_MAX] = "";
	int err = cmcld_config_fresh(config, op == CMCLD_OP_EXPECT, error);

	request.conf = config->fresh;
	for (size_t i = 0; i < json_array_size(only) && i < CONF_NODES_MAX; i++)
		request.nodes[request.node_count++] =
			(u16)json_integer_value(json_array_get(only, i));
	if (err)
		cmcld_job_end(job, -err, error);
	else
		cmcld_job_ask(job, &request, op == CMCLD_OP_EXPECT ? expected : taken);
}

void cmcld_reload(struct cmcld_job *job, json_t *args)
{
	static const char *const flags[] = { PREVIOUS_RELOAD_FLAGS };
	struct cmcld_config *config = cmcld_job_config(job);

	if (!json_is_true(json_object_get(args, "check"))) {
		hand_over(job, CMCLD_OP_RELOAD, NULL);
		return;
	}
	for (size_t i = 0; i < sizeof(flags) / sizeof(*flags); i++)
		cmcld_job_value(job, flags[i], json_true());
	if (!json_is_true(json_object_get(args, "staged"))) {
		cmcld_job_end(job, 0, "cmcld loads changes of packages while it runs");
		return;
	}
	config->expecting = true;
	if (cmcld_config_current(config))
		hand_over(job, CMCLD_OP_EXPECT, json_object_get(args, "only"));
	else
		cmcld_job_end(job, ESTALE, "its cmcld does not use the installed generation");
}

void cmcld_reload_tick(struct cmcld_jobs *jobs, const struct cmcld_config *config)
{
	json_t *args;

	if (!config->expecting || config->fresh || cmcld_config_staged(config))
		return;
	args = json_object();
	cmcld_jobs_start(jobs, "reload", args, NULL);
	json_decref(args);
}

void cmcld_reload_key(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_REKEY };
	char error[CMCLD_CONFIG_TEXT_MAX];

	if (base_key_read_pair(cmcld_job_config(job)->key_path, &request.key[0], &request.key[1],
			       error, sizeof(error)))
		cmcld_job_end(job, EINVAL, error);
	else
		cmcld_job_ask(job, &request, cmcld_job_end);
	base_key_wipe(request.key, sizeof(request.key));
}
