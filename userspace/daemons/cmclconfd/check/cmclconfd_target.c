// SPDX-License-Identifier: GPL-2.0-or-later
/* Could a package start on this node? cmmovepkg asks before it halts anything. */
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <base/base_json.h>
#include <base/child.h>
#include <conf/conf_agent.h>
#include <conf/conf_item.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>

/* A warning with no_move lets a configuration be applied, but stops a move to this node. */
static void warnings_raise(json_t *faults)
{
	json_t *fault;
	size_t at;

	json_array_foreach(faults, at, fault)
		if (base_json_flag(fault, "no_move"))
			json_object_set_new(fault, "severity", utf8_string("error"));
}

/* After this time the request begins no further package, so that its answer comes in time. */
#define BEGIN_NS		(20 * BASE_NS_PER_S)
#define CHECK_NS		(90 * BASE_NS_PER_S)
/* OCF_ERR_INSTALLED. After any other failure nothing is known against the move. */
#define EXIT_LACKS		5

/* Return: the name of the service that @primary promotes; NULL if it has another agent. */
static const char *postgresql_service(const struct conf *conf, const struct conf_package *primary)
{
	const struct conf_package *replicas = conf_replicas_of(conf, primary);
	int service = replicas ? conf_promotable(conf, replicas) : -1;
	const struct conf_item *agent;

	if (service < 0)
		return NULL;
	agent = conf_service_next(conf, replicas, (u8)service, NULL, "ocf_agent");
	if (!agent || strcmp(conf_text(conf, agent->value), CONF_POSTGRESQL_AGENT))
		return NULL;
	return replicas->service[service].name;
}

/*
 * Would this node's replica serve all clients after a switchover?
 * Adds an error to @faults if @primary is the primary package of a PostgreSQL database, and this
 * node lacks something that the present primary has, such as a locale. It may take a minute.
 */
static void promotion_check(const struct conf *conf, const struct conf_package *primary,
			    json_t *faults)
{
	struct child_run child = { .timeout_ns = CHECK_NS, .output_max = CLCONFD_TEXT_MAX };
	char path[BASE_PATH_MAX], text[2 * CLCONFD_TEXT_MAX];
	char package[CONF_NAME_MAX + 32], instance[CONF_NAME_MAX + 32];
	const char *const argv[] = { path, "check-promotion", NULL };
	const char *const env[] = { package, instance, "PATH=/usr/bin:/bin", NULL };
	const char *service = postgresql_service(conf, primary);

	if (!service)
		return;
	base_str_print(path, sizeof(path), "%s/resource.d/tocsin/postgresql",
		       getenv("OCF_ROOT") ?: "/usr/lib/ocf");
	base_str_print(package, sizeof(package), "SG_PACKAGE=%s",
		       conf_replicas_of(conf, primary)->name);
	base_str_print(instance, sizeof(instance), "OCF_RESOURCE_INSTANCE=%s", service);
	if (child_exec(&child, argv, env) == EXIT_LACKS && child.output && *child.output) {
		base_str_print(text, sizeof(text), "package %s: %s", primary->name,
			       base_str_trim(child.output));
		json_array_append_new(faults, utf8_pack("{s:s, s:o}", "severity", "error", "text",
							utf8_string(text)));
	}
	free(child.output);
}

static void target_check(const struct clconfd *daemon, const struct conf *conf,
			 const struct conf_package *package, unsigned int parts, json_t *all)
{
	json_auto_t *faults = json_array();

	clconfd_check_packages(&(struct clconfd_check){
		.daemon = daemon, .conf = conf, .only = package, .parts = parts,
		.faults = faults });
	warnings_raise(faults);
	/* cmmovepkg then chooses another node. The standby check follows, and sees the repair. */
	if (base_json_find(faults, "severity", "error")) {
		clconfd_standby_tell(daemon, package->name, false);
		clconfd_standby_renew(package->name);
	}
	/* The node stays ready: after a failure it is better than no primary. */
	promotion_check(conf, package, faults);
	json_array_extend(all, faults);
}

/* The role of the user was compared with "package", so a list counts only without that. */
static void run_target(struct ipc_job *job)
{
	json_t *one = json_object_get(job->args, "package");
	json_auto_t *names = one ? utf8_pack("[O]", one) :
			     json_incref(json_object_get(job->args, "packages"));
	json_auto_t *faults = json_array();
	u64 until_ns = base_clock_ns() + BEGIN_NS;
	const char *reason;
	clconfd_conf_auto_t *conf = clconfd_conf_decode(job->data, job->size, &reason);
	size_t count = 0;

	do {
		const char *name = json_string_value(json_array_get(names, count)) ?: "";
		const struct conf_package *package = conf ? conf_package_by_name(conf, name) : NULL;

		if (package)
			target_check(clconfd_of(job), conf, package,
				     one ? CLCONFD_ALL : CLCONFD_ALL & ~CLCONFD_FRESH, faults);
		else
			ipc_job_fail(job, ENOENT, "package %s is not configured there", name);
	} while (!job->error && ++count < json_array_size(names) && base_clock_ns() < until_ns);
	if (!job->error)
		job->result = utf8_pack("{s:o, s:i}", "faults",
					clconfd_verify_told(json_incref(faults)), "checked",
					(int)count);
}

void clconfd_target(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_target };
	struct conf_binary_head head;
	const char *package, *reason;
	ssize_t size;
	char *data;

	if (!json_array_size(json_object_get(args, "packages")) &&
	    !clconfd_args(request, args, "{s:s}", "package", &package))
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
