// SPDX-License-Identifier: GPL-2.0-or-later
/* What is said about a line of a file: what was found, what is allowed, what to do. */
#include "conf_parser.h"
#include <conf/base/conf_typed.h>
#include <conf/conf_storage_kind.h>

static const char *const scope_openers[CONF_SCOPES] = {
	[CONF_SCOPE_NODE] = "NODE_NAME",
	[CONF_SCOPE_INTERFACE] = "NETWORK_INTERFACE",
	[CONF_SCOPE_SUBNET] = "SUBNET",
	[CONF_SCOPE_SERVICE] = "service_name",
	[CONF_SCOPE_IP_SUBNET] = "ip_subnet",
	[CONF_SCOPE_RESOURCE] = "generic_resource_name",
	[CONF_SCOPE_TAPE] = "TAPE_DRIVE or TAPE_LIBRARY",
	[CONF_SCOPE_CAPACITY] = "CAPACITY_NAME",
	[CONF_SCOPE_DEFAULT_WEIGHT] = "WEIGHT_NAME",
	[CONF_SCOPE_WEIGHT] = "weight_name",
	[CONF_SCOPE_DEPENDENCY] = "dependency_name",
	[CONF_SCOPE_POLICY] = "USER_NAME",
	[CONF_SCOPE_FENCE] = "FENCE_AGENT",
	[CONF_SCOPE_MONITOR] = "GENERIC_RESOURCE_NAME",
};

static const char *opener_of(const struct conf_keyword *keyword)
{
	conf_storage_for_each(kind)
		if (kind->scope && kind->scope == keyword->scope)
			return kind->keyword;
	if (keyword->tag >= CONF_TAG_PKG_USER_NAME && keyword->scope == CONF_SCOPE_POLICY)
		return "user_name";
	return scope_openers[keyword->scope];
}

struct conf_error conf_complain_start(const struct conf_parser *parser,
				      enum conf_severity severity)
{
	struct conf_error error = conf_error_start(severity, parser->line.keyword_place);
	struct conf_out out = conf_out_start(error.what, sizeof(error.what));

	if (parser->line.keyword_length)
		conf_out_bytes(&out, parser->line.keyword, parser->line.keyword_length);
	else
		conf_out_text(&out, "line");
	return error;
}

static struct conf_error value_error(const struct conf_parser *parser,
				     enum conf_severity severity)
{
	struct conf_error error = conf_complain_start(parser, severity);

	error.place = parser->line.value_place;
	if (parser->line.length || parser->line.quoted)
		CONF_SAY(error.found, "\"", parser->line.text, "\"");
	else
		CONF_SAY(error.found, "nothing");
	return error;
}

/* ---- keywords ---- */

/* The keyword that a space of another kind ties to its value, or to what is before. */
static const struct conf_keyword *say_pasted_keyword(struct conf_parser *parser,
						     enum conf_pasted pasted)
{
	const struct conf_form *words = conf_form_pasted_words(pasted);
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);
	const char *name = parser->line.keyword;
	size_t length = parser->line.keyword_length;
	size_t end = 0;

	while (length && (u8)*name >= 0x80) {
		name++;
		length--;
	}
	while (end < length && (u8)name[end] < 0x80)
		end++;
	CONF_SAY(error.found, words->found);
	CONF_SAY(error.remedy, words->remedy);
	conf_report_add(parser->report, &error);
	return conf_keyword_find(parser->type, name, end);
}

/* How people come to each kind of file. */
static const struct conf_file {
	const char *name;
	const char *remedy;
	const char *keywords;
} files[CONF_FILES] = {
	[CONF_FILE_CLUSTER] = { "cluster", "tocsin apply takes that file",
		"tocsin check --keywords cluster lists all" },
	[CONF_FILE_PACKAGE] = { "package", "tocsin apply takes that file",
		"tocsin check --keywords package lists all; a variable for scripts is written "
		"pev_NAME" },
	[CONF_FILE_TAPES] = { "tape", "stapplyconf takes that file",
		"tocsin check --keywords tapes lists all" },
};

