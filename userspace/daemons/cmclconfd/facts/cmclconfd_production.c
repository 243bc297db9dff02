// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_production.h"
#include "cmclconfd_cloud.h"
#include "cmclconfd_console.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <net/if.h>
#include <stdlib.h>
#include <conf/conf_dirs.h>
#include <ip/route_get.h>

#define PROGRAM_NS	(10 * BASE_NS_PER_S)

/* Asks what the boot asks. Return: NULL if that is not known. */
static json_t *autostart(void)
{
	static const char *const option[] = { CONF_DIR_LIBEXEC "/cmcld", "--autostart", NULL };
	static const char *const unit[] = { "systemctl", "is-enabled", "tocsin-autostart", NULL };
	char said[CLCONFD_SAID_MAX];
	int code = clconfd_exec(option, NULL, PROGRAM_NS, said);

	if (!code)
		code = clconfd_exec(unit, NULL, PROGRAM_NS, said);
	return code == 0 || code == 1 ? json_boolean(!code && !strcmp(said, "enabled")) : NULL;
}

/* Is a default gateway on one of the interfaces that the cluster file names for @self? */
static bool has_gateway(const struct conf_node *self, u8 family)
{
	struct route route;

	if (!self || route_hop_get(NULL, route_far(family), 0, &route) || !route.found ||
	    !route.gateway.family)
		return false;
	for (u8 i = 0; i < self->interface_count; i++)
		if (if_nametoindex(self->interface[i].name) == route.link)
			return true;
	return false;
}

static json_t *machine(void)
{
	const char *cloud = clconfd_cloud("");

	return utf8_pack("{s:s,s:o,s:o*}", "cloud", cloud, "cloud_settings",
			 clconfd_cloud_settings("", cloud), "console", clconfd_console(""));
}

static void run_production(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	const struct conf_node *self =
		conf ? conf_node_by_name(conf, clconfd_of(job)->options.node) : NULL;

	job->result = utf8_pack("{s:o*,s:b}", "autostart", autostart(),
				"gateway", has_gateway(self, 4) || has_gateway(self, 6));
	json_object_update_new(job->result, machine());
	if (conf)
		json_object_update_new(job->result, clconfd_reservations(clconfd_of(job), conf));
}

void clconfd_production(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .run = run_production };

	clconfd_job_start(&job);
}
