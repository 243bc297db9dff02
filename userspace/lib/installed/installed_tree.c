// SPDX-License-Identifier: GPL-2.0-or-later
#include "installed_tree.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <ipc/token.h>

/* The kernel follows no more, either. */
#define LINKS_MAX	40

bool installed_is_below(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	while (length && directory[length - 1] == '/')
		length--;
	return !strncmp(path, directory, length) && (!path[length] || path[length] == '/');
}

bool installed_is_system(const char *path)
{
	return (installed_is_below(path, "/usr") && !installed_is_below(path, "/usr/local")) ||
	       installed_is_below(path, "/bin") || installed_is_below(path, "/sbin") ||
	       installed_is_below(path, "/lib");
}

bool installed_link_follow(char path[BASE_PATH_MAX])
{
	char target[BASE_PATH_MAX];
	ssize_t length = readlink(path, target, sizeof(target) - 1);
	size_t kept;

	if (length <= 0)
		return false;
	target[length] = '\0';
	kept = *target == '/' ? 0 : (size_t)(strrchr(path, '/') + 1 - path);
	return !base_str_copy(path + kept, BASE_PATH_MAX - kept, target);
}

static bool matches(const char *directory, const char *pattern, const char *real)
{
	size_t length = strlen(directory);

	return !strncmp(real, directory, length) && !fnmatch(pattern, real + length, 0);
}

/* A copy of a node's votes, or a configuration that no node has agreed to, can split a cluster. */
bool installed_is_kept(const struct installed_dirs *dirs, const char *real)
{
	return !strcmp(real, dirs->state) || matches(dirs->state, "/*", real) ||
	       !strcmp(real, dirs->run) || matches(dirs->run, "/*", real) ||
	       matches(dirs->etc, "/cmclconfig*", real) || matches(dirs->etc, "/key", real) ||
	       matches(dirs->etc, "/key.*", real) ||
	       matches(dirs->etc, "/guarded", real) || matches(dirs->etc, "/guarded/*", real) ||
	       matches(dirs->etc, "/" TOKEN_FILE TOKEN_SHARED, real) ||
	       matches(dirs->etc, "/" TOKEN_FILE TOKEN_LOCK, real);
}

/* Does it usually differ from node to node? */
static bool is_personal(const struct installed_dirs *dirs, const char *real)
{
	static const char *const files[] = {
		"/tocsin.conf", "/cmomd.crt", "/cmomd.key", "/tokens", "/qs_authfile",
		"/cmomd.next", "/" INSTALLED_SYNCED,
	};

	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++)
		if (matches(dirs->etc, files[i], real))
			return true;
	return false;
}

/* With one LVM system ID or initiator name, nothing keeps two nodes from writing to a disk. */
bool installed_is_identity(const char *real)
{
	static const char *const files[] = {
		"/etc/hostname", "/etc/machine-id", "/etc/lvm/lvmlocal.conf",
		"/etc/iscsi/initiatorname.iscsi", "/etc/nvme/hostnqn", "/etc/nvme/hostid",
	};

	for (size_t i = 0; i < sizeof(files) / sizeof(files[0]); i++)
		if (!strcmp(real, files[i]))
			return true;
	return false;
}

static bool is_mount_point(const char *path)
{
	struct statx st;

	return !statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT, 0, &st) &&
	       st.stx_attributes & STATX_ATTR_MOUNT_ROOT;
}

static bool is_special(mode_t mode)
{
	return !S_ISREG(mode) && !S_ISDIR(mode) && !S_ISLNK(mode);
}

const char *installed_left_out(const struct installed_dirs *dirs, const char *real, mode_t mode)
{
	if (is_special(mode))
		return "it is no file, directory or symbolic link";
	if (installed_is_identity(real))
		return "it identifies its node, so each needs its own";
	if (installed_is_kept(dirs, real))
		return "the cluster keeps it itself";
	if (is_personal(dirs, real))
		return "each node has its own";
	return is_mount_point(real) ? "it is a mount point" : NULL;
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

/* A file that is named is copied even if it is personal, or a mount point. */
static bool is_shared(const struct installed_dirs *dirs, const FTSENT *file, const char *real)
{
	if (file->fts_level)
		return !installed_left_out(dirs, real, file->fts_statp->st_mode);
	return !is_special(file->fts_statp->st_mode) && !installed_is_identity(real) &&
	       !installed_is_kept(dirs, real);
}

/* Does @link lead to a file that the administrator keeps, and that all nodes may share? */
static bool leads_to_shared(const struct installed_dirs *dirs, const char *link)
{
	static const char *const transient[] = { "/dev", "/proc", "/run", "/sys", "/var/log" };
	char real[PATH_MAX];
	struct stat st;

	if (!realpath(link, real) || installed_is_system(real))
		return false;
	for (size_t i = 0; i < sizeof(transient) / sizeof(transient[0]); i++)
		if (installed_is_below(real, transient[i]))
			return false;
	return !stat(real, &st) && S_ISREG(st.st_mode) &&
	       !installed_left_out(dirs, real, st.st_mode);
}

/* Visits the file behind @link, and the links in between, unless they are below @base. */
static void targets_visit(const char *base, const char *link, installed_visit_t *visit, void *arg)
{
	char step[BASE_PATH_MAX], directory[PATH_MAX], name[BASE_PATH_MAX];
	struct stat st;

	base_str_copy(step, sizeof(step), link);
	for (int count = 0; count < LINKS_MAX && installed_link_follow(step); count++) {
		char *last = strrchr(step, '/') + 1;

		base_str_copy(name, sizeof(name), last);
		*last = '\0';
		if (!realpath(step, directory) ||
		    snprintf(step, sizeof(step), "%s/%s", directory[1] ? directory : "", name) >=
		    (int)sizeof(step) || lstat(step, &st))
			return;
		if (!installed_is_below(step, base) && !installed_is_system(step))
			visit(arg, step, &st);
	}
}

void installed_tree_walk(const struct installed_dirs *dirs, const char *top,
			 installed_visit_t *visit, void *arg)
{
	char *roots[] = { (char *)top, NULL }, real[2 * BASE_PATH_MAX], *base = realpath(top, NULL);
	FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, by_name);
	size_t skipped = strcmp(top, "/") ? strlen(top) : 0;
	FTSENT *file;

	while (tree && (file = fts_read(tree))) {
		if (file->fts_info == FTS_DP || file->fts_errno)
			continue;
		base_str_print(real, sizeof(real), "%s%s", base && skipped ? base : "",
			       file->fts_path + skipped);
		if (!is_shared(dirs, file, real) || !visit(arg, file->fts_path, file->fts_statp))
			fts_set(tree, file, FTS_SKIP);
		else if (base && file->fts_level && S_ISLNK(file->fts_statp->st_mode) &&
			 leads_to_shared(dirs, file->fts_path))
			targets_visit(base, file->fts_path, visit, arg);
	}
	if (tree)
		fts_close(tree);
	free(base);
}
