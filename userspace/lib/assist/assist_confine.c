// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_confine.h"
#include "assist_tag.h"

#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#define COUNT(table)	(sizeof(table) / sizeof((table)[0]))
#define MOUNT_FLAGS	(MS_NOSUID | MS_NODEV | MS_NOEXEC)

/* Mount an empty directory over @path, or /dev/null over a socket. What is missing is no error. */
static int hide(const char *path)
{
	if (!mount("none", path, "tmpfs", MOUNT_FLAGS, "mode=755") || errno == ENOENT)
		return 0;
	return errno == ENOTDIR && !mount("/dev/null", path, NULL, MS_BIND, NULL) ? 0 : -errno;
}

/* Init scripts then start their daemons themselves. Logging and name lookups go on working. */
static int systemd_hide(void)
{
	static const char *const kept[] = { "journal", "resolve", "userdb" };
	int real = open("/run/systemd", O_PATH | O_CLOEXEC), err;

	if (real < 0)
		return -errno;
	err = hide("/run/systemd");
	for (size_t i = 0; i < COUNT(kept) && !err; i++) {
		char from[64], to[64];

		base_str_print(from, sizeof(from), "/proc/self/fd/%d/%s", real, kept[i]);
		base_str_print(to, sizeof(to), "/run/systemd/%s", kept[i]);
		if (!access(from, F_OK) &&
		    (mkdir(to, 0755) || mount(from, to, NULL, MS_BIND, NULL)))
			err = -errno;
	}
	close(real);
	return err;
}

/* This also stops Podman, which needs no daemon. A service may make cgroups below its own. */
static int cgroups_protect(const char *own)
{
	const char *root = assist_cgroup_root();

	if (mount(NULL, root, NULL, MS_SLAVE, NULL) || mount(own, own, NULL, MS_BIND, NULL) ||
	    mount(NULL, root, NULL, MS_REMOUNT | MS_BIND | MS_RDONLY | MOUNT_FLAGS, NULL))
		return -errno;
	return 0;
}

int assist_confine(const char *cgroup)
{
	static const char *const managers[] = {
		"/run/dbus", "/run/user", "/run/docker.sock", "/run/containerd", "/run/podman",
		"/run/libvirt",
	};
	int err;

	if (sd_booted() <= 0)
		return 0;
	/* As a slave, /run does not pass the following mounts on to the host. */
	if (unshare(CLONE_NEWNS) || mount(NULL, "/run", NULL, MS_SLAVE, NULL))
		return -errno;
	err = systemd_hide();
	for (size_t i = 0; i < COUNT(managers) && !err; i++)
		err = hide(managers[i]);
	return err ?: cgroups_protect(cgroup);
}

bool assist_confine_has_refused(const char *line)
{
	static const char *const words[] = {
		"booted with systemd", "Failed to connect to bus", "system_bus_socket",
		"docker.sock", "containerd.sock", "podman.sock", "/run/libvirt/",
	};

	for (size_t i = 0; i < COUNT(words); i++)
		if (strstr(line, words[i]))
			return true;
	return strstr(line, "/sys/fs/cgroup") && strcasestr(line, "read-only file system");
}
