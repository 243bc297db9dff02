// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Cluster and package files, line by line; never stops at the first fault.  What a
 * faulty line leaves unknown is noted, so that nothing untrue follows from it.
 */
#include "conf_parser.h"
#include <conf/base/conf_pool.h>
#include <conf/base/conf_typed.h>
#include <conf/base/conf_variable.h>
#include <conf/keyword/conf_default.h>

/* Old or other names that mean the same. */
static const struct {
	enum conf_file_type type;
	const char *alias;
	const char *name;
} aliases[] = {
	{ CONF_FILE_CLUSTER, "NODE_TIMEOUT", "MEMBER_TIMEOUT" },
	{ CONF_FILE_PACKAGE, "SUBNET", "monitored_subnet" },
	{ CONF_FILE_PACKAGE, "PKG_SWITCHING_ENABLED", "auto_run" },
};

/* ---- blocks, and what is unknown ---- */

static u8 unread_by(const struct conf_keyword *keyword)
{
	switch (keyword->tag) {
	case CONF_TAG_NODE:
	case CONF_TAG_PKG_NODE:
		return CONF_UNREAD_NODES | CONF_UNREAD_ADDRESSES;
	case CONF_TAG_INTERFACE:
	case CONF_TAG_HEARTBEAT_IP:
	case CONF_TAG_STATIONARY_IP:
	case CONF_TAG_IP_SUBNET:
	case CONF_TAG_IP_ADDRESS:
		return CONF_UNREAD_ADDRESSES;
	case CONF_TAG_SITE_NAME ... CONF_TAG_LOCATION:
		return CONF_UNREAD_PLACEMENT;
	case CONF_TAG_QS_HOST:
	case CONF_TAG_FENCE_AGENT:
		return CONF_UNREAD_ARBITER;
	case CONF_TAG_RUN_SCRIPT:
	case CONF_TAG_HALT_SCRIPT:
	case CONF_TAG_SERVICE:
	case CONF_TAG_SERVICE_CMD:
	case CONF_TAG_MONITOR_TYPE:
		return CONF_UNREAD_CONTENT;
	default:
		return keyword->flags & CONF_ITEM ? CONF_UNREAD_CONTENT : 0;
	}
}

static void forget_scope(struct conf_parser *parser, enum conf_scope scope)
{
	size_t count;
	const struct conf_keyword *table = conf_keywords(parser->type, &count);

	for (size_t i = 0; i < count; i++)
		if (table[i].scope == scope)
			parser->seen.tag[table[i].tag].line = 0;
}

/* A new block begins, well or badly: what is inside the last one is over. */
static void open_block(struct conf_parser *parser, enum conf_scope scope, bool good)
{
	if (scope == CONF_SCOPE_NODE) {
		parser->cursor.at[CONF_SCOPE_INTERFACE] = NULL;
		parser->broken[CONF_SCOPE_INTERFACE] = false;
		forget_scope(parser, CONF_SCOPE_INTERFACE);
		parser->cursor.at[CONF_SCOPE_CAPACITY] = NULL;
		parser->broken[CONF_SCOPE_CAPACITY] = false;
		parser->cursor.at[CONF_SCOPE_FENCE] = NULL;
		parser->broken[CONF_SCOPE_FENCE] = false;
	}
	if (!good)
		parser->cursor.at[scope] = NULL;
	parser->broken[scope] = !good;
	forget_scope(parser, scope);
}

/* A line about this keyword was not taken. */
static void pass_over(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	enum conf_scope opens = conf_store_opens(keyword);

	parser->seen.faulty[keyword->tag] = true;
	*parser->unread |= unread_by(keyword);
	if (opens != CONF_SCOPES)
		open_block(parser, opens, false);
}

/* ---- keywords ---- */

static bool is_word(const struct conf_line *line, const char *word)
{
	return strlen(word) == line->keyword_length &&
	       !strncasecmp(word, line->keyword, line->keyword_length);
}

static const struct conf_keyword *find_alias(struct conf_parser *parser)
{
	for (size_t i = 0; i < sizeof(aliases) / sizeof(aliases[0]); i++) {
		struct conf_error error;

		if (aliases[i].type != parser->type || !is_word(&parser->line, aliases[i].alias))
			continue;
		error = conf_complain_start(parser, CONF_WARNING);
		CONF_SAY(error.allowed, "an old keyword: taken as ", aliases[i].name);
		CONF_SAY(error.remedy, "write ", aliases[i].name);
		conf_report_add_once(parser->report, &error);
		return conf_keyword_find(parser->type, aliases[i].name,
					 strlen(aliases[i].name));
	}
	return NULL;
}

