// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_guard.h"

#include <stdlib.h>

/* Victims may register again until they notice; not for ever. */
#define ROUNDS_MAX	8

/* The work on one disk. */
struct work {
	const struct scsi_guard *guard;
	const struct scsi_disk *disk;
	struct scsi_guard_state *state;
	struct scsi_keys keys;
	char path[SCSI_PATHS_MAX][64];
	bool registered[SCSI_PATHS_MAX];
};

u64 scsi_guard_key(u64 cluster_id, u16 node_id)
{
	return ((cluster_id ^ cluster_id << 48) & ~0xffffULL) | node_id;
}

bool scsi_guard_key_is_ours(u64 own, u64 key)
{
	return !((own ^ key) >> 16);
}

#define say(work, ...) \
	base_str_print((work)->state->text, SCSI_GUARD_TEXT_MAX, __VA_ARGS__)

static struct work *work_new(const struct scsi_guard *guard, const struct scsi_disk *disk,
			     struct scsi_guard_state *state)
{
	struct work *work = calloc(1, sizeof(*work));

	*state = (struct scsi_guard_state){ .paths = disk->path_count };
	if (!work) {
		base_str_print(state->text, SCSI_GUARD_TEXT_MAX, "out of memory");
		return NULL;
	}
	*work = (struct work){ .guard = guard, .disk = disk, .state = state };
	for (unsigned int i = 0; i < disk->path_count; i++)
		base_str_print(work->path[i], sizeof(work->path[i]), "%s/%s", guard->dev,
			       disk->path[i].name);
	return work;
}

static enum scsi_pr_type type_of(const struct work *work)
{
	return work->guard->type ? work->guard->type : SCSI_PR_WRITE_REGISTRANTS;
}

static struct scsi_device device_of(const struct work *work, unsigned int path)
{
	return (struct scsi_device){ work->guard->transport, work->path[path] };
}

int scsi_guard_read(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_keys *keys, struct scsi_reservation *reservation)
{
	int err = disk->scsi || disk->nvme ? -ENODEV : -EOPNOTSUPP;
	bool refused = false;
	char path[64];

	/* A passive port may refuse what the active one supports. */
	for (unsigned int i = 0; err && i < disk->path_count; i++) {
		const struct scsi_device device = { guard->transport, path };

		base_str_print(path, sizeof(path), "%s/%s", guard->dev, disk->path[i].name);
		err = scsi_pr_keys(&device, keys);
		if (!err)
			err = scsi_pr_reservation(&device, reservation);
		refused |= err == -EOPNOTSUPP;
	}
	return err && refused ? -EOPNOTSUPP : err;
}

static int look_at_keys(struct work *work)
{
	u64 own = work->guard->key;
	int err = scsi_guard_read(work->guard, work->disk, &work->keys, &work->state->reservation);

	if (err == -EOPNOTSUPP)
		say(work, "%s cannot be reserved: it does not support persistent reservations",
		    work->disk->name);
	else if (err == -EBADE)
		say(work, "%s is reserved by a program that uses the old RESERVE command",
		    work->disk->name);
	else if (err == -ENODEV)
		say(work, "%s is missing: it has no path, or the array does not map it to this "
		    "node", work->disk->name);
	else if (err)
		say(work, "%s does not answer: %s", work->disk->name, strerror(-err));
	work->state->others = 0;
	work->state->strangers = 0;
	for (unsigned int i = 0; !err && i < work->keys.count && i < SCSI_KEYS_MAX; i++) {
		work->state->others += work->keys.key[i] != own;
		work->state->strangers += !scsi_guard_key_is_ours(own, work->keys.key[i]);
	}
	return err;
}

static unsigned int keys_read(const struct work *work)
{
	return work->keys.count < SCSI_KEYS_MAX ? work->keys.count : SCSI_KEYS_MAX;
}

