// SPDX-License-Identifier: GPL-2.0-or-later
/* http-api.rst: what fits, in which order, and how much of it. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "query.h"

#include <errno.h>
#include <stdlib.h>

static const char objects[] =
	"[{\"name\": \"n10\", \"size\": 10, \"up\": true, \"at\": {\"b\": \"x\"},"
	"  \"list\": [{\"name\": \"web\", \"order\": 1}, {\"name\": \"db\", \"order\": 2}]},"
	" {\"name\": \"n2\", \"size\": 9, \"up\": false, \"node\": null, \"list\": []},"
	" {\"name\": \"n1\", \"size\": 9, \"node\": \"a\"}]";

/* The names that @parameters choose, in a row; they are NAME VALUE ... NULL. */
static const char *names_of(const char *const *parameters)
{
	static char text[100];
	struct query query = { 0 };
	char error[QUERY_TEXT_MAX] = "";
	json_t *items = json_loads(objects, 0, NULL), *page, *item;
	size_t total, i, used = 0;

	for (; *parameters; parameters += 2)
		if (query_read(&query, parameters[0], parameters[1], error))
			fail_msg("%s", error);
	page = query_run(&query, items, &total);
	*text = '\0';
	json_array_foreach(page, i, item)
		used += (size_t)snprintf(text + used, sizeof(text) - used, "%s ",
					 json_string_value(json_object_get(item, "name")));
	used += (size_t)snprintf(text + used, sizeof(text) - used, "%zu", total);
	json_decref(page);
	json_decref(items);
	return text;
}

static void chosen(void **state)
{
	static const struct {
		const char *parameters[7];
		const char *names;
	} cases[] = {
		{ { NULL }, "n10 n2 n1 3" },
		{ { "where", "size=9", NULL }, "n2 n1 2" },
		{ { "where", "size>9", NULL }, "n10 1" },
		{ { "where", "size<9.5", NULL }, "n2 n1 2" },
		{ { "where", "name<n10", NULL }, "n2 n1 2" },
		{ { "where", "size>=9", NULL }, "n10 n2 n1 3" },
		{ { "where", "size<=9", NULL }, "n2 n1 2" },
		{ { "where", "node>=a", NULL }, "n1 1" },
		{ { "where", "name~N1", NULL }, "n10 n1 2" },
		{ { "where", "name!=n1", NULL }, "n10 n2 2" },
		{ { "where", "up=true", NULL }, "n10 1" },
		{ { "where", "node=", NULL }, "n10 n2 2" },
		{ { "where", "node!=", NULL }, "n1 1" },
		{ { "where", "at.b=x", NULL }, "n10 1" },
		{ { "where", "list=db", NULL }, "n10 1" },
		{ { "where", "list.order=2", NULL }, "n10 1" },
		{ { "where", "list.name!=db", NULL }, "n2 n1 2" },
		{ { "where", "size=9", "where", "node=a", NULL }, "n1 1" },
		{ { "order", "name", NULL }, "n1 n2 n10 3" },
		{ { "order", "-name", NULL }, "n10 n2 n1 3" },
		{ { "order", "size,name", NULL }, "n1 n2 n10 3" },
		{ { "order", "node", NULL }, "n1 n10 n2 3" },
		{ { "order", "-node", NULL }, "n1 n10 n2 3" },
		{ { "order", "name", "limit", "2", NULL }, "n1 n2 3" },
		{ { "order", "name", "limit", "2", "page", "2" }, "n10 3" },
		{ { "limit", "2", "page", "9", NULL }, "3" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++)
		if (strcmp(names_of(cases[i].parameters), cases[i].names))
			fail_msg("case %zu: %s instead of %s", i, names_of(cases[i].parameters),
				 cases[i].names);
}

static void fields(void **state)
{
	struct query query = { 0 };
	json_t *items = json_loads(objects, 0, NULL), *page;
	char error[QUERY_TEXT_MAX], *text;
	size_t total;

	assert_int_equal(query_read(&query, "fields", "list.name,at.b,size", error), 0);
	assert_int_equal(query_read(&query, "limit", "1", error), 0);
	page = query_run(&query, items, &total);
	text = json_dumps(page, JSON_COMPACT);
	assert_string_equal(text, "[{\"list.name\":[\"web\",\"db\"],\"at.b\":\"x\",\"size\":10}]");
	free(text);
	json_decref(page);
	json_decref(items);
}

static void limits(void **state)
{
	struct query query = { 0 };
	char error[QUERY_TEXT_MAX] = "", value[QUERY_VALUE_MAX + 3];

	for (int i = 0; i < QUERY_TERMS_MAX; i++)
		assert_int_equal(query_read(&query, "where", "a=1", error), 0);
	assert_int_equal(query_read(&query, "where", "a=1", error), -E2BIG);
	assert_non_null(strstr(error, "16 conditions (where) are the limit"));
	memset(value, 'x', sizeof(value) - 1);
	value[sizeof(value) - 1] = '\0';
	value[1] = '=';
	query = (struct query){ 0 };
	assert_int_equal(query_read(&query, "where", value, error), -E2BIG);
	assert_int_equal(query_read(&query, "where", "=1", error), -EINVAL);
	assert_int_equal(query_read(&query, "where", "a b=1", error), -EINVAL);
	assert_int_equal(query_read(&query, "limit", "1e3", error), -EINVAL);
	assert_int_equal(query_read(&query, "fields", "a,,b", error), -EINVAL);
	assert_int_equal(query_read(&query, "order", "-", error), -EINVAL);
	assert_int_equal(query_read(&query, "orders", "a", error), -EINVAL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(chosen), cmocka_unit_test(fields), cmocka_unit_test(limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
