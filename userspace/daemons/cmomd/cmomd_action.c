// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Requests that change something, one thread each: cmcld carries them out and decides who
 * may.  They go on when their client goes away.
 */
#include "cmomd_action.h"
#include "cmomd_conf.h"
#include "cmomd_role.h"
#include "cmomd_who.h"

#include <base/child.h>
#include <conf/conf.h>

#include <stdlib.h>

#define ACTIONS_AT_ONCE	16
#define SILENCE_NS	(60 * BASE_NS_PER_S)
#define COMMAND_NS	(300 * BASE_NS_PER_S)
#define COMMAND_OUTPUT	(64 * 1024)

const struct omd_action omd_actions[] = {
	{ "package", "run", "start the package", OMD_ARG_NODE, "runpkg", -1, NULL },
	{ "package", "halt", "halt the package", OMD_ARG_NODE, "haltpkg", -1, NULL },
	{ "package", "move", "halt the package and start it on another node", OMD_ARG_NODE,
	  "movepkg", -1, NULL },
	{ "package", "restart", "halt the package and start it again where it runs", OMD_ARG_NODE,
	  "restartpkg", -1, NULL },
	{ "package", "enable", "let the package start and move by itself, or run on a node",
	  OMD_ARG_NODE, "modpkg", 1, NULL },
	{ "package", "disable", "the opposite", OMD_ARG_NODE, "modpkg", 0, NULL },
	{ "package", "maintain", "put the package in maintenance mode", 0, "maintenance", 1, NULL },
	{ "package", "resume", "end its maintenance mode", 0, "maintenance", 0, NULL },
	{ "node", "run", "let the node join the cluster, and end its standby", 0, "join", -1,
	  "cmrunnode" },
	{ "node", "halt", "let the node leave the cluster", OMD_ARG_FORCE, "leave", -1, NULL },
	{ "node", "standby", "move its packages away, and let it take none", OMD_ARG_FORCE,
	  "standby", -1, NULL },
	{ "node", "resume", "end its standby", 0, "resume", -1, NULL },
	{ "cluster", "run", "start the cluster on all nodes", 0, "form", -1, "cmruncl" },
	{ "cluster", "halt", "halt the cluster on all nodes", OMD_ARG_FORCE, "haltcl", -1, NULL },
	{ }
};

static unsigned int running;

/* One request on its way; the thread has it until the end. */
struct work {
	struct omd_call *call;
	const struct omd_action *action;
	char name[CONF_NAME_MAX + 1];
	json_t *args;
	json_t *as;
	bool preview;
	char run[BASE_PATH_MAX];
};

static void work_free(struct work *work)
{
	json_decref(work->args);
	json_decref(work->as);
	free(work);
}

/* ---- in the thread ---- */

static int ask(const struct work *work, const char *op, json_t *args, json_t **reply)
{
	struct ipc_call call = { .op = op, .args = args, .timeout_ns = SILENCE_NS };
	char path[BASE_PATH_MAX + 16];

	omd_role_sign(&call, work->as);
	base_str_print(path, sizeof(path), "%s/cmcld.sock", work->run);
	return ipc_call_path(path, &call, reply);
}

/* As cmhaltcl and cmhaltnode do: afterwards any majority may form the cluster. */
static void halt_finish(const struct work *work)
{
	struct ipc_call call = { .op = "halted", .timeout_ns = SILENCE_NS };
	char path[BASE_PATH_MAX + 16];
	json_t *reply = NULL;

	if (work->preview ||
	    (strcmp(work->action->op, "haltcl") && strcmp(work->action->op, "leave")))
		return;
	call.args = utf8_pack("{s:s*}", "node", *work->name ? work->name : NULL);
	omd_role_sign(&call, work->as);
	base_str_print(path, sizeof(path), "%s/cmclconfd.sock", work->run);
	ipc_call_path(path, &call, &reply);
	json_decref(call.args);
	json_decref(reply);
}

