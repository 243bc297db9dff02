// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reservations of NVMe (NVM Express Base Specification 2.0, 7.2 to 7.5, 8.19).  A registration
 * belongs to a host identifier, so one command covers all paths.
 *
 * The commands go by passthrough.  The ioctls of linux/pr.h cannot read keys in Linux 6.12, always
 * ask for persistence over a loss of power, and return EINVAL for a namespace that is absent as
 * for one without reservations.
 */
#include "scsi_nvme.h"
#include "scsi_pr.h"

#include <linux/nvme_ioctl.h>
#include <poll.h>
#include <sys/ioctl.h>

#define OP_IDENTIFY		0x06
#define OP_REGISTER		0x0d
#define OP_REPORT		0x0e
#define OP_ACQUIRE		0x11
#define OP_RELEASE		0x15

#define REGISTER_NEW		0
#define REGISTER_REMOVE		1
#define REGISTER_REPLACE	2
#define IGNORE_KEY		(1U << 3)
#define PERSIST			(3U << 30)

#define STATUS_CODE		0x7ff	/* with its type */
#define STATUS_INVALID_OPCODE	0x001
#define STATUS_INVALID_FIELD	0x002
#define STATUS_NO_NAMESPACE	0x00b
#define STATUS_HOST_ID_FORMAT	0x018
#define STATUS_CONFLICT		0x083
#define STATUS_TYPE_PATH	3

#define IDENTIFY_SIZE		4096
#define IDENTIFY_RESCAP		31
#define RESCAP_PERSIST		0x01
#define RESCAP_WRITE_REGISTRANTS 0x08

#define REPORT_SIZE		32768
#define PATH_TRIES		5
#define PATH_PAUSE_MS		100

struct namespace {
	int fd;
	u32 id;
	u32 timeout_ms;
};

/* By NVMe's number. */
static const enum scsi_pr_type types[] = {
	SCSI_PR_NONE, SCSI_PR_WRITE_EXCLUSIVE, SCSI_PR_EXCLUSIVE, SCSI_PR_WRITE_REGISTRANTS,
	SCSI_PR_EXCLUSIVE_REGISTRANTS, SCSI_PR_WRITE_ALL, SCSI_PR_EXCLUSIVE_ALL,
};

#define TYPES	(sizeof(types) / sizeof(types[0]))

static u64 little(const u8 *data, unsigned int size)
{
	u64 value = 0;

	while (size--)
		value = value << 8 | data[size];
	return value;
}

static void put_big(u8 *out, u64 value, unsigned int size)
{
	for (; size--; value >>= 8)
		out[size] = (u8)value;
}

int scsi_nvme_parse(const u8 *data, size_t size, bool extended, struct scsi_keys *keys,
		    struct scsi_reservation *reservation)
{
	/* The header is as long as an entry. */
	const size_t each = extended ? 64 : 24, key_at = extended ? 8 : 16;

	if (size < each || data[4] >= TYPES)
		return -EPROTO;
	keys->generation = (u32)little(data, 4);
	keys->count = (unsigned int)little(data + 5, 2);
	if (keys->count > SCSI_KEYS_MAX || keys->count >= size / each)
		return -EPROTO;
	*reservation = (struct scsi_reservation){
		.generation = keys->generation, .type = types[data[4]] };
	for (unsigned int i = 0; i < keys->count; i++) {
		const u8 *entry = data + each * (i + 1);

		keys->key[i] = little(entry + key_at, 8);
		if (entry[2] & 1 && reservation->type < SCSI_PR_WRITE_ALL)
			reservation->key = keys->key[i];
	}
	return 0;
}

static int result_of(int status)
{
	switch (status & STATUS_CODE) {
	case 0:
		return 0;
	case STATUS_INVALID_OPCODE:
	case STATUS_INVALID_FIELD:
		return -EOPNOTSUPP;
	case STATUS_NO_NAMESPACE:
		return -ENODEV;
	case STATUS_HOST_ID_FORMAT:
		return -EILSEQ;
	case STATUS_CONFLICT:
		return -EBADE;
	default:
		return -EIO;
	}
}

/* The kernel repeats no passthrough command on another path; the next one takes it. */
static int submit(const struct namespace *space, struct nvme_passthru_cmd command, void *data,
		  u32 size)
{
	unsigned long request = command.opcode == OP_IDENTIFY ? NVME_IOCTL_ADMIN_CMD :
				NVME_IOCTL_IO_CMD;

	command.nsid = space->id;
	command.addr = (uintptr_t)data;
	command.data_len = size;
	command.timeout_ms = space->timeout_ms;
	for (unsigned int try = 1; ; try++) {
		int status = ioctl(space->fd, request, &command);

		if (status >= 0 && (status & STATUS_CODE) >> 8 != STATUS_TYPE_PATH)
			return result_of(status);
		if (try == PATH_TRIES)
			return -EIO;
		poll(NULL, 0, PATH_PAUSE_MS);
	}
}

/* ---- PERSISTENT RESERVE IN ---- */

