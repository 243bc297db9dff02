// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_query.h"

#include "cmomd_role.h"
#include "query.h"

#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

#define DAY_S	86400

/**
 * struct asked - a question of a client, until its answer
 * @key: one object, not a list
 */
struct asked {
	struct omd_call *call;
	const struct omd_class *class;
	char *key;
	struct query query;
	char error[QUERY_TEXT_MAX];
	int err;
};

/* ---- what was asked ---- */

static bool is_field(const void *arg, const char *name)
{
	const json_t *properties = arg;
	char *field = strndup(name, strcspn(name, "."));
	bool found = field && json_object_get(properties, field);

	free(field);
	return found;
}

static enum MHD_Result on_parameter(void *arg, enum MHD_ValueKind kind, const char *name,
				    const char *value)
{
	struct asked *asked = arg;

	asked->err = query_read(&asked->query, name, value ? value : "", asked->error);
	return asked->err ? MHD_NO : MHD_YES;
}

static void fields_print(json_t *properties, char *out, size_t size)
{
	const json_t *schema;
	const char *name;
	size_t used = 0;

	*out = '\0';
	json_object_foreach(properties, name, schema)
		if (used < size)
			used += (size_t)snprintf(out + used, size - used, "%s%s", used ? ", " : "",
						 name);
}

/* Return: true, or false after an answer that says what is wrong. */
static bool asked_read(struct asked *asked)
{
	struct omd_call *call = asked->call;
	char fields[QUERY_TEXT_MAX];
	json_t *properties;
	bool known;

	MHD_get_connection_values(call->connection, MHD_GET_ARGUMENT_KIND, on_parameter, asked);
	if (asked->err) {
		omd_reply_error(call, 400, -asked->err, NULL, "%s", asked->error);
		return false;
	}
	properties = omd_class_properties(asked->class);
	known = !query_check(&asked->query, is_field, properties, asked->error);
	fields_print(properties, fields, sizeof(fields));
	json_decref(properties);
	if (known)
		return true;
	omd_reply_error(call, 400, EINVAL, NULL, "%s has no field '%s'; it has: %s",
			asked->class->name, asked->error, fields);
	return false;
}

/* Journals are long: without another beginning, those of a day. */
static json_t *events_wanted(const struct query *query)
{
	time_t since = time(NULL) / 60 * 60 - DAY_S, until = 0;
	json_t *args;

	for (unsigned int i = 0; i < query->term_count; i++) {
		const struct query_term *term = &query->term[i];

		if (strcmp(term->field, "time_us") || !term->is_number)
			continue;
		if (term->operator == QUERY_ABOVE || term->operator == QUERY_AT_LEAST)
			since = (time_t)(term->number / 1e6);
		else if (term->operator == QUERY_BELOW || term->operator == QUERY_AT_MOST)
			until = (time_t)(term->number / 1e6) + 1;
	}
	args = utf8_pack("{s:I,s:i}", "since", (json_int_t)since, "limit", QUERY_LIMIT_MAX);
	if (until)
		json_object_set_new(args, "until", json_integer(until));
	return args;
}

/* ---- answers ---- */

/* Clients of one user that ask the same at the same time get the same text, made once. */
static struct {
	char *signature;
	struct omd_shared *text;
} recent[4];
static unsigned int recent_turn;

static char *signature_of(const struct omd_call *call, const struct omd_view *view)
{
	const struct role_user user = omd_role_reader(call).user;
	char *text;

	if (asprintf(&text, "%d %s@%s %s", user.root, user.name, user.host, call->uri) < 0)
		return NULL;
	for (unsigned int i = 0; i < view->count && text; i++) {
		char *longer = NULL;

		if (!view->answers[i].value || asprintf(&longer, "%s %llu", text,
				(unsigned long long)view->answers[i].serial) < 0)
			longer = NULL;
		free(text);
		text = longer;
	}
	return text;
}

static struct omd_shared *recent_find(const char *signature)
{
	for (size_t i = 0; i < sizeof(recent) / sizeof(recent[0]) && signature; i++)
		if (recent[i].signature && !strcmp(recent[i].signature, signature))
			return recent[i].text;
	return NULL;
}

/* Takes over both. */
static void recent_keep(char *signature, struct omd_shared *text)
{
	unsigned int at = recent_turn++ % (sizeof(recent) / sizeof(recent[0]));

	free(recent[at].signature);
	omd_shared_drop(recent[at].text);
	recent[at].signature = signature;
	recent[at].text = text;
}

static json_t *missing_of(const struct omd_view *view)
{
	json_t *missing = json_array();

	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];

		if (!answer->value)
			json_array_append_new(missing, utf8_pack(
				"{s:s,s:o}", "node", *answer->node ? answer->node : view->self,
				"why", utf8_string(answer->why)));
	}
	return missing;
}