/* The keyword of the line; NULL when it has been dealt with. */
static const struct conf_keyword *find_keyword(struct conf_parser *parser)
{
	const char *name = parser->line.keyword;
	size_t length = parser->line.keyword_length;
	const struct conf_keyword *keyword = conf_keyword_find(parser->type, name, length);
	const struct conf_foreign *foreign;

	if (!keyword)
		keyword = find_alias(parser);
	if (parser->type == CONF_FILE_PACKAGE && (!keyword || keyword->tag == CONF_TAG_MODULE) &&
	    conf_attribute_line(parser))
		return NULL;
	if (keyword)
		return keyword;
	foreign = conf_foreign_find(parser->type, name, length);
	if (foreign) {
		conf_gather(parser, foreign);
		return NULL;
	}
	if (conf_gather_has(parser, &conf_topic_toolkit) && !conf_form_pasted(name, length) &&
	    !conf_keyword_nearest(parser->type, name, length)) {
		struct conf_foreign attribute = { .topic = &conf_topic_toolkit };

		conf_gather(parser, &attribute);
		return NULL;
	}
	keyword = conf_complain_unknown(parser);
	if (keyword)
		pass_over(parser, keyword);
	return NULL;
}

/* May this keyword stand here, for the first time in its scope? */
static bool stands_right(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	if (!parser->cursor.at[keyword->scope] && !parser->broken[keyword->scope]) {
		/* Files made from a template have this line without a dependency. */
		if (keyword->tag == CONF_TAG_LOCATION &&
		    !strcasecmp(parser->line.text, "same_node"))
			return false;
		conf_complain_misplaced(parser, keyword);
		*parser->unread |= unread_by(keyword);
		return false;
	}
	if (!(keyword->flags & CONF_REPEAT) && parser->seen.tag[keyword->tag].line) {
		conf_complain_twice(parser, keyword);
		return false;
	}
	parser->seen.tag[keyword->tag] = parser->line.value_place;
	return true;
}

/* ---- values ---- */

/* The text of the value: directories for variables in paths, blanks for commas between users. */
static const char *value_text(struct conf_parser *parser, const struct conf_keyword *keyword,
			      size_t *length)
{
	int expanded;

	*length = parser->line.length;
	if (keyword->kind == CONF_KIND_USERS) {
		*length = conf_typed_users(parser->line.text, parser->expanded);
		return parser->expanded;
	}
	if (keyword->kind != CONF_KIND_PATH && keyword->kind != CONF_KIND_COMMAND &&
	    keyword->tag != CONF_TAG_PROBE)
		return parser->line.text;
	expanded = conf_variable_expand(parser->line.text, *length, parser->expanded);
	if (expanded < 0) {
		parser->line.fault = CONF_LEX_TOO_LONG;
		return parser->line.text;
	}
	*length = (size_t)expanded;
	return parser->expanded;
}

static bool read_value(struct conf_parser *parser, const struct conf_keyword *keyword,
		       struct conf_value *value)
{
	const struct conf_line *line = &parser->line;
	const char *hint = NULL;
	size_t length;
	const char *text = value_text(parser, keyword, &length);

	if (line->fault != CONF_LEX_GOOD) {
		conf_complain_lex(parser);
		return false;
	}
	if (!line->length && !(line->quoted && keyword->kind == CONF_KIND_TEXT)) {
		conf_complain_value(parser, keyword, NULL);
		return false;
	}
	if (line->spaced && !conf_value_is_text(keyword)) {
		conf_complain_value(parser, keyword,
				    "one value a line; begin a comment with #");
		return false;
	}
	if (conf_value_read(keyword, text, length, value, &hint)) {
		conf_complain_value(parser, keyword, hint);
		return false;
	}
	conf_complain_pasted(parser, keyword);
	conf_complain_typed(parser, keyword);
	return true;
}

static bool take_value(struct conf_parser *parser, const struct conf_keyword *keyword)
{
	struct conf_value value = {
		.name = parser->line.keyword,
		.name_length = parser->line.keyword_length,
	};
	int err;

	if (!read_value(parser, keyword, &value) || !parser->cursor.at[keyword->scope])
		return false;
	err = conf_store(&parser->cursor, keyword, &value, parser->line.value_place);
	if (err)
		conf_complain_store(parser, keyword, err);
	return !err;
}

/* An ip_subnet is nothing by itself: the addresses below it are added. */
static void check_subnet_idle(struct conf_parser *parser)
{
	struct conf_error error = conf_error_start(CONF_WARNING, parser->subnet_idle);

	if (!parser->subnet_idle.line)
		return;
	CONF_SAY(error.what, "ip_subnet");
	CONF_SAY(error.allowed, "left out: no ip_address follows it");
	CONF_SAY(error.remedy, "add the package's address as ip_address, or remove the line");
	conf_report_add(parser->report, &error);
	parser->subnet_idle.line = 0;
}

