// SPDX-License-Identifier: GPL-2.0-or-later
/* db is on DRBD, on the nodes 1 and 2 of three. All nodes see the same attributes. */
#include "pkg_world_setup.h"

#include <pkg/pkg_run.h>

#include "../../../userspace/pure/attr/attr_private.h"

#define LONG_NS	(3 * WAIT_NS + PKG_DATA_WAIT_NS)

static struct attr table;

static void tell(void)
{
	for (u16 n = 1; n <= w.nodes; n++) {
		if (!w.node[n].alive)
			continue;
		pkg_attributes_take(w.node[n].pkg, &table);
		feed(n, &(struct pkg_event){ .type = PKG_TIMER });
	}
}

static void attributes_set(const char *mark, const char *first, const char *second)
{
	const char *const value[] = { mark, first, second };

	table.open = true;
	for (u16 n = 0; n < 3; n++) {
		assert_int_equal(attr_entry_fill(&table.slot[n].entry, "drbd:r0",
						 n ? "disk" : "data", value[n]), 0);
		table.slot[n].entry.node = n;
		table.slot[n].entry.durable = !n;
	}
	tell();
}

/* The attributes are closed. */
static void begin(void)
{
	static const char text[] =
		"package_name db\nnode_name n1\nnode_name n2\ndrbd_resource r0\n";
	static struct conf_report report;

	world_begin(3, 1);
	conf_init(conf);
	assert_int_equal(conf_parse_package(conf, text, strlen(text), 1, &report), 0);
	conf->package[0].node[0].id = 1;
	conf->package[0].node[1].id = 2;
	memset(&table, 0, sizeof(table));
	for (u16 n = 1; n <= 3; n++)
		node_boot(n);
	tell();
	world_view(0xe);
	world_run(LONG_NS);
}

static void waits_for(u16 node, enum pkg_data_lack lack, u16 other)
{
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_START_WAIT);
	assert_int_equal(status(0).waits.result, PKG_E_DATA);
	assert_int_equal(status(0).waits.node, node);
	assert_int_equal(status(0).waits.other, PKG_DATA_CODE(lack, other));
}

static void runs_on(u16 node)
{
	world_run(LONG_NS);
	assert_int_equal(status(0).status, PKG_STATUS_UP);
	assert_int_equal(status(0).node, node);
}

static void starts_only_with_the_data(void **state)
{
	begin();
	assert_int_equal(status(0).waits.result, PKG_E_ATTRIBUTES);
	attributes_set("", "", "Inconsistent");
	waits_for(1, PKG_DATA_NO_COPY, 2);
	attributes_set("", "Diskless", "Consistent");
	waits_for(2, PKG_DATA_DOUBT, 1);
	attributes_set("n22", "UpToDate", "UpToDate");
	waits_for(1, PKG_DATA_STALE, 0);
	attributes_set("n2", "UpToDate", "Outdated");
	waits_for(1, PKG_DATA_STALE, 2);
	assert_int_equal(ask(3, PKG_OP_RUN, "db", 1), PKG_E_DATA);
	assert_int_equal(ask(3, PKG_OP_RUN, "db", 0), PKG_E_DATA);
	attributes_set("n2 until-1", "UpToDate", "Consistent");
	runs_on(2);
}

static void stale_standby_does_not_take_over(void **state)
{
	begin();
	attributes_set("n1", "UpToDate", "UpToDate");
	runs_on(1);
	assert_int_equal(status(0).data[1], PKG_DATA_CODE(PKG_DATA_STALE, 1));
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 2), PKG_E_DATA);
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 0), PKG_E_DATA);
	node_die(1);
	world_notice();
	waits_for(2, PKG_DATA_STALE, 1);
	attributes_set("n2", "UpToDate", "UpToDate");
	runs_on(2);
}

/* It works with the peer's disk. */
static void runs_on_without_its_own_disk(void **state)
{
	begin();
	attributes_set("", "UpToDate", "UpToDate");
	runs_on(1);
	attributes_set("", "Diskless", "UpToDate");
	runs_on(1);
	assert_int_equal(w.node[1].halts[0], 0);
	assert_int_equal(ask(3, PKG_OP_MOVE, "db", 2), PKG_DONE);
}

/* To give up the data is no advice while a member has them. */
static void member_with_the_data_is_named_first(void **state)
{
	begin();
	assert_int_equal(ask(3, PKG_OP_DISABLE, "db", 2), PKG_DONE);
	attributes_set("n2", "UpToDate", "UpToDate");
	world_run(LONG_NS);
	assert_int_equal(status(0).waits.result, PKG_E_SWITCHING);
}

static void first_node_may_report_later(void **state)
{
	begin();
	attributes_set("", "", "");
	attributes_set("", "Consistent", "UpToDate");
	world_run(PKG_DATA_WAIT_NS / 2);
	attributes_set("", "UpToDate", "UpToDate");
	runs_on(1);
	begin();
	attributes_set("", "Diskless", "UpToDate");
	runs_on(2);
}

static void its_node_alone_does_not_update_its_status(void **state)
{
	struct pkg_status up;

	begin();
	attributes_set("", "UpToDate", "UpToDate");
	runs_on(1);
	up = status(0);
	assert_false(pkg_run_observe(w.node[1].pkg, 0, &up));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(starts_only_with_the_data),
		cmocka_unit_test(stale_standby_does_not_take_over),
		cmocka_unit_test(runs_on_without_its_own_disk),
		cmocka_unit_test(member_with_the_data_is_named_first),
		cmocka_unit_test(first_node_may_report_later),
		cmocka_unit_test(its_node_alone_does_not_update_its_status),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