/* Another kind of file that has the keyword, or NULL. */
static const struct conf_file *other_file(enum conf_file_type own, const char *name,
					  size_t length)
{
	for (enum conf_file_type type = 0; type < CONF_FILES; type++)
		if (type != own && (conf_keyword_find(type, name, length) ||
				    conf_foreign_find(type, name, length)))
			return &files[type];
	return NULL;
}

static void say_next_step(const struct conf_parser *parser, const struct conf_keyword *near,
			  struct conf_error *error)
{
	const char *name = parser->line.keyword;
	size_t length = parser->line.keyword_length;
	const struct conf_file *other = other_file(parser->type, name, length);
	const struct conf_foreign *foreign;

	if (near && near->tag == CONF_TAG_PEV) {
		CONF_SAY(error->remedy, "a name follows pev_, as in pev_size");
	} else if (near) {
		CONF_SAY(error->remedy, "did you mean ", near->name, "?");
	} else if (other) {
		CONF_SAY(error->allowed, "it belongs in a ", other->name, " file");
		CONF_SAY(error->remedy, other->remedy);
	} else if ((foreign = conf_foreign_nearest(parser->type, name, length))) {
		CONF_SAY(error->remedy, "did you mean ", foreign->name, "?");
	} else {
		CONF_SAY(error->remedy, files[parser->type].keywords);
	}
}

const struct conf_keyword *conf_complain_unknown(struct conf_parser *parser)
{
	const char *name = parser->line.keyword;
	size_t length = parser->line.keyword_length;
	enum conf_pasted pasted = conf_form_pasted(name, length);
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);
	const struct conf_keyword *near = NULL;

	if (pasted)
		return say_pasted_keyword(parser, pasted);
	CONF_SAY(error.found, "an unknown keyword");
	/* Looking for it is not cheap, and faults beyond these are only counted. */
	if (parser->report->errors < CONF_ERRORS_MAX) {
		if (!other_file(parser->type, name, length))
			near = conf_keyword_nearest(parser->type, name, length);
		say_next_step(parser, near, &error);
	}
	conf_report_add(parser->report, &error);
	return near;
}

void conf_complain_misplaced(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	bool harmless = keyword->scope == CONF_SCOPE_POLICY;
	struct conf_error error = conf_complain_start(parser, harmless ? CONF_WARNING :
						      CONF_ERROR);
	const char *opener = opener_of(keyword);

	CONF_SAY(error.found, "no ", opener, " before it");
	if (harmless)
		CONF_SAY(error.allowed, "left out: it gives nobody a role");
	CONF_SAY(error.remedy, "move it below the ", opener, " it belongs to");
	conf_report_add(parser->report, &error);
}

void conf_complain_twice(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	struct conf_place first = parser->seen.tag[keyword->tag];
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);
	struct conf_out out = conf_out_start(error.allowed, sizeof(error.allowed));
	const char *opener = opener_of(keyword);

	CONF_SAY(error.found, "a second time");
	conf_out_text(&out, "allowed: once");
	if (opener) {
		conf_out_text(&out, " for each ");
		conf_out_text(&out, opener);
	}
	conf_out_text(&out, "; first in line ");
	conf_out_u64(&out, first.line);
	CONF_SAY(error.remedy, "remove one of the lines");
	conf_report_add(parser->report, &error);
}

/* ---- values ---- */

void conf_complain_lex(struct conf_parser *parser)
{
	static const char *const text[][2] = {
		[CONF_LEX_CONTROL] = { "a control character",
			"save the file as plain text" },
		[CONF_LEX_UNENDED] = { "no closing quote",
			"end the value with \"; write a quote inside as \\\"" },
		[CONF_LEX_TRAILING] = { "text after the closing quote",
			"put the whole value into one pair of quotes, inner ones as \\\"" },
		[CONF_LEX_TOO_LONG] = { "a value of more than 4095 bytes",
			"put long texts into a file of their own" },
	};
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);

	error.place = parser->line.value_place;
	CONF_SAY(error.found, text[parser->line.fault][0]);
	CONF_SAY(error.remedy, text[parser->line.fault][1]);
	if (parser->line.fault == CONF_LEX_CONTROL) {
		CONF_SAY(error.what, "line");
		conf_report_add_once(parser->report, &error);
	} else {
		conf_report_add(parser->report, &error);
	}
}

