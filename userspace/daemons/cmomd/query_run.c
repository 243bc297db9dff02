// SPDX-License-Identifier: GPL-2.0-or-later
#include "query.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The value of a whole name, or of its first part; @rest: what is left of the name. */
static const json_t *step(const json_t *object, const char *name, const char **rest)
{
	const json_t *value = json_object_get(object, name);
	char first[QUERY_NAME_MAX];
	size_t length = strcspn(name, ".");

	*rest = "";
	if (value || !name[length])
		return value;
	base_str_print(first, sizeof(first), "%.*s", (int)length, name);
	*rest = name + length + 1;
	return json_object_get(object, first);
}

/* As people write it; numbers and words alike. */
static const char *text_of(const json_t *value, char space[40])
{
	if (json_is_string(value))
		return json_string_value(value);
	if (json_is_integer(value))
		snprintf(space, 40, "%lld", (long long)json_integer_value(value));
	else if (json_is_real(value))
		snprintf(space, 40, "%.17g", json_real_value(value));
	else
		snprintf(space, 40, "%s", json_is_true(value) ? "true" :
			 json_is_false(value) ? "false" : "");
	return space;
}

static int sign(double difference)
{
	return (difference > 0) - (difference < 0);
}

/* n2 comes before n10. */
static int compare_text(const char *a, const char *b)
{
	return strverscmp(a, b);
}

static bool value_fits(const struct query_term *term, const json_t *value)
{
	bool numbers = term->is_number && json_is_number(value);
	char space[40];
	const char *text = text_of(value, space);
	int order = numbers ? sign(json_number_value(value) - term->number) :
		    compare_text(text, term->value);

	switch (term->operator) {
	case QUERY_IS:
	case QUERY_IS_NOT:
		return numbers ? !order : !strcmp(text, term->value);
	case QUERY_CONTAINS:
		return strcasestr(text, term->value);
	case QUERY_BELOW:
		return *text && order < 0;
	case QUERY_ABOVE:
		return *text && order > 0;
	case QUERY_AT_MOST:
		return *text && order <= 0;
	case QUERY_AT_LEAST:
		return *text && order >= 0;
	}
	return false;
}

/* One element that fits is enough. */
static bool any_fits(const struct query_term *term, const json_t *value, const char *rest)
{
	const json_t *element;
	size_t i;

	if (json_is_array(value)) {
		json_array_foreach(value, i, element)
			if (any_fits(term, element, rest))
				return true;
		return false;
	}
	if (*rest) {
		const char *after;
		const json_t *inner = step(value, rest, &after);

		return any_fits(term, inner, after);
	}
	/* A list of objects is asked for by their names. */
	if (json_is_object(value))
		value = json_object_get(value, "name");
	return value_fits(term, value);
}

static bool fits(const struct query *query, const json_t *item)
{
	for (unsigned int i = 0; i < query->term_count; i++) {
		const struct query_term *term = &query->term[i];
		bool found = any_fits(term, item, term->field);

		if (found == (term->operator == QUERY_IS_NOT))
			return false;
	}
	return true;
}

/* ---- order ---- */

struct row {
	json_t *item;
	size_t index;
	const json_t *by[QUERY_ORDERS_MAX];
};

static const json_t *value_at(const json_t *item, const char *name)
{
	const json_t *value = item;

	while (*name && json_is_object(value))
		value = step(value, name, &name);
	return *name ? NULL : value;
}

static bool is_empty(const json_t *value)
{
	return !value || json_is_null(value);
}

static int compare_values(const json_t *a, const json_t *b)
{
	char space_a[40], space_b[40];

	if (json_is_number(a) && json_is_number(b))
		return sign(json_number_value(a) - json_number_value(b));
	return compare_text(text_of(a, space_a), text_of(b, space_b));
}

static int compare_rows(const void *left, const void *right, void *arg)
{
	const struct row *a = left, *b = right;
	const struct query *query = arg;

	for (unsigned int i = 0; i < query->order_count; i++) {
		int order;

		/* What is not there comes last, either way. */
		if (is_empty(a->by[i]) != is_empty(b->by[i]))
			return is_empty(a->by[i]) ? 1 : -1;
		order = compare_values(a->by[i], b->by[i]);
		if (order)
			return query->order[i].down ? -order : order;
	}
	return a->index < b->index ? -1 : 1;
}

static struct row *choose(const struct query *query, const json_t *items, size_t *count)
{
	struct row *rows = calloc(json_array_size(items) + 1, sizeof(*rows));
	json_t *item;
	size_t i;

	*count = 0;
	if (!rows)
		return NULL;
	json_array_foreach(items, i, item) {
		struct row *row = &rows[*count];

		if (!fits(query, item))
			continue;
		row->item = item;
		row->index = i;
		for (unsigned int k = 0; k < query->order_count; k++)
			row->by[k] = value_at(item, query->order[k].field);
		++*count;
	}
	if (query->order_count)
		qsort_r(rows, *count, sizeof(*rows), compare_rows, (void *)query);
	return rows;
}

/* Of a list, the values of all its elements. */
static json_t *picked(const json_t *value, const char *rest)
{
	const json_t *element;
	json_t *list;
	size_t i;

	if (!*rest || !value)
		return value ? json_incref((json_t *)value) : json_null();
	if (!json_is_array(value)) {
		value = step(value, rest, &rest);
		return picked(value, rest);
	}
	list = json_array();
	json_array_foreach(value, i, element)
		json_array_append_new(list, picked(element, rest));
	return list;
}

static json_t *with_fields(const struct query *query, json_t *item)
{
	json_t *out;

	if (!query->field_count)
		return json_incref(item);
	out = json_object();
	for (unsigned int i = 0; i < query->field_count; i++)
		utf8_object_set_new(out, query->field[i], picked(item, query->field[i]));
	return out;
}

json_t *query_run(const struct query *query, const json_t *items, size_t *total)
{
	size_t limit = query->limit ? query->limit : QUERY_LIMIT_DEFAULT;
	size_t first = query->page ? (query->page - 1) * limit : 0;
	struct row *rows = choose(query, items, total);
	json_t *page = rows ? json_array() : NULL;

	for (size_t i = first; page && i < *total && i < first + limit; i++)
		json_array_append_new(page, with_fields(query, rows[i].item));
	free(rows);
	return page;
}
