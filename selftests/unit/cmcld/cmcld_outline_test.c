// SPDX-License-Identifier: GPL-2.0-or-later
/* What a run keeps of its definition, and which changes would give a part of it away. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <conf/conf_claim.h>

#include <conf/base/conf_tag.h>
#include "cmcld_demo_conf.h"
#include "cmcld_json_run.h"
#include "cmcld_json_storage.h"

#define FS(name, directory) "fs_name " name "\nfs_directory " directory "\nfs_type ext4\n"
#define AGENT(name)	"service_name " name "\nocf_agent ocf:heartbeat:Dummy\n"
#define COMMAND(name)	"service_name " name "\nservice_cmd /bin/true\n"
#define ADDRESS		"ip_subnet 192.0.2.0\nip_address 192.0.2.80\n"

static struct conf_claims claims;
static u8 room[2][CONF_OUTLINE_MAX];

static struct conf *two_packages(const char *a, const char *b)
{
	char text[2][1024];
	struct conf *conf;

	snprintf(text[0], sizeof(text[0]), "package_name a\nnode_name n1\n%s", a);
	snprintf(text[1], sizeof(text[1]), "package_name b\nnode_name n2\n%s", b);
	conf = demo_conf("", 0, (const char *const[]){ text[0], text[1], NULL });
	assert_non_null(conf);
	return conf;
}

/* a was started with @run and is configured without it now. Return: the keyword that moves. */
static const char *moved(const char *run, const char *next_a, const char *next_b)
{
	struct conf *first = two_packages(run, ""), *old = two_packages("", "");
	struct conf *next = two_packages(next_a, next_b);
	struct conf_outline outline = conf_outline_make(first, first->package, "n1", room[0]);
	struct conf_move move;
	bool moves = conf_claims_begin(&claims, old, next, "n1") &&
		     conf_claims_moved(&claims, outline, &move);

	if (moves) {
		assert_string_equal(move.to->name, "b");
		assert_true(conf_claims_moved(&claims, outline, NULL));
	}
	free(first);
	free(old);
	free(next);
	return moves ? move.keyword : "nothing";
}

static void each_kind_of_claim_is_seen_to_move(void **state)
{
	static const char *const cases[][3] = {
		{ "service_name", COMMAND("x"), COMMAND("x") "service_restart 2\n" },
		{ "ip_address", ADDRESS, ADDRESS },
		{ "service_unit", "service_name x\nservice_unit u.service\n",
		  "service_name y\nservice_unit u.service\n" },
		{ "ocf_agent", AGENT("x") "ocf_param a=1\nocf_param b=2\n",
		  AGENT("y") "ocf_param b=2\nocf_param a=1\n" },
		{ "nothing", AGENT("x") "ocf_param a=1\n", AGENT("y") "ocf_param a=2\n" },
		{ "vg", "vg one\n", "vg one\n" },
		{ "nothing", "vg one\n", "vg two\n" },
		{ "pv", "pv /dev/sdb\n", "pv /dev/sdb\n" },
		{ "fs_name", FS("/dev/sdb", "/one"), FS("/dev/sdb", "/two") },
		{ "fs_directory", FS("/dev/sdb", "/one"), FS("/dev/sdc", "/one") },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		assert_string_equal(moved(cases[i][1], "", cases[i][2]), cases[i][0]);
}

static void what_both_are_to_have_is_shared(void **state)
{
	assert_string_equal(moved(AGENT("x"), AGENT("x"), AGENT("y")), "nothing");
}

static void a_tape_drive_is_known_by_its_serial_number(void **state)
{
	struct conf *old = two_packages("vg lto\n", ""), *next = two_packages("", "vg spare\n");
	struct conf *both[] = { old, next };
	struct conf_move move;

	for (int i = 0; i < 2; i++) {
		struct conf_item *item = &both[i]->item[both[i]->package[i].item_first];

		item->tag = CONF_TAG_PKG_TAPE;
		both[i]->tape[both[i]->tape_count++] = (struct conf_tape){ .serial = "HU1" };
		snprintf(both[i]->tape[0].name, CONF_NAME_MAX, "%s", i ? "spare" : "lto");
	}
	assert_true(conf_claims_begin(&claims, old, next, "n1"));
	assert_true(conf_claims_moved(&claims, conf_outline_make(old, old->package, "n1", room[0]),
				      &move));
	assert_string_equal(move.value, "lto");
	free(old);
	free(next);
}

static bool differs(const char *before, const char *after)
{
	struct conf *old = two_packages(before, ""), *next = two_packages(after, "");
	bool same = conf_outline_same(conf_outline_make(old, old->package, "n1", room[0]),
				      conf_outline_make(next, next->package, "n1", room[1]));

	free(old);
	free(next);
	return !same;
}

static void placement_is_no_part_of_a_run(void **state)
{
	assert_false(differs("", "node_name n2\nauto_run no\npriority 3\n"));
	assert_true(differs("", "external_script /opt/one\n"));
	assert_true(differs("pev_a 1\n", "pev_a 2\n"));
	assert_true(differs("", "halt_script_timeout 5\n"));
}

static void an_outline_says_what_the_configuration_said(void **state)
{
	struct conf *conf = two_packages("vg one\npv /dev/sdb\n" FS("/dev/one/a", "/a")
		FS("/dev/one/b", "/b") "monitored_subnet 192.0.2.0\n" ADDRESS COMMAND("x")
		"service_restart unlimited\n" COMMAND("y") "service_fail_fast_enabled yes\n", "");
	struct conf_outline outline = conf_outline_make(conf, conf->package, "n1", room[0]);
	json_t *shown = json_object(), *storage = cmcld_json_storage(conf, conf->package, true);
	static struct conf_unpacked former;

	cmcld_json_run(shown, outline, true);
	assert_true(json_equal(json_object_get(shown, "storage"), storage));
	conf_outline_unpack(outline, &former);
	assert_int_equal(former.service[0].restart, CONF_RESTART_UNLIMITED);
	assert_true(former.service[1].fail_fast);
	assert_int_equal(former.package.address_count, 1);
	assert_memory_equal(&former.address[0].subnet, &conf->package->address[0].subnet,
			    sizeof(struct conf_address));
	assert_int_equal(conf_outline_monitored(outline, conf), 1);
	json_decref(shown);
	json_decref(storage);
	free(conf);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_kind_of_claim_is_seen_to_move),
		cmocka_unit_test(what_both_are_to_have_is_shared),
		cmocka_unit_test(a_tape_drive_is_known_by_its_serial_number),
		cmocka_unit_test(placement_is_no_part_of_a_run),
		cmocka_unit_test(an_outline_says_what_the_configuration_said),
	};

	return cmocka_run_group_tests_name("outlines and claims", tests, NULL, NULL);
}