static void run_op(struct ipc_job *job, const struct work *work)
{
	json_t *reply = NULL;
	int err = ask(work, work->preview ? "preview" : work->action->op, work->args, &reply);

	if (!err) {
		job->result = reply;
		halt_finish(work);
		return;
	}
	if (json_is_string(reply))
		ipc_job_fail(job, err, "%s", json_string_value(reply));
	else if (err == -ENOENT || err == -ECONNREFUSED || err == -ECONNRESET)
		ipc_job_fail(job, ENOTCONN, "cmcld does not run on this node");
	else
		ipc_job_fail(job, err, "cmcld: %s", strerror(-err));
	json_decref(reply);
}

/* The command's own words, without its name. */
static void run_command(struct ipc_job *job, const struct work *work)
{
	const char *command = work->action->command, *said;
	const char *const argv[] = { command, "--", *work->name ? work->name : NULL, NULL };
	struct child_run run = { .timeout_ns = COMMAND_NS, .output_max = COMMAND_OUTPUT };
	int code = child_exec(&run, argv, NULL);

	free(run.output);
	if (!code) {
		job->result = utf8_pack("{s:s}", "message", *work->name ? "the node is a member" :
					"the cluster is up");
		return;
	}
	said = strstr(base_str_trim(run.said), ": ");
	if (code > 0 && said)
		ipc_job_fail(job, EIO, "%s", said + 2);
	else
		ipc_job_fail(job, code < 0 ? code : EIO, "%s: %s", command, code == -ETIMEDOUT ?
			     "it did not finish within 5 minutes; see the journals" : "it failed");
}

static void work_run(struct ipc_job *job)
{
	const struct work *work = job->arg;

	if (!work->action->command)
		run_op(job, work);
	else if (work->preview)
		job->result = utf8_pack("{s:[],s:s}", "effects", "message", *work->name ?
					"the node joins the cluster, and packages that wait for "
					"it start" :
					"all nodes form the cluster, and its packages start");
	else
		run_command(job, work);
}

/* ---- in the loop ---- */

static void work_log(const struct work *work, const struct ipc_job *job)
{
	const struct omd_call *call = work->call;
	char user[OMD_USER_MAX + 8];

	if (work->preview)
		return;
	if (*call->user)
		base_str_print(user, sizeof(user), "%s", call->user);
	else
		base_str_print(user, sizeof(user), "uid %u", call->client->uid);
	omd_log(BASE_LOG_NOTICE, "%s from %s: %s %s %s: %s", user,
		call->client->tcp ? call->client->host : "this node", work->action->verb,
		work->action->class, work->name, job->error ? "not done" : "done");
}

static json_t *preview_of(json_t *result)
{
	json_t *effects = json_object_get(result, "effects");

	return utf8_pack("{s:b,s:O,s:s}", "preview", 1, "effects", effects, "text",
			 json_string_value(json_object_get(result, "message")) ?
			 json_string_value(json_object_get(result, "message")) : "");
}

static const char *remedy_of(int code)
{
	switch (code) {
	case EBUSY:
		return "check what is in progress, and try again; halting a node with its packages "
		       "needs \"force\"";
	case ENOTCONN:
		return "start the cluster, or this node, or ask another node";
	default:
		return NULL;
	}
}

static void work_done(struct ipc_job *job)
{
	struct work *work = job->arg;
	struct omd_call *call = work->call;

	running--;
	work_log(work, job);
	if (job->error)
		omd_reply_error(call, omd_status_of(-job->error), -job->error,
				remedy_of(-job->error), "%s", job->text);
	else if (work->preview && !json_is_array(json_object_get(job->result, "effects")))
		omd_reply_error(call, 502, EPROTO, NULL, "cmcld's answer has no effects");
	else
		omd_reply_json(call, 200, work->preview ? preview_of(job->result) :
			       json_incref(job->result));
	work_free(work);
}

/* ---- what was asked ---- */

static const struct omd_action *action_find(const char *class, const char *verb)
{
	const struct omd_action *action;

	for (action = omd_actions; action->class; action++)
		if (!strcmp(action->class, class) && !strcmp(action->verb, verb))
			return action;
	return NULL;
}

