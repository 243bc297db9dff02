// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_errand.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_process.h"

#include <base/base.h>

#include <stdlib.h>

#define CGROUP_TRIES	10

void *assistd_errand_make(struct assistd *assistd, size_t size, const void *bytes, size_t length,
			  void (*ended)(struct assistd_process *process, int status),
			  const char **why)
{
	static struct assist_message message;
	struct assistd_errand *errand = calloc(1, size);
	void *copy = errand ? malloc(length) : NULL;

	*why = "not enough memory";
	if (!copy || assist_decode(&message, memcpy(copy, bytes, length), length, why)) {
		free(copy);
		free(errand);
		return NULL;
	}
	errand->head = message.head;
	errand->package.assistd = assistd;
	errand->package.message = copy;
	errand->package.run = message.head.run;
	errand->package.def = message.package;
	errand->package.script = (struct assistd_process){
		.package = &errand->package, .service = PKG_NOBODY, .pidfd = -1, .ended = ended,
	};
	return errand;
}

void *assistd_errand_find(struct assistd_errand *list, const char *name)
{
	while (list && strcmp(list->package.def.name, name))
		list = list->next;
	return list;
}

int assistd_errand_spawn(struct assistd_errand *errand, const char *kind, char *const *argv,
			 char **envp)
{
	struct assistd_package *package = &errand->package;
	int err = -EEXIST;

	if (!envp)
		return -ENOMEM;
	/* An earlier errand may still hang in its cgroup. */
	for (u16 i = 0; err == -EEXIST && i < CGROUP_TRIES; i++) {
		base_str_print(errand->cgroup, sizeof(errand->cgroup), "%s/%s-%s.%u",
			       package->assistd->cgroup, kind, package->def.name, i);
		err = assistd_process_spawn(&package->script, errand->cgroup, argv, envp);
	}
	assist_environment_free(envp);
	return err;
}

void assistd_errand_kill(struct assistd_errand *errand)
{
	if (!errand->cgroup[0])
		return;
	assistd_cgroup_kill(errand->cgroup);
	assist_cgroup_remove(errand->cgroup);
}

void assistd_errand_free(struct assistd_errand **list, struct assistd_errand *errand)
{
	while (*list && *list != errand)
		list = &(*list)->next;
	if (*list)
		*list = errand->next;
	assistd_errand_kill(errand);
	sd_event_source_disable_unref(errand->timer);
	assistd_process_forget(&errand->package.script);
	free(errand->package.message);
	free(errand);
}
