/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of made devices and of the paths to them; see scsi_fake.h. */
#ifndef SCSI_FAKE_LUN_H
#define SCSI_FAKE_LUN_H

#include <storage/scsi.h>

#include <string.h>

#define FAKE_LUNS	4
#define FAKE_PATHS	8
#define FAKE_REGISTERED	32

struct fake_lun {
	unsigned int count;
	struct { u64 key; int nexus; } registered[FAKE_REGISTERED];
	int holder;			/* nexus; -1: none */
	u8 type;
	u32 generation;
	/* What the device can. */
	bool without_pr, can_abort, can_keep, fails_to_keep, without_capabilities;
	unsigned int aborts, preempts, kept;
};

/*
 * @gone: does not answer; @dies_of_abort: not any more after PREEMPT AND ABORT
 * @attentions: to be told before the next answer
 * @illegal: answers every command with ILLEGAL REQUEST and this additional sense code
 */
struct fake_path {
	char name[16];
	int lun;
	bool gone;
	bool dies_of_abort;
	u8 illegal;
	unsigned int attentions;
};

struct fake_scsi {
	struct fake_lun lun[FAKE_LUNS];
	struct fake_path path[FAKE_PATHS];
	unsigned int path_count;
	/* Called before (after 0) and after each command that changes something. */
	void (*effect)(struct fake_scsi *fake, int after);
};

static inline void fake_path_add(struct fake_scsi *fake, const char *name, int lun)
{
	struct fake_path *path = &fake->path[fake->path_count++];

	memset(path, 0, sizeof(*path));
	base_str_copy(path->name, sizeof(path->name), name);
	path->lun = lun;
}

static inline int fake_nexus(const struct fake_scsi *fake, const char *file)
{
	for (unsigned int i = 0; i < fake->path_count; i++) {
		size_t length = strlen(file), name = strlen(fake->path[i].name);

		if (length >= name && !strcmp(fake->path[i].name, file + length - name))
			return (int)i;
	}
	return -1;
}

static inline int fake_find(const struct fake_lun *lun, int nexus)
{
	for (unsigned int i = 0; i < lun->count; i++)
		if (lun->registered[i].nexus == nexus)
			return (int)i;
	return -1;
}

static inline unsigned int fake_keys(const struct fake_lun *lun, u64 key)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < lun->count; i++)
		count += lun->registered[i].key == key;
	return count;
}

/* May this path write? Types 5 and 7. */
static inline bool fake_writes(const struct fake_scsi *fake, const char *name)
{
	int nexus = fake_nexus(fake, name);
	const struct fake_lun *lun = &fake->lun[fake->path[nexus].lun];

	return !lun->type || fake_find(lun, nexus) >= 0;
}

static inline void fake_remove(struct fake_lun *lun, unsigned int index)
{
	int nexus = lun->registered[index].nexus;

	lun->registered[index] = lun->registered[--lun->count];
	if (lun->type && lun->type < SCSI_PR_WRITE_ALL && lun->holder == nexus)
		lun->type = 0;
	if (!lun->count)
		lun->type = 0;
}

static inline u64 fake_number(const u8 *data, int size)
{
	u64 value = 0;

	while (size--)
		value = value << 8 | *data++;
	return value;
}

static inline void fake_put(u8 *data, u64 value, int size)
{
	while (size--) {
		data[size] = (u8)value;
		value >>= 8;
	}
}

#endif