/* The open block of @scope ends, and gets the defaults of what it has left out. */
static void close_block(struct conf_parser *parser, enum conf_scope scope)
{
	int err = conf_default_fill(&parser->cursor, scope, parser->seen.tag);

	if (err)
		conf_complain_store(parser, conf_keyword_by_tag(CONF_TAG_PACKAGE), err);
}

/* Is the line valid, although it has nothing to store? */
static bool is_without_value(const struct conf_line *line, const struct conf_keyword *keyword)
{
	if (line->fault != CONF_LEX_GOOD)
		return false;
	if (keyword->tag == CONF_TAG_MONITORED)
		return !strcasecmp(line->text, "none");
	/* Templates of ServiceGuard have it without a value. */
	return keyword->tag == CONF_TAG_EMAIL && !line->length;
}

static void take_line(struct conf_parser *parser)
{
	const struct conf_keyword *keyword;
	enum conf_scope opens;

	if (parser->line.fault == CONF_LEX_CONTROL) {
		conf_complain_lex(parser);
		keyword = conf_keyword_find(parser->type, parser->line.keyword,
					    parser->line.keyword_length);
		if (keyword)
			pass_over(parser, keyword);
		return;
	}
	keyword = find_keyword(parser);
	if (!keyword || !stands_right(parser, keyword) || is_without_value(&parser->line, keyword))
		return;
	if (keyword->tag == CONF_TAG_SERVICE || keyword->tag == CONF_TAG_MONITOR)
		close_block(parser, conf_store_opens(keyword));
	if (keyword->tag == CONF_TAG_IP_SUBNET)
		check_subnet_idle(parser);
	if (keyword->tag == CONF_TAG_IP_ADDRESS)
		parser->subnet_idle.line = 0;
	if (!take_value(parser, keyword)) {
		pass_over(parser, keyword);
		return;
	}
	if (keyword->tag == CONF_TAG_IP_SUBNET)
		parser->subnet_idle = parser->line.value_place;
	opens = conf_store_opens(keyword);
	if (opens != CONF_SCOPES)
		open_block(parser, opens, true);
}

/* ---- a file ---- */

static void check_required(struct conf_parser *parser, struct conf_place end)
{
	size_t count;
	const struct conf_keyword *table = conf_keywords(parser->type, &count);

	for (size_t i = 0; i < count; i++) {
		struct conf_error error;

		if (!(table[i].flags & CONF_REQUIRED) || table[i].scope == CONF_SCOPE_SERVICE ||
		    parser->seen.tag[table[i].tag].line || parser->seen.faulty[table[i].tag])
			continue;
		error = conf_error_start(CONF_ERROR, end);
		CONF_SAY(error.what, table[i].name);
		CONF_SAY(error.found, "nothing");
		CONF_SAY(error.allowed, "it is required");
		CONF_SAY(error.remedy, "add a line ", table[i].name, " and its value");
		conf_report_add(parser->report, &error);
		*parser->unread |= unread_by(&table[i]);
	}
}

/* False when the file is none that can be read line by line. */
static bool run(struct conf_parser *parser, const char *text, size_t length, u16 file)
{
	const struct conf_form *foreign = conf_form_foreign(text, length);
	struct conf_lexer lexer = conf_lex_start(text, length, file);
	struct conf_place end = { .column = 1, .file = file };
	struct conf_error error;

	parser->errors_before = parser->report->errors;
	if (foreign) {
		end.line = 1;
		error = conf_error_start(CONF_ERROR, end);
		CONF_SAY(error.what, "file");
		CONF_SAY(error.found, foreign->found);
		CONF_SAY(error.remedy, foreign->remedy);
		conf_report_add(parser->report, &error);
		*parser->unread = CONF_UNREAD_ALL;
		return false;
	}
	if (parser->type == CONF_FILE_PACKAGE)
		conf_attribute_survey(parser, text, length);
	while (conf_lex_next(&lexer, &parser->line))
		take_line(parser);
	check_subnet_idle(parser);
	conf_attribute_finish(parser);
	conf_gather_report(parser);
	end.line = lexer.line ? lexer.line : 1;
	check_required(parser, end);
	return true;
}

/* An interval that is left out, or too long as in files of older releases (STORED), follows
 * from MEMBER_TIMEOUT. */
