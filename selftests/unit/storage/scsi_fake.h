/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Devices with persistent reservations by the rules of SPC-4, 5.9, in memory that
 * processes may share.  A path is the end of a device file's name, and a nexus of its own.
 */
#ifndef SCSI_FAKE_H
#define SCSI_FAKE_H

#include "scsi_fake_lun.h"

enum { FAKE_GOOD = 0, FAKE_CHECK = 2, FAKE_CONFLICT = 0x18 };

static inline u8 fake_sense(struct scsi_command *command, u8 key, u8 asc)
{
	memset(command->sense, 0, sizeof(command->sense));
	command->sense[0] = 0x70;
	command->sense[2] = key;
	command->sense[12] = asc;
	command->sense_size = 18;
	return FAKE_CHECK;
}

static inline u8 fake_in(struct fake_lun *lun, struct scsi_command *command)
{
	u8 data[8 + 8 * FAKE_REGISTERED] = { 0 };
	size_t size = 8;

	fake_put(data, lun->generation, 4);
	if (command->cdb[1] == 0) {
		for (unsigned int i = 0; i < lun->count; i++, size += 8)
			fake_put(data + size, lun->registered[i].key, 8);
	} else if (command->cdb[1] == 1 && lun->type) {
		u64 key = lun->type >= SCSI_PR_WRITE_ALL ? 0 :
			  lun->registered[fake_find(lun, lun->holder)].key;

		fake_put(data + 8, key, 8);
		data[21] = lun->type;
		size = 24;
	} else if (command->cdb[1] == 2) {
		if (lun->without_capabilities)
			return fake_sense(command, 5, 0x24);
		fake_put(data, 8, 2);
		data[2] = lun->can_keep;
		data[3] = 0x80;
		data[4] = 0xea;
	}
	if (command->cdb[1] != 2)
		fake_put(data + 4, size - 8, 4);
	command->got = size < command->size ? size : command->size;
	memcpy(command->data, data, command->got);
	return FAKE_GOOD;
}

static inline u8 fake_register(struct fake_lun *lun, int nexus, const u8 *data, bool ignore)
{
	u64 old = fake_number(data, 8), new = fake_number(data + 8, 8);
	int at = fake_find(lun, nexus);

	if (!ignore && old != (at < 0 ? 0 : lun->registered[at].key))
		return FAKE_CONFLICT;
	if (at < 0 && new) {
		lun->registered[lun->count].nexus = nexus;
		lun->registered[lun->count++].key = new;
	} else if (at >= 0 && new) {
		lun->registered[at].key = new;
	} else if (at >= 0) {
		fake_remove(lun, (unsigned int)at);
	}
	lun->generation++;
	return FAKE_GOOD;
}

static inline u8 fake_preempt(struct fake_scsi *fake, struct fake_lun *lun, int nexus,
			      u64 victim, u8 type)
{
	bool takes = lun->type && lun->type < SCSI_PR_WRITE_ALL &&
		     lun->registered[fake_find(lun, lun->holder)].key == victim;

	if (!fake_keys(lun, victim))
		return FAKE_CONFLICT;
	for (unsigned int i = lun->count; i-- > 0;) {
		int of = lun->registered[i].nexus;

		if (lun->registered[i].key != victim || of == nexus)
			continue;
		fake->path[of].attentions++;
		fake_remove(lun, i);
	}
	if (takes) {
		lun->holder = nexus;
		lun->type = type;
	}
	lun->generation++;
	return FAKE_GOOD;
}

static inline u8 fake_out(struct fake_scsi *fake, struct fake_lun *lun, int nexus,
			  struct scsi_command *command)
{
	u8 action = command->cdb[1], type = command->cdb[2];
	int at = fake_find(lun, nexus);

	if (command->data[20] && !lun->can_keep)
		return fake_sense(command, 5, 0x26);
	if (command->data[20] && lun->fails_to_keep)
		return fake_sense(command, 0xb, 0x08);
	lun->kept += command->data[20];
	if (action == 5 && !lun->can_abort)
		return fake_sense(command, 5, 0x24);
	if (action == 0 || action == 6)
		return fake_register(lun, nexus, command->data, action == 6);
	if (at < 0 || fake_number(command->data, 8) != lun->registered[at].key)
		return FAKE_CONFLICT;
	switch (action) {
	case 1:
		if (lun->type && (lun->holder != nexus || lun->type != type))
			return FAKE_CONFLICT;
		lun->holder = nexus;
		lun->type = type;
		return FAKE_GOOD;
	case 2:
		if (lun->type && lun->holder == nexus)
			lun->type = 0;
		return FAKE_GOOD;
	case 3:
		lun->count = 0;
		lun->type = 0;
		lun->generation++;
		return FAKE_GOOD;
	}
	lun->aborts += action == 5;
	lun->preempts++;
	return fake_preempt(fake, lun, nexus, fake_number(command->data + 8, 8), type);
}

static inline int fake_send(void *arg, const char *file, struct scsi_command *command)
{
	struct fake_scsi *fake = arg;
	int nexus = fake_nexus(fake, file);
	struct fake_path *path = nexus < 0 ? NULL : &fake->path[nexus];
	struct fake_lun *lun;

	if (!path || path->gone)
		return path ? -ETIMEDOUT : -ENOENT;
	lun = &fake->lun[path->lun];
	if (path->attentions) {
		path->attentions--;
		command->status = fake_sense(command, 6, 0x2a);
		return 0;
	}
	if (path->illegal) {
		command->status = fake_sense(command, 5, path->illegal);
	} else if (lun->without_pr) {
		command->status = fake_sense(command, 5, 0x20);
	} else if (command->cdb[0] == 0x5e) {
		command->status = fake_in(lun, command);
	} else if (command->cdb[1] == 5 && path->dies_of_abort) {
		path->gone = true;
		return -ETIMEDOUT;
	} else {
		if (fake->effect)
			fake->effect(fake, 0);
		command->status = fake_out(fake, lun, nexus, command);
		if (fake->effect)
			fake->effect(fake, 1);
	}
	return 0;
}

#endif
