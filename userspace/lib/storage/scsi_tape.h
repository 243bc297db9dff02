/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tape drives and media changers of this host, from sysfs: no device is asked.  What is
 * reached by several paths is one device.
 */
#ifndef TOCSIN_SCSI_TAPE_H
#define TOCSIN_SCSI_TAPE_H

#include "scsi.h"
#include "scsi_disk.h"

#define SCSI_TAPES_MAX		128

enum scsi_type {
	SCSI_TYPE_TAPE		= 1,
	SCSI_TYPE_CHANGER	= 8,
};

/**
 * struct scsi_tape - one device
 * @serial: serial number of the unit (VPD page 0x80, which the kernel has read)
 * @product: vendor and model
 * @file: name in /dev for programs: nst0, of a changer sg3; "" without a driver
 * @sg: its paths for SCSI commands, which do not get into the way of a program that uses
 *	the drive
 */
struct scsi_tape {
	enum scsi_type type;
	char serial[SCSI_ID_MAX];
	char product[32];
	char file[SCSI_NAME_MAX];
	struct scsi_disk sg;
};

struct scsi_tapes {
	unsigned int count;
	struct scsi_tape tape[SCSI_TAPES_MAX];
};

/**
 * scsi_tapes_read - find all that have a serial number
 * @sys: where sysfs is mounted: "/sys"
 * Return: them, for free(); NULL: out of memory.
 */
struct scsi_tapes *scsi_tapes_read(const char *sys);

const struct scsi_tape *scsi_tapes_find(const struct scsi_tapes *tapes, const char *serial);

/**
 * scsi_tape_path - the device file by which programs use it
 * The name below @dev/tape/by-id, which stays the same, where udev has made one.
 */
void scsi_tape_path(const struct scsi_tape *tape, const char *dev, char path[BASE_PATH_MAX]);

#endif
