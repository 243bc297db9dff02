// SPDX-License-Identifier: GPL-2.0-or-later
/* Claims, refusals, and what is left by nodes and daemons that died. */
#include "taped_world.h"

#include <pthread.h>
#include <sys/socket.h>

#define assert_said(text) do {							\
	if (!strstr(said, text))						\
		fail_msg("%s:%d: \"%s\" is not in: %s", __FILE__, __LINE__, text, said); \
} while (0)

static void other_node(const char *node)
{
	daemon_kill();
	unlink(in_top("cmtaped.claims"));
	node_set(node);
	daemon_start();
}

static void one_node_at_a_time(void **state)
{
	char link[100];

	daemon_start();
	assert_int_equal(claim("modern"), 0);
	assert_said("modern belongs to this node: ");
	assert_said("/n1/nst0");
	assert_null(not_claimed(MODERN));
	assert_true(readlink(in_top("tape/modern"), link, sizeof(link)) > 0);
	/* Again, by serial number. */
	assert_int_equal(claim("M1"), 0);
	assert_int_equal(claim_for("modern", "root"), -EBUSY);
	assert_said("by this node for package backup");
	other_node("n2");
	assert_int_equal(claim("modern"), -EBUSY);
	assert_said("held by n1 for package backup");
	other_node("n1");
	assert_int_equal(release("modern"), 0);
	assert_null(not_free(MODERN));
	assert_int_equal(readlink(in_top("tape/modern"), link, sizeof(link)), -1);
	assert_int_equal(release("modern"), -EALREADY);
	other_node("n2");
	assert_int_equal(claim("modern"), 0);
	assert_null(not_claimed(MODERN));
}

static void of_before_persistent_reservations(void **state)
{
	daemon_start();
	assert_int_equal(claim("old"), 0);
	assert_null(not_claimed(OLD));
	assert_int_equal(release("old"), 0);
	assert_null(not_free(OLD));
	/* Another host has it: no node of this cluster died with it. */
	world->reserver = 99;
	assert_int_equal(claim("old"), -EBADE);
	assert_said("a host outside this cluster");
	assert_string_equal(hold_of("O1")->id, "");
	assert_int_equal(world->resets, 0);
}

static void without_reservations(void **state)
{
	json_t *result;

	daemon_start();
	assert_int_equal(ask_for("claim", json_pack("{s:s,s:s}", "drive", "plain", "for", "root"),
				 &result), 0);
	assert_string_equal(json_string_value(json_object_get(result, "note")), "plain: the "
			    "device itself is not protected, because it does not support "
			    "reservations");
	assert_true(json_is_false(json_object_get(result, "protected")));
	assert_string_equal(json_string_value(json_object_get(result, "device")),
			    in_top("n1/nst2"));
	json_decref(result);
	assert_null(not_claimed(PLAIN));
}

static void freed_by_death(void **state)
{
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	assert_int_equal(claim("old"), 0);
	node_reset("M1");
	hold_of("O1")->dead = true;
	other_node("n2");
	assert_int_equal(claim("modern"), 0);
	assert_null(not_claimed(MODERN));
	assert_int_equal(claim("old"), 0);
	assert_null(not_claimed(OLD));
	assert_int_equal(world->resets, 1);
}

/* Nobody wants it: the node that died with it clears up when it is back. */
static void left_by_an_earlier_life(void **state)
{
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	node_reset("M1");
	assert_true(world->scsi.lun[MODERN].count);
	daemon_start();
	until(!not_free(MODERN));
}

static void strangers_stay(void **state)
{
	struct fake_lun *lun = &world->scsi.lun[MODERN];

	lun->count = 1;
	lun->registered[0].key = 0xabcdef;
	lun->registered[0].nexus = 99;
	daemon_start();
	assert_int_equal(claim("modern"), -EPERM);
	assert_said("a host outside this cluster");
	assert_int_equal(lun->count, 1);
	assert_string_equal(hold_of("M1")->id, "");
}

static void a_new_cmcld(void **state)
{
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	assert_int_equal(claim("plain"), 0);
	/* It begins without holds; so may this daemon, at the same time. */
	daemon_kill();
	memset(cmcld->hold, 0, sizeof(cmcld->hold));
	daemon_start();
	until(!not_claimed(MODERN) && !not_claimed(PLAIN));
	assert_string_equal(hold_of("M1")->what_for, "package backup");
	/* Another node was faster. */
	memcpy(hold_of("P1")->node, "n2", 3);
	until(claim_for("plain", "root") == -EBUSY && strstr(said, "held by n2"));
	assert_string_equal(hold_of("P1")->node, "n2");
}

/* The kernel's event when a command to the unit 2:0:0:@unit has met the unit attention. */
static void reset_tell(int fd, int unit)
{
	char event[200];
	int size = snprintf(event, sizeof(event), "change@/x%cDEVPATH=/class/scsi_device/2:0:0:%d/"
			    "device%cSDEV_UA=POWER_ON_RESET_OCCURRED", 0, unit, 0);

	assert_int_equal(send(fd, event, (size_t)size + 1, 0), size + 1);
}

/* A look at all drives has begun and ended: it has asked for a hold that was gone. */
static void looks_pass(void)
{
	for (int i = 0; i < 3; i++) {
		memset(hold_of("M1"), 0, sizeof(struct fake_hold));
		until(hold_of("M1")->id[0]);
	}
}

