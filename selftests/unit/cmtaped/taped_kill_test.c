// SPDX-License-Identifier: GPL-2.0-or-later
/* cmtaped is killed after each change: of a device, of holds. */
#include "../ipc/worker_kill.h"
#include "taped_world.h"

static const char *const names[] = { "modern", "old", "plain" };

static void kill_setup(void)
{
	setup(NULL);
}

static void kill_look(u64 look_ns)
{
	options.look_ns = look_ns;
}

static int run_claim(void)
{
	return claim(names[operation->device]);
}

static int run_release(void)
{
	return ask("release", json_pack("{s:s,s:b}", "drive", names[operation->device], "force",
					1));
}

static void make_claimed(void)
{
	assert_int_equal(run_claim(), 0);
}

/* n1 has died with the drive; the daemon is that of n2. */
static void make_orphan(void)
{
	static const char *const ids[] = { "M1", "O1", "P1" };

	make_claimed();
	node_reset(ids[operation->device]);
	node_set("n2");
	daemon_start();
}

static const char *is_claimed(void)
{
	return not_claimed(operation->device);
}

static const char *is_free(void)
{
	return not_free(operation->device);
}

/* Nobody has it but the dead node. */
static const char *is_untouched(void)
{
	return cmcld->hold[0].dead ? NULL : "touched";
}

static const struct operation table[] = {
	{ "claim", MODERN, nothing, run_claim, is_claimed, is_free, 4 },
	{ "claim, RESERVE(6)", OLD, nothing, run_claim, is_claimed, is_free, 2 },
	{ "claim, no reservations", PLAIN, nothing, run_claim, is_claimed, is_free, 1 },
	{ "claim after a death", MODERN, make_orphan, run_claim, is_claimed, is_untouched, 4 },
	{ "claim after a death, RESERVE(6)", OLD, make_orphan, run_claim, is_claimed, is_untouched,
	  3 },
	{ "release", MODERN, make_claimed, run_release, is_free, is_claimed, 2 },
	{ "release, RESERVE(6)", OLD, make_claimed, run_release, is_free, is_claimed, 2 },
};

int main(void)
{
	const struct CMUnitTest tests[] = {
		KILL_TEST(table[0]), KILL_TEST(table[1]), KILL_TEST(table[2]),
		KILL_TEST(table[3]), KILL_TEST(table[4]), KILL_TEST(table[5]),
		KILL_TEST(table[6]),
	};

	return cmocka_run_group_tests_name("cmtaped killed", tests, world_make, world_remove);
}
