// SPDX-License-Identifier: GPL-2.0-or-later
/* RESERVE(6) and RELEASE(6), SPC-2, 7.21 and 7.16. */
#include "scsi.h"

#define RESERVE_6	0x16
#define RELEASE_6	0x17

static int send(const struct scsi_device *device, u8 operation)
{
	struct scsi_command command = { .cdb = { operation }, .cdb_size = 6 };

	return scsi_send(device, &command);
}

int scsi_reserve(const struct scsi_device *device)
{
	return send(device, RESERVE_6);
}

int scsi_release(const struct scsi_device *device)
{
	return send(device, RELEASE_6);
}

int scsi_reset(const struct scsi_device *device)
{
	return device->transport->reset(device->transport->arg, device->path);
}
