// SPDX-License-Identifier: GPL-2.0-or-later
/* A reservation counts only when the other nodes see it. n1 has the group pg, on sda and sdb. */
#include "lvmd_reserved.h"

#include <base/base_json.h>
#include <storage/scsi_sight.h>

/* The reservations of a gateway that shares none. */
#define OTHER_GATEWAY	3

static void package_has(const char *nodes)
{
	char text[200];
	const char *const packages[] = { text, NULL };
	u8 *data = malloc(CONF_BINARY_MAX);
	struct conf *conf;
	int size;

	snprintf(text, sizeof(text), "package_name db\n%svg pg\n", nodes);
	conf = demo_conf("QS_HOST 192.0.2.9\n", 0, packages);
	assert_non_null(conf);
	size = conf_encode(conf, data, CONF_BINARY_MAX);
	assert_int_equal(base_file_write(in_top("cmclconfig"), data, (size_t)size, 0600), 0);
	free(data);
	free(conf);
}

static int setup_three(void **state)
{
	setup(state);
	if (fake_nexus(scsi, "n3/sda") < 0) {
		fake_path_add(scsi, "n3/sda", 0);
		fake_path_add(scsi, "n3/sdb", 1);
	}
	path_of("n2/sdb")->lun = path_of("n3/sdb")->lun = 1;
	memset(witnessed, 0, sizeof(*witnessed));
	make("devices/sda/tocsin_gate", "waits");
	make("devices/sdb/tocsin_gate", "waits");
	package_has("node_name *\n");
	return 0;
}

/* Do the status, the storage monitor, the problems and the gate of sdb all say so? */
static bool all_say(const char *word)
{
	json_auto_t *check = NULL, *status = NULL;
	bool held = !strcmp(word, "held");

	assert_int_equal(ask_for("check", json_pack("{s:s}", "vg", "pg"), &check), 0);
	assert_int_equal(ask_for("status", NULL, &status), 0);
	assert_false(base_json_flag(check, "taken"));
	return reservation_is(word) && base_json_flag(check, "reserved") == held &&
	       base_json_flag(check, "unconfirmed") == !strcmp(word, "unconfirmed") &&
	       json_array_size(json_object_get(status, "unshared")) == !strcmp(word, "unshared") &&
	       gate_is("sdb", held ? "reserved" : "unreserved");
}

/* A question is counted before its answer, so this waits for the third about both disks. */
static void answers_wait(int node)
{
	unsigned int before = witnessed->disks[node - 1];

	until(witnessed->disks[node - 1] > before + 4);
}

static bool was_refuted(void)
{
	char *text = NULL;
	bool found = growing_log_read(in_top("daemon.log"), &text) >= 0 &&
		     strstr(text, "does not see");

	free(text);
	return found;
}

static void one_gateway_of_three_does_not_share(void **state)
{
	json_auto_t *exam = NULL;

	path_of("n3/sdb")->lun = OTHER_GATEWAY;
	group_up();
	until(all_say("unshared"));
	assert_string_equal(said, "n3 does not see the reservation of disk sdb");
	until(gate_is("sda", "reserved"));
	assert_null(not_up("n1"));
	assert_int_equal(scsi->lun[OTHER_GATEWAY].generation, 0);
	assert_int_equal(ask_for("examine", json_pack("{s:s,s:s}", "keyword", "vg", "name", "pg"),
				 &exam), 0);
	assert_int_equal(base_json_int(exam, "unshared"), 1);
	assert_int_equal(base_json_int(exam, "confirmed"), 1);
	assert_int_equal(json_array_size(json_object_get(exam, "warnings")), 1);
	assert_int_equal(json_array_size(json_object_get(exam, "fatal")), 0);
	path_of("n3/sdb")->lun = 1;
	until(all_say("held"));
	path_of("n2/sdb")->lun = OTHER_GATEWAY;
	until(all_say("unshared"));
}

static void only_the_nodes_of_the_package_matter(void **state)
{
	path_of("n3/sdb")->lun = OTHER_GATEWAY;
	package_has("node_name n1\nnode_name n2\n");
	group_up();
	until(all_say("held"));
	package_has("");
	until(all_say("unshared"));
	package_has("node_name n1\nnode_name n2\n");
	until(all_say("held"));
}

static void package_that_cannot_move_needs_one_witness(void **state)
{
	package_has("node_name n1\n");
	put_file(in_top("gone/n2"), "");
	put_file(in_top("gone/n3"), "");
	group_up();
	until(all_say("unconfirmed") && strstr(said, "n2 does not answer"));
	unlink(in_top("gone/n3"));
	until(all_say("held"));
}

static void nodes_join_later(void **state)
{
	path_of("n3/sdb")->lun = OTHER_GATEWAY;
	base_str_copy(cmcld->away, sizeof(cmcld->away), "n2 n3");
	group_up();
	until(all_say("unconfirmed") && strstr(said, "no other node has seen"));
	assert_int_equal(witnessed->disks[1] + witnessed->disks[2], 0);
	base_str_copy(cmcld->away, sizeof(cmcld->away), "n3");
	until(all_say("held"));
	base_str_copy(cmcld->away, sizeof(cmcld->away), "");
	until(all_say("unshared"));
}

