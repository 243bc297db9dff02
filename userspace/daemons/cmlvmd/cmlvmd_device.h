/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The devices of file systems that a package names by fs_name alone. */
#ifndef CMLVMD_DEVICE_H
#define CMLVMD_DEVICE_H

#include "cmlvmd.h"

/**
 * struct lvmd_device - what fs_name stands for on this node
 * @path: its device file
 * @parts: as scsi_disk_parts(); 0 if it lies on several disks
 */
struct lvmd_device {
	char path[BASE_PATH_MAX];
	unsigned int parts;
	struct scsi_disks disks;
};

/* @name: a path, or UUID=, LABEL= and so on. Return: for free(); NULL: it is no block device. */
struct lvmd_device *lvmd_device_find(const struct lvmd *daemon, const char *name);

/* The jobs of the requests in cmlvmd_ops.c. */
void lvmd_device_hold(struct ipc_job *job);
void lvmd_devices_release(struct ipc_job *job);

#endif
