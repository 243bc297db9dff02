/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: the lines of a package file that belong to user modules. */
#ifndef TOCSIN_CONF_ATTRIBUTE_H
#define TOCSIN_CONF_ATTRIBUTE_H

#include <conf/conf_module.h>
#include <conf/keyword/conf_value.h>

struct conf_parser;

/* A module that the file names. @given: a bit for each of its attributes that had a line. */
struct conf_included {
	char name[CONF_MODULE_NAME_MAX + 1];
	const struct conf_module *module;
	struct conf_place place;
	u64 given;
};

/**
 * struct conf_includes
 * @missing: one has no definition, so that unknown keywords may be its attributes
 * @unnamed: the file has attributes, and no module_name for them: what is said about these
 * @said: the first directory of the last module that was reported as missing
 */
struct conf_includes {
	conf_module_find_t find;
	bool missing;
	const struct conf_topic *unnamed;
	char said[CONF_MODULE_NAME_MAX + 1];
	u8 count;
	struct conf_included at[CONF_MODULES_MAX];
};

/* Before the first line: which toolkit is absent? Its attributes may stand anywhere. */
void conf_attribute_survey(struct conf_parser *parser, const char *text, size_t length);
/* Return: true if the line that was read is about a module, and has been dealt with. */
bool conf_attribute_line(struct conf_parser *parser);
/* At the end of the file: store defaults, and report what is missing. */
void conf_attribute_finish(struct conf_parser *parser);

/* A keyword that reads the attribute's values; it points into @names. */
struct conf_keyword conf_attribute_keyword(const struct conf_attribute *attribute,
					   const char *names[CONF_CHOICES_MAX + 1]);

#endif
