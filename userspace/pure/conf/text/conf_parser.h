/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: the state of reading one file, and what is said on the way. */
#ifndef TOCSIN_CONF_PARSER_H
#define TOCSIN_CONF_PARSER_H

#include "conf_attribute.h"
#include <conf/base/conf_form.h>
#include <conf/base/conf_lex.h>
#include <conf/check/conf_relation.h>
#include <conf/keyword/conf_foreign.h>
#include <conf/keyword/conf_store.h>

#define CONF_GATHERED_MAX	24	/* topics of one kind of file */

/**
 * struct conf_gathered - the lines of a file about one foreign topic
 * @asking: those that are no mere details
 * @place, @what: of the first line, an asking one if there is any
 * @names: of the different keywords, as many as fit
 */
struct conf_gathered {
	const struct conf_topic *topic;
	u32 lines;
	u32 asking;
	struct conf_place place;
	char what[64];
	char names[100];
};

/**
 * struct conf_parser - reading a file
 * @unread: of the cluster or the package that the file describes
 * @broken: opened by a faulty line: check, do not store
 * @subnet_idle: place of an ip_subnet without an ip_address so far
 */
struct conf_parser {
	enum conf_file_type type;
	struct conf_report *report;
	struct conf_cursor cursor;
	struct conf_places seen;
	u8 *unread;
	bool broken[CONF_SCOPES];
	u32 errors_before;
	struct conf_place subnet_idle;
	u8 gathered_count;
	struct conf_gathered gathered[CONF_GATHERED_MAX];
	struct conf_includes includes;
	struct conf_line line;
	char expanded[CONF_TEXT_MAX];
};

/* ---- conf_complain.c: messages about the line that was read ---- */

struct conf_error conf_complain_start(const struct conf_parser *parser,
				      enum conf_severity severity);
/* Return: the keyword that was probably meant, or NULL. */
const struct conf_keyword *conf_complain_unknown(struct conf_parser *parser);
void conf_complain_lex(struct conf_parser *parser);
void conf_complain_value(struct conf_parser *parser, const struct conf_keyword *keyword,
			 const char *hint);
/* A value that is taken although it has typographic letters in it. */
void conf_complain_pasted(struct conf_parser *parser, const struct conf_keyword *keyword);
/* The same for one in the syntax of another format: see conf_typed.h. */
void conf_complain_typed(struct conf_parser *parser, const struct conf_keyword *keyword);
void conf_complain_misplaced(struct conf_parser *parser, const struct conf_keyword *keyword);
void conf_complain_twice(struct conf_parser *parser, const struct conf_keyword *keyword);
/* @err: of conf_store() */
void conf_complain_store(struct conf_parser *parser, const struct conf_keyword *keyword,
			 int err);

/* ---- conf_gather.c: foreign keywords ---- */

/* The line that was read is of this foreign keyword. */
void conf_gather(struct conf_parser *parser, const struct conf_foreign *foreign);
bool conf_gather_has(const struct conf_parser *parser, const struct conf_topic *topic);
/* One message for each topic, at the end of the file. */
void conf_gather_report(struct conf_parser *parser);

#endif
