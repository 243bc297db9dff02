// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_unit.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_resolve.h"
#include "cmclconfd_store.h"

#include <installed/installed_kmod.h>

/* Halting a node halts its packages first; a script may take long. */
#define TIMEOUT_NS (1200 * BASE_NS_PER_S)

/* From the node that asks. Return: false when the job has failed. */
static bool catch_up(struct ipc_job *job)
{
	struct clconfd_call call = { .op = "catch-up" };
	json_t *from = json_object_get(job->args, "from");

	if (!from)
		return true;
	base_str_copy(call.node, sizeof(call.node), clconfd_of(job)->options.node);
	call.args = utf8_pack("{s:O}", "from", from);
	clconfd_call_run(clconfd_of(job), &call);
	if (call.error == -ESTALE)
		ipc_job_fail(job, call.error, "%s", call.text);
	clconfd_call_clear(&call);
	return !job->error;
}

static void run_systemctl(struct ipc_job *job)
{
	const char *verb = json_string_value(json_object_get(job->args, "verb"));
	const struct clconfd_options *options = &clconfd_of(job)->options;
	const char *const argv[] = { options->systemctl, verb, CLCONFD_CMCLD_UNIT, NULL };
	char said[CLCONFD_SAID_MAX], why[INSTALLED_KMOD_ERROR_MAX];
	int code = catch_up(job) ? clconfd_exec(argv, NULL, TIMEOUT_NS, said) : 0;

	if (code && !strcmp(verb, "start") && installed_kmod_error(options->run, why))
		ipc_job_fail(job, EIO, INSTALLED_KMOD_ADVICE, why);
	else if (code && !strcmp(verb, "start") &&
		 installed_kmod_refusal(INSTALLED_KMOD_DIRECTORY, why))
		ipc_job_fail(job, EPROTONOSUPPORT, "%s", why);
	else if (code)
		ipc_job_fail(job, code < 0 ? code : EIO, "%s %s %s on %s failed: %s; there "
			     "see journalctl -u tocsin-cmcld", options->systemctl, verb,
			     CLCONFD_CMCLD_UNIT, options->node, code < 0 ? strerror(-code) :
			     said);
}

static void start_job(struct clconfd *daemon, struct ipc_request *request, const char *verb,
		      json_t *from)
{
	json_t *args = utf8_pack("{s:s,s:O*}", "verb", verb, "from", from);
	struct ipc_job job = {
		.arg = daemon, .request = request, .args = args, .run = run_systemctl,
	};

	clconfd_job_start(&job);
	json_decref(args);
}

void clconfd_unit_start(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct clconfd_staged staged;

	if (clconfd_store_staged(daemon, &staged, NULL, NULL) != -ENOENT) {
		clconfd_resolve_now(daemon);
		ipc_reply_error(request, EBUSY, "a change of the configuration by node %s is not "
				"finished on %s; try again in some seconds",
				*staged.coordinator ? staged.coordinator : "?",
				daemon->options.node);
		return;
	}
	start_job(daemon, request, "start", json_object_get(args, "from"));
}

void clconfd_unit_stop(struct ipc_request *request, json_t *args, void *arg)
{
	start_job(arg, request, "stop", NULL);
}
