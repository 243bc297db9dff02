// SPDX-License-Identifier: GPL-2.0-or-later
/* Three nodes with the real library, whose messages and commits arrive at once. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <cmocka.h>

#include <attr/attr.h>

#define NODES	3
#define NONE	ATTR_RESULTS
#define FOR_MEMBERS(n)	for (u16 i_ = 0, n; i_ < view.count && (n = view.member[i_].id); i_++)

static struct node {
	struct attr *attr;
	u8 file[ATTR_FILE_MAX];
	size_t size;
	bool disk_fails;
} node[NODES + 1];
static struct attr_action record[ATTR_KEYS];
static struct conf *conf;
static struct core_view view;
static enum attr_result result;
static u16 awaited_disk;
static u64 now_ns;

static void give(u16 n, struct attr_event event)
{
	attr_step(node[n].attr, now_ns, &event);
}

static void commit(u16 n, const struct attr_action *a)
{
	give(n, (struct attr_event){ ATTR_COMMITTED, .key = a->key, .data = a->data,
				     .length = a->length });
}

static void act(u16 n, const struct attr_action *a)
{
	if (a->type == ATTR_PROPOSE) {
		record[a->key - ATTR_KEY_FIRST] = *a;
		FOR_MEMBERS(to)
			commit(to, a);
	} else if (a->type == ATTR_SEND) {
		give(a->node, (struct attr_event){ ATTR_MESSAGE, .from = n, .data = a->data,
						   .length = a->length });
	} else if (a->type == ATTR_SAVE) {
		if (!node[n].disk_fails)
			memcpy(node[n].file, a->file, node[n].size = a->size);
		give(n, (struct attr_event){ ATTR_SAVED, .ok = !node[n].disk_fails });
	} else if (a->type == ATTR_PROGRESS) {
		awaited_disk = a->node;
	} else if (a->type == ATTR_RESULT) {
		result = a->result;
	}
}

static void run(u32 ms)
{
	struct attr_action action;

	for (; ms; ms--, now_ns += CORE_NS_PER_MS) {
		FOR_MEMBERS(n) {
			if (attr_deadline_ns(node[n].attr) <= now_ns)
				give(n, (struct attr_event){ ATTR_TIMER, .ok = true });
			while (attr_next(node[n].attr, &action))
				act(n, &action);
		}
	}
}

/* @members: their ids, as digits */
static void install(const char *members, u64 epoch)
{
	view = (struct core_view){ .epoch = epoch, .coordinator = (u16)(*members - '0') };
	for (; *members; members++)
		view.member[view.count++] = (struct core_member){ .id = (u16)(*members - '0'),
								  .incarnation = 7 };
	FOR_MEMBERS(n)
		give(n, (struct attr_event){ ATTR_VIEW, .view = &view });
	run(3000);
}

static void form(const char *members, u64 epoch)
{
	for (u16 n = 1; n <= NODES; n++) {
		attr_init(node[n].attr, n, 7, 42);
		assert_true(!node[n].size || attr_recall(node[n].attr, node[n].file, node[n].size));
		attr_configure(node[n].attr, conf);
	}
	install(members, epoch);
}

static void configure(const char *package)
{
	const char *agent = "ocf:a:b\nocf_promotable yes";
	char text[400];
	struct conf_report *report = calloc(1, sizeof(*report));
	u64 generation = conf->cluster.generation;

	conf_init(conf);
	conf->cluster.generation = generation + 1;
	if (package && !strcmp(package, "plain"))
		agent = "ocf:a:b";
	else if (package && !strcmp(package, "guest"))
		agent = "ocf:tocsin:guest\nocf_param domain=g1";
	snprintf(text, sizeof(text), "package_name %s\nnode_name a\nnode_name b\nnode_name c\n"
		 "service_name s\nocf_agent %s\n", package ?: "", agent);
	if (package)
		assert_int_equal(conf_parse_package(conf, text, strlen(text), 1, report), 0);
	conf->cluster.node_count = conf->package[0].node_count = NODES;
	for (u16 n = 0; n < NODES; n++)
		conf->cluster.node[n].id = conf->package[0].node[n].id = n + 1;
	FOR_MEMBERS(n)
		attr_configure(node[n].attr, conf);
	run(3000);
	free(report);
}

static int setup(void **state)
{
	conf = conf ?: calloc(1, sizeof(*conf));
	for (u16 n = 1; n <= NODES; n++)
		node[n] = (struct node){ .attr = node[n].attr ?: malloc(attr_size()) };
	memset(record, 0, sizeof(record));
	view.count = 0;
	now_ns = 1;
	configure("db");
	form("123", 1);
	return 0;
}

