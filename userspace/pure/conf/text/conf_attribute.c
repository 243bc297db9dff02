// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * module_name and attributes in a package file. An attribute is checked against its module's
 * definition and stored as "module/NAME=value", defaults included, so that no daemon needs
 * the definition.
 */
#include "conf_parser.h"
#include <conf/base/conf_variable.h>

static bool is_same(const char *text, size_t length, const char *word)
{
	return strlen(word) == length && !strncasecmp(text, word, length);
}

static void say(struct conf_parser *parser, enum conf_severity severity, const char *why,
		const char *remedy)
{
	struct conf_error error = conf_complain_start(parser, severity);

	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add_once(parser->report, &error);
}

/* ---- module_name ---- */

static void say_missing(struct conf_parser *parser, const struct conf_module *module)
{
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);
	size_t length = strcspn(parser->line.text, "/");
	char *said = parser->includes.said;

	/* sgesap/dbinstance and sgesap/sapinstance are of one toolkit. Below tkit are many. */
	if (!module && is_same(parser->line.text, length, said) && strcasecmp(said, "tkit"))
		return;
	memcpy(said, parser->line.text, length);
	said[module ? 0 : length] = '\0';
	CONF_SAY(error.found, "\"", parser->line.text, "\"");
	if (module) {
		CONF_SAY(error.allowed, "its file \"attributes\" cannot be used: ", module->fault);
	} else {
		CONF_SAY(error.allowed, "the module cannot be run: it is neither in "
			 CONF_MODULE_DIR_OWN " nor in " CONF_MODULE_DIR_SHIPPED);
		CONF_SAY(error.remedy, "install it (see tocsin help module_name), or remove its "
			 "lines and use an ocf_agent, or an external_script with pev_ lines");
	}
	conf_report_add(parser->report, &error);
}

static bool include(struct conf_parser *parser)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(CONF_TAG_MODULE);
	struct conf_includes *all = &parser->includes;
	const struct conf_line *line = &parser->line;
	const struct conf_value value = { .text = line->text, .length = line->length };
	const struct conf_module *module;
	int err = -ENOSPC;

	if (line->fault != CONF_LEX_GOOD || conf_value_check(keyword, &value, NULL)) {
		conf_complain_value(parser, keyword, NULL);
		return false;
	}
	if (all->count < CONF_MODULES_MAX)
		err = conf_store(&parser->cursor, keyword, &value, line->value_place);
	if (err) {
		conf_complain_store(parser, keyword, err);
		return false;
	}
	module = all->find ? all->find(line->text) : NULL;
	if (!module || module->fault[0]) {
		say_missing(parser, module);
		return false;
	}
	all->at[all->count] = (struct conf_included){
		.module = module, .place = line->value_place };
	memcpy(all->at[all->count++].name, line->text, line->length);
	return true;
}

/* ---- attributes ---- */

static void store(struct conf_parser *parser, const struct conf_included *in,
		  const struct conf_attribute *own, const char *text, struct conf_place place)
{
	char word[CONF_MODULE_NAME_MAX + CONF_NAME_MAX + CONF_ATTRIBUTE_MAX + 3];
	struct conf_out out = conf_out_start(word, sizeof(word));
	const char *names[CONF_CHOICES_MAX + 1], *hint;
	struct conf_keyword keyword = conf_attribute_keyword(own, names);
	struct conf_value value = { 0 };
	int err;

	if (conf_value_read(&keyword, text, strlen(text), &value, &hint)) {
		conf_complain_value(parser, &keyword, hint);
		return;
	}
	conf_out_text(&out, in->name);
	conf_out_text(&out, "/");
	conf_out_text(&out, own->name);
	conf_out_text(&out, "=");
	if (conf_value_is_text(&keyword))
		conf_out_text(&out, text);
	else
		conf_value_print(&keyword, &value, &out);
	value = (struct conf_value){ .text = word, .length = out.used };
	err = conf_store(&parser->cursor, conf_keyword_by_tag(CONF_TAG_ATTRIBUTE), &value, place);
	if (err)
		conf_complain_store(parser, &keyword, err);
	else if (text != own->usual)
		conf_complain_typed(parser, &keyword);
}

static void take(struct conf_parser *parser, struct conf_included *in, int index)
{
	const struct conf_attribute *own = &in->module->attribute[index];
	const struct conf_line *line = &parser->line;
	bool twice = in->given >> index & 1 && !own->repeat;
	const char *text = line->text;

	/* Templates list attributes without a value. */
	if (line->fault == CONF_LEX_GOOD && !line->length)
		return;
	in->given |= 1ULL << index;
	if (own->type == CONF_ATTRIBUTE_PATH &&
	    conf_variable_expand(text, line->length, parser->expanded) >= 0)
		text = parser->expanded;
	if (line->fault != CONF_LEX_GOOD)
		conf_complain_lex(parser);
	else if (own->type == CONF_ATTRIBUTE_UNUSED)
		say(parser, CONF_WARNING, "left out: the module does not use it", own->description);
	else if (twice)
		say(parser, CONF_ERROR, "allowed: once", "remove one of the lines");
	else
		store(parser, in, own, text, line->value_place);
}

static int index_of(const struct conf_module *module, const char *name, size_t length)
{
	for (int i = 0; i < module->count; i++)
		if (is_same(name, length, module->attribute[i].name))
			return i;
	return -1;
}

static void say_unknown(struct conf_parser *parser, const struct conf_module *module)
{
	char names[200];
	struct conf_out out = conf_out_start(names, sizeof(names));

	for (u8 i = 0; i < module->count; i++) {
		if (module->attribute[i].type == CONF_ATTRIBUTE_UNUSED)
			continue;
		conf_out_text(&out, out.used ? ", " : "it has ");
		conf_out_text(&out, module->attribute[i].name);
	}
	say(parser, CONF_ERROR, "the module has no such attribute", names);
}

