/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks of a live migration (enum pkg_migration_task). */
#ifndef CMSRVASSISTD_MIGRATE_H
#define CMSRVASSISTD_MIGRATE_H

#include "cmsrvassistd.h"

void assistd_migrate(struct assistd *assistd, const void *bytes, size_t length);
/* Kills the sender of a package without an answer; @name NULL: those of all. */
void assistd_migrate_cut(const char *name);
/*
 * A send succeeds only after it has seen QEMU exit, so it replaces the stop that follows at once.
 * Return: true in that case.  The note is then removed, and the caller kills the service's cgroup.
 */
bool assistd_migrate_release(const struct assistd_package *package, u16 service);
/*
 * Lets the guest resume while its cmservice is still being started with @envp.  @note is saved
 * first, so that a halt stops the guest.  After a failure the agent's start resumes the guest.
 */
void assistd_migrate_resume(const struct assistd_package *package, int attempt, const char *note,
			    char *const *envp);

#endif
