// SPDX-License-Identifier: GPL-2.0-or-later
/* The codec of a release whose fields fill the extension of the package record. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <pkg/base/pkg_extension.h>

#undef PKG_EXTENSION
#define PKG_EXTENSION(FIELD) \
	FIELD(bool, flag) FIELD(u8, x8) FIELD(u16, x16) FIELD(u32, x32) FIELD(u64, x1) \
	FIELD(u64, x2) FIELD(u64, x3) FIELD(u64, x4) FIELD(u64, x5) FIELD(u64, last)

#include <pkg/base/pkg_codec.c>

static void added_fields_leave_the_released_bytes(void **state)
{
	struct pkg_record in = { .state = PKG_HALTED, .version = 1, .name = "web" }, out;
	u8 plain[PKG_RECORD_MAX], data[PKG_RECORD_MAX];

	assert_int_equal(pkg_record_encode(&in, plain), 197);
	in.flag = true;
	in.x32 = 0x0102;
	assert_int_equal(pkg_record_encode(&in, data), 206);
	assert_memory_equal(data, plain, 197);
	assert_memory_equal(data + 197, "\0\0\0\1\0\0\0\2\1", 9);
	memset(data + 206, 0xff, 2);
	assert_true(pkg_record_decode(&out, data, 206));
	assert_true(out.flag && out.x32 == in.x32 && !out.last);

	in.last = UINT64_MAX;
	assert_int_equal(pkg_record_encode(&in, data), PKG_RECORD_MAX);
	assert_true(pkg_record_decode(&out, data, PKG_RECORD_MAX));
	assert_int_equal(out.last, in.last);

	/* A node of an earlier release passes on this much. */
	assert_true(pkg_record_decode(&out, data, 200));
	assert_string_equal(out.name, "web");
	assert_true(!out.flag && !out.x32 && !out.last);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(added_fields_leave_the_released_bytes),
	};

	return cmocka_run_group_tests_name("pkg_extension", tests, NULL, NULL);
}