static void choose_interval(struct conf_parser *parser, struct conf_cluster *cluster)
{
	u64 longest = cluster->member_timeout_ns / CORE_INTERVALS_PER_TIMEOUT_MIN;
	u64 fitting = longest - longest % CORE_NS_PER_MS;
	u64 given = cluster->interval_ns;

	if (given && given <= longest)
		return;
	cluster->interval_ns = fitting < CORE_INTERVAL_NS_DEFAULT ? fitting :
			       CORE_INTERVAL_NS_DEFAULT;
	if (given && !parser->seen.faulty[CONF_TAG_MEMBER_TIMEOUT])
		conf_relation_interval(given, cluster, &parser->seen, parser->report);
}

static u8 timeouts_left_out(const struct conf_places *seen)
{
	return (seen->tag[CONF_TAG_MEMBER_TIMEOUT].line ? 0 : CONF_LEFT_MEMBER) |
	       (seen->tag[CONF_TAG_INTERVAL].line ? 0 : CONF_LEFT_INTERVAL) |
	       (seen->tag[CONF_TAG_SAFETY_TIMEOUT].line ? 0 : CONF_LEFT_SAFETY) |
	       (seen->tag[CONF_TAG_TOC_MARGIN].line ? 0 : CONF_LEFT_MARGIN);
}

int conf_parse_cluster(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report)
{
	struct conf_parser parser = {
		.type = CONF_FILE_CLUSTER,
		.report = report,
		.cursor = conf_cursor_start(conf),
		.unread = &conf->cluster.unread,
	};

	conf_cluster_init(&conf->cluster);
	conf->cluster.interval_ns = 0;
	if (run(&parser, text, length, file)) {
		close_block(&parser, CONF_SCOPE_MONITOR);
		close_block(&parser, CONF_SCOPE_CLUSTER);
		choose_interval(&parser, &conf->cluster);
		conf->cluster.left_out = timeouts_left_out(&parser.seen);
		conf_relation_cluster(conf, &parser.seen, report);
	}
	return report->errors == parser.errors_before ? 0 : -EINVAL;
}

/* Puts the package read into the scratch slot in its place. */
static void settle_package(struct conf *conf, struct conf_parser *parser, u16 scratch)
{
	struct conf_package *read = &conf->package[scratch];
	struct conf_error error;

	for (u16 i = 0; i < conf->package_count && read->name[0]; i++) {
		if (strcmp(conf->package[i].name, read->name))
			continue;
		if (!conf->package[i].place.line) {
			conf->package[i] = *read;
			return;
		}
		error = conf_error_start(CONF_ERROR, read->place);
		CONF_SAY(error.what, "package_name");
		CONF_SAY(error.found, "\"", read->name, "\"");
		CONF_SAY(error.allowed, "another file of this run describes a package "
			 "of this name");
		CONF_SAY(error.remedy, "give each package a name of its own");
		conf_report_add(parser->report, &error);
		return;
	}
	if (conf->package_count == CONF_PACKAGES_MAX) {
		error = conf_error_start(CONF_ERROR, read->place);
		CONF_SAY(error.what, "package_name");
		CONF_SAY(error.allowed, "there is no room for another package (1000)");
		CONF_SAY(error.remedy, "put several applications into one package");
		conf_report_add(parser->report, &error);
		return;
	}
	conf->package_count++;
}

int conf_parse_tapes(struct conf *conf, const char *text, size_t length, u16 file,
		     struct conf_report *report)
{
	u8 unread = 0;
	struct conf_parser parser = {
		.type = CONF_FILE_TAPES,
		.report = report,
		.cursor = conf_cursor_start(conf),
		.unread = &unread,
	};

	conf->tape_count = 0;
	if (run(&parser, text, length, file))
		conf_relation_tapes(conf, &parser.seen, report);
	return report->errors == parser.errors_before ? 0 : -EINVAL;
}

int conf_parse_package(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report)
{
	return conf_parse_modular(conf, text, length, file, report, NULL);
}

int conf_parse_modular(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report, conf_module_find_t find)
{
	u16 scratch = conf->package_count;
	struct conf_package *package = &conf->package[scratch];
	struct conf_parser parser = {
		.type = CONF_FILE_PACKAGE,
		.report = report,
		.cursor = conf_cursor_start(conf),
		.unread = &package->unread,
		.includes.find = find,
	};

	conf_cursor_package(&parser.cursor, scratch);
	if (!run(&parser, text, length, file))
		return -EINVAL;
	close_block(&parser, CONF_SCOPE_SERVICE);
	close_block(&parser, CONF_SCOPE_PACKAGE);
	if (!package->node_count)
		package->all_nodes = true;
	conf_relation_package(conf, package, &parser.seen, report);
	settle_package(conf, &parser, scratch);
	return report->errors == parser.errors_before ? 0 : -EINVAL;
}
