// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcrash on flattened dumps: what Debian's kdump-tools write, whole, cut off and damaged. */
#include "crash_made.h"
#include "crash_said.h"
#include "crash_flattened.h"

#include <sys/stat.h>

static char *report_of_dump(void)
{
	struct crash_record record;
	char *text;

	assert_int_equal(crash_record_from_dump(&record, path), CMD_OK);
	record.source = "dump";
	text = report_with(&record, 0);
	crash_record_free(&record);
	return text;
}

static void says_what_the_plain_one_says(void **state)
{
	static const size_t steps[] = { 64, 1000, 4096, 65536 };
	char *plain, *flattened;
	unsigned int i;

	for (i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		fill_recorder();
		snprintf(vmcoreinfo, sizeof(vmcoreinfo), "OSRELEASE=6.1.0\nCRASHTIME=1000\n");
		write_dump(sizeof(memory));
		plain = report_of_dump();
		flatten(steps[i]);
		flattened = report_of_dump();
		assert_string_equal(flattened, plain);
		assert_non_null(strstr(plain, "the quorum lease ran out"));
		free(plain);
		free(flattened);
		unlink(path);
	}
}

static void expect_refusal(const char *expected)
{
	struct crash_record record;
	struct messages messages;

	messages_begin(&messages);
	assert_int_equal(crash_record_from_dump(&record, path), CMD_FAILED);
	messages_end(&messages, expected);
}

/* In the order of the file, as an ELF dump's memory is written. */
static void write_in_order(size_t size)
{
	static u8 all[4096 + sizeof(memory)];
	FILE *file;

	fill_recorder();
	write_dump(sizeof(memory));
	file = fopen(path, "rb");
	assert_int_equal(fread(all, 1, sizeof(all), file), sizeof(all));
	fclose(file);
	file = fopen(path, "wb");
	flat_begin(file, 1, 1);
	flat_record(file, 0, 4096, all, 4096);
	flat_record(file, 4096, sizeof(memory), all + 4096, sizeof(memory));
	flat_end(file);
	fclose(file);
	assert_int_equal(truncate(path, (off_t)size), 0);
}

#define FIRST_PAGE	(FLAT_HEADER + 16 + 4096 + 16)

static void takes_what_is_there_when_cut_off(void **state)
{
	struct crash_record record;

	write_in_order(FIRST_PAGE + (RECORDER_PAGE + 1) * 4096);
	assert_int_equal(crash_record_from_dump(&record, path), CMD_OK);
	assert_int_equal(record.header->verdict.code, CORE_VERDICT_QUORUM_LEASE);
	assert_true(record.cut > 0);
	crash_record_free(&record);
	unlink(path);

	write_in_order(FIRST_PAGE + RECORDER_PAGE * 4096);
	expect_refusal("no flight recorder found: the dump is truncated");
	unlink(path);
	write_in_order(FLAT_HEADER + 5);
	expect_refusal("truncated before its first record; was the disk full?");
}

/* Two records, of which the second one is wrong. */
static void expect_refused_record(u64 offset, u64 size, const char *expected)
{
	FILE *file = fopen(path, "wb");

	assert_non_null(file);
	flat_begin(file, 1, 1);
	flat_record(file, 4096, 4096, memory, 4096);
	flat_record(file, offset, size, memory, size < 4096 ? size : 4096);
	flat_end(file);
	fclose(file);
	expect_refusal(expected);
	unlink(path);
}

static void refuses_records_that_cannot_be(void **state)
{
	static const char overlap[] = "its records overlap: it is damaged";
	static const char impossible[] = "an impossible offset or size: it is damaged";

	expect_refused_record(1, 4096, overlap);
	expect_refused_record(4097, 4096, overlap);
	expect_refused_record(4096, 4095, overlap);
	expect_refused_record(8191, 1ULL << 40, overlap);
	expect_refused_record(8192, 0, impossible);
	expect_refused_record(8192, 1ULL << 63, impossible);
	expect_refused_record(~0ULL, 4096, impossible);
	expect_refused_record(8192, ~0ULL, impossible);
}

static void refuses_what_would_take_too_much_memory(void **state)
{
	FILE *file = fopen(path, "wb");
	u64 number;

	assert_non_null(file);
	flat_begin(file, 1, 1);
	for (number = 0; number < 80000; number++)
		flat_record(file, 2 * number, 1, "x", 1);
	flat_end(file);
	fclose(file);
	expect_refusal("more and smaller records than makedumpfile writes");
}

static void refuses_another_version_and_a_pipe(void **state)
{
	FILE *file = fopen(path, "wb");

	assert_non_null(file);
	flat_begin(file, 1, 2);
	flat_end(file);
	fclose(file);
	expect_refusal("in a version that is not known here");
	unlink(path);
	assert_int_equal(mkfifo(path, 0600), 0);
	expect_refusal("it is a pipe, and a dump needs random access");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(says_what_the_plain_one_says, remove_dump),
		cmocka_unit_test_teardown(takes_what_is_there_when_cut_off, remove_dump),
		cmocka_unit_test_teardown(refuses_records_that_cannot_be, remove_dump),
		cmocka_unit_test_teardown(refuses_what_would_take_too_much_memory, remove_dump),
		cmocka_unit_test_teardown(refuses_another_version_and_a_pipe, remove_dump),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
