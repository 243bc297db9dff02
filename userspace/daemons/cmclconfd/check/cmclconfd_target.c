// SPDX-License-Identifier: GPL-2.0-or-later
/* Could a package start on this node? cmmovepkg asks before it halts anything. */
#include "cmclconfd_promotion.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <base/base_json.h>

/* A warning with no_move lets a configuration be applied, but stops a move to this node. */
static void warnings_raise(json_t *faults)
{
	json_t *fault;
	size_t at;

	json_array_foreach(faults, at, fault)
		if (base_json_flag(fault, "no_move"))
			json_object_set_new(fault, "severity", utf8_string("error"));
}

static void run_target(struct ipc_job *job)
{
	struct clconfd *daemon = clconfd_of(job);
	const char *name = base_json_text(job->args, "package"), *reason;
	const struct conf_package *package = NULL;
	struct conf *conf = malloc(sizeof(*conf));
	json_t *faults;

	if (conf && !conf_decode(conf, job->data, job->size, &reason))
		package = conf_package_by_name(conf, name);
	if (!package) {
		ipc_job_fail(job, ENOENT, "package %s is not configured there", name);
		free(conf);
		return;
	}
	faults = json_array();
	clconfd_check_packages(&(struct clconfd_check){
		.daemon = daemon, .conf = conf, .only = package, .parts = CLCONFD_ALL,
		.faults = faults });
	warnings_raise(faults);
	/* cmmovepkg then chooses another node. The standby check follows, and sees the repair. */
	if (base_json_find(faults, "severity", "error")) {
		clconfd_standby_tell(daemon, name, false);
		clconfd_standby_renew();
	}
	/* The node stays ready: after a failure it is better than no primary. */
	clconfd_promotion_check(conf, package, faults);
	job->result = utf8_pack("{s:o}", "faults", clconfd_verify_told(faults));
	free(conf);
}

void clconfd_target(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_target };
	struct conf_binary_head head;
	const char *package, *reason;
	ssize_t size;
	char *data;

	if (!clconfd_args(request, args, "{s:s}", "package", &package))
		return;
	size = clconfd_store_current(arg, &data, &head, &reason);
	if (size < 0) {
		ipc_reply_error(request, (int)-size, "%s: %s", clconfd_etc(arg, "cmclconfig"),
				size == -ENOENT ? "no cluster is configured on this node" : reason);
		return;
	}
	job.data = (u8 *)data;
	job.size = (size_t)size;
	clconfd_job_start(&job);
}