static void failed_looks_refute_nothing(void **state)
{
	put_file(in_top("gone/n3"), "");
	group_up();
	until(all_say("unconfirmed") && strstr(said, "n3 has not") && strstr(said, "not answer"));
	path_of("n3/sdb")->gone = true;
	unlink(in_top("gone/n3"));
	until(all_say("unconfirmed") && strstr(said, "sdb yet: it cannot read"));
	path_of("n3/sdb")->gone = false;
	until(all_say("held"));
	put_file(in_top("gone/n2"), "");
	path_of("n3/sdb")->gone = true;
	answers_wait(3);
	assert_true(all_say("held"));
	assert_false(was_refuted());
}

static void restart_keeps_the_confirmation_and_halt_ends_it(void **state)
{
	group_up();
	until(all_say("held"));
	base_str_copy(cmcld->away, sizeof(cmcld->away), "n2 n3");
	daemon_kill();
	make("devices/sdb/tocsin_gate", "waits");
	daemon_start();
	until(gate_is("sdb", "reserved") && all_say("held"));
	assert_int_equal(deactivate_vg("pg", false), 0);
	daemon_kill();
	daemon_start();
	assert_int_equal(activate_vg("pg"), 0);
	assert_true(all_say("unconfirmed"));
}

static void reservation_forget(void)
{
	scsi->lun[1].type = 0;
}

static void array_that_forgets_is_not_unshared(void **state)
{
	witnessed->before = reservation_forget;
	group_up();
	answers_wait(2);
	witnessed->before = NULL;
	until(all_say("held"));
	assert_false(was_refuted());
}

/* No periodic look comes within the test's patience. */
static void activation_asks_at_once_and_only_once(void **state)
{
	options.look_ns = 2 * PATIENCE_NS;
	group_up();
	until(all_say("held"));
	memset(witnessed, 0, sizeof(*witnessed));
	assert_int_equal(activate_vg("pg"), 0);
	assert_true(all_say("held"));
	assert_int_equal(witnessed->disks[1], 0);
}

static void each_path_is_read(void **state)
{
	struct scsi_guard guard = { .transport = &transport, .dev = top, .key = key_of("n1") };
	const struct scsi_disk disk = {
		.path_count = 2, .path = { { .name = "n2/sdb" }, { .name = "n3/sdb" } } };
	struct scsi_sight sight = { .disk = &disk };

	group_up();
	daemon_kill();
	path_of("n3/sdb")->lun = OTHER_GATEWAY;
	scsi_sights_read(&guard, &sight, 1);
	assert_int_equal(sight.said, SCSI_SIGHT_SHOWN | SCSI_SIGHT_MISSING);
	path_of("n3/sdb")->gone = true;
	scsi_sights_read(&guard, &sight, 1);
	assert_int_equal(sight.said, SCSI_SIGHT_SHOWN);
	guard.key = key_of("n2");
	scsi_sights_read(&guard, &sight, 1);
	assert_int_equal(sight.said, SCSI_SIGHT_MISSING);
}

static void bad_questions_are_refused(void **state)
{
	json_auto_t *result = NULL;

	daemon_start();
	assert_int_equal(ask("witness", json_pack("{s:[s]}", "disks", "naa.a")), -EINVAL);
	assert_int_equal(ask("witness", json_pack("{s:s}", "key", "0x1")), -EINVAL);
	assert_int_equal(ask_for("witness", json_pack("{s:s,s:[i,s]}", "key", "0x1", "disks", 7,
						      "naa.z"), &result), 0);
	assert_string_equal(json_string_value(json_array_get(json_object_get(result, "disks"), 1)),
			    "absent");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(one_gateway_of_three_does_not_share, setup_three),
		cmocka_unit_test_setup(only_the_nodes_of_the_package_matter, setup_three),
		cmocka_unit_test_setup(package_that_cannot_move_needs_one_witness, setup_three),
		cmocka_unit_test_setup(nodes_join_later, setup_three),
		cmocka_unit_test_setup(failed_looks_refute_nothing, setup_three),
		cmocka_unit_test_setup(restart_keeps_the_confirmation_and_halt_ends_it,
				       setup_three),
		cmocka_unit_test_setup(array_that_forgets_is_not_unshared, setup_three),
		cmocka_unit_test_setup(activation_asks_at_once_and_only_once, setup_three),
		cmocka_unit_test_setup(bad_questions_are_refused, setup_three),
		/* Last, because it starts threads in the process that forks the daemons. */
		cmocka_unit_test_setup(each_path_is_read, setup_three),
	};

	return cmocka_run_group_tests(tests, world_make_with_peers, world_remove);
}
