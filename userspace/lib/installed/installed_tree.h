/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which files below a path are shared by the nodes, and which belong to this node alone. */
#ifndef TOCSIN_INSTALLED_TREE_H
#define TOCSIN_INSTALLED_TREE_H

#include <base/base.h>

#include <sys/stat.h>

/* The file in /etc/tocsin that lists the paths that cmsync has copied, one on a line. */
#define INSTALLED_SYNCED	"synced"
#define INSTALLED_SYNCED_MAX	(64 * 1024)
/* A larger file is compared by its size alone, and is not saved with the configuration. */
#define INSTALLED_FILE_MAX	(16 << 20)

/* Tocsin's own directories, without symbolic links. */
struct installed_dirs {
	const char *etc;
	const char *run;
	const char *state;
};

/* Is @path the @directory, or in it? */
bool installed_is_below(const char *path, const char *directory);
/* Does the distribution install it? Nodes may then have different versions during an upgrade. */
bool installed_is_system(const char *path);
/* Make @path the target of the symbolic link that it is. Return: false: it is none. */
bool installed_link_follow(char path[BASE_PATH_MAX]);

/* Does the cluster keep this file itself, so that a copy would do harm? */
bool installed_is_kept(const struct installed_dirs *dirs, const char *real);
/* Does it tell the nodes apart, so that no two may have the same? */
bool installed_is_identity(const char *real);

/**
 * installed_left_out - say why a file is not copied with the directory that it is in
 * @real: its path without symbolic links
 * Return: NULL if it is copied.
 */
const char *installed_left_out(const struct installed_dirs *dirs, const char *real, mode_t mode);

/* Return: false leaves out what is below this directory, or behind this link. */
typedef bool installed_visit_t(void *arg, const char *path, const struct stat *st);

/*
 * Visits @top and what cmsync would copy with it, in the order of the names. After a link to a file
 * elsewhere comes that file, once for each such link. No link to a directory is followed.
 */
void installed_tree_walk(const struct installed_dirs *dirs, const char *top,
			 installed_visit_t *visit, void *arg);

#endif