/* Is there one of that name? Without a configuration cmcld will say it. */
static bool is_configured(const struct omd *omd, const char *class, const char *name)
{
	const json_t *status = omd_conf_status(omd), *item;
	size_t i;

	if (strlen(name) > CONF_NAME_MAX)
		return false;
	if (!status)
		return true;
	json_array_foreach(json_object_get(status, !strcmp(class, "node") ? "nodes" : "packages"),
			   i, item)
		if (!strcmp(json_string_value(json_object_get(item, "name")), name))
			return true;
	return false;
}

/* Return: NULL, or what is wrong with the body. */
static const char *body_check(const struct omd_action *action, json_t *body)
{
	const char *key;
	json_t *value;

	json_object_foreach(body, key, value) {
		if (!strcmp(key, "preview") || (action->args & OMD_ARG_FORCE &&
						!strcmp(key, "force"))) {
			if (!json_is_boolean(value))
				return "true or false is expected";
		} else if (action->args & OMD_ARG_NODE && !strcmp(key, "node")) {
			if (!json_is_null(value) && !json_is_string(value))
				return "the name of a node is expected";
		} else {
			return "there is no such argument; /v1/openapi.json has all";
		}
	}
	return NULL;
}

static json_t *args_of(const struct work *work, const json_t *body)
{
	static const char *const passed[] = { "node", "force" };
	json_t *args = json_object();

	for (size_t i = 0; i < sizeof(passed) / sizeof(passed[0]); i++) {
		json_t *value = json_object_get(body, passed[i]);

		if (value && !json_is_null(value) && !json_is_false(value))
			utf8_object_set(args, passed[i], value);
	}
	if (!strcmp(work->action->class, "package"))
		json_object_set_new(args, "package", utf8_string(work->name));
	else if (!strcmp(work->action->class, "node"))
		json_object_set_new(args, "node", utf8_string(work->name));
	if (work->action->enable >= 0)
		json_object_set_new(args, "enable", json_boolean(work->action->enable));
	if (work->preview && !work->action->command)
		return utf8_pack("{s:s,s:o}", "op", work->action->op, "args", args);
	return args;
}

static void work_start(struct omd_call *call, const struct omd_action *action, const char *name)
{
	struct ipc_job job = { .run = work_run, .done = work_done };
	struct work *work = running < ACTIONS_AT_ONCE ? calloc(1, sizeof(*work)) : NULL;

	if (work) {
		work->call = call;
		work->action = action;
		base_str_copy(work->name, sizeof(work->name), name);
		base_str_copy(work->run, sizeof(work->run), call->omd->options.run);
		work->preview = json_is_true(json_object_get(call->json, "preview"));
		work->args = args_of(work, call->json);
		work->as = omd_role_as(call);
		job.arg = work;
		if (!ipc_job_start(call->omd->jobs, &job)) {
			running++;
			return;
		}
		work_free(work);
	}
	omd_reply_error(call, 503, EBUSY, "try again when some have ended",
			"%d changes at a time are the limit", ACTIONS_AT_ONCE);
}

void omd_action(struct omd_call *call, const char *path)
{
	const char *verb = strrchr(path, '/');
	const struct omd_action *action;
	char class[40], name[100] = "";
	char why[OMD_TEXT_MAX];
	const char *wrong;
	size_t length;

	length = strcspn(path, "/");
	base_str_print(class, sizeof(class), "%.*s", (int)length, path);
	if (verb && verb > path + length)
		base_str_print(name, sizeof(name), "%.*s", (int)(verb - path - length - 1),
			       path + length + 1);
	action = verb ? action_find(class, verb + 1) : NULL;
	if (!action || (*name != '\0') != !!strcmp(class, "cluster")) {
		omd_reply_error(call, 404, ENOENT, NULL, "nothing can be done at /v1/%.100s; "
				"/v1/openapi.json has what can", path);
		return;
	}
	wrong = body_check(action, call->json);
	if (wrong)
		omd_reply_error(call, 400, EINVAL, NULL, "%s", wrong);
	else if (!omd_role_allows(call, action->op, !strcmp(class, "package") ? name : NULL, why))
		omd_reply_error(call, 403, EACCES, NULL, "%s", why);
	else if (*name && !is_configured(call->omd, class, name))
		omd_reply_error(call, 404, ENOENT, NULL, "there is no %s %.80s", class, name);
	else
		work_start(call, action, name);
}
