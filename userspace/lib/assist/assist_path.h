/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Is a file on one of a package's own file systems? All return that fs_directory, or NULL. */
#ifndef TOCSIN_ASSIST_PATH_H
#define TOCSIN_ASSIST_PATH_H

#include "assist.h"

#include <sys/types.h>

/* As readlink() for @name, which lies on the way to @path. */
typedef ssize_t assist_link_reader(const char *path, const char *name, char *target, size_t room);

/* By its name alone, without a system call. */
const char *assist_path_below(const struct conf *conf, const struct conf_package *package,
			      const char *path);

/* These follow symbolic links, also dangling ones. They never touch the package's storage. */
const char *assist_path_configured(const struct conf *conf, const struct conf_package *package,
				   const char *path);
const char *assist_path_defined(const struct assist_package *def, const char *path,
				assist_link_reader *link_read);
/* Also what the agent Filesystem mounts, and what the packages have that it needs on its node. */
const char *assist_path_provided(const struct conf *conf, const struct conf_package *package,
				 const char *path);

#endif
