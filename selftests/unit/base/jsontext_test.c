// SPDX-License-Identifier: GPL-2.0-or-later
/* Any bytes give a string; apart from that the constructors behave as jansson's. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include <base/base_utf8.h>
#include <base/jsontext.h>

static void dumps_as(json_t *value, const char *expected)
{
	char *text = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);

	assert_non_null(text);
	assert_string_equal(text, expected);
	free(text);
	json_decref(value);
}

static void texts_are_repaired(void **state)
{
	json_t *object = json_object();

	dumps_as(utf8_string("B\xfcro"), "\"B\ufffdro\"");
	dumps_as(utf8_string("Büro €"), "\"Büro €\"");
	dumps_as(utf8_stringn("a\0b\x9b", 4), "\"a\ufffdb\ufffd\"");
	dumps_as(utf8_sprintf("%.2s!", "aü"), "\"a\ufffd!\"");
	dumps_as(utf8_pack("{s:s,s:[s+,i,s*]}", "a\xe4", "b\xf6", "k", "\xfc", "ü", 1, "\xe2\x82"),
		 "{\"a\ufffd\":\"b\ufffd\",\"k\":[\"\ufffdü\",1,\"\ufffd\"]}");
	dumps_as(utf8_loadb("[\"\xfc\"]", 5, 0), "[\"\ufffd\"]");
	assert_int_equal(utf8_object_set_new(object, "\xe4", json_true()), 0);
	dumps_as(object, "{\"\ufffd\":true}");
}

/* All sequences of up to four of the bytes at which the rules of UTF-8 change. */
static void any_bytes_come_through_a_parser(void **state)
{
	static const char edges[] =
		"a\x7f\x80\x8f\x90\x9f\xa0\xbf\xc1\xc2\xdf\xe0\xed\xf0\xf4\xf5";

	for (unsigned int n = 0; n < 4 << 16; n++) {
		const char text[] = { edges[n & 15], edges[n >> 4 & 15], edges[n >> 8 & 15],
				      edges[n >> 12 & 15] };
		size_t length = 1 + (n >> 16);
		json_auto_t *strict = json_stringn(text, length);
		json_auto_t *ours = utf8_stringn(text, length);
		json_auto_t *again = json_stringn(json_string_value(ours),
						  json_string_length(ours));

		assert_non_null(again);
		assert_int_equal(base_utf8_valid(text, length), strict != NULL);
		assert_true(!strict || json_equal(strict, ours));
	}
}

static void same(json_t *ours, json_t *theirs)
{
	assert_true(ours == theirs || json_equal(ours, theirs));
	json_decref(ours);
	json_decref(theirs);
}

#define EIGHT(n) (n), (n) + 1, (n) + 2, (n) + 3, (n) + 4, (n) + 5, (n) + 6, (n) + 7
#define PACKS_ALIKE(...) same(utf8_pack(__VA_ARGS__), json_pack(__VA_ARGS__))

static void formats_are_those_of_jansson(void **state)
{
	json_auto_t *kept = json_array();

	PACKS_ALIKE("{s:i, s:I, s:f, s:b, s:n}", "a", -1, "b", (json_int_t)1 << 40, "c", 0.5,
		    "d", 2, "e");
	PACKS_ALIKE("{s:s?,s:s*,s:o*,s:O?,s:s*}", "a", NULL, "b", NULL, "c", NULL, "d", NULL, "e",
		    "x");
	PACKS_ALIKE("[s*,s++,{},[[]],o,O]", NULL, "a", "b", "c", json_integer(1), kept);
	PACKS_ALIKE("[iiiiiiii iiiiiiii iiiiiiii iiiiiiii iiiiiiii iiiiiiii iiiiiiii iiiiiiii]",
		    EIGHT(0), EIGHT(8), EIGHT(16), EIGHT(24), EIGHT(32), EIGHT(40), EIGHT(48),
		    EIGHT(56));
	/* A failure drops the references that it was given. */
	PACKS_ALIKE("{s:o,s:s,s:o}", "a", json_incref(kept), "b", NULL, "c", json_incref(kept));
	PACKS_ALIKE("{s:o}", NULL, json_incref(kept));
	PACKS_ALIKE("[o]", NULL);
	PACKS_ALIKE("{s:i", "a", 1);
	PACKS_ALIKE("[x]");
	PACKS_ALIKE("ss", "a", "b");
	assert_int_equal(kept->refcount, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(texts_are_repaired),
		cmocka_unit_test(any_bytes_come_through_a_parser),
		cmocka_unit_test(formats_are_those_of_jansson),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