/* @prefix: length of the keyword's "module/", 0 without one. */
static bool claim(struct conf_parser *parser, size_t prefix)
{
	const struct conf_line *line = &parser->line;
	struct conf_included *owner = NULL;
	int found = -1;

	for (u8 i = 0; i < parser->includes.count; i++) {
		struct conf_included *in = &parser->includes.at[i];
		int index;

		if (prefix && !is_same(line->keyword, prefix - 1, in->name))
			continue;
		index = index_of(in->module, line->keyword + prefix, line->keyword_length - prefix);
		if (index < 0 && prefix) {
			say_unknown(parser, in->module);
			return true;
		}
		if (index < 0)
			continue;
		if (owner) {
			say(parser, CONF_ERROR, "several modules have this attribute",
			    "write it as MODULE/NAME");
			return true;
		}
		owner = in;
		found = index;
	}
	if (owner)
		take(parser, owner, found);
	return owner;
}

/* Is it neither a foreign keyword of another topic nor a misspelt keyword? */
static bool may_be_attribute(const char *name, size_t length)
{
	const struct conf_foreign *foreign = conf_foreign_find(CONF_FILE_PACKAGE, name, length);
	const struct conf_keyword *near;

	if (foreign)
		return foreign->topic == &conf_topic_toolkit;
	/* DB_NAME is two letters from fs_name, and VM one from vg. */
	near = length > strlen("auto") ?
	       conf_keyword_nearest(CONF_FILE_PACKAGE, name, length) : NULL;
	return !conf_form_pasted(name, length) &&
	       (!near || conf_keyword_distance(name, length, near->name, 1) > 1);
}

/* A line that no module has taken. Return: true: it belongs to an absent one. */
static bool stray(struct conf_parser *parser)
{
	const struct conf_includes *all = &parser->includes;

	if ((!all->missing && !all->unnamed) ||
	    !may_be_attribute(parser->line.keyword, parser->line.keyword_length))
		return false;
	if (!all->missing)
		conf_gather(parser, &(struct conf_foreign){ .topic = all->unnamed });
	return true;
}

void conf_attribute_survey(struct conf_parser *parser, const char *text, size_t length)
{
	struct conf_lexer lexer = conf_lex_start(text, length, 0);
	struct conf_includes *all = &parser->includes;
	const struct conf_line *line = &parser->line;
	bool named = false, exports = false, attributes = false;
	unsigned int modules = 0;

	while (conf_lex_next(&lexer, &parser->line)) {
		const char *name = line->keyword;
		size_t size = line->keyword_length;
		const struct conf_foreign *foreign =
			conf_foreign_find(CONF_FILE_PACKAGE, name, size);

		exports |= is_same(name, size, "XFS") ||
			   is_same(name, size, CONF_MODULE_NFS "/XFS");
		attributes |= foreign && foreign->topic == &conf_topic_toolkit && !foreign->idle;
		if (!is_same(name, size, "module_name") || !strncasecmp(line->text, "sg/", 3))
			continue;
		named = true;
		if (modules++ < CONF_MODULES_MAX && line->fault == CONF_LEX_GOOD &&
		    conf_module_name_good(line->text, line->length))
			all->missing |= !all->find || !all->find(line->text);
	}
	if (!named && (exports || attributes))
		all->unnamed = exports ? &conf_topic_nfs : &conf_topic_toolkit;
}

bool conf_attribute_line(struct conf_parser *parser)
{
	const char *name = parser->line.keyword;
	size_t length = parser->line.keyword_length, prefix = length;
	struct conf_includes *all = &parser->includes;

	if (is_same(name, length, "module_name")) {
		/* Modules below sg/ are built in. */
		if (strncasecmp(parser->line.text, "sg/", 3) && !include(parser))
			all->missing = true;
		return true;
	}
	if (is_same(name, length, "operation_sequence"))
		return all->count || all->missing || all->unnamed == &conf_topic_nfs;
	while (prefix && name[prefix - 1] != '/')
		prefix--;
	return claim(parser, prefix) || stray(parser);
}

static void finish(struct conf_parser *parser, const struct conf_included *in)
{
	const struct conf_package *package = parser->cursor.at[CONF_SCOPE_PACKAGE];
	struct conf_error error = conf_error_start(CONF_ERROR, in->place);

	CONF_SAY(error.what, "module_name");
	for (u8 i = 0; i < in->module->count; i++) {
		const struct conf_attribute *own = &in->module->attribute[i];

		if (in->given >> i & 1 || own->type == CONF_ATTRIBUTE_UNUSED)
			continue;
		if (own->usual[0]) {
			store(parser, in, own, own->usual, in->place);
		} else if (own->required) {
			CONF_SAY(error.allowed, "the module requires ", own->name);
			CONF_SAY(error.remedy, "add a line ", in->name, "/", own->name);
			conf_report_add(parser->report, &error);
		}
	}
	if (!in->module->monitor[0] || package->service_count)
		return;
	error.severity = CONF_WARNING;
	CONF_SAY(error.allowed, "the module's monitor is not run: nothing watches the application");
	CONF_SAY(error.remedy, "add a service_name with service_cmd \"", in->module->monitor, "\"");
	conf_report_add(parser->report, &error);
}

void conf_attribute_finish(struct conf_parser *parser)
{
	for (u8 i = 0; i < parser->includes.count; i++)
		finish(parser, &parser->includes.at[i]);
}
