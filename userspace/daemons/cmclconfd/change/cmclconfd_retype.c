// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_retype.h"
#include "cmclconfd_kept.h"
#include "cmclconfd_running.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <conf/conf_step.h>

static bool any_retyped(const struct conf *old, const struct conf *next)
{
	for (u16 i = 0; i < old->package_count; i++)
		if (conf_step_retypes(&old->package[i], next))
			return true;
	return false;
}

static int check(struct ipc_job *job, const struct conf *old, const struct conf *next,
		 struct clconfd_call *calls, unsigned int count)
{
	struct clconfd_call *asked[CONF_NODES_MAX];
	const char *name = NULL;
	struct pkg_kept *kept;

	for (unsigned int i = 0; i < count; i++) {
		if (clconfd_running_member(job, &calls[i]))
			return 0;
		asked[i] = &calls[i];
	}
	kept = calloc(1, sizeof(*kept));
	if (!kept)
		return ipc_job_fail(job, ENOMEM, "nothing was changed: out of memory");
	clconfd_kept_newest(clconfd_of(job), old->cluster.id, asked, count, kept);
	for (u16 i = 0; i < old->package_count && !name; i++)
		if (conf_step_retypes(&old->package[i], next) &&
		    pkg_kept_maintained(kept, old->package[i].name))
			name = old->package[i].name;
	free(kept);
	if (!name)
		return 0;
	return ipc_job_fail(job, EBUSY, "nothing was changed: the package_type of %s cannot change "
			    "in maintenance mode; run tocsin start --cluster, then cmmodpkg -d %s, "
			    "then tocsin maintain --end %s", name, name, name);
}

bool clconfd_retype_check(struct ipc_job *job, const struct conf *next,
			  struct clconfd_call *calls, unsigned int count)
{
	clconfd_conf_auto_t *old = clconfd_conf_installed(clconfd_of(job));
	int err = old && any_retyped(old, next) ? check(job, old, next, calls, count) : 0;

	return !err;
}
