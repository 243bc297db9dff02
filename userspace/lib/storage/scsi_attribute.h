/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What sysfs tells of a device, each in a file of its directory. */
#ifndef SCSI_ATTRIBUTE_H
#define SCSI_ATTRIBUTE_H

#include "scsi.h"

/* A file of one line; "" when there is none. */
void scsi_attribute_read(const char *directory, const char *name, char *out, size_t size);

/* The serial number of a SCSI unit, which the kernel has read (VPD page 0x80), or "". */
void scsi_attribute_serial(const char *directory, char out[SCSI_ID_MAX]);

#endif