static int refuse_strangers(struct work *work)
{
	const struct scsi_reservation *reservation = &work->state->reservation;
	u64 own = work->guard->key;

	for (unsigned int i = 0; i < keys_read(work); i++) {
		if (scsi_guard_key_is_ours(own, work->keys.key[i]))
			continue;
		say(work, "%s: key 0x%016llx is registered, but belongs to no node of this "
		    "cluster; see cmpr show, and if nobody else uses the disk, cmpr clear",
		    work->disk->name, (unsigned long long)work->keys.key[i]);
		return -EPERM;
	}
	if (reservation->type != SCSI_PR_NONE && reservation->type != type_of(work)) {
		say(work, "%s has a reservation %s, not made by this cluster; see cmpr show, "
		    "and if nobody else uses the disk, cmpr clear", work->disk->name,
		    scsi_pr_type_text(reservation->type));
		return -EPERM;
	}
	return 0;
}

/* Return: 0: at least one path has the key. */
static int register_paths(struct work *work, int (*enter)(const struct scsi_device *device,
							   u64 key))
{
	int err = -ENODEV;

	work->state->registered = 0;
	for (unsigned int i = 0; i < work->disk->path_count; i++) {
		const struct scsi_device device = device_of(work, i);

		if (!work->registered[i])
			err = enter(&device, work->guard->key);
		work->registered[i] |= !err;
		work->state->registered += work->registered[i];
	}
	if (work->state->registered)
		return 0;
	say(work, "%s: no path could be registered: %s", work->disk->name, strerror(-err));
	return err ? err : -EIO;
}

/* The first path that is registered and has answered so far; else the last one. */
static unsigned int registered_path(const struct work *work)
{
	unsigned int i = 0;

	while (i + 1 < work->disk->path_count && !work->registered[i])
		i++;
	return i;
}

/* One node has the same key on several paths. */
static bool is_first(const struct work *work, unsigned int index)
{
	for (unsigned int i = 0; i < index; i++)
		if (work->keys.key[i] == work->keys.key[index])
			return false;
	return true;
}

/* Linux's NVMe target removes no key when the holder of the reservation preempts. */
static void release_own(const struct work *work)
{
	const struct scsi_device device = device_of(work, registered_path(work));

	if (work->state->reservation.key == work->guard->key)
		scsi_pr_release(&device, work->guard->key, type_of(work));
}

/* Decided by the keys that are there, not by what commands return: a key that has gone
 * meanwhile is a conflict, too. */
static int preempt_others(struct work *work)
{
	u64 own = work->guard->key;
	int err = 0;

	for (unsigned int round = 0; round < ROUNDS_MAX; round++) {
		int found = look_at_keys(work);

		if (found || !work->state->others)
			return found;
		found = refuse_strangers(work);
		if (found)
			return found;
		if (round && work->disk->nvme)
			release_own(work);
		for (unsigned int i = 0; i < keys_read(work); i++) {
			unsigned int path = registered_path(work);
			const struct scsi_device device = device_of(work, path);

			if (work->keys.key[i] == own || !is_first(work, i))
				continue;
			err = scsi_pr_preempt(&device, own, work->keys.key[i], type_of(work));
			/* It does not answer: the next round takes another one. */
			if (err && err != -EBADE)
				work->registered[path] = false;
		}
	}
	say(work, "%s: the keys of other nodes cannot be removed: %s", work->disk->name,
	    err ? strerror(-err) : "they register again");
	return err ? err : -EBUSY;
}

/* With the keys of a moment ago. A reservation by this node's key down another path, or
 * of an earlier session, serves as well. */
static int reserve(struct work *work)
{
	const struct scsi_device device = device_of(work, registered_path(work));
	int err = 0;

	if (work->state->reservation.type == SCSI_PR_NONE)
		err = scsi_pr_reserve(&device, work->guard->key, type_of(work));
	if (!err)
		err = look_at_keys(work);
	else
		say(work, "%s: the reservation fails: %s", work->disk->name, strerror(-err));
	if (err)
		return err;
	if (work->state->reservation.type == type_of(work) && !work->state->others &&
	    work->state->reservation.key == work->guard->key)
		return 0;
	say(work, "%s: another node took the reservation meanwhile", work->disk->name);
	return -EOWNERDEAD;
}

int scsi_guard_able(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state)
{
	struct work *work = work_new(guard, disk, state);
	struct scsi_pr_abilities abilities = { .write_registrants = true };
	int err = work ? look_at_keys(work) : -ENOMEM;

	for (unsigned int i = 0; !err && i < disk->path_count; i++) {
		const struct scsi_device device = device_of(work, i);

		if (!scsi_pr_abilities(&device, &abilities))
			break;
	}
	if (!err && !abilities.write_registrants) {
		say(work, "%s does not support reservations for registrants only", disk->name);
		err = -EOPNOTSUPP;
	}
	free(work);
	return err;
}

