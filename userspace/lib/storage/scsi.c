// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_parse.h"

#include <time.h>

/* Each event since the last command down this path is told by one unit attention. */
#define ATTENTIONS_MAX	32
#define BUSY_MAX	20
#define BUSY_NS		(100 * BASE_NS_PER_MS)
#define TIMEOUT_NS	(10 * BASE_NS_PER_S)

#define STATUS_GOOD		0x00
#define STATUS_CHECK		0x02
#define STATUS_BUSY		0x08
#define STATUS_CONFLICT		0x18
#define STATUS_TASK_SET_FULL	0x28

/* Additional sense codes with their qualifiers (SPC-4, annex D). */
#define CODE_NONE		0x0000
#define CODE_INVALID_OPCODE	0x2000
#define CODE_INVALID_CDB	0x2400
#define CODE_NO_SUCH_UNIT	0x2500
#define CODE_INVALID_PARAMETER	0x2600
#define CODE_NO_REGISTRATIONS	0x5504

/* ILLEGAL REQUEST also answers a command to a unit that is unmapped, or to a passive port. */
static int result_of(const struct scsi_sense *sense)
{
	if (sense->key == SCSI_SENSE_RECOVERED_ERROR && !sense->deferred)
		return 0;
	switch (sense->asc << 8 | sense->ascq) {
	case CODE_NO_REGISTRATIONS:
		return -ENOSPC;
	case CODE_NO_SUCH_UNIT:
		return -ENODEV;
	case CODE_NONE:
	case CODE_INVALID_OPCODE:
	case CODE_INVALID_CDB:
	case CODE_INVALID_PARAMETER:
		if (sense->key == SCSI_SENSE_ILLEGAL_REQUEST && !sense->deferred)
			return -EOPNOTSUPP;
	}
	return -EIO;
}

static void pause_busy(void)
{
	struct timespec pause = { .tv_nsec = BUSY_NS };

	nanosleep(&pause, NULL);
}

int scsi_send(const struct scsi_device *device, struct scsi_command *command)
{
	unsigned int attentions = 0, busy = 0;
	struct scsi_sense sense;
	int err;

	if (!command->timeout_ns)
		command->timeout_ns = TIMEOUT_NS;
	for (;;) {
		command->status = STATUS_GOOD;
		command->sense_size = 0;
		command->got = 0;
		err = device->transport->send(device->transport->arg, device->path, command);
		if (err || command->status == STATUS_GOOD)
			return err;
		if (command->status == STATUS_CONFLICT)
			return -EBADE;
		if (command->status == STATUS_BUSY || command->status == STATUS_TASK_SET_FULL) {
			if (++busy > BUSY_MAX)
				return -EIO;
			pause_busy();
			continue;
		}
		if (command->status != STATUS_CHECK)
			return -EIO;
		scsi_parse_sense(command->sense, command->sense_size, &sense);
		if (sense.key != SCSI_SENSE_UNIT_ATTENTION || ++attentions > ATTENTIONS_MAX)
			return result_of(&sense);
	}
}
