/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this node may lack for a start: a program, or a log that can be written. */
#ifndef CMSRVASSISTD_LACK_H
#define CMSRVASSISTD_LACK_H

#include "cmsrvassistd.h"

/*
 * Before a step up executes something. If it cannot be executed, these log why, and mark the step
 * as not begun, so that it needs no stop. The caller then returns PKG_RESTART.
 */
bool assistd_lacks_program(struct assistd_package *package, const char *path);
/* The first word of a shell command, if that is a plain absolute path. */
bool assistd_lacks_command(struct assistd_package *package, const char *command);
bool assistd_lacks_helper(struct assistd_package *package);

/* In a child: if its log takes no writes, its output and SG_SCRIPT_LOG_FILE become /dev/null. */
void assistd_output_secure(char *const *envp);

#endif
