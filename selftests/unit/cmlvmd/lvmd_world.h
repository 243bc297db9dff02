/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmlvmd in the world of worker_world.h, with made commands of LVM (fake/). */
#ifndef LVMD_WORLD_H
#define LVMD_WORLD_H

#include "../ipc/worker_world.h"
#include "cmlvmd.h"

#include <fcntl.h>
#include <pthread.h>

#define DISKS		3	/* sda and sdb: pg; sdc: slow */

static struct fake_scsi *scsi;
static struct lvmd_options options;

static int daemon_main(void)
{
	return lvmd_run(&options) ? 1 : 0;
}

/*
 * The disks that this node may write to, for the made LVM.  Any thread of the daemon calls this,
 * also while LVM reads the file for another group, so the file is replaced as a whole.
 */
WORLD void writers_tell(void)
{
	static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
	char text[100] = "", path[60];

	pthread_mutex_lock(&lock);
	for (int i = 0; i < DISKS; i++) {
		snprintf(path, sizeof(path), "%s/sd%c", cmcld->node, 'a' + i);
		if (fake_writes(scsi, path))
			snprintf(text + strlen(text), sizeof(text) - strlen(text), " sd%c",
				 'a' + i);
	}
	put_file(in_top("writers.new"), strlen(text) ? text : " \n");
	rename(in_top("writers.new"), in_top("writers"));
	pthread_mutex_unlock(&lock);
}

WORLD void on_scsi(struct fake_scsi *fake, int after)
{
	if (!after)
		return;
	writers_tell();
	count_down();
}

WORLD void copy_fake(const char *name, const char *to)
{
	const char *slash = strrchr(__FILE__, '/');
	char path[300];
	char *text;
	ssize_t size;

	snprintf(path, sizeof(path), "%.*s/fake/%s", (int)(slash - __FILE__), __FILE__, name);
	size = base_file_read(path, 65536, &text);
	if (size < 0)
		fail_msg("%s: %s", path, strerror((int)-size));
	assert_int_equal(base_file_write(in_top("%s/%s", to, name), text, (size_t)size, 0755), 0);
	free(text);
}

/* A group with its disks "sda sdb" and its volumes, as LVM makes it. */
WORLD void group_make(const char *name, char letter, const char *disks, const char *lvs)
{
	char plain[33], pvs[300] = "";

	memset(plain, letter, 32);
	plain[32] = '\0';
	mkdir(in_top("vg/%s", name), 0755);
	put_file(in_top("vg/%s/plain", name), plain);
	snprintf(pvs, sizeof(pvs), "%.6s-%.4s-%.4s-%.4s-%.4s-%.4s-%.6s\n", plain, plain, plain,
		 plain, plain, plain, plain);
	put_file(in_top("vg/%s/uuid", name), pvs);
	put_file(in_top("vg/%s/auto", name), "enabled\n");
	put_file(in_top("vg/%s/lvs", name), lvs);
	pvs[0] = '\0';
	for (; *disks; disks += 3 + (disks[3] == ' '))
		snprintf(pvs + strlen(pvs), sizeof(pvs) - strlen(pvs), "/dev/%.3s 8 %d %.3s\n",
			 disks, (disks[2] - 'a') * 16, disks);
	put_file(in_top("vg/%s/pvs", name), pvs);
}

#include "lvmd_world_run.h"
#include "lvmd_ask.h"

#endif
