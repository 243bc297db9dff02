// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_kernels.h"
#include "cmclconfd_read.h"
#include "cmclconfd_watch.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define IMAGE_PREFIX	"vmlinuz-"
#define RELEASE_MAX	128
#define DEFER_NS_MAX	(3600 * BASE_NS_PER_S)

static void images_find(glob_t *found, const char *root)
{
	char pattern[BASE_PATH_MAX];

	base_str_print(pattern, sizeof(pattern), "%s/boot/" IMAGE_PREFIX "*", root);
	clconfd_find(found, pattern);
}

static const char *release_of(const char *image)
{
	return basename(image) + strlen(IMAGE_PREFIX);
}

static bool lacks_module(const char *root, const char *release)
{
	char *modules = clconfd_slurp("%s/lib/modules/%s/modules.dep", root, release);
	char *built_in = clconfd_slurp("%s/lib/modules/%s/modules.builtin", root, release);
	bool lacks = modules && !strstr(modules, "/tocsin.ko") &&
		     !(built_in && strstr(built_in, "/tocsin.ko"));

	free(modules);
	free(built_in);
	return lacks;
}

json_t *clconfd_kernels_bare(const char *root)
{
	json_t *list = json_array();
	glob_t found;

	images_find(&found, root);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (lacks_module(root, release_of(found.gl_pathv[i])))
			json_array_append_new(list, utf8_string(release_of(found.gl_pathv[i])));
	globfree(&found);
	return list;
}

/* A further number beats a word: 5.14.0-427.13.1.el9_4 is an update of 5.14.0-427.el9. */
static bool is_newer(const char *release, const char *other)
{
	size_t at = 0;

	while (release[at] && release[at] == other[at])
		at++;
	if (!isdigit((u8)release[at]) != !isdigit((u8)other[at]))
		return isdigit((u8)release[at]);
	return strverscmp(release, other) > 0;
}

/*
 * An image without a list of modules is a rescue image or a copy, and does not count. Neither does
 * RHEL's debug kernel, which sorts above its ordinary kernel but does not become the default.
 * Return: the stamp of the newest kernel's list of modules; 0 if there is no kernel.
 */
static u64 newest_find(const char *root, char newest[RELEASE_MAX])
{
	char path[BASE_PATH_MAX];
	u64 newest_stamp = 0;
	glob_t found;

	images_find(&found, root);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *release = release_of(found.gl_pathv[i]);
		u64 stamp;

		if (strstr(release, "+debug"))
			continue;
		base_str_print(path, sizeof(path), "%s/lib/modules/%s/modules.dep", root, release);
		stamp = clconfd_watch_stamp(path);
		if (stamp && (!newest_stamp || is_newer(release, newest))) {
			base_str_print(newest, RELEASE_MAX, "%s", release);
			newest_stamp = stamp;
		}
	}
	globfree(&found);
	return newest_stamp;
}

json_t *clconfd_kernels_examine(const char *root)
{
	char release[RELEASE_MAX], headers[2 * RELEASE_MAX];

	if (!newest_find(root, release) || !lacks_module(root, release))
		return NULL;
	if (!access("/usr/bin/apt-get", X_OK))
		base_str_print(headers, sizeof(headers), "apt-get install linux-headers-%s",
			       release);
	else if (!access("/usr/bin/zypper", X_OK))
		base_str_print(headers, sizeof(headers), "zypper install kernel-default-devel");
	else
		base_str_print(headers, sizeof(headers), "dnf install kernel-devel-%s", release);
	return utf8_pack("{s:s, s:o}", "release", release, "command",
			 utf8_sprintf("%s && dkms autoinstall -k %s", headers, release));
}

/* The locks are only queried. Taking one would make the package manager fail. */
static bool package_manager_runs(const char *root)
{
	static const char *const locks[] = {
		"/var/lib/dpkg/lock-frontend", "/var/lib/dpkg/lock", "/var/lib/rpm/.rpm.lock",
	};
	char path[BASE_PATH_MAX];
	bool held = false;

	for (size_t i = 0; !held && i < sizeof(locks) / sizeof(locks[0]); i++) {
		struct flock lock = { .l_type = F_RDLCK };
		int fd;

		base_str_print(path, sizeof(path), "%s%s", root, locks[i]);
		fd = open(path, O_RDONLY | O_CLOEXEC);
		if (fd < 0)
			continue;
		held = !fcntl(fd, F_OFD_GETLK, &lock) && lock.l_type != F_UNLCK;
		close(fd);
	}
	return held;
}

void clconfd_kernels_update(struct clconfd_kernels *kernels, const char *root, u64 now_ns)
{
	char release[RELEASE_MAX];
	u64 stamp = newest_find(root, release);

	if (stamp != kernels->stamp) {
		json_auto_t *finding = clconfd_kernels_examine(root);

		kernels->deferred_ns = kernels->deferred_ns ?: now_ns;
		if (finding && now_ns - kernels->deferred_ns < DEFER_NS_MAX &&
		    package_manager_runs(root))
			return;
		json_decref(kernels->finding);
		kernels->finding = json_incref(finding);
		kernels->stamp = stamp;
	}
	kernels->deferred_ns = 0;
}
