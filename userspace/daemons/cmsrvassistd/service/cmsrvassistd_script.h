/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_SCRIPT_H
#define CMSRVASSISTD_SCRIPT_H

#include "cmsrvassistd.h"

void assistd_script_ended(struct assistd_process *process, int status);
/* "cmservice @option @path" as the script of this step. It gets @fd
 * unless that is -1. Frees @envp, which may be NULL for lack of memory. */
enum pkg_outcome assistd_helper_step(struct assistd_package *package, const char *option,
				     const char *path, char **envp, int fd);
/* The cgroup in which the script of @step will first be run with @verb. */
void assistd_script_path(const struct assistd_package *package, const struct assistd_step *step,
			 const char *verb, char cgroup[ASSISTD_PATH_MAX]);

#endif
