// SPDX-License-Identifier: GPL-2.0-or-later
/* Each replicated record has one consumer at most, and all of them fit into the state. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_records.h"

static void ranges_are_apart(void **state)
{
	const struct cmcld_consumer *consumer;
	u32 keys = 0, key;
	int i;

	for (consumer = cmcld_consumers; consumer->name; consumer++) {
		for (i = 0; i < CMCLD_RANGES_MAX; i++) {
			const struct cmcld_range *range = &consumer->range[i];

			for (key = range->first; key - range->first < range->quota; key++)
				assert_ptr_equal(cmcld_records_consumer(key), consumer);
			keys += range->quota;
		}
	}
	assert_in_range(keys, 1, MEMBER_RECORDS_MAX);
}

static void packages_keep_their_keys(void **state)
{
	const struct cmcld_consumer *packages = cmcld_records_consumer(0x504b0000);

	assert_string_equal(packages->name, "packages");
	assert_ptr_equal(cmcld_records_consumer(0x504b0000 + PKG_SLOTS - 1), packages);
	assert_ptr_equal(cmcld_records_consumer(0x504bffff), packages);
	assert_null(cmcld_records_consumer(0x504b0000 + PKG_SLOTS));
}

/* A later release may replicate what this one does not know. */
static void others_are_ignored(void **state)
{
	const struct member_record record = { .key = 0x7a000000, .length = 1 };

	assert_null(cmcld_records_consumer(record.key));
	cmcld_records_committed(NULL, &record);
	cmcld_records_failed(NULL, record.key);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ranges_are_apart),
		cmocka_unit_test(packages_keep_their_keys),
		cmocka_unit_test(others_are_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
