/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * scsi: SCSI-3 persistent reservations on disks and tape drives (SPC-4, 5.9 and 6.13 to
 * 6.15; READ KEYS 6.13.2).  What a device is, the kernel has asked it: scsi_disk.h, scsi_tape.h.
 *
 * A registration belongs to one path: initiator port and target port.  The commands
 * here go down one path; scsi_guard.h has what a whole disk needs.
 */
#ifndef TOCSIN_SCSI_H
#define TOCSIN_SCSI_H

#include <base/base.h>

#define SCSI_SENSE_MAX		32
#define SCSI_KEYS_MAX		1024		/* registrations of one device */
#define SCSI_ID_MAX		80

enum scsi_direction {
	SCSI_NO_DATA,
	SCSI_IN,
	SCSI_OUT,
};

/**
 * struct scsi_command - one command and its outcome
 * @data, @size: buffer of @direction
 * @got: bytes that came in
 * @status: of the device, 0 is good; @sense_size: of @sense with CHECK CONDITION
 */
struct scsi_command {
	u8 cdb[16];
	u8 cdb_size;
	enum scsi_direction direction;
	u8 *data;
	size_t size;
	u64 timeout_ns;
	size_t got;
	u8 status;
	u8 sense_size;
	u8 sense[SCSI_SENSE_MAX];
};

/**
 * struct scsi_transport - how commands reach a device
 * @send: Return: 0: the device has answered, whatever it says; -ETIMEDOUT, -EBUSY (a
 *	command before hangs still), -errno of open, -EIO: the path does not carry it.
 * @reset: reset the unit; return as of @send
 */
struct scsi_transport {
	int (*send)(void *arg, const char *path, struct scsi_command *command);
	void *arg;
	int (*reset)(void *arg, const char *path);
};

/*
 * By SG_IO, in a process that is given up when the kernel does not return.  For an NVMe namespace
 * (/dev/nvme...) the commands of persistent reservations are translated.
 */
extern const struct scsi_transport scsi_sg_transport;

/* One path to a device: @path is a device file. */
struct scsi_device {
	const struct scsi_transport *transport;
	const char *path;
};

/**
 * scsi_send - send a command, again while the device has something else to say
 * Unit attentions and a busy device are no answer to a command.
 * Return: 0; -EBADE: reservation conflict; -EOPNOTSUPP: the device does not know the
 * command or a field of it; -ENODEV: the target has no such unit; -ENOSPC: no room for a
 * registration; -EIO: any other refusal; or an error of the transport.
 */
int scsi_send(const struct scsi_device *device, struct scsi_command *command);

/* ---- persistent reservations ---- */

enum scsi_pr_type {
	SCSI_PR_NONE			= 0,
	SCSI_PR_WRITE_EXCLUSIVE		= 1,
	SCSI_PR_EXCLUSIVE		= 3,
	SCSI_PR_WRITE_REGISTRANTS	= 5,	/* write exclusive, registrants only */
	SCSI_PR_EXCLUSIVE_REGISTRANTS	= 6,
	SCSI_PR_WRITE_ALL		= 7,	/* all registrants are holders: key 0 */
	SCSI_PR_EXCLUSIVE_ALL		= 8,
};

struct scsi_keys {
	u32 generation;
	unsigned int count;		/* as the device says, also beyond the array */
	u64 key[SCSI_KEYS_MAX];
};

struct scsi_reservation {
	u32 generation;
	u64 key;
	enum scsi_pr_type type;		/* SCSI_PR_NONE: there is none */
};

/**
 * struct scsi_pr_abilities
 * @known: the device answers REPORT CAPABILITIES
 * @power_loss: can keep registrations over a loss of power (PTPL_C)
 * @write_registrants: can have that type
 */
struct scsi_pr_abilities {
	bool known;
	bool power_loss;
	bool write_registrants;
};

/* Return of all: as scsi_send(). */
int scsi_pr_abilities(const struct scsi_device *device, struct scsi_pr_abilities *abilities);
int scsi_pr_keys(const struct scsi_device *device, struct scsi_keys *keys);
int scsi_pr_reservation(const struct scsi_device *device, struct scsi_reservation *out);

/**
 * scsi_pr_register - change this path's registration from @old to @new
 * 0 for none.  -EBADE: the path's registration is not @old.  With @old and @new equal
 * nothing changes: it asks whether this path is registered so.
 */
int scsi_pr_register(const struct scsi_device *device, u64 old, u64 new);

/* Register @key whatever was there; kept over a loss of power where the device can. */
int scsi_pr_register_ignore(const struct scsi_device *device, u64 key);

int scsi_pr_reserve(const struct scsi_device *device, u64 key, enum scsi_pr_type type);
int scsi_pr_release(const struct scsi_device *device, u64 key, enum scsi_pr_type type);

/* Remove all registrations and the reservation. */
int scsi_pr_clear(const struct scsi_device *device, u64 key);

/**
 * scsi_pr_preempt - remove all registrations of @victim, and take over its reservation
 * Its commands under way are aborted where the device can do that.
 * -EBADE: this path is not registered with @key, or nobody is with @victim.
 */
int scsi_pr_preempt(const struct scsi_device *device, u64 key, u64 victim,
		    enum scsi_pr_type type);

/* ---- reservations of SPC-2, for devices that know no persistent ones ---- */

/* Nobody else uses the device until scsi_release(), or until the unit is reset. Only this
 * path does. -EBADE: somebody else has reserved it. */
int scsi_reserve(const struct scsi_device *device);
int scsi_release(const struct scsi_device *device);

/* Reset the unit: also ends the reservation of whoever died with it. */
int scsi_reset(const struct scsi_device *device);

/* "write exclusive, registrants only", ... */
const char *scsi_pr_type_text(enum scsi_pr_type type);

#endif
