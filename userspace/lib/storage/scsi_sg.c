// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Commands by SG_IO (linux/Documentation/scsi/scsi-generic.rst; scsi/sg.h).  Both open()
 * and the ioctl wait for the error handling of the SCSI layer, which has no limit: so
 * they run in a process of their own.
 */
#include "scsi_nvme.h"

#include <base/child.h>

#include <fcntl.h>
#include <scsi/sg.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

/* What the kernel may take beyond the command's own time, to give up in good order. */
#define MORE_NS		(10 * BASE_NS_PER_S)
#define DATA_MAX	65536
#define RESET_NS	(30 * BASE_NS_PER_S)

/* Of the kernel's scsi/sg.h; the C library's has not got it. */
#define RESET_NO_ESCALATE	0x100

/* Of driver_status: there is sense data (scsi/sg.h). */
#define DRIVER_SENSE	0x08

struct work {
	const char *path;
	const struct scsi_command *command;
};

/* Before the data that came in. */
struct answer {
	int err;
	u32 got;
	u8 status;
	u8 sense_size;
	u8 sense[SCSI_SENSE_MAX];
};

static int write_all(int fd, const void *data, size_t size)
{
	const char *at = data;

	while (size) {
		ssize_t put = write(fd, at, size);

		if (put < 0)
			return 1;
		at += put;
		size -= (size_t)put;
	}
	return 0;
}

static void ask_scsi(int fd, const struct scsi_command *command, u8 *data, struct answer *answer)
{
	static const int directions[] = { SG_DXFER_NONE, SG_DXFER_FROM_DEV, SG_DXFER_TO_DEV };
	struct sg_io_hdr header = {
		.interface_id = 'S',
		.dxfer_direction = directions[command->direction],
		.cmd_len = command->cdb_size,
		.mx_sb_len = SCSI_SENSE_MAX,
		.dxfer_len = (unsigned int)command->size,
		.dxferp = data,
		.cmdp = (unsigned char *)command->cdb,
		.sbp = answer->sense,
		.timeout = (unsigned int)(command->timeout_ns / BASE_NS_PER_MS),
	};

	if (ioctl(fd, SG_IO, &header) < 0) {
		answer->err = -errno;
		return;
	}
	answer->status = header.status;
	answer->sense_size = header.sb_len_wr;
	answer->got = header.dxfer_len - (u32)header.resid;
	/* With a status of the device these say the same in the kernel's words. */
	if (!header.status && (header.host_status || (header.driver_status & ~DRIVER_SENSE)))
		answer->err = -EIO;
}

static void ask(const struct work *work, u8 *data, struct answer *answer)
{
	/* Read-only: a close after writing makes udev look at the disk again. */
	int fd = open(work->path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0)
		answer->err = -errno;
	else if (strstr(work->path, "/nvme"))
		answer->err = scsi_nvme_send(fd, work->command, data, &answer->got);
	else
		ask_scsi(fd, work->command, data, answer);
}

/* In the child: system calls only. */
static int work_main(void *arg, int fd)
{
	const struct work *work = arg;
	const struct scsi_command *command = work->command;
	struct answer answer = { 0 };
	static u8 data[DATA_MAX];

	if (command->direction == SCSI_OUT)
		memcpy(data, command->data, command->size);
	ask(work, data, &answer);
	if (command->direction != SCSI_IN || answer.err || answer.got > command->size)
		answer.got = 0;
	return write_all(fd, &answer, sizeof(answer)) || write_all(fd, data, answer.got);
}

static int take(struct scsi_command *command, const char *output, size_t size)
{
	struct answer answer;

	if (size < sizeof(answer))
		return -EIO;
	memcpy(&answer, output, sizeof(answer));
	if (answer.err)
		return answer.err;
	if (answer.got != size - sizeof(answer) || answer.got > command->size)
		return -EIO;
	if (answer.got)
		memcpy(command->data, output + sizeof(answer), answer.got);
	command->got = answer.got;
	command->status = answer.status;
	command->sense_size = answer.sense_size < SCSI_SENSE_MAX ? answer.sense_size :
			      SCSI_SENSE_MAX;
	memcpy(command->sense, answer.sense, SCSI_SENSE_MAX);
	return 0;
}

static int send_sg(void *arg, const char *path, struct scsi_command *command)
{
	struct work work = { path, command };
	struct child_run run = {
		.what = path,
		.timeout_ns = command->timeout_ns + MORE_NS,
		.output_max = sizeof(struct answer) + DATA_MAX,
	};
	int code;

	if (command->size > DATA_MAX)
		return -EINVAL;
	code = child_call(&run, work_main, &work);
	if (!code)
		code = take(command, run.output, run.output_size);
	free(run.output);
	return code > 0 ? -EIO : code;
}

/* In the child. The unit alone: no bus or host is reset after it. */
static int reset_main(void *arg, int fd)
{
	int how = SG_SCSI_RESET_DEVICE | RESET_NO_ESCALATE;
	int device = open(arg, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	return device < 0 || ioctl(device, SG_SCSI_RESET, &how) < 0;
}

static int reset_sg(void *arg, const char *path)
{
	struct child_run run = { .what = path, .timeout_ns = RESET_NS };
	int code = child_call(&run, reset_main, (void *)path);

	free(run.output);
	return code > 0 ? -EIO : code;
}

const struct scsi_transport scsi_sg_transport = { .send = send_sg, .reset = reset_sg };
