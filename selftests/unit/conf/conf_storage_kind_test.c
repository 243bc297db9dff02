// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of the kinds of storage, against the keywords and the released numbers. */
#include "conf_case.h"
#include <conf/keyword/conf_keyword.h>

#include <assist/assist.h>
#include <conf/conf_outline.h>

static void released_numbers_stay(void **state)
{
	static const struct {
		const char *keyword;
		u16 part, step, first_bit;
	} released[] = {
		{ "vg", 8, 7, 0 }, { "pv", 9, 6, 64 }, { "tape_drive", 10, 5, 384 },
		{ "fs_name", 11, 4, 256 }, { "raid_device", 13, 9, 128 },
		{ "luks_device", 14, 10, 192 }, { "drbd_resource", 15, 11, 384 },
	};

	for (size_t i = 0; i < sizeof(released) / sizeof(released[0]); i++) {
		const struct conf_storage_kind *kind =
			conf_storage_find(k, !strcmp(k->keyword, released[i].keyword));

		assert_non_null(kind);
		assert_int_equal(kind->part, released[i].part);
		assert_int_equal(kind->step, released[i].step);
		assert_int_equal(assist_storage_item(kind, 0), released[i].first_bit);
	}
}

static void no_number_is_used_twice(void **state)
{
	u8 parts[256] = { [0 ... CONF_PART_AGENT] = 1, [CONF_PART_DIRECTORY] = 1 };
	u8 steps[256] = { [0 ... PKG_STEP_ADDRESS] = 1, [PKG_STEP_REMAINS] = 1 };
	u8 bits[ASSIST_STORAGE_ITEMS] = { 0 };

	conf_storage_for_each(kind) {
		assert_true(kind - conf_storage_kinds < CONF_STORAGE_KINDS_MAX);
		assert_int_equal(++parts[kind->part], 1);
		assert_int_equal(++steps[kind->step], 1);
		assert_true(kind->checked.first + kind->checked.count <= ASSIST_STORAGE_ITEMS);
		for (u16 i = 0; i < kind->checked.count; i++)
			assert_int_equal(++bits[kind->checked.first + i], 1);
	}
	assert_int_equal(conf_storage_first(CONF_STORAGE_FS)->checked.count, ASSIST_STORAGE_MOUNTS);
}

static const struct conf_keyword *keyword(const char *name)
{
	const struct conf_keyword *found = conf_keyword_find(CONF_FILE_PACKAGE, name, strlen(name));

	assert_non_null(found);
	return found;
}

static void rows_fit_their_keywords(void **state)
{
	conf_storage_for_each(kind) {
		assert_int_equal(keyword(kind->keyword)->tag, kind->tag);
		assert_int_equal(__builtin_popcount(kind->flags & CONF_STORAGE_ANY), 1);
		if (kind->checked.count)
			assert_true(keyword(kind->keyword)->most <= kind->checked.count);
		if (!(kind->flags & CONF_STORAGE_LAYER))
			continue;
		assert_true(kind < conf_storage_first(CONF_STORAGE_GROUP));
		assert_ptr_equal(conf_storage_layer(kind->prefix ?: kind->devices), kind);
		/* The storage monitor takes a value for a path. */
		assert_true(kind->prefix ? kind->list[1] && !kind->checked.count : !!kind->advice);
		assert_true(kind->source || !(kind->flags & CONF_STORAGE_ON_GROUPS));
		assert_true(!kind->source || keyword(kind->source)->scope == kind->scope);
		assert_true(!kind->key || keyword(kind->key)->scope == kind->scope);
	}
}

static void raw_drbd_is_storage_without_a_reservation(void **state)
{
	char text[] = "== package\npackage_name db\nnode_name n1\ndrbd_resource r0\n";
	struct conf_case *run = case_run(text);

	assert_true(conf_storage_has(run->conf, run->conf->package, CONF_STORAGE_DATA));
	assert_false(conf_storage_has(run->conf, run->conf->package, CONF_STORAGE_RESERVED));
	assert_true(conf_item_hides_storage(run->conf, run->conf->package));
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(released_numbers_stay),
		cmocka_unit_test(no_number_is_used_twice),
		cmocka_unit_test(rows_fit_their_keywords),
		cmocka_unit_test(raw_drbd_is_storage_without_a_reservation),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
