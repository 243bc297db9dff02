/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tape drives and media changers in the sysfs of scsi_sysfs.h. */
#ifndef SCSI_SYSFS_TAPE_H
#define SCSI_SYSFS_TAPE_H

#include <base/base.h>

#include "scsi_sysfs.h"

/* @serial: NULL: the device does not tell any */
static void unit(const char *address, const char *type, const char *serial)
{
	char path[300];

	snprintf(path, sizeof(path), "class/scsi_device/%s/device/type", address);
	make(path, type);
	snprintf(path, sizeof(path), "class/scsi_device/%s/device/vendor", address);
	make(path, "ACME    \n");
	snprintf(path, sizeof(path), "class/scsi_device/%s/device/model", address);
	make(path, "LTO-9           \n");
	if (!serial)
		return;
	snprintf(path, sizeof(path), "class/scsi_device/%s/device", address);
	serial_make(path, serial);
}

/* "scsi_tape/nst0" */
static void driver(const char *address, const char *name)
{
	char path[300];

	snprintf(path, sizeof(path), "class/scsi_device/%s/device/%s", address, name);
	make(path, NULL);
}

#endif
