// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_production.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <conf/conf_dirs.h>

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

static void run_production(struct ipc_job *job)
{
	struct conf *conf = clconfd_store_conf(clconfd_of(job));

	job->result = json_pack("{s:o*,s:o*}", "autostart", autostart(), "reservations",
				conf ? clconfd_reservations(clconfd_of(job), conf) : NULL);
	free(conf);
}

void clconfd_production(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .run = run_production };

	clconfd_job_start(&job);
}