/* Asked before a report: an unknown command would add to the controller's error log. */
static int abilities_read(const struct namespace *space, u8 *rescap)
{
	static u8 data[IDENTIFY_SIZE];
	int err = submit(space, (struct nvme_passthru_cmd){ .opcode = OP_IDENTIFY }, data,
			 sizeof(data));

	/* Every namespace supports the command, and one that is detached has size 0. */
	if (err)
		return err == -EOPNOTSUPP ? -EIO : err;
	*rescap = data[IDENTIFY_RESCAP];
	return !little(data, 8) ? -ENODEV : *rescap ? 0 : -EOPNOTSUPP;
}

static int report(const struct namespace *space, struct scsi_keys *keys,
		  struct scsi_reservation *reservation)
{
	struct nvme_passthru_cmd command = {
		.opcode = OP_REPORT, .cdw10 = REPORT_SIZE / 4 - 1, .cdw11 = 1 };
	static u8 data[REPORT_SIZE];
	int err = submit(space, command, data, sizeof(data));

	if (err == -EILSEQ) {
		command.cdw11 = 0;
		err = submit(space, command, data, sizeof(data));
	}
	return err ? err : scsi_nvme_parse(data, sizeof(data), command.cdw11, keys, reservation);
}

/* Return: the size of the answer, or -errno. */
static int in(const struct namespace *space, enum in_action action, u8 *out)
{
	struct scsi_reservation reservation;
	static struct scsi_keys keys;
	unsigned int size = 8;
	u8 rescap = 0;
	int err = abilities_read(space, &rescap);

	if (!err && action == REPORT_CAPABILITIES) {
		out[1] = 8;
		out[2] = rescap & RESCAP_PERSIST;
		out[3] = 0x80;
		out[4] = rescap & RESCAP_WRITE_REGISTRANTS ? 0x20 : 0;
		return 8;
	}
	if (!err)
		err = report(space, &keys, &reservation);
	if (err)
		return err;
	for (unsigned int i = 0; action == READ_KEYS && i < keys.count; i++, size += 8)
		put_big(out + size, keys.key[i], 8);
	if (action == READ_RESERVATION && reservation.type) {
		put_big(out + 8, reservation.key, 8);
		out[21] = reservation.type;
		size = 24;
	}
	put_big(out, keys.generation, 4);
	put_big(out + 4, size - 8, 4);
	return (int)size;
}

/* ---- PERSISTENT RESERVE OUT ---- */

/* Both have the own key and then the other one; NVMe's byte order is the reverse. */
static int change(const struct namespace *space, u8 opcode, u32 how, const u8 *parameters)
{
	u8 keys[16];

	for (unsigned int i = 0; i < sizeof(keys); i++)
		keys[i] = parameters[i ^ 7];
	return submit(space, (struct nvme_passthru_cmd){ .opcode = opcode, .cdw10 = how }, keys,
		      opcode == OP_RELEASE ? 8 : 16);
}

static int enter(const struct namespace *space, const u8 *parameters, bool ignore)
{
	u32 persist = parameters[20] & KEEP ? PERSIST : 0;
	u32 action = !little(parameters + 8, 8) ? REGISTER_REMOVE :
		     little(parameters, 8) ? REGISTER_REPLACE : REGISTER_NEW;
	int err = change(space, OP_REGISTER, action | persist, parameters);

	if (err == -EBADE && ignore)
		err = change(space, OP_REGISTER, REGISTER_REPLACE | IGNORE_KEY | persist,
			     parameters);
	return err;
}

static int out(const struct namespace *space, const u8 *cdb, const u8 *parameters)
{
	u32 type = 0;

	for (u32 i = 0; i < TYPES; i++)
		if (types[i] == cdb[2])
			type = i << 8;
	switch (cdb[1]) {
	case REGISTER:
	case REGISTER_AND_IGNORE:
		return enter(space, parameters, cdb[1] == REGISTER_AND_IGNORE);
	case RESERVE:
		return change(space, OP_ACQUIRE, type, parameters);
	case PREEMPT:
		return change(space, OP_ACQUIRE, type | 1, parameters);
	case PREEMPT_AND_ABORT:
		return change(space, OP_ACQUIRE, type | 2, parameters);
	case RELEASE:
		return change(space, OP_RELEASE, type, parameters);
	case CLEAR:
		return change(space, OP_RELEASE, 1, parameters);
	default:
		return -EOPNOTSUPP;
	}
}

int scsi_nvme_send(int fd, const struct scsi_command *command, u8 *data, u32 *got)
{
	static u8 answer[8 + 8 * SCSI_KEYS_MAX];
	int id = ioctl(fd, NVME_IOCTL_ID), size;
	const struct namespace space = {
		fd, (u32)id, (u32)(command->timeout_ns / BASE_NS_PER_MS) };

	/* Without a path it fails, too. */
	if (id == -1)
		return -EIO;
	if (command->cdb[0] == RESERVE_OUT)
		return out(&space, command->cdb, data);
	if (command->cdb[0] != RESERVE_IN)
		return -EOPNOTSUPP;
	size = in(&space, command->cdb[1], answer);
	if (size < 0)
		return size;
	*got = (size_t)size < command->size ? (u32)size : (u32)command->size;
	memcpy(data, answer, *got);
	return 0;
}
