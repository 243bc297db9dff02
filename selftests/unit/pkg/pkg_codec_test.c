// SPDX-License-Identifier: GPL-2.0-or-later
/* Bytes from other nodes: what was written is read back; anything else is refused. */
#include "pkg_world_setup.h"

#include <pkg/base/pkg_private.h>

#define FIRST_LENGTH	157	/* of a record of the first release */
#define SECOND_LENGTH	190	/* with facts and resets */

static void record_full(struct pkg_record *record)
{
	memset(record, 0, sizeof(*record));
	record->state = PKG_HALTING;
	record->why = PKG_WHY_SERVICE;
	record->halt_reason = PKG_HALT_FAILURE;
	record->auto_run = true;
	record->owner = 256;
	record->target = 17;
	record->version = 0x12345678;
	record->run = 99;
	record->incarnation = 0x8877665544332211ULL;
	memset(record->disabled, 0x5a, sizeof(record->disabled));
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++)
		record->restarts[i] = (u16)(i * 2000);
	memset(record->name, 'n', CONF_NAME_MAX);
	record->fact = (struct pkg_fact){ .service = 30, .status = 0x8b, .ran_ms = 400,
					  .node = 256, .by = 300 };
	record->reset = PKG_RESET_LAST;
	record->reset_run = 98;
	record->resets = 2;
	record->reset_age_s = 3000;
	record->reset_incarnation = 0x1122334455667788ULL;
	record->failing = 0x20000001;
}

static void record_round_trip(void **state)
{
	struct pkg_record in, out;
	u8 data[PKG_RECORD_MAX + 8] = { 0 };
	int length;

	record_full(&in);
	length = pkg_record_encode(&in, data);
	assert_in_range(length, 100, PKG_RECORD_MAX);
	assert_true(pkg_record_decode(&out, data, (u16)length));
	assert_int_equal(out.owner, in.owner);
	assert_int_equal(out.incarnation, in.incarnation);
	assert_int_equal(out.version, in.version);
	assert_memory_equal(out.restarts, in.restarts, sizeof(in.restarts));
	assert_memory_equal(out.disabled, in.disabled, sizeof(in.disabled));
	assert_string_equal(out.name, in.name);
	assert_memory_equal(&out.fact, &in.fact, sizeof(in.fact));
	assert_int_equal(out.reset, in.reset);
	assert_int_equal(out.reset_run, in.reset_run);
	assert_int_equal(out.resets, in.resets);
	assert_int_equal(out.reset_age_s, in.reset_age_s);
	assert_int_equal(out.reset_incarnation, in.reset_incarnation);
	assert_int_equal(out.failing, in.failing);
	/* A later version may append; one that has appended may not be cut. */
	assert_true(pkg_record_decode(&out, data, (u16)(length + 8)));
	for (int i = 0; i < length; i++)
		assert_int_equal(pkg_record_decode(&out, data, (u16)i),
				 i == FIRST_LENGTH || i == SECOND_LENGTH);
}

static void fields_of_a_later_release_are_dropped(void **state)
{
	u8 data[PKG_RECORD_MAX + 100] = { 0 }, again[PKG_RECORD_MAX];
	struct pkg_record record;
	int length;

	record_full(&record);
	length = pkg_record_encode(&record, data);
#define SIZE(type, name) + sizeof(type)
	for (u16 end = 200 PKG_EXTENSION(SIZE); end < sizeof(data); data[end++] = 0xff) {
		assert_true(pkg_record_decode(&record, data, end));
		assert_int_equal(pkg_record_encode(&record, again), length);
		assert_memory_equal(again, data, length);
	}
}

/* Bytes written by the first release, which reads this much of any record. */
static const u8 first[FIRST_LENGTH] = {
	0x01, 0x03, 0x06, 0x01, 0x01, 0x02, 0x00, 0x03, 0x00, 0x07, 0x00, 0x00, 0x00, 0x05, 0x00,
	0x00, 0x00, 0x88, 0x77, 0x66, 0x55, 0x44, 0x33, 0x22, 0x11, 0x02, [57] = 0x09, [59] = 0x01,
	[117] = 'w', 'e', 'b',
};