static json_t *now_text(void)
{
	struct timeval now;
	char text[40];
	struct tm utc;

	gettimeofday(&now, NULL);
	gmtime_r(&now.tv_sec, &utc);
	strftime(text, sizeof(text), "%Y-%m-%dT%H:%M:%S", &utc);
	return utf8_sprintf("%s.%03dZ", text, (int)(now.tv_usec / 1000));
}

static void list_answer(struct asked *asked, const struct omd_view *view, const json_t *items)
{
	char *signature = signature_of(asked->call, view);
	const struct query *query = &asked->query;
	struct omd_shared *text;
	json_t *page, *answer;
	size_t total;

	page = query_run(query, items, &total);
	answer = utf8_pack("{s:s,s:I,s:i,s:o,s:s,s:o,s:o}", "class", asked->class->name, "total",
			   (json_int_t)total, "page", query->page ? (int)query->page : 1, "items",
			   page, "node", view->self, "time", now_text(), "missing",
			   missing_of(view));
	text = omd_shared_json(answer);
	omd_reply_shared(asked->call, 200, text);
	if (signature && text)
		recent_keep(signature, text);
	else
		omd_shared_drop(text);
}

/* Does "web/httpd" name this service? */
static bool is_named(const struct omd_class *class, const json_t *item, const char *key)
{
	for (size_t i = 0; i < sizeof(class->key) / sizeof(class->key[0]) && class->key[i]; i++) {
		const json_t *value = json_object_get(item, class->key[i]);
		bool last = i + 1 == sizeof(class->key) / sizeof(class->key[0]) ||
			    !class->key[i + 1];
		char number[24];
		const char *text = json_string_value(value);

		if (!text) {
			snprintf(number, sizeof(number), "%lld",
				 (long long)json_integer_value(value));
			text = number;
		}
		if (strncmp(key, text, strlen(text)))
			return false;
		key += strlen(text);
		if (last ? *key : *key++ != '/')
			return false;
	}
	return true;
}

static void key_print(const struct omd_class *class, char *out, size_t size)
{
	size_t used = 0;

	*out = '\0';
	for (size_t i = 0; i < sizeof(class->key) / sizeof(class->key[0]) && class->key[i]; i++)
		used += (size_t)snprintf(out + used, size - used, "/%s", class->key[i]);
}

static void object_answer(struct asked *asked, const struct omd_view *view, const json_t *items)
{
	const struct omd_class *class = asked->class;
	const struct omd_answer *missing = NULL;
	char form[100];
	json_t *item;
	size_t i;

	json_array_foreach(items, i, item) {
		if (is_named(class, item, asked->key)) {
			omd_reply_json(asked->call, 200, json_incref(item));
			return;
		}
	}
	for (i = 0; i < view->count; i++)
		if (!view->answers[i].value)
			missing = &view->answers[i];
	key_print(class, form, sizeof(form));
	/* What is not known may exist. */
	if (missing)
		omd_reply_error(asked->call, 503, EAGAIN, NULL, "whether there is a %s %s is not "
				"known: %s: %s", class->name, asked->key,
				*missing->node ? missing->node : view->self, missing->why);
	else
		omd_reply_error(asked->call, 404, ENOENT, NULL, "there is no %s %s; they are named "
				"/v1/%s%s, and /v1/%s lists them", class->name, asked->key,
				class->name, form, class->name);
}

static void on_view(void *arg, const struct omd_view *view)
{
	struct asked *asked = arg;
	char *signature = asked->key ? NULL : signature_of(asked->call, view);
	struct omd_shared *known = recent_find(signature);
	json_t *items;

	free(signature);
	if (known) {
		omd_reply_shared(asked->call, 200, known);
	} else {
		items = json_array();
		asked->class->list(view, items);
		if (asked->key)
			object_answer(asked, view, items);
		else
			list_answer(asked, view, items);
		json_decref(items);
	}
	free(asked->key);
	free(asked);
}

void omd_query(struct omd_call *call, const struct omd_class *class, const char *key)
{
	struct asked *asked = calloc(1, sizeof(*asked));
	json_t *wanted;

	if (asked) {
		asked->call = call;
		asked->class = class;
		asked->key = key ? strdup(key) : NULL;
	}
	if (!asked || (key && !asked->key)) {
		free(asked);
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
		return;
	}
	if (!asked_read(asked)) {
		free(asked->key);
		free(asked);
		return;
	}
	wanted = class->sources & OMD_EVENTS ? events_wanted(&asked->query) : NULL;
	if (omd_look(call->omd, call, class->sources, wanted, on_view, asked)) {
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
		free(asked->key);
		free(asked);
	}
	json_decref(wanted);
}
