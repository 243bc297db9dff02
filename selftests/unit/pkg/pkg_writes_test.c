// SPDX-License-Identifier: GPL-2.0-or-later
/* Which packages start early after last words, and which let their node purge. */
#include "pkg_world_setup.h"

#include <pkg/pkg_amend.h>
#include <pkg/pkg_isolation.h>
#include <pkg/pkg_run.h>

#include <conf/base/conf_tag.h>
#include <pkg/base/pkg_record.h>

static struct conf_package *prepare(u16 tag, const char *value)
{
	struct conf_package *db;

	world_begin(3, 1);
	w.leader = 3;
	db = package_add("db");
	memcpy(conf->pool + 1, value, strlen(value) + 1);
	conf->pool_used = (u32)strlen(value) + 2;
	conf->item[0] = (struct conf_item){ .tag = tag, .value = 1 };
	conf->item[0].service = tag == CONF_TAG_OCF_AGENT || tag == CONF_TAG_SERVICE_UNIT;
	db->item_count = tag != 0;
	return db;
}

static void reserved(bool is)
{
	feed(1, &(struct pkg_event){ PKG_STORAGE_NEWS, .storage = {
		0, w.node[1].truth[0].run, PKG_STORAGE_OK, is } });
	world_run(50 * MS);
}

static void last_words(void)
{
	const struct pkg_event safe = { PKG_SAFE, .safe = { 1, w.node[1].incarnation, WAIT_NS } };

	node_die(1);
	world_notice();
	for (u32 i = 0; i < MAIL_MAX; i++)
		if (w.mail[i].type == MAIL_SAFE)
			w.mail[i].used = false;
	feed(2, &safe);
	feed(3, &safe);
}

static bool starts_early(u16 package)
{
	const struct core_member lost = { .id = 1, .incarnation = w.node[1].incarnation };
	const char *why[CONF_PACKAGES_MAX];
	bool early;

	assert_int_equal(status(package).node, 1);
	pkg_writes_why_wait(w.node[2].pkg, &lost, why);
	last_words();
	world_run(WAIT_NS / 2);
	early = status(package).node == 2;
	assert_int_equal(early, !why[package]);
	world_run(WAIT_NS);
	assert_int_equal(w.node[2].truth[package].is, UP);
	return early;
}

static void by_its_definition(void **state)
{
	static const struct { u16 tag; const char *value; bool early; } rows[] = {
		{ 0, "", true },
		{ CONF_TAG_VG, "vg", false },
		{ CONF_TAG_EXTERNAL, "/x", false },
		{ CONF_TAG_EXTERNAL_PRE, "/x", false },
		{ CONF_TAG_OCF_AGENT, "ocf:heartbeat:Filesystem", false },
		{ CONF_TAG_OCF_AGENT, "ocf:mine:IPaddr2", false },
		{ CONF_TAG_OCF_AGENT, "ocf:heartbeat:IPaddr2", true },
		{ CONF_TAG_OCF_AGENT, "ocf:tocsin:postgresql", true },
		{ CONF_TAG_SERVICE_UNIT, "srv-db.mount", false },
		{ CONF_TAG_SERVICE_UNIT, "a.mount.service", true },
		{ CONF_TAG_MODULE, "mine/san", false },
		{ CONF_TAG_MODULE, "tkit/apache/apache", true },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		prepare(rows[i].tag, rows[i].value);
		world_form();
		if (starts_early(0) != rows[i].early)
			fail_msg("row %zu", i);
	}
}

static const char *purge_obstacle(u16 node)
{
	u16 package;

	return pkg_purge_obstacle(w.node[node].pkg, &package) ?: "";
}

