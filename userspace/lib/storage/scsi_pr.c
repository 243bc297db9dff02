// SPDX-License-Identifier: GPL-2.0-or-later
/* PERSISTENT RESERVE IN and OUT down one path. */
#include "scsi_parse.h"
#include "scsi_pr.h"

#include <stdlib.h>

static int in(const struct scsi_device *device, enum in_action action, u8 *data, size_t *size)
{
	struct scsi_command command = {
		.cdb = { RESERVE_IN, action, [7] = (u8)(*size >> 8), (u8)*size },
		.cdb_size = 10,
		.direction = SCSI_IN,
		.data = data,
		.size = *size,
	};
	int err = scsi_send(device, &command);

	*size = command.got;
	return err;
}

int scsi_pr_abilities(const struct scsi_device *device, struct scsi_pr_abilities *abilities)
{
	u8 data[8];
	size_t size = sizeof(data);
	int err;

	*abilities = (struct scsi_pr_abilities){ .write_registrants = true };
	err = in(device, REPORT_CAPABILITIES, data, &size);
	/* Older devices have reservations without this command. */
	if (err == -EOPNOTSUPP)
		return 0;
	return err ? err : scsi_parse_abilities(data, size, abilities);
}

int scsi_pr_keys(const struct scsi_device *device, struct scsi_keys *keys)
{
	size_t size = 8 + 8 * SCSI_KEYS_MAX;
	u8 *data = calloc(1, size);
	int err;

	keys->count = 0;
	if (!data)
		return -ENOMEM;
	err = in(device, READ_KEYS, data, &size);
	if (!err)
		err = scsi_parse_keys(data, size, keys);
	free(data);
	return err;
}

int scsi_pr_reservation(const struct scsi_device *device, struct scsi_reservation *out)
{
	u8 data[256];
	size_t size = sizeof(data);
	int err = in(device, READ_RESERVATION, data, &size);

	return err ? err : scsi_parse_reservation(data, size, out);
}

static void put(u8 *out, u64 key)
{
	for (int i = 7; i >= 0; i--, key >>= 8)
		out[i] = (u8)key;
}

struct order {
	enum out_action action;
	enum scsi_pr_type type;
	u64 key;
	u64 other;		/* service action reservation key */
	u8 flags;
};

static int out(const struct scsi_device *device, const struct order *order)
{
	u8 data[PARAMETERS] = { [20] = order->flags };
	struct scsi_command command = {
		.cdb = { RESERVE_OUT, order->action, order->type, [8] = PARAMETERS },
		.cdb_size = 10,
		.direction = SCSI_OUT,
		.data = data,
		.size = sizeof(data),
	};

	put(data, order->key);
	put(data + 8, order->other);
	return scsi_send(device, &command);
}

/* Registrations that outlast a loss of power, where the device has such, and where it can
 * write them down at the moment. */
static int enter(const struct scsi_device *device, struct order *order)
{
	struct scsi_pr_abilities abilities;
	int err;

	if (order->other && !scsi_pr_abilities(device, &abilities) && abilities.power_loss) {
		order->flags = KEEP;
		err = out(device, order);
		if (err != -EOPNOTSUPP && err != -EIO && err != -ENOSPC)
			return err;
		order->flags = 0;
	}
	return out(device, order);
}

int scsi_pr_register(const struct scsi_device *device, u64 old, u64 new)
{
	return enter(device, &(struct order){ .action = REGISTER, .key = old, .other = new });
}

int scsi_pr_register_ignore(const struct scsi_device *device, u64 key)
{
	return enter(device, &(struct order){ .action = REGISTER_AND_IGNORE, .other = key });
}

int scsi_pr_reserve(const struct scsi_device *device, u64 key, enum scsi_pr_type type)
{
	return out(device, &(struct order){ .action = RESERVE, .type = type, .key = key });
}

int scsi_pr_release(const struct scsi_device *device, u64 key, enum scsi_pr_type type)
{
	return out(device, &(struct order){ .action = RELEASE, .type = type, .key = key });
}

int scsi_pr_clear(const struct scsi_device *device, u64 key)
{
	return out(device, &(struct order){ .action = CLEAR, .key = key });
}

int scsi_pr_preempt(const struct scsi_device *device, u64 key, u64 victim,
		    enum scsi_pr_type type)
{
	struct order order = { PREEMPT_AND_ABORT, type, key, victim, 0 };
	int err = out(device, &order);

	if (err != -EOPNOTSUPP)
		return err;
	order.action = PREEMPT;
	return out(device, &order);
}

const char *scsi_pr_type_text(enum scsi_pr_type type)
{
	switch (type) {
	case SCSI_PR_NONE:
		return "none";
	case SCSI_PR_WRITE_EXCLUSIVE:
		return "write exclusive";
	case SCSI_PR_EXCLUSIVE:
		return "exclusive access";
	case SCSI_PR_WRITE_REGISTRANTS:
		return "write exclusive, registrants only";
	case SCSI_PR_EXCLUSIVE_REGISTRANTS:
		return "exclusive access, registrants only";
	case SCSI_PR_WRITE_ALL:
		return "write exclusive, all registrants";
	case SCSI_PR_EXCLUSIVE_ALL:
		return "exclusive access, all registrants";
	}
	return "of an unknown type";
}
