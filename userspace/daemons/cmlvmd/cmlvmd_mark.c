// SPDX-License-Identifier: GPL-2.0-or-later
/* The attributes of a DRBD resource. Every write of the mark is a compare-and-set. */
#include "cmlvmd_drbd.h"

#include <ipc/attribute.h>

static const char *socket_of(const struct lvmd_work *work, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/cmcld.sock", work->daemon->options.run);
	return path;
}

static int value_read(struct lvmd_work *work, const struct attribute *attribute,
		      char value[LVMD_MARK_MAX])
{
	char path[BASE_PATH_MAX], why[ATTRIBUTE_WHY_MAX];
	json_auto_t *table = attribute_read(socket_of(work, path), work->vg.name, NULL, 0, why);

	base_str_print(value, LVMD_MARK_MAX, "%s", attribute_value(table, attribute) ?: "");
	return table ? 0 : ipc_job_fail(work->job, -EAGAIN, "DRBD resource %s: %s",
					lvmd_drbd_name(work), why);
}

/* Whoever tries again reads the value anew. */
static int value_write(struct lvmd_work *work, struct attribute attribute)
{
	char path[BASE_PATH_MAX], why[ATTRIBUTE_WHY_MAX];
	int err;

	attribute.scope = work->vg.name;
	err = attribute_write(socket_of(work, path), &attribute, why);
	return err ? ipc_job_fail(work->job, err == -ENOSPC ? err : -EAGAIN, "DRBD resource %s: "
				  "its attribute %s is not written: %s", lvmd_drbd_name(work),
				  attribute.name, why) : 0;
}

static int swap(struct lvmd_work *work, const char *from, const char *to)
{
	return value_write(work, (struct attribute){
		.name = CONF_DRBD_MARK, .value = to, .expected = from });
}

int lvmd_mark_get(struct lvmd_work *work, char mark[LVMD_MARK_MAX])
{
	return value_read(work, &(struct attribute){ .name = CONF_DRBD_MARK }, mark);
}

bool lvmd_mark_is_own(const struct lvmd_work *work, const char *mark)
{
	return conf_drbd_mark_names(mark, work->node.name);
}

int lvmd_mark_set(struct lvmd_work *work, const char *mark)
{
	int err = swap(work, mark, work->node.name);

	if (!err && !lvmd_mark_is_own(work, mark))
		base_log(BASE_LOG_NOTICE, "DRBD resource %s: only this node has its data now",
			 lvmd_drbd_name(work));
	return err;
}

/*
 * The link may fail again at any moment, and a write may take effect late.  So the mark first
 * gets a word that it has never had, then the peer is looked at, and only that value is removed.
 * A handler that runs after the look has taken the word away, or sets a new mark.
 */
int lvmd_mark_clear(struct lvmd_work *work, const char *mark)
{
	char ending[LVMD_MARK_MAX];
	struct drbd_state state;
	int err;

	base_str_print(ending, sizeof(ending), "%s until-%016llx", work->node.name,
		       (unsigned long long)base_random_u64());
	err = swap(work, mark, ending) ?: lvmd_drbd_read(work, &state);
	if (err || !drbd_peer_is_current(&state))
		return err ?: lvmd_mark_set(work, ending);
	err = swap(work, ending, "");
	if (!err)
		base_log(BASE_LOG_NOTICE, "DRBD resource %s: its peer has all data again",
			 lvmd_drbd_name(work));
	return err;
}

int lvmd_mark_disk(struct lvmd_work *work, enum drbd_disk disk)
{
	const struct attribute attribute = {
		.node = work->node.name, .name = CONF_DRBD_DISK, .value = drbd_disk_name(disk),
		.transient = true,
	};
	char known[LVMD_MARK_MAX];
	int err = value_read(work, &attribute, known);

	return err || !strcmp(known, attribute.value) ? err : value_write(work, attribute);
}
