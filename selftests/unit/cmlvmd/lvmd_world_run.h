/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Making the world of lvmd_world.h, and letting it run. */
#ifndef LVMD_WORLD_RUN_H
#define LVMD_WORLD_RUN_H

/* more: further lines of the cluster file */
WORLD void configuration_make(const char *more)
{
	configuration_put(more, "");
}

static char node_lvm[200], node_state[200];
static struct scsi_transport transport = { .send = fake_send };

/* Which of the two this is, and its cmcld. */
WORLD void node_set(const char *node)
{
	node_enter(node);
	snprintf(node_lvm, sizeof(node_lvm), "%s", in_top("lvm-%s", node));
	snprintf(node_state, sizeof(node_state), "%s", in_top("state-%s", node));
	options.state = node_state;
	options.node = cmcld->node;
	options.dev = node_dev;
	options.lvm_etc = node_lvm;
	mkdir(node_lvm, 0755);
	setenv("LVM_SYSTEM_DIR", node_lvm, 1);
	writers_tell();
}

/* Disks sda to sdc, each with a path from n1 and one from n2. */
WORLD void disks_make(void)
{
	for (int i = 0; i < DISKS; i++) {
		char letter = (char)('a' + i), text[60], number[16];

		snprintf(text, sizeof(text), "n1/sd%c", letter);
		fake_path_add(scsi, text, i);
		text[1] = '2';
		fake_path_add(scsi, text, i);
		snprintf(number, sizeof(number), "8:%d", i * 16);
		device(text + 3, number);
		snprintf(text, sizeof(text), "devices/sd%c/device/scsi_level", letter);
		make(text, "7");
		snprintf(text, sizeof(text), "devices/sd%c/device/wwid", letter);
		make(text, in_top("naa.%c", letter) + strlen(top) + 1);
	}
}

WORLD int world_make(void **state)
{
	char path[1000];

	world_begin(LVMD_SOCKET);
	mkdir(in_top("bin"), 0755);
	copy_fake("lvm", "bin");
	copy_fake("dmsetup", "bin");
	copy_fake("effect", ".");
	snprintf(path, sizeof(path), "%s/bin:%s", top, getenv("PATH"));
	setenv("PATH", path, 1);
	setenv("FAKE", top, 1);
	scsi = shared(sizeof(*scsi));
	scsi->effect = on_scsi;
	transport.arg = scsi;
	disks_make();
	configuration_make("QS_HOST 192.0.2.9\n");
	return 0;
}

/* Two ordinary groups, n1, and no daemon. */
WORLD int setup(void **state)
{
	static const char *const fresh[] = { "vg", "dm", "gone", "hang", "countdown", "filtered",
					     "lvm-n1", "lvm-n2", "1", "daemon.log", "state-n1",
					     "state-n2", "state-n3", "log", "old", "reservations" };

	daemon_kill();
	for (unsigned int i = 0; i < sizeof(fresh) / sizeof(*fresh); i++)
		remove_all(in_top("%s", fresh[i]));
	for (unsigned int i = 0; i < 4; i++)
		mkdir(in_top("%s", fresh[i]), 0755);
	memset(cmcld->hold, 0, sizeof(cmcld->hold));
	memset(scsi->lun, 0, sizeof(scsi->lun));
	for (unsigned int i = 0; i < scsi->path_count; i++) {
		scsi->path[i].gone = false;
		scsi->path[i].illegal = 0;
	}
	cmcld->away[0] = '\0';
	options = (struct lvmd_options){
		.etc = top, .run = top, .sys = sys, .proc = top, .transport = &transport,
		.command_ns = PATIENCE_NS, .activate_ns = PATIENCE_NS, .pause_ns = 1000,
		.look_ns = 20 * BASE_NS_PER_MS,
	};
	node_set("n1");
	group_make("pg", 'P', "sda sdb", "data linear\nwal linear\n");
	group_make("slow", 'S', "sdc", "big linear\n");
	return 0;
}

#endif