static void first_release_reads_and_is_read(void **state)
{
	struct pkg_record record;
	u8 data[PKG_RECORD_MAX];

	assert_true(pkg_record_decode(&record, first, sizeof(first)));
	assert_int_equal(record.state, PKG_HALTING);
	assert_int_equal(record.why, PKG_WHY_SERVICE);
	assert_int_equal(record.incarnation, 0x1122334455667788ULL);
	assert_int_equal(record.restarts[0], 9);
	assert_string_equal(record.name, "web");
	assert_int_equal(record.resets, 0);
	record.resets = 1;
	record.failing = 1;
	assert_true(pkg_record_encode(&record, data) > FIRST_LENGTH);
	assert_memory_equal(data, first, sizeof(first));
}

static void unsound_records(void **state)
{
	struct pkg_record in, out;
	u8 data[PKG_RECORD_MAX];
	u16 length;

	for (u32 i = 0; i < 6; i++) {
		record_full(&in);
		if (i == 0)
			in.owner = 0;
		if (i == 1)
			in.incarnation = 0;
		if (i == 2)
			in.state = PKG_HALTED;
		if (i == 3)
			in.name[0] = 0;
		if (i == 4)
			in.owner = 257;
		if (i == 5)
			in.version = 0;
		length = (u16)pkg_record_encode(&in, data);
		assert_false(pkg_record_decode(&out, data, length));
	}
}

/* Whatever comes: no crash, nothing changed, and counted. */
static void garbage_changes_nothing(void **state)
{
	struct pkg_event event = { .type = PKG_MESSAGE };
	struct pkg_status before, after;
	u8 data[PKG_MESSAGE_MAX];
	u64 rejected = 0;

	world_begin(2, 11);
	package_add("web");
	world_form();
	before = status(0);
	for (u32 i = 0; i < 20000; i++) {
		for (u16 b = 0; b < sizeof(data); b++)
			data[b] = (u8)dice(256);
		data[0] = (u8)dice(2);
		data[1] = (u8)dice(7);
		event.type = dice(2) ? PKG_MESSAGE : PKG_COMMITTED;
		if (event.type == PKG_MESSAGE) {
			event.message.from = (u16)dice(600);
			event.message.data = data;
			event.message.length = (u16)dice(sizeof(data));
		} else {
			event.committed.key = PKG_KEY_FIRST + dice(0x10000);
			event.committed.data = data;
			event.committed.length = (u16)(1 + dice(100));
		}
		feed(1, &event);
	}
	rejected = pkg_rejected(w.node[1].pkg);
	world_run(3000 * MS);
	after = status(0);
	assert_int_equal(after.state, before.state);
	assert_int_equal(after.run, before.run);
	assert_int_equal(after.node, before.node);
	assert_true(rejected > 5000);
}

static void every_name_is_there(void **state)
{
	for (u32 i = 0; i < PKG_WHY_COUNT; i++)
		assert_non_null(pkg_reason_name((enum pkg_reason)i));
	for (u32 i = 0; i <= PKG_E_CANCELLED; i++)
		assert_non_null(pkg_result_name((enum pkg_result)i));
	for (u32 i = 0; i <= PKG_STATUS_UNKNOWN; i++)
		assert_non_null(pkg_status_name((enum pkg_status_word)i));
	assert_string_equal(pkg_halt_reason_name(PKG_HALT_AUTOMATIC), "automatic_halt");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(record_round_trip),
		cmocka_unit_test(fields_of_a_later_release_are_dropped),
		cmocka_unit_test(first_release_reads_and_is_read),
		cmocka_unit_test(unsound_records),
		cmocka_unit_test(garbage_changes_nothing),
		cmocka_unit_test(every_name_is_there),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
