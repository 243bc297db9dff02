// SPDX-License-Identifier: GPL-2.0-or-later
/* Does libvirt run a job on a package's guest?  The agent's action "job" answers that. */
#include "cmclconfd_guest_job.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <assist/assist_service.h>
#include <base/base_json.h>
#include <base/child.h>
#include <conf/conf_migration.h>

#define AGENT	"/usr/lib/ocf/resource.d/tocsin/guest"

static void job_add(json_t *result, const char *domain)
{
	struct child_run child = { .timeout_ns = 10 * BASE_NS_PER_S, .output_max = 4096 };
	char variable[CONF_TEXT_MAX + 32];
	const char *const argv[] = { AGENT, "job", NULL };
	const char *const env[] = { "PATH=" ASSIST_PATH, variable, NULL };

	base_str_print(variable, sizeof(variable), "OCF_RESKEY_domain=%s", domain);
	if (!child_exec(&child, argv, env) && child.output_size) {
		child.output[strcspn(child.output, "\n")] = 0;
		json_object_set_new(result, "job", utf8_string(child.output));
	}
	free(child.output);
}

static void run(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	const struct conf_package *package = NULL;

	if (conf)
		package = conf_package_by_name(conf, base_json_text(job->args, "package"));
	job->result = json_object();
	for (u8 i = 0; package && i < package->service_count; i++) {
		const char *domain = conf_guest_domain(conf, package, i);

		if (domain)
			job_add(job->result, domain);
	}
}

void clconfd_guest_job(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run };
	const char *package;

	if (clconfd_args(request, args, "{s:s}", "package", &package))
		clconfd_job_start(&job);
}
