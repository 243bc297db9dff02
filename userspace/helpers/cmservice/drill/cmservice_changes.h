/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which files a package's processes change on this node's own disks, for cmdrill. */
#ifndef TOCSIN_CMSERVICE_CHANGES_H
#define TOCSIN_CMSERVICE_CHANGES_H

/**
 * service_changes_watch - print a line for each changed file, until the output is closed
 * @cgroups: a process counts if the path of its cgroup, with "/" behind it, contains one of them
 *
 * Watches the file systems that are mounted now, unless they are shared or lie in memory. A file
 * that is deleted within a second is left out. The lines are:
 *   changed PATH  as the process names the file
 *   unknown PATH  the writer had ended before its cgroup was read
 *   lost          the kernel has dropped events
 *   alive         several times a second, from the moment at which the watch has begun
 *
 * Return: the exit status.
 */
int service_changes_watch(int count, char **cgroups);

#endif