static void only_plain_runs_are_purged(void **state)
{
	static const struct { u16 tag; const char *value; bool cmd; const char *why; } rows[] = {
		{ 0, "", false, "" },
		{ CONF_TAG_UNCONFINED, "", true, "" },
		{ CONF_TAG_SERVICE_UNIT, "nginx.service", false, "" },
		{ CONF_TAG_OCF_AGENT, "ocf:tocsin:postgresql", false, "" },
		{ 0, "", true, "unconfined" },
		{ CONF_TAG_MODULE, "tkit/apache/apache", false, "module" },
		{ CONF_TAG_EXTERNAL, "/x", false, "script" },
		{ CONF_TAG_VG, "vg", false, "the cluster's storage" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		struct conf_package *db = prepare(rows[i].tag, rows[i].value);

		db->service_count = 1;
		db->service[0].cmd = rows[i].cmd;
		world_form();
		reserved(true);
		if (!*rows[i].why || !strstr(purge_obstacle(1), rows[i].why))
			assert_string_equal(purge_obstacle(1), rows[i].why);
		assert_string_equal(purge_obstacle(2), "");
	}
}

static void by_the_last_report(void **state)
{
	for (int is = 0; is < 2; is++) {
		prepare(CONF_TAG_VG, "vg");
		world_form();
		reserved(!is);
		reserved(is);
		assert_int_equal(starts_early(0), is);
	}
}

static void queued_writes_lengthen_the_wait(void **state)
{
	for (int is = 0; is < 2; is++) {
		prepare(CONF_TAG_VG, "vg");
		world_form();
		reserved(is);
		for (u16 n = 2; n <= 3; n++)
			pkg_writes_queue_set(w.node[n].pkg, 0, 2 * WAIT_NS);
		last_words();
		pkg_writes_queue_set(w.node[3].pkg, 0, 0);
		world_run(5 * WAIT_NS / 2);
		assert_int_equal(status(0).node == 2, is);
		world_run(WAIT_NS);
		assert_int_equal(w.node[2].truth[0].is, UP);
	}
}

static void added_storage_waits_for_the_record(void **state)
{
	struct pkg_obstacle active;

	for (int ends = 0; ends < 2; ends++) {
		prepare(CONF_TAG_VG, "vg");
		world_form();
		reserved(true);
		pkg_amend_begin(w.node[1].pkg, 0);
		assert_int_equal(pkg_amend_turn(w.node[1].pkg, 0, &active), PKG_AMEND_WAIT);
		reserved(true);
		assert_int_equal(pkg_amend_turn(w.node[1].pkg, 0, &active), PKG_AMEND_GO);
		if (ends)
			assert_true(pkg_amend_end(w.node[1].pkg, 0, PKG_AMENDED_DONE));
		world_run(WAIT_NS);
		assert_false(starts_early(0));
	}
}

static void a_script_may_have_more_storage(void **state)
{
	prepare(CONF_TAG_VG, "vg")->run_script = 1;
	world_form();
	reserved(true);
	assert_false(starts_early(0));
}

static void a_run_keeps_storage_that_was_removed(void **state)
{
	struct conf_package *db = prepare(CONF_TAG_VG, "vg");

	world_form();
	db->item_count = 0;
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
	world_run(200 * MS);
	assert_false(starts_early(0));
}

static void storage_of_a_needed_package_counts(void **state)
{
	for (int i = 0; i < 4; i++) {
		struct conf_package *app;

		prepare(i & 1 ? CONF_TAG_VG : 0, "vg")->type = i & 2 ? CONF_MULTI_NODE :
								       CONF_FAILOVER;
		app = package_add("app");
		app->placement.dependency_count = 1;
		app->placement.dependency[0].location = CONF_SAME_NODE;
		world_form();
		assert_int_equal(starts_early(1), !(i & 1));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(by_its_definition),
		cmocka_unit_test(only_plain_runs_are_purged),
		cmocka_unit_test(by_the_last_report),
		cmocka_unit_test(queued_writes_lengthen_the_wait),
		cmocka_unit_test(added_storage_waits_for_the_record),
		cmocka_unit_test(a_script_may_have_more_storage),
		cmocka_unit_test(a_run_keeps_storage_that_was_removed),
		cmocka_unit_test(storage_of_a_needed_package_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