void conf_complain_value(struct conf_parser *parser, const struct conf_keyword *keyword,
			 const char *hint)
{
	enum conf_pasted pasted = conf_form_pasted(parser->line.text, parser->line.length);
	struct conf_error error = value_error(parser, CONF_ERROR);
	struct conf_out out = conf_out_start(error.allowed, sizeof(error.allowed));

	conf_out_text(&out, "allowed: ");
	conf_value_allowed(keyword, &out);
	if (pasted) {
		CONF_SAY(error.found, conf_form_pasted_words(pasted)->found);
		hint = conf_form_pasted_words(pasted)->remedy;
	}
	if (hint)
		CONF_SAY(error.remedy, hint);
	conf_report_add(parser->report, &error);
}

static void say_taken(struct conf_parser *parser, const struct conf_form *words)
{
	struct conf_error error = value_error(parser, CONF_WARNING);

	CONF_SAY(error.found, words->found);
	CONF_SAY(error.allowed, "taken as part of the value");
	CONF_SAY(error.remedy, words->remedy);
	conf_report_add(parser->report, &error);
}

void conf_complain_pasted(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	const struct conf_line *line = &parser->line;
	/* Text may hold such letters; around it they were meant as quotes. */
	size_t length = keyword->kind != CONF_KIND_TEXT ? line->length :
			line->quoted || !line->length ? 0 :
			conf_form_letter(line->text, line->length);
	enum conf_pasted pasted = conf_form_pasted(line->text, length);

	if (pasted)
		say_taken(parser, conf_form_pasted_words(pasted));
}

void conf_complain_typed(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	const struct conf_line *line = &parser->line;
	const struct conf_form *doubt = conf_typed_doubt(keyword, line->text, line->length);

	if (doubt && !line->quoted)
		say_taken(parser, doubt);
}

void conf_complain_store(struct conf_parser *parser, const struct conf_keyword *keyword,
			 int err)
{
	struct conf_error error = value_error(parser, CONF_ERROR);
	struct conf_out out = conf_out_start(error.allowed, sizeof(error.allowed));

	if (err == -EEXIST || err == -EBUSY) {
		CONF_SAY(error.allowed, err == -EEXIST ? "it is in the list already" :
			 "* means all nodes, and allows no other such line");
		CONF_SAY(error.remedy, "remove the line");
		conf_report_add(parser->report, &error);
		return;
	}
	conf_out_text(&out, "allowed: up to ");
	if (err == -EMSGSIZE) {
		conf_out_u64(&out, keyword->max);
		conf_out_text(&out, " bytes in all these lines together");
		conf_report_add(parser->report, &error);
		return;
	}
	if (err == -E2BIG) {
		conf_out_u64(&out, CONF_PKG_ITEMS_MAX);
		conf_out_text(&out, " lines about storage, scripts, modules and details of "
			      "services for each package");
		CONF_SAY(error.what, "package");
		CONF_SAY(error.found, "more lines");
		CONF_SAY(error.remedy, "split the package");
		conf_report_add_once(parser->report, &error);
		return;
	}
	conf_out_u64(&out, conf_store_limit(keyword));
	conf_out_text(&out, " of them");
	if (parser->type == CONF_FILE_PACKAGE) {
		conf_out_text(&out, " for each package");
	} else if (scope_openers[keyword->scope]) {
		conf_out_text(&out, " for each ");
		conf_out_text(&out, scope_openers[keyword->scope]);
	}
	CONF_SAY(error.remedy, "remove the line");
	conf_report_add_once(parser->report, &error);
}
