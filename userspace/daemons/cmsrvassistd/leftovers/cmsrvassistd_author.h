/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The kernel does not keep who has made a mount or added an address. So the system calls for
 * these are recorded while a script starts. An author is the id of the script's cgroup.
 */
#ifndef CMSRVASSISTD_AUTHOR_H
#define CMSRVASSISTD_AUTHOR_H

#include <conf/conf.h>
#include <storage/mounts.h>

#include <systemd/sd-event.h>

/* Do the slow part of the next assistd_author_add() now. */
void assistd_author_prepare(sd_event *event);
/* Begin to record the calls of @cgroup. Return: the author; 0, with a warning, if that fails. */
u64 assistd_author_add(sd_event *event, const char *cgroup);
/* @author may be 0. */
void assistd_author_remove(u64 author);

/* Has @author asked for this mount, or for this address? */
bool assistd_author_mounted(u64 author, const struct mount_entry *entry);
bool assistd_author_assigned(u64 author, const struct conf_address *address);

#endif
