// SPDX-License-Identifier: GPL-2.0-or-later
#include "query.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define NAME_CHARACTERS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_."

static int take_name(char out[QUERY_NAME_MAX], const char *text, size_t length,
		     char error[QUERY_TEXT_MAX])
{
	if (!length || length >= QUERY_NAME_MAX || strspn(text, NAME_CHARACTERS) < length) {
		base_str_print(error, QUERY_TEXT_MAX, "'%.*s' is not a field name: letters, "
			       "digits, _ and . are allowed, %d at the most",
			       (int)(length < 80 ? length : 80), text, QUERY_NAME_MAX - 1);
		return -EINVAL;
	}
	memcpy(out, text, length);
	out[length] = '\0';
	return 0;
}

static int too_many(const char *what, unsigned int limit, char error[QUERY_TEXT_MAX])
{
	base_str_print(error, QUERY_TEXT_MAX, "%u %s are the limit; ask for less at a time",
		       limit, what);
	return -E2BIG;
}

/* Length of the operator at @text, or 0. */
static size_t operator_at(const char *text, enum query_operator *operator)
{
	if (text[0] == '!' && text[1] == '=') {
		*operator = QUERY_IS_NOT;
		return 2;
	}
	if ((text[0] == '<' || text[0] == '>') && text[1] == '=') {
		*operator = text[0] == '<' ? QUERY_AT_MOST : QUERY_AT_LEAST;
		return 2;
	}
	switch (text[0]) {
	case '=':
		*operator = QUERY_IS;
		return 1;
	case '~':
		*operator = QUERY_CONTAINS;
		return 1;
	case '<':
		*operator = QUERY_BELOW;
		return 1;
	case '>':
		*operator = QUERY_ABOVE;
		return 1;
	}
	return 0;
}

static void number_read(struct query_term *term)
{
	char *end;

	term->number = strtod(term->value, &end);
	term->is_number = end != term->value && !*end && isfinite(term->number);
}

static int where_read(struct query *query, const char *value, char error[QUERY_TEXT_MAX])
{
	size_t name = strcspn(value, "=!~<>"), skip;
	struct query_term *term = &query->term[query->term_count];

	if (query->term_count == QUERY_TERMS_MAX)
		return too_many("conditions (where)", QUERY_TERMS_MAX, error);
	skip = operator_at(value + name, &term->operator);
	if (!skip) {
		base_str_print(error, QUERY_TEXT_MAX, "where=%.80s: write FIELD=VALUE, with one "
			       "of = != ~ < > <= >= between them", value);
		return -EINVAL;
	}
	if (take_name(term->field, value, name, error))
		return -EINVAL;
	if (base_str_copy(term->value, sizeof(term->value), value + name + skip)) {
		base_str_print(error, QUERY_TEXT_MAX, "the value for %s is too long: %d bytes are "
			       "the limit", term->field, QUERY_VALUE_MAX - 1);
		return -E2BIG;
	}
	number_read(term);
	query->term_count++;
	return 0;
}

static int fields_read(struct query *query, const char *value, char error[QUERY_TEXT_MAX])
{
	for (;;) {
		size_t length = strcspn(value, ",");

		if (query->field_count == QUERY_FIELDS_MAX)
			return too_many("fields", QUERY_FIELDS_MAX, error);
		if (take_name(query->field[query->field_count], value, length, error))
			return -EINVAL;
		query->field_count++;
		if (!value[length])
			return 0;
		value += length + 1;
	}
}

static int order_read(struct query *query, const char *value, char error[QUERY_TEXT_MAX])
{
	for (;;) {
		struct query_order *order = &query->order[query->order_count];
		size_t length;

		if (query->order_count == QUERY_ORDERS_MAX)
			return too_many("fields to order by", QUERY_ORDERS_MAX, error);
		order->down = *value == '-';
		value += order->down;
		length = strcspn(value, ",");
		if (take_name(order->field, value, length, error))
			return -EINVAL;
		query->order_count++;
		if (!value[length])
			return 0;
		value += length + 1;
	}
}

static int number_in(unsigned int *out, const char *name, const char *value, unsigned int max,
		     char error[QUERY_TEXT_MAX])
{
	u64 number;

	if (base_str_u64(value, 1, max, &number)) {
		base_str_print(error, QUERY_TEXT_MAX, "%s=%.40s: 1 to %u is allowed%s", name, value,
			       max, strcmp(name, "limit") ? "" : "; page=2 has what follows");
		return -EINVAL;
	}
	*out = (unsigned int)number;
	return 0;
}

int query_read(struct query *query, const char *name, const char *value,
	       char error[QUERY_TEXT_MAX])
{
	if (!strcmp(name, "where"))
		return where_read(query, value, error);
	if (!strcmp(name, "fields"))
		return fields_read(query, value, error);
	if (!strcmp(name, "order"))
		return order_read(query, value, error);
	if (!strcmp(name, "limit"))
		return number_in(&query->limit, name, value, QUERY_LIMIT_MAX, error);
	if (!strcmp(name, "page"))
		return number_in(&query->page, name, value, QUERY_PAGE_MAX, error);
	base_str_print(error, QUERY_TEXT_MAX, "there is no parameter '%.40s': where, fields, "
		       "order, limit and page are known (status=down is written "
		       "where=status=down)", name);
	return -EINVAL;
}

int query_check(const struct query *query, bool (*known)(const void *arg, const char *field),
		const void *arg, char error[QUERY_TEXT_MAX])
{
	const char *wrong = NULL;
	unsigned int i;

	for (i = 0; i < query->term_count && !wrong; i++)
		if (!known(arg, query->term[i].field))
			wrong = query->term[i].field;
	for (i = 0; i < query->field_count && !wrong; i++)
		if (!known(arg, query->field[i]))
			wrong = query->field[i];
	for (i = 0; i < query->order_count && !wrong; i++)
		if (!known(arg, query->order[i].field))
			wrong = query->order[i].field;
	if (!wrong)
		return 0;
	base_str_print(error, QUERY_TEXT_MAX, "%s", wrong);
	return -EINVAL;
}
