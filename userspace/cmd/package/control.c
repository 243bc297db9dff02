// SPDX-License-Identifier: GPL-2.0-or-later
/* Only what can be known for sure is taken: any other statement could change the variables. */
#include "control.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#define BLANKS	" \t\r"

struct reader {
	struct control *control;
	const char *at, *end;
	struct control_variable *own;
	size_t used;
};

const struct control_variable *control_find(const struct control *control, const char *name,
					    u32 index)
{
	for (u32 i = control->count; i--; )
		if (control->variable[i].index == index && !strcmp(control->variable[i].name, name))
			return &control->variable[i];
	return NULL;
}

static bool is_name_byte(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

static bool skip(const char **at, const char *word)
{
	if (strncmp(*at, word, strlen(word)))
		return false;
	*at += strlen(word);
	return true;
}

/* Blanks, and line ends that a backslash continues. Return: were there any? */
static bool skip_gap(const char **at)
{
	const char *start = *at;

	while (skip(at, " ") || skip(at, "\t") || skip(at, "\\\n"))
		;
	return *at != start;
}

/* A command's name, and the gap after it. */
static bool skip_command(const char **at, const char *name)
{
	const char *rest = *at;

	if (!skip(&rest, name) || !skip_gap(&rest))
		return false;
	*at = rest;
	return true;
}

static const char *next_line(const char *at)
{
	at += strcspn(at, "\n");
	return *at ? at + 1 : at;
}

/* NAME, or with @index also NAME[number]. */
static bool name_read(const char **at, char name[CONTROL_NAME_MAX + 1], u32 *index)
{
	size_t length = 0;

	while (is_name_byte((*at)[length]))
		length++;
	if (!length || length > CONTROL_NAME_MAX || isdigit((unsigned char)**at))
		return false;
	memcpy(name, *at, length);
	name[length] = '\0';
	*at += length;
	if (!index || !skip(at, "["))
		return true;
	length = strspn(*at, "0123456789");
	*index = (u32)strtoul(*at, NULL, 10);
	*at += length;
	return length && length < 6 && skip(at, "]");
}

/* ---- values ---- */

static void append(struct reader *reader, const char *text, size_t length)
{
	if (length > CONTROL_VALUE_MAX - reader->used) {
		reader->control->fault = "a value of more than 4095 bytes";
		return;
	}
	memcpy(reader->own->value + reader->used, text, length);
	reader->used += length;
}

/* From behind @open to behind its @close. */
static void computed_skip(struct reader *reader, char open, char close)
{
	u32 depth = 1;

	reader->own->computed = true;
	for (; depth && reader->at < reader->end; reader->at++)
		if (*reader->at == close)
			depth--;
		else if (*reader->at == open)
			depth++;
	if (depth)
		reader->control->fault = "a substitution without an end";
}

/* Behind a dollar sign. */
static void expand(struct reader *reader)
{
	const struct control_variable *found = NULL;
	bool braces = skip(&reader->at, "{");
	char name[CONTROL_NAME_MAX + 1];
	u32 index = 0;

	if (!braces && skip(&reader->at, "(")) {
		computed_skip(reader, '(', ')');
		return;
	}
	if (name_read(&reader->at, name, braces ? &index : NULL))
		found = control_find(reader->control, name, index);
	if (braces && !skip(&reader->at, "}"))
		computed_skip(reader, '{', '}');
	else if (!found || found->computed)
		reader->own->computed = true;
	else
		append(reader, found->value, strlen(found->value));
}

/* Behind a backslash. */
static void unescape(struct reader *reader, char quote)
{
	if (reader->at == reader->end)
		return;
	if (quote && !strchr("$`\"\\\n", *reader->at))
		append(reader, "\\", 1);
	if (*reader->at != '\n')
		append(reader, reader->at, 1);
	reader->at++;
}

static void value_read(struct reader *reader)
{
	char quote = 0;

	reader->used = 0;
	while (reader->at < reader->end && !reader->control->fault &&
	       (quote || !strchr(BLANKS "\n;&|<>()", *reader->at))) {
		char c = *reader->at++;

		if (c == quote)
			quote = 0;
		else if (!quote && (c == '"' || c == '\''))
			quote = c;
		else if (quote == '\'' || !strchr("\\$`", c))
			append(reader, &c, 1);
		else if (c == '\\')
			unescape(reader, quote);
		else if (c == '$')
			expand(reader);
		else
			computed_skip(reader, c, c);
	}
	reader->own->value[reader->used] = '\0';
	if (quote && !reader->control->fault)
		reader->control->fault = "a quote without an end";
}

/* ---- statements ---- */

static bool skip_cmcluster_conf(const char **at)
{
	const char *rest = *at;

	if (!skip_command(&rest, ".") && !skip_command(&rest, "source"))
		return false;
	if (!memmem(rest, strcspn(rest, ";\n"), "cmcluster.conf", strlen("cmcluster.conf")))
		return false;
	*at = rest + strcspn(rest, ";#\n");
	return true;
}

static void assignment_read(struct reader *reader)
{
	struct control *control = reader->control;
	struct control_variable *own = &control->variable[control->count];
	const char *start = reader->at;
	bool exported = skip_command(&reader->at, "export"), named;

	*own = (struct control_variable){ .line = control->line };
	reader->own = own;
	named = name_read(&reader->at, own->name, &own->index);
	if (named && skip(&reader->at, "="))
		value_read(reader);
	else if (named && exported)
		own->name[0] = '\0';
	else
		control->fault = !*reader->end ? "only plain assignments can be read" :
				 "only plain assignments can be migrated before the customer "
				 "defined functions";
	own->source = (struct control_span){ start, (size_t)(reader->at - start) };
	control->count++;
}

static void statement_read(struct reader *reader)
{
	if (skip_gap(&reader->at) || skip(&reader->at, "\xef\xbb\xbf") ||
	    skip_cmcluster_conf(&reader->at))
		return;
	if (strchr("\r\n;", *reader->at))
		reader->at++;
	else if (*reader->at == '#')
		reader->at = next_line(reader->at);
	else if (reader->control->count == CONTROL_VARIABLES_MAX)
		reader->control->fault = "too many assignments";
	else
		assignment_read(reader);
}

static void head_read(struct reader *reader)
{
	struct control *control = reader->control;

	while (reader->at < reader->end && !control->fault) {
		const char *start = reader->at;

		statement_read(reader);
		for (; start < reader->at && !control->fault; start++)
			control->line += *start == '\n';
	}
}

/* ---- the customer's part ---- */

/* The line "# <word> [OF] CUSTOMER DEFINED FUNCTIONS". */
static const char *mark_find(const char *line, const char *word)
{
	for (; *line; line = next_line(line)) {
		const char *at = line + strspn(line, "#" BLANKS);

		if (*line == '#' && skip(&at, word) &&
		    (skip(&at, " OF CUSTOMER DEFINED") || skip(&at, " CUSTOMER DEFINED")))
			return line;
	}
	return NULL;
}

static bool has_code(const char *at, const char *end)
{
	static const char *const idle[] = {
		"function ", "customer_defined_run_cmds", "customer_defined_halt_cmds",
		"test_return 51", "test_return 52",
	};

	while ((at += strspn(at, BLANKS "\n(){}:;\\")) < end) {
		bool known = *at == '#';

		if (known)
			at = next_line(at);
		for (size_t i = 0; !known && i < sizeof(idle) / sizeof(idle[0]); i++)
			known = skip(&at, idle[i]);
		if (!known)
			return true;
	}
	return false;
}

bool control_mentions(const struct control *control, struct control_span word, const char *behind)
{
	const char *at = control->customer.text, *end = at + control->customer.length;

	for (char last = '\n'; at < end; last = *at++) {
		if (*at == '#' && isspace((unsigned char)last))
			at += strcspn(at, "\n");
		else if (strchr(BLANKS "\n;&|(`", last) && !strncmp(at, word.text, word.length) &&
			 strchr(behind, at[word.length]))
			return true;
	}
	return false;
}

static void give(struct control *control, const char *name, const char *value)
{
	struct control_variable *own = &control->variable[control->count++];

	*own = (struct control_variable){ 0 };
	snprintf(own->name, sizeof(own->name), "%s", name);
	snprintf(own->value, sizeof(own->value), "%s", value);
}

/* Package files have these variables, too. */
static void directories_give(struct control *control)
{
	give(control, "SGCONF", "${SGCONF}");
	give(control, "SGSBIN", "${SGSBIN}");
	give(control, "SGRUN", "${SGRUN}");
}

int control_assignments_parse(struct control *control, const char *text)
{
	struct reader reader = { .control = control, .at = text, .end = text + strlen(text) };

	control->count = 0;
	control->line = 1;
	control->fault = NULL;
	directories_give(control);
	head_read(&reader);
	return control->fault ? -EINVAL : 0;
}

int control_parse(struct control *control, const char *text, const char *package)
{
	const char *start = mark_find(text, "START"), *end = start ? mark_find(start, "END") : NULL;
	struct reader reader = { .control = control, .at = text, .end = start };

	control->count = 0;
	control->line = 1;
	control->fault = end ? NULL : "not made from Serviceguard's template: the marks # START "
			 "and # END OF CUSTOMER DEFINED FUNCTIONS are missing";
	if (!end)
		return -EINVAL;
	give(control, "PACKAGE", package);
	give(control, "SG_PACKAGE", package);
	directories_give(control);
	head_read(&reader);
	control->customer = (struct control_span){ start, (size_t)(end - start) };
	control->rest = (struct control_span){ end, strlen(end) };
	control->has_code = has_code(start, end);
	return control->fault ? -EINVAL : 0;
}
