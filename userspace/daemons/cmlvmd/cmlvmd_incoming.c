// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_incoming.h"

#include <unistd.h>

static const char *path_of(const struct lvmd_work *work, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/incoming.%s", work->daemon->options.run,
		       work->vg.uuid);
	return path;
}

bool lvmd_is_incoming(const struct lvmd_work *work)
{
	char path[BASE_PATH_MAX];

	return !access(path_of(work, path), F_OK);
}

int lvmd_incoming_mark(struct lvmd_work *work)
{
	char path[BASE_PATH_MAX];
	int err = base_file_write(path_of(work, path), "", 0, 0600);

	return err ? ipc_job_fail(work->job, err, "%s: %s", path, strerror(-err)) : 0;
}

void lvmd_incoming_unmark(const struct lvmd_work *work)
{
	char path[BASE_PATH_MAX];

	unlink(path_of(work, path));
}

int lvmd_incoming_discard(struct lvmd_work *work)
{
	return lvmd_is_incoming(work) ? lvmd_down_devices(work) : 0;
}
