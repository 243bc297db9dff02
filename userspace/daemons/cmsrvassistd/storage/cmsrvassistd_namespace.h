/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_NAMESPACE_H
#define CMSRVASSISTD_NAMESPACE_H

#include "cmsrvassistd.h"

#include <storage/mounts.h>

/* Call @each for the mounts of every other mount namespace, with one of its processes. */
void assistd_namespaces_visit(void (*each)(pid_t pid, const struct mount_entry *entry, void *arg),
			      void *arg);
/* Unmount @entry lazily in the namespace of @pid. Return: is it gone there? */
bool assistd_namespace_detach(pid_t pid, const struct mount_entry *entry);

#endif
