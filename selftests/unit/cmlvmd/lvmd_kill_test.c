// SPDX-License-Identifier: GPL-2.0-or-later
/* cmlvmd is killed after each change: of a disk, of LVM, of device-mapper, of holds. */
#include "../ipc/worker_kill.h"
#include "lvmd_state.h"

static void kill_setup(void)
{
	setup(NULL);
}

static void kill_look(u64 look_ns)
{
	options.look_ns = look_ns;
}

static void make_aware(void)
{
	put_file(in_top("vg/pg/tags"), "tocsin=0000000000001234\n");
	put_file(in_top("vg/pg/systemid"), LVMD_NOBODY "\n");
	put_file(in_top("vg/pg/auto"), "\n");
	assert_null(not_down());
}

static void make_active(void)
{
	make_aware();
	assert_int_equal(activate_vg("pg"), 0);
}

/* n1 has died with the group; the daemon is that of n2. */
static void make_orphan(void)
{
	make_active();
	daemon_kill();
	remove_all(in_top("dm/pg"));
	hold_of(get_line(in_top("vg/pg/uuid")))->dead = true;
	node_set("n2");
	daemon_start();
}

/* This node was reset with the group; its sessions are new, its keys are of the old ones. */
static void make_reset(void)
{
	make_active();
	daemon_kill();
	remove_all(in_top("dm/pg"));
	hold_of(get_line(in_top("vg/pg/uuid")))->dead = true;
	for (int i = 0; i < 2; i++)
		scsi->lun[i].registered[0].nexus = scsi->lun[i].holder = 99;
	writers_tell();
	daemon_start();
}

static int up(void)
{
	return activate_vg("pg");
}

static int down(void)
{
	return deactivate_vg("pg", true);
}

static int aware(void)
{
	return aware_vg("pg", true);
}

static int ordinary(void)
{
	return aware_vg("pg", false);
}

static const char *is_up(void)
{
	return not_up(cmcld->node);
}

/* As it was before, which is whole, too. */
static const char *is_orphan(void)
{
	return not_up("n1") && strcmp(not_up("n1"), "no hold") ? "touched" : NULL;
}

static const struct operation table[] = {
	{ "activate", 0, make_aware, up, is_up, not_down, 8 },
	{ "activate after a death", 0, make_orphan, up, is_up, is_orphan, 8 },
	{ "activate after a reset", 0, make_reset, up, is_up, not_down, 5 },
	{ "deactivate", 0, make_active, down, not_down, is_up, 5 },
	{ "make cluster-aware", 0, nothing, aware, not_down, not_ordinary, 5 },
	{ "make ordinary", 0, make_aware, ordinary, not_ordinary, not_down, 5 },
};

int main(void)
{
	const struct CMUnitTest tests[] = {
		KILL_TEST(table[0]), KILL_TEST(table[1]), KILL_TEST(table[2]),
		KILL_TEST(table[3]), KILL_TEST(table[4]), KILL_TEST(table[5]),
	};

	return cmocka_run_group_tests_name("cmlvmd killed", tests, world_make, world_remove);
}
