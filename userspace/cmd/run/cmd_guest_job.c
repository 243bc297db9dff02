// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_guest_job.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <conf/conf_migration.h>
#include <installed/installed_conf.h>
#include <ipc/ipc.h>

#include "cmd.h"
#include "cmd_cluster.h"

#define ANSWER_NS	(15 * BASE_NS_PER_S)

/* Return: the packages that have a guest, as keys; NULL if the user may not read which. */
static json_t *guests_list(void)
{
	struct conf *conf;
	json_t *names;

	if (installed_conf_load(cmd_path(CMD_ETC, "cmclconfig"), &conf, NULL) == -EACCES)
		return NULL;
	names = json_object();
	for (u16 i = 0; conf && i < conf->package_count; i++)
		for (u8 service = 0; service < conf->package[i].service_count; service++)
			if (conf_guest_domain(conf, &conf->package[i], service))
				utf8_object_set_new(names, conf->package[i].name, json_true());
	free(conf);
	return names;
}

static int job_request(const char *package, const char *node, json_t **reply)
{
	const struct ipc_call call = {
		.op = "guest-job", .args = utf8_pack("{s:s}", "package", package),
		.timeout_ns = ANSWER_NS,
	};

	return cluster_request(node, "cmclconfd", &call, reply);
}

static int effects_check(const json_t *effects, const json_t *guests)
{
	const json_t *effect;
	int code = CMD_OK;
	size_t at;

	json_array_foreach(effects, at, effect) {
		const char *package = base_json_text(effect, "package");
		const char *node = base_json_text(effect, "from");
		json_auto_t *reply = NULL;

		if (!*node || (guests && !json_object_get(guests, package)))
			continue;
		/* A node in trouble must be able to give up its guests without long waits. */
		if (job_request(package, node, &reply))
			break;
		if (*base_json_text(reply, "job"))
			code = cmd_error("node %s: %s", node, base_json_text(reply, "job"));
	}
	return code;
}

int cmd_guest_jobs_check(const json_t *effects)
{
	json_auto_t *guests = guests_list();

	return effects_check(effects, guests);
}

int cmd_guest_jobs_check_node(const char *node)
{
	json_auto_t *guests = guests_list();
	json_auto_t *preview = NULL;

	if (guests && !json_object_size(guests))
		return CMD_OK;
	preview = cluster_ask(node, "preview", utf8_pack("{s:s,s:{s:b}}", "op", "leave", "args",
							 "force", true));
	return effects_check(json_object_get(preview, "effects"), guests);
}
