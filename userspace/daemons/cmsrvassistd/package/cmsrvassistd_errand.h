/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Work for a package that may run elsewhere, such as a probe. It leaves its entry alone. */
#ifndef CMSRVASSISTD_ERRAND_H
#define CMSRVASSISTD_ERRAND_H

#include "cmsrvassistd.h"

/**
 * struct assistd_errand - it may be the first member of a larger structure
 * @package: a private copy, of which the definition and the script's process are used
 * @head: of the request
 * @timer: its user may set one, which ends with it
 */
struct assistd_errand {
	struct assistd_package package;
	struct assistd_errand *next;
	struct assist_head head;
	sd_event_source *timer;
	char cgroup[ASSISTD_PATH_MAX];
};

/* Return: @size bytes that begin with the errand of a request; NULL with @why set. */
void *assistd_errand_make(struct assistd *assistd, size_t size, const void *bytes, size_t length,
			  void (*ended)(struct assistd_process *process, int status),
			  const char **why);
/* Return: that of the package @name, or NULL. */
void *assistd_errand_find(struct assistd_errand *list, const char *name);
/* Runs @argv in a cgroup that is named after @kind. Frees @envp, which may be NULL. */
int assistd_errand_spawn(struct assistd_errand *errand, const char *kind, char *const *argv,
			 char **envp);
/* Kills its processes, and removes its cgroup. */
void assistd_errand_kill(struct assistd_errand *errand);
/* Kills and frees it. It need not be in @list. */
void assistd_errand_free(struct assistd_errand **list, struct assistd_errand *errand);

#endif
