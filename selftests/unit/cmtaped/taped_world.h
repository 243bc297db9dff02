/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmtaped in the world of worker_world.h, whose nodes see
 *
 *	modern	persistent reservations, two paths
 *	old	RESERVE(6)
 *	plain	neither
 */
#ifndef TAPED_WORLD_H
#define TAPED_WORLD_H

#include "../ipc/worker_world.h"
#include "../storage/scsi_sysfs_tape.h"
#include "cmtaped.h"

enum { MODERN, OLD, PLAIN };

/**
 * struct world - what all processes share
 * @reserver: path that has reserved the old drive, or -1; @resets: of it
 * @hangs: the plain drive does not answer; @asked: somebody waits for it
 */
static struct world {
	struct fake_scsi scsi;
	int reserver;
	int resets;
	bool hangs;
	bool asked;
} *world;

static struct taped_options options;

static int daemon_main(void)
{
	return taped_run(&options) ? 1 : 0;
}

/* ---- devices ---- */

WORLD void on_scsi(struct fake_scsi *scsi, int after)
{
	if (after)
		count_down();
}

/* RESERVE(6) and RELEASE(6) of the old drive. */
WORLD void send_old(int nexus, struct scsi_command *command)
{
	bool reserve = command->cdb[0] == 0x16;

	if (world->reserver >= 0 && world->reserver != nexus) {
		command->status = reserve ? FAKE_CONFLICT : FAKE_GOOD;
		return;
	}
	if (reserve == (world->reserver == nexus))
		return;
	world->reserver = reserve ? nexus : -1;
	count_down();
}

WORLD int send_any(void *arg, const char *file, struct scsi_command *command)
{
	int nexus = fake_nexus(&world->scsi, file);
	int lun = world->scsi.path[nexus].lun;

	while (lun == PLAIN && world->hangs) {
		world->asked = true;
		poll(NULL, 0, 2);
	}
	if (command->cdb[0] != 0x16 && command->cdb[0] != 0x17)
		return fake_send(&world->scsi, file, command);
	if (lun == OLD)
		send_old(nexus, command);
	else
		command->status = fake_sense(command, 5, 0x20);
	return 0;
}

WORLD int reset_any(void *arg, const char *file)
{
	assert_int_equal(world->scsi.path[fake_nexus(&world->scsi, file)].lun, OLD);
	world->reserver = -1;
	world->resets++;
	count_down();
	return 0;
}

static const struct scsi_transport transport = { .send = send_any, .reset = reset_any };

/* sg0 and sg3 lead to the modern drive, sg1 to the old one, sg2 to the plain one. */
WORLD void devices_make(void)
{
	static const int luns[] = { MODERN, OLD, PLAIN, MODERN };
	static const char *const serials[] = { "M1", "O1", "P1", "M1" };

	for (int i = 0; i < 4; i++) {
		char address[24], name[40];

		snprintf(address, sizeof(address), "2:0:0:%d", i);
		unit(address, "1\n", serials[i]);
		snprintf(name, sizeof(name), "scsi_tape/nst%d", i);
		driver(address, name);
		snprintf(name, sizeof(name), "scsi_generic/sg%d", i);
		driver(address, name);
		snprintf(name, sizeof(name), "n1/sg%d", i);
		fake_path_add(&world->scsi, name, luns[i]);
		name[1] = '2';
		fake_path_add(&world->scsi, name, luns[i]);
	}
}

#include "taped_world_run.h"
#include "taped_ask.h"

#endif