static void reset_is_left_to_the_program(void **state)
{
	struct fake_path *path = &world->scsi.path[fake_nexus(&world->scsi, "n1/sg0")];
	int events[2];

	assert_int_equal(socketpair(AF_UNIX, SOCK_DGRAM, 0, events), 0);
	options.events = events[0];
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	assert_int_equal(claim("old"), 0);
	world->scsi.lun[MODERN].count = 0;
	world->scsi.lun[MODERN].type = 0;
	world->reserver = -1;
	path->attentions = 1;
	/* Neither a look, a repeated claim, a restart nor an event of the other path takes it. */
	looks_pass();
	assert_int_equal(claim("modern"), 0);
	daemon_kill();
	daemon_start();
	reset_tell(events[1], 3);
	looks_pass();
	assert_int_equal(path->attentions, 1);
	path->attentions = 0;
	reset_tell(events[1], 0);
	reset_tell(events[1], 1);
	until(!not_claimed(MODERN) && !not_claimed(OLD));
	looks_pass();
	path->attentions = 1;
	looks_pass();
	assert_int_equal(path->attentions, 1);
	path->attentions = 0;
	close(events[0]);
	close(events[1]);
}

static void claims_of_the_release_before(void **state)
{
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	daemon_kill();
	put_file(in_top("cmtaped.claims"),
		 "{\"M1\":{\"name\":\"modern\",\"for\":\"package backup\"}}");
	daemon_start();
	assert_int_equal(claim_for("modern", "root"), -EBUSY);
	assert_int_equal(release("modern"), 0);
	assert_null(not_free(MODERN));
}

static void *claim_plain(void *arg)
{
	struct ipc_call call = { .op = "claim", .args = arg, .timeout_ns = PATIENCE_NS };
	json_t *reply = NULL;
	int err = ipc_call_path(in_top(TAPED_SOCKET), &call, &reply);

	json_decref(reply);
	return err ? call.args : NULL;
}

static void hanging_delays_nobody(void **state)
{
	json_t *args = json_pack("{s:s,s:s}", "drive", "plain", "for", "package backup");
	pthread_t thread;
	void *failed;

	daemon_start();
	until(!ask("status", NULL));
	world->hangs = true;
	assert_int_equal(pthread_create(&thread, NULL, claim_plain, args), 0);
	until(world->asked);
	assert_int_equal(claim("modern"), 0);
	assert_int_equal(release("modern"), 0);
	assert_int_equal(ask("status", NULL), 0);
	world->hangs = false;
	pthread_join(thread, &failed);
	assert_null(failed);
	json_decref(args);
}

static void refused(void **state)
{
	daemon_start();
	assert_int_equal(claim("drive9"), -ENOENT);
	assert_said("stquerycl");
	assert_int_equal(claim("away"), -ENODEV);
	assert_said("this node does not see away (serial number A1)");
	assert_string_equal(hold_of("A1")->id, "");
	assert_int_equal(claim_for("modern", ""), -EINVAL);
	assert_int_equal(ask("claim", json_pack("{s:i,s:s}", "drive", 1, "for", "x")), -EINVAL);
}

static void clearing_up(void **state)
{
	daemon_start();
	assert_int_equal(claim("modern"), 0);
	assert_int_equal(ask("release", json_pack("{s:s,s:s}", "drive", "modern", "for",
						  "package web")), -EPERM);
	assert_said("for package backup");
	assert_int_equal(ask("release", json_pack("{s:s,s:s,s:b}", "drive", "modern", "for",
						  "package web", "force", 1)), 0);
	assert_null(not_claimed(MODERN));
	/* No longer the cluster's, and still claimed. */
	configuration_make("TAPE_DRIVE plain\nSERIAL_NUMBER P1\n");
	assert_int_equal(ask("release", json_pack("{s:s,s:s,s:b}", "drive", "modern", "for",
						  "package backup", "force", 1)), 0);
	assert_null(not_free(MODERN));
	assert_int_equal(claim("modern"), -ENOENT);
}

static const json_t *drive_of(const json_t *status, const char *name)
{
	const json_t *drive;
	size_t i;

	json_array_foreach(json_object_get(status, "drives"), i, drive)
		if (!strcmp(json_string_value(json_object_get(drive, "name")), name))
			return drive;
	fail_msg("no %s", name);
	return NULL;
}

static void shown(void **state)
{
	const json_t *drive;
	json_t *status;

	daemon_start();
	assert_int_equal(claim("modern"), 0);
	daemon_kill();
	daemon_start();
	assert_int_equal(ask_for("status", NULL, &status), 0);
	drive = drive_of(status, "modern");
	assert_string_equal(json_string_value(json_object_get(drive, "holder")), "n1");
	assert_string_equal(json_string_value(json_object_get(drive, "for")), "package backup");
	assert_string_equal(json_string_value(json_object_get(drive, "reservation")), "held");
	assert_string_equal(json_string_value(json_object_get(drive, "product")), "ACME LTO-9");
	drive = drive_of(status, "away");
	assert_true(json_is_null(json_object_get(drive, "device")));
	assert_true(json_is_null(json_object_get(drive, "holder")));
	assert_string_equal(json_string_value(json_object_get(drive, "type")), "library");
	json_decref(status);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(one_node_at_a_time, setup),
		cmocka_unit_test_setup(of_before_persistent_reservations, setup),
		cmocka_unit_test_setup(without_reservations, setup),
		cmocka_unit_test_setup(freed_by_death, setup),
		cmocka_unit_test_setup(left_by_an_earlier_life, setup),
		cmocka_unit_test_setup(strangers_stay, setup),
		cmocka_unit_test_setup(a_new_cmcld, setup),
		cmocka_unit_test_setup(reset_is_left_to_the_program, setup),
		cmocka_unit_test_setup(claims_of_the_release_before, setup),
		cmocka_unit_test_setup(hanging_delays_nobody, setup),
		cmocka_unit_test_setup(refused, setup),
		cmocka_unit_test_setup(clearing_up, setup),
		cmocka_unit_test_setup(shown, setup),
	};

	return cmocka_run_group_tests(tests, world_make, world_remove);
}
