// SPDX-License-Identifier: GPL-2.0-or-later
/* The state of a DRBD resource, and commands that change it. */
#include "drbd.h"

#include <stdlib.h>

#define WORD_MAX	64

static const char *const disk_names[] = {
	[DRBD_DOWN] = "Down", [DRBD_DISKLESS] = "Diskless", [DRBD_INCONSISTENT] = "Inconsistent",
	[DRBD_OUTDATED] = "Outdated", [DRBD_CONSISTENT] = "Consistent",
	[DRBD_UP_TO_DATE] = "UpToDate",
};

const char *drbd_disk_name(enum drbd_disk disk)
{
	return disk_names[disk];
}

/* The value of " key:value" in a line; "" if there is none. @key: with its blank and colon */
static const char *field(const char *line, const char *key, char out[WORD_MAX])
{
	const char *at = strstr(line, key);

	at = at ? at + strlen(key) : "";
	base_str_print(out, WORD_MAX, "%.*s", (int)strcspn(at, " "), at);
	return out;
}

static bool field_is(const char *line, const char *key, const char *value)
{
	char word[WORD_MAX];

	return !strcmp(field(line, key, word), value);
}

static void disk_take(const char *line, const char *key, enum drbd_disk *worst)
{
	enum drbd_disk disk = DRBD_UP_TO_DATE;

	while (disk > DRBD_DISKLESS && !field_is(line, key, disk_names[disk]))
		disk--;
	if (*worst == DRBD_DOWN || disk < *worst)
		*worst = disk;
}

static bool is_about(const char *line, const char *object)
{
	return !strncmp(line, object, strlen(object));
}

/* The bit of the peer that a line is about; 0: none, or DRBD 8.4. */
static u64 peer_of(const char *line)
{
	char word[WORD_MAX];
	u64 id;

	return base_str_u64(field(line, " peer-node-id:", word), 0, 63, &id) ? 0 : 1ULL << id;
}

/* The peers that are clients in all volumes. */
static u64 clients_find(const char *text)
{
	u64 clients = 0, others = 0;
	char line[512];

	while ((text = strstr(text, "exists peer-device "))) {
		base_str_print(line, sizeof(line), "%.*s", (int)strcspn(text, "\n"), text);
		*(field_is(line, " peer-client:", "yes") ? &clients : &others) |= peer_of(line);
		text++;
	}
	return clients & ~others;
}

int drbd_state_parse(char *text, const char *resource, struct drbd_state *state)
{
	bool whole = false, connected = false;
	u64 clients = clients_find(text);
	char *line, word[WORD_MAX];

	*state = (struct drbd_state){ .alone = true };
	while ((line = strsep(&text, "\n"))) {
		whole |= is_about(line, "exists -");
		if (!field_is(line, " name:", resource) || peer_of(line) & clients)
			continue;
		if (is_about(line, "exists resource ")) {
			state->primary = field_is(line, " role:", "Primary");
			state->frozen = strstr(field(line, " suspended:", word), "fencing");
		} else if (is_about(line, "exists connection ")) {
			state->alone = field_is(line, " connection:", "StandAlone");
			state->peer_primary = field_is(line, " role:", "Primary");
			connected = field_is(line, " connection:", "Connected");
		} else if (is_about(line, "exists device ")) {
			disk_take(line, " disk:", &state->disk);
			field(line, " minor:", word);
			state->minor = (unsigned int)strtoul(word, NULL, 10);
		} else if (is_about(line, "exists peer-device ")) {
			disk_take(line, " peer-disk:", &state->peer_disk);
		}
	}
	if (!connected)
		state->peer_disk = DRBD_DOWN;
	return whole ? 0 : -EPROTO;
}

int drbd_state_read(struct lvm *lvm, const char *resource, struct drbd_state *state)
{
	const char *const argv[] = { "drbdsetup", "events2", "--now", resource, NULL };
	char *text = NULL;
	int err = lvm_exec(lvm, resource, argv, &text);

	*state = (struct drbd_state){ .alone = true };
	if (!err)
		err = drbd_state_parse(text, resource, state);
	if (err == -EPROTO)
		base_str_print(lvm->said, sizeof(lvm->said), "drbdsetup events2 printed no state");
	free(text);
	return err;
}

int drbd_adm(struct lvm *lvm, const char *command, const char *option, const char *resource)
{
	const char *const argv[] = { "drbdadm", command, option ?: resource,
				     option ? resource : NULL, NULL };

	return lvm_exec(lvm, resource, argv, NULL);
}
