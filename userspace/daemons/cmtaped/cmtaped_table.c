// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmtaped_table.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define WAITING_MAX	4	/* for one device; the others find out at once */

/* An entry stays: there are as many as devices. */
struct slot {
	struct slot *next;
	struct taped_entry entry;
	unsigned int waiting;
	bool taken;
};

/* @lock guards all of it; @free: a device has become free */
struct taped_table {
	pthread_mutex_t lock;
	pthread_cond_t free;
	struct slot *first;
	char path[BASE_PATH_MAX];
	char links[BASE_PATH_MAX];
};

static struct slot *find(struct taped_table *table, const char *serial)
{
	struct slot *slot;

	for (slot = table->first; slot; slot = slot->next)
		if (!strcmp(slot->entry.serial, serial))
			return slot;
	return NULL;
}

static struct slot *find_or_add(struct taped_table *table, const char *name, const char *serial)
{
	struct slot *slot = find(table, serial);

	if (!slot) {
		slot = calloc(1, sizeof(*slot));
		if (!slot)
			return NULL;
		base_str_print(slot->entry.serial, sizeof(slot->entry.serial), "%s", serial);
		slot->next = table->first;
		table->first = slot;
	}
	base_str_print(slot->entry.name, sizeof(slot->entry.name), "%s", name);
	return slot;
}

/* ---- the file of claims ---- */

static void read_claims(struct taped_table *table)
{
	json_t *claims = json_load_file(table->path, 0, NULL), *claim;
	const char *serial;

	json_object_foreach(claims, serial, claim) {
		const char *name = json_string_value(json_object_get(claim, "name"));
		const char *what_for = json_string_value(json_object_get(claim, "for"));
		json_int_t guarded = json_integer_value(json_object_get(claim, "guarded"));
		struct slot *slot = name && what_for ? find_or_add(table, name, serial) : NULL;

		if (!slot)
			continue;
		base_str_print(slot->entry.what_for, TAPED_FOR_MAX, "%s", what_for);
		/* STORED: the claims of 0.2 lack it. */
		if (guarded > 0 && guarded <= TAPED_GUARD_FAULT)
			slot->entry.guarded = (enum taped_guarded)guarded;
		else
			base_str_print(slot->entry.note, TAPED_TEXT_MAX, "not known: an earlier "
				       "release of cmtaped made the claim");
	}
	json_decref(claims);
}

static int write_claims(struct taped_table *table)
{
	json_t *claims = json_object();
	char *text;
	int err;

	for (const struct slot *slot = table->first; slot; slot = slot->next)
		if (slot->entry.what_for[0])
			utf8_object_set_new(claims, slot->entry.serial,
					    utf8_pack("{s:s,s:s,s:i}", "name", slot->entry.name,
						      "for", slot->entry.what_for, "guarded",
						      (int)slot->entry.guarded));
	text = json_dumps(claims, JSON_COMPACT);
	err = text ? base_file_write(table->path, text, strlen(text), 0600) : -ENOMEM;
	free(text);
	json_decref(claims);
	return err;
}

struct taped_table *taped_table_new(const char *run)
{
	struct taped_table *table = calloc(1, sizeof(*table));

	if (!table)
		return NULL;
	pthread_mutex_init(&table->lock, NULL);
	pthread_cond_init(&table->free, NULL);
	base_str_print(table->path, sizeof(table->path), "%s/cmtaped.claims", run);
	base_str_print(table->links, sizeof(table->links), "%s/tape", run);
	read_claims(table);
	return table;
}

/* ---- turns ---- */

int taped_turn(struct taped_table *table, const struct conf_tape *tape, bool wait)
{
	struct slot *slot;
	int err = 0;

	pthread_mutex_lock(&table->lock);
	slot = find_or_add(table, tape->name, tape->serial);
	if (!slot || (slot->taken && (!wait || slot->waiting >= WAITING_MAX))) {
		err = -EBUSY;
	} else {
		slot->waiting++;
		while (slot->taken)
			pthread_cond_wait(&table->free, &table->lock);
		slot->waiting--;
		slot->taken = true;
	}
	pthread_mutex_unlock(&table->lock);
	return err;
}

void taped_turn_end(struct taped_table *table, const char *serial)
{
	pthread_mutex_lock(&table->lock);
	find(table, serial)->taken = false;
	pthread_cond_broadcast(&table->free);
	pthread_mutex_unlock(&table->lock);
}

/* ---- entries ---- */

bool taped_table_get(struct taped_table *table, const char *name, struct taped_entry *out)
{
	const struct slot *slot;

	pthread_mutex_lock(&table->lock);
	for (slot = table->first; slot; slot = slot->next)
		if (!strcmp(slot->entry.serial, name) || !strcmp(slot->entry.name, name))
			break;
	if (slot)
		*out = slot->entry;
	else
		*out = (struct taped_entry){ 0 };
	pthread_mutex_unlock(&table->lock);
	return slot != NULL;
}

unsigned int taped_table_all(struct taped_table *table, struct taped_entry out[],
			     unsigned int max)
{
	unsigned int count = 0;

	pthread_mutex_lock(&table->lock);
	for (const struct slot *slot = table->first; slot && count < max; slot = slot->next)
		out[count++] = slot->entry;
	pthread_mutex_unlock(&table->lock);
	return count;
}

int taped_table_link(struct taped_table *table, const char *name, const char *device)
{
	char path[BASE_PATH_MAX], new[BASE_PATH_MAX];

	if (mkdir(table->links, 0755) && errno != EEXIST)
		return -errno;
	base_str_print(path, sizeof(path), "%s/%s", table->links, name);
	base_str_print(new, sizeof(new), "%s/.%s", table->links, name);
	unlink(new);
	return symlink(device, new) || rename(new, path) ? -errno : 0;
}

static void unlink_device(const struct taped_table *table, const struct taped_entry *entry)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/%s", table->links, entry->name);
	unlink(path);
}

int taped_table_claim(struct taped_table *table, const char *serial, const char *what_for)
{
	struct taped_entry *entry;
	int err = 0;

	pthread_mutex_lock(&table->lock);
	entry = &find(table, serial)->entry;
	if (strcmp(entry->what_for, what_for)) {
		base_str_print(entry->what_for, TAPED_FOR_MAX, "%s", what_for);
		err = write_claims(table);
	}
	if (!what_for[0])
		unlink_device(table, entry);
	pthread_mutex_unlock(&table->lock);
	return err;
}

bool taped_table_guard(struct taped_table *table, const char *serial,
		       enum taped_guarded guarded, const char *note)
{
	struct taped_entry *entry;
	bool changed;

	pthread_mutex_lock(&table->lock);
	entry = &find(table, serial)->entry;
	changed = entry->guarded != guarded || strcmp(entry->note, note);
	entry->guarded = guarded;
	base_str_print(entry->note, TAPED_TEXT_MAX, "%s", note);
	if (changed && entry->what_for[0])
		write_claims(table);
	pthread_mutex_unlock(&table->lock);
	return changed;
}

bool taped_table_reset(struct taped_table *table, const char *serial, bool reset)
{
	struct slot *slot;
	bool claimed;

	pthread_mutex_lock(&table->lock);
	slot = find(table, serial);
	claimed = slot && slot->entry.what_for[0];
	if (slot)
		slot->entry.reset = reset && claimed;
	pthread_mutex_unlock(&table->lock);
	return claimed;
}

void taped_table_tidied(struct taped_table *table, const char *serial)
{
	pthread_mutex_lock(&table->lock);
	find(table, serial)->entry.tidied = true;
	pthread_mutex_unlock(&table->lock);
}
