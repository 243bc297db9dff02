/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * query: chooses, orders and cuts a list of JSON objects, as a client has asked
 * (http-api.rst has the language).
 *
 *	where	FIELD=VALUE; also != ~ (contains) < > <= >= ; several: all must hold
 *	fields	names, comma-separated: only these are answered
 *	order	names, comma-separated; -NAME: the other way round
 *	limit	objects on a page
 *	page	from 1 on
 *
 * A field of an object inside is written with a dot: quorum_server.status. Of a list in
 * between, or at the end, one element that fits is enough.
 */
#ifndef TOCSIN_QUERY_H
#define TOCSIN_QUERY_H

#include <base/base.h>

#include <base/jsontext.h>

#define QUERY_TERMS_MAX		16
#define QUERY_FIELDS_MAX	64
#define QUERY_ORDERS_MAX	4
#define QUERY_NAME_MAX		64
#define QUERY_VALUE_MAX		1024
#define QUERY_LIMIT_DEFAULT	1000
#define QUERY_LIMIT_MAX		10000
#define QUERY_PAGE_MAX		1000000
#define QUERY_TEXT_MAX		1024

enum query_operator {
	QUERY_IS,
	QUERY_IS_NOT,
	QUERY_CONTAINS,
	QUERY_BELOW,
	QUERY_ABOVE,
	QUERY_AT_MOST,
	QUERY_AT_LEAST,
};

struct query_term {
	char field[QUERY_NAME_MAX];
	enum query_operator operator;
	char value[QUERY_VALUE_MAX];
	bool is_number;
	double number;			/* if it is one */
};

struct query_order {
	char field[QUERY_NAME_MAX];
	bool down;
};

/* All zero: everything, first page. */
struct query {
	struct query_term term[QUERY_TERMS_MAX];
	unsigned int term_count;
	char field[QUERY_FIELDS_MAX][QUERY_NAME_MAX];
	unsigned int field_count;
	struct query_order order[QUERY_ORDERS_MAX];
	unsigned int order_count;
	unsigned int limit;
	unsigned int page;
};

/**
 * query_read - take one parameter
 * @value: without what the client's encoding put around it
 * @error: set to what is wrong and what is allowed, unless 0 is returned
 * Return: 0; -EINVAL; -E2BIG: past a limit, which @error names.
 */
int query_read(struct query *query, const char *name, const char *value,
	       char error[QUERY_TEXT_MAX]);

/**
 * query_check - are all its fields ones of the class?
 * @known: called with each field; its first part is enough
 * Return: 0; -EINVAL with the field in @error.
 */
int query_check(const struct query *query, bool (*known)(const void *arg, const char *field),
		const void *arg, char error[QUERY_TEXT_MAX]);

/**
 * query_run - the page that was asked for
 * @items: an array of objects; stays as it is
 * @total: set to how many fit, on all pages
 * Return: a new array, whose values are shared with @items; NULL: out of memory.
 */
json_t *query_run(const struct query *query, const json_t *items, size_t *total);

#endif