static enum attr_result ask(u16 n, const struct attr_write *write)
{
	result = NONE;
	give(n, (struct attr_event){ ATTR_ASK, .id = 1, .write = write });
	run(20);
	return result;
}

static enum attr_result set(u16 n, const char *scope, const char *name, const char *value)
{
	struct attr_write write = { .entry.durable = *name != '~' };

	assert_int_equal(attr_entry_fill(&write.entry, scope, name + (*name == '~'), value), 0);
	return ask(n, &write);
}

static enum attr_result swap(u16 n, const char *expected, const char *value)
{
	struct attr_write write = { .entry.durable = true, .compare = true };

	snprintf(write.expected, sizeof(write.expected), "%s", expected);
	attr_entry_fill(&write.entry, "db", "x", value);
	return ask(n, &write);
}

#define assert_x(n, value)	assert_string_equal(attr_get(node[n].attr, "db", 0, "x"), value)

static void transient_hides_durable_until_the_cluster_ends(void **state)
{
	assert_int_equal(set(2, "db", "~x", "brief"), ATTR_DONE);
	assert_int_equal(set(3, "db", "x", "lasting"), ATTR_DONE);
	assert_x(1, "brief");
	form("123", 2);
	assert_x(2, "lasting");
	assert_int_equal(set(1, "db", "x", ""), ATTR_DONE);
	form("23", 3);
	assert_true(attr_is_open(node[3].attr));
	assert_x(3, "");
}

static void compare_and_set(void **state)
{
	assert_int_equal(swap(1, "", "a"), ATTR_DONE);
	assert_int_equal(swap(2, "", "b"), ATTR_E_DIFFERS);
	assert_int_equal(swap(1, "", "a"), ATTR_DONE);
	assert_int_equal(swap(3, "a", "c"), ATTR_DONE);
	assert_x(2, "c");
}

static void durable_write_waits_for_every_disk(void **state)
{
	node[3].disk_fails = true;
	assert_int_equal(set(2, "db", "x", "1"), NONE);
	assert_int_equal(set(1, "db", "~y", "1"), ATTR_DONE);
	result = NONE;
	run(3000);
	assert_int_equal(result, NONE);
	assert_int_equal(awaited_disk, 3);
	install("12", 2);
	assert_int_equal(result, ATTR_DONE);
}

static void file_never_shrinks(void **state)
{
	set(1, "db", "gone", "1");
	set(1, "db", "x", "1");
	set(1, "db", "gone", "");
	form("123", 2);
	assert_int_equal(node[2].size, 3 * ATTR_RECORD_MAX);
	assert_x(2, "1");
	assert_null(attr_at(node[2].attr, 1));
}

static void newest_file_wins_whoever_coordinates(void **state)
{
	set(1, "db", "x", "old");
	set(1, "db", "gone", "1");
	install("3", 2);
	set(3, "db", "x", "new");
	set(3, "db", "gone", "");
	form("13", 3);
	assert_x(1, "new");
	assert_string_equal(attr_get(node[1].attr, "db", 0, "gone"), "");
}

static void table_stays_closed_while_a_newer_file_may_be_away(void **state)
{
	set(1, "db", "x", "old");
	install("3", 2);
	set(3, "db", "x", "new");
	form("12", 4);
	assert_false(attr_is_open(node[2].attr));
	assert_int_equal(attr_awaited(node[2].attr), 3);
	assert_int_equal(set(2, "db", "x", "other"), ATTR_E_CLOSED);
	install("123", 5);
	assert_x(2, "new");

	install("3", 6);
	set(3, "db", "x", "lost");
	form("12", 8);
	assert_int_equal(ask(2, &(struct attr_write){ .go_on = true }), ATTR_DONE);
	form("123", 9);
	assert_x(3, "new");
}

/* The record that opens the table may come before the others. */
static void joiner_saves_no_part_of_the_records(void **state)
{
	struct attr_action action;

	set(1, "db", "x", "1");
	attr_init(node[3].attr, 3, 7, 42);
	attr_configure(node[3].attr, conf);
	give(3, (struct attr_event){ ATTR_VIEW, .view = &view });
	for (int key = ATTR_KEYS - 1; key >= 0; key--) {
		if (record[key].length)
			commit(3, &record[key]);
		assert_false(attr_is_open(node[3].attr));
		while (attr_next(node[3].attr, &action))
			assert_int_not_equal(action.type, ATTR_SAVE);
	}
	install("123", 2);
	form("3", 3);
	assert_x(3, "1");
}

static void first_package_of_a_running_cluster_waits_for_nobody(void **state)
{
	configure(NULL);
	form("12", 5);
	assert_int_equal(set(1, "db", "x", "1"), ATTR_E_UNUSED);
	configure("db");
	assert_int_equal(set(1, "db", "x", "1"), ATTR_DONE);
}

