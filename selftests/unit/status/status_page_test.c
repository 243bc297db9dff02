// SPDX-License-Identifier: GPL-2.0-or-later
/* status.rst lists the table of the status document. With --write this program updates it. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include <base/base.h>
#include <status/status_table.h>

#define PAGE	"Documentation/reference/status.rst"
#define MARK	".. The rest is generated from status_table.c; see hacking.rst.\n"

static void path_print(char out[200], const char *path, const struct status_field *field)
{
	base_str_print(out, 200, "%s.%s%s", path, field->name,
		       field->type & STATUS_LIST ? "[]" : "");
}

static void row_write(FILE *out, const char *path, const struct status_field *field)
{
	json_t *name, *names = status_type_names(field->type);
	char below[200];
	size_t i;

	path_print(below, path, field);
	if (field->object)
		fprintf(out, "   * - :ref:`%s <reference/status:%s>`\n", field->name, below);
	else
		fprintf(out, "   * - `%s`\n", field->name);
	fprintf(out, "     - %s", field->type & STATUS_LIST ? "list of " : "");
	json_array_foreach(names, i, name)
		fprintf(out, "%s%s%s", i ? " or " : "", json_string_value(name),
			field->type & STATUS_LIST ? "s" : "");
	fprintf(out, "%s\n     - %s\n", field->type & STATUS_OPTIONAL ? ", optional" : "",
		field->meaning);
	json_decref(names);
}

static void object_write(FILE *out, const char *path, const struct status_object *object)
{
	const char *title = *path ? path : "The top level";
	const struct status_field *field;
	char below[200];

	fprintf(out, "\n%s\n", title);
	for (const char *at = title; *at; at++)
		fputc(strrchr(path, '.') > path ? '~' : '-', out);
	fprintf(out, "\n\n.. list-table::\n   :header-rows: 1\n   :widths: 22 20 58\n\n"
		"   * - Field\n     - Type\n     - Meaning\n");
	for (field = object->fields; field->name; field++)
		row_write(out, path, field);
	for (field = object->fields; field->name; field++) {
		path_print(below, path, field);
		if (field->object)
			object_write(out, below, field->object);
	}
}

/* This program is build/FLAVOUR/test/NAME. */
static const char *page_path(void)
{
	static char path[BASE_PATH_MAX];
	char *top = realpath("/proc/self/exe", NULL);

	for (int i = 0; i < 4; i++)
		*strrchr(top, '/') = '\0';
	base_str_print(path, sizeof(path), "%s/" PAGE, top);
	free(top);
	return path;
}

/* Return: the page as it should be. Free it, and @now. */
static char *page_make(char **now)
{
	const char *mark;
	char *made;
	size_t size;
	FILE *out = open_memstream(&made, &size);

	assert_true(base_file_read(page_path(), 1 << 20, now) > 0);
	mark = strstr(*now, MARK);
	assert_non_null(mark);
	fprintf(out, "%.*s" MARK, (int)(mark - *now), *now);
	object_write(out, "", &status_document);
	fclose(out);
	return made;
}

static void page_is_up_to_date(void **state)
{
	char *now, *made = page_make(&now);
	bool same = !strcmp(now, made);

	free(now);
	free(made);
	if (!same)
		fail_msg(PAGE " is outdated; run this program with --write");
}

/* A name is unique in its object, and a list's name gives the same word wherever it occurs. */
static void names_check(const struct status_object *object)
{
	for (const struct status_field *field = object->fields; field->name; field++) {
		assert_ptr_equal(status_field_find(object, field->name), field);
		if (!field->object)
			continue;
		assert_string_equal(status_item_word(field->name), field->object->word);
		names_check(field->object);
	}
}

static void names_are_unambiguous(void **state)
{
	names_check(&status_document);
	assert_string_equal(status_item_word("of_a_later_release"), "of_a_later_release");
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(page_is_up_to_date),
		cmocka_unit_test(names_are_unambiguous),
	};
	char *now, *made;
	int err;

	if (argc != 2 || strcmp(argv[1], "--write"))
		return cmocka_run_group_tests(tests, NULL, NULL);
	made = page_make(&now);
	err = base_file_write(page_path(), made, strlen(made), 0644);
	if (err)
		fprintf(stderr, PAGE ": %s\n", strerror(-err));
	free(now);
	free(made);
	return !!err;
}
