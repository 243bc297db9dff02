// SPDX-License-Identifier: GPL-2.0-or-later
/* A fact is known by its id in any wording, and without an id by the sentence of release 0.6. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <base/base_sentence.h>

static const struct {
	const char *key, *value, *member, *released;
} facts[] = {
	{ "reset", "n2", "text", "start timed out; n2 was reset for it" },
	{ "reset", "n2", "text", "node failed: package web had n2 reset" },
	{ "stalled", "1", "text",
	  "halt timed out; its halt hung on storage that did not answer, so n2 was reset" },
	{ "limit", "1", "text", "start timed out; disabled by its fail_fast_limit: fix the cause" },
	{ "service", "httpd", "text", "service failed: httpd ended with status 3 after 1 min" },
	{ "fault", "absent", "why", "no such interface" },
	{ "fault", "port", "why", "port of a bond, team or bridge" },
	{ "fault", "disabled", "why", "disabled by cmmodnet" },
	{ "fault", "no_address", "why", "its address is missing" },
	{ "fault", "no_route", "why", "no route to its subnet" },
	{ "fault", "unreadable", "error",
	  "the configuration that arrived on n2: a record in it is damaged or unknown" },
	{ "fault", "unreadable", "error", "the configuration that arrived on n2: its content does "
	  "not pass the checks of cmcheckconf" },
};

static void ids_and_released_sentences(void **state)
{
	for (size_t i = 0; i < sizeof(facts) / sizeof(facts[0]); i++) {
		const char *key = facts[i].key, *value = facts[i].value;
		json_auto_t *old = utf8_pack("{s:s}", facts[i].member, facts[i].released);
		json_auto_t *reworded = utf8_pack("{s:s}", facts[i].member, "in other words");

		assert_true(base_sentence_is(old, key, value));
		assert_false(base_sentence_is(old, key, "n"));
		assert_false(base_sentence_is(old, key, NULL));
		assert_false(base_sentence_is(reworded, key, value));
		json_object_set_new(reworded, key, utf8_string(value));
		assert_true(base_sentence_is(reworded, key, value));
		json_object_set_new(old, key, utf8_string("another"));
		assert_false(base_sentence_is(old, key, value));
	}
}

static size_t cause_length(const char *text, const char *bytes)
{
	json_auto_t *fields = utf8_pack("{s:s, s:s*}", "text", text, "cause_bytes", bytes);

	return base_sentence_cause_length(fields);
}

static void the_cause_ends_before_the_retry(void **state)
{
	assert_int_equal(cause_length("late; the cluster tries again after a pause", NULL), 4);
	assert_int_equal(cause_length("late, next try in 5 s", "4"), 4);
	assert_int_equal(cause_length("late", NULL), 4);
	/* The journal has cut the text. */
	assert_int_equal(cause_length("late", "90"), 4);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ids_and_released_sentences),
		cmocka_unit_test(the_cause_ends_before_the_retry),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