static void first_write_of_a_plain_agent_opens_the_table(void **state)
{
	configure("plain");
	form("12", 5);
	assert_false(attr_is_open(node[2].attr));
	assert_int_equal(set(2, "plain", "x", "1"), ATTR_DONE);
	form("23", 9);
	assert_int_equal(set(3, "plain", "~other", ""), ATTR_DONE);
	assert_string_equal(attr_get(node[3].attr, "plain", 0, "x"), "1");
}

static void attributes_go_with_their_package(void **state)
{
	set(1, "db", "x", "1");
	set(1, "drbd:r0", "x", "1");
	configure("other");
	assert_x(3, "");
	assert_string_equal(attr_get(node[3].attr, "drbd:r0", 0, "x"), "1");
}

static void guest_waits_for_a_newer_file_once_it_has_one(void **state)
{
	configure("guest");
	for (u16 n = 1; n <= NODES; n++)
		node[n].size = 0;
	form("12", 4);
	assert_int_equal(set(1, "guest", "state", "old"), ATTR_DONE);
	install("2", 5);
	assert_int_equal(set(2, "guest", "state", "new"), ATTR_DONE);
	form("13", 7);
	assert_int_equal(set(1, "guest", "state", "other"), ATTR_E_CLOSED);
	form("2", 6);
	assert_string_equal(attr_get(node[2].attr, "guest", 0, "state"), "new");
}

static void limits(void **state)
{
	char name[16], value[ATTR_TEXT_MAX + 1] = "";
	struct attr_entry entry;

	assert_int_equal(attr_entry_fill(&entry, "db", "", "1"), -EINVAL);
	assert_int_equal(attr_entry_fill(&entry, "db", "x", "a\nb"), -EINVAL);
	memset(value, 'v', ATTR_TEXT_MAX - 2);
	assert_int_equal(attr_entry_fill(&entry, "db", "x", value), -E2BIG);
	assert_int_equal(set(2, "db", "x", value + 1), ATTR_DONE);
	for (int i = 1; i <= ATTR_SLOTS; i++) {
		if (i == ATTR_SLOTS - ATTR_RESERVED)
			assert_int_equal(set(2, "db", "more", "1"), ATTR_E_FULL);
		snprintf(name, sizeof(name), "%s%d", i < ATTR_SLOTS - ATTR_RESERVED ? "n" :
			 i % 2 ? "tocsin-" : "master-", i);
		assert_int_equal(set(2, "db", name, "1"), i < ATTR_SLOTS ? ATTR_DONE : ATTR_E_FULL);
	}
	form("23", 2);
	assert_x(3, value + 1);
	assert_string_equal(attr_get(node[3].attr, "db", 0, "tocsin-511"), "1");
}

static void damaged_or_foreign_file_is_refused(void **state)
{
	set(1, "db", "x", "1");
	attr_init(node[1].attr, 1, 7, 43);
	assert_false(attr_recall(node[1].attr, node[1].file, node[1].size));
	attr_init(node[1].attr, 1, 7, 42);
	assert_false(attr_recall(node[1].attr, node[1].file, node[1].size - ATTR_RECORD_MAX));
	for (size_t at = 0; at < node[1].size; at++) {
		node[1].file[at] ^= 1;
		assert_false(attr_recall(node[1].attr, node[1].file, node[1].size));
		node[1].file[at] ^= 1;
	}
	assert_true(attr_recall(node[1].attr, node[1].file, node[1].size));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(transient_hides_durable_until_the_cluster_ends, setup),
		cmocka_unit_test_setup(compare_and_set, setup),
		cmocka_unit_test_setup(durable_write_waits_for_every_disk, setup),
		cmocka_unit_test_setup(file_never_shrinks, setup),
		cmocka_unit_test_setup(newest_file_wins_whoever_coordinates, setup),
		cmocka_unit_test_setup(table_stays_closed_while_a_newer_file_may_be_away, setup),
		cmocka_unit_test_setup(joiner_saves_no_part_of_the_records, setup),
		cmocka_unit_test_setup(first_package_of_a_running_cluster_waits_for_nobody, setup),
		cmocka_unit_test_setup(attributes_go_with_their_package, setup),
		cmocka_unit_test_setup(first_write_of_a_plain_agent_opens_the_table, setup),
		cmocka_unit_test_setup(guest_waits_for_a_newer_file_once_it_has_one, setup),
		cmocka_unit_test_setup(limits, setup),
		cmocka_unit_test_setup(damaged_or_foreign_file_is_refused, setup),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