int scsi_guard_take(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state)
{
	struct work *work = work_new(guard, disk, state);
	int err;

	if (!work)
		return -ENOMEM;
	err = look_at_keys(work);
	if (!err)
		err = refuse_strangers(work);
	if (!err)
		err = register_paths(work, scsi_pr_register_ignore);
	/* Again, when one that was suspended has reserved in between. */
	for (unsigned int round = 0; !err && round < ROUNDS_MAX; round++) {
		err = preempt_others(work);
		if (err)
			break;
		err = reserve(work);
		if (err != -EOWNERDEAD && err != -EBADE)
			break;
		err = round + 1 < ROUNDS_MAX ? 0 : err;
	}
	free(work);
	return err;
}

/* Asks each path for its registration; -ENOKEY: one has none. */
static int look(struct work *work)
{
	u64 own = work->guard->key;
	int err = look_at_keys(work), asked;

	if (err)
		return err;
	if (work->state->others ||
	    (work->state->reservation.type && work->state->reservation.key != own)) {
		say(work, "%s has been taken by another node: this one can no longer write "
		    "to it", work->disk->name);
		return -EOWNERDEAD;
	}
	for (unsigned int i = 0; i < work->disk->path_count; i++) {
		const struct scsi_device device = device_of(work, i);

		asked = scsi_pr_register(&device, own, own);
		work->registered[i] = !asked;
		work->state->registered += !asked;
		/* A path that is dead has nothing to mend. */
		if (asked == -EBADE)
			err = -ENOKEY;
	}
	if (work->state->reservation.type == SCSI_PR_NONE)
		err = -ENOKEY;
	if (err)
		say(work, "%s: %u of %u paths are registered, reservation: %s",
		    work->disk->name, work->state->registered, work->state->paths,
		    scsi_pr_type_text(work->state->reservation.type));
	return err;
}

int scsi_guard_look(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state)
{
	struct work *work = work_new(guard, disk, state);
	int err = work ? look(work) : -ENOMEM;

	free(work);
	return err;
}

/* Only a path that has no registration. */
static int enter_new(const struct scsi_device *device, u64 key)
{
	return scsi_pr_register(device, 0, key);
}

static void unregister(struct work *work)
{
	for (unsigned int i = 0; i < work->disk->path_count; i++) {
		const struct scsi_device device = device_of(work, i);

		scsi_pr_register(&device, work->guard->key, 0);
	}
}

int scsi_guard_mend(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state)
{
	struct work *work = work_new(guard, disk, state);
	int err;

	if (!work)
		return -ENOMEM;
	err = look(work);
	if (err == -ENOKEY) {
		err = register_paths(work, enter_new);
		/* This node may have been suspended since it looked. */
		if (!err)
			err = look_at_keys(work);
		if (!err)
			err = state->others ? -EOWNERDEAD : reserve(work);
		if (err == -EOWNERDEAD || err == -EBADE) {
			unregister(work);
			err = -EOWNERDEAD;
		}
	}
	free(work);
	return err;
}

int scsi_guard_drop(const struct scsi_guard *guard, const struct scsi_disk *disk,
		    struct scsi_guard_state *state)
{
	struct work *work = work_new(guard, disk, state);
	int err;

	if (!work)
		return -ENOMEM;
	err = look_at_keys(work);
	/* Sessions of the past have left keys that no path of today can remove singly. */
	for (unsigned int i = 0; !err && !state->others && work->keys.count &&
	     i < disk->path_count; i++) {
		const struct scsi_device device = device_of(work, i);

		if (!scsi_pr_clear(&device, guard->key))
			break;
	}
	if (!err && state->others)
		unregister(work);
	if (!err)
		err = look_at_keys(work);
	if (!err && work->keys.count != state->others) {
		say(work, "%s: a key of this node stays: its path does not answer. The next "
		    "node that takes the disk removes it", disk->name);
		err = -EIO;
	}
	free(work);
	return err;
}
