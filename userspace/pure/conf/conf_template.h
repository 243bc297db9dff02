/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Templates of package files, made from the table of keywords: cmmakepkg. */
#ifndef TOCSIN_CONF_TEMPLATE_H
#define TOCSIN_CONF_TEMPLATE_H

#include "conf_module.h"

/* Of the attribute with this name; several may have the same. */
struct conf_template_value {
	const char *name;
	const char *text;
};

/**
 * struct conf_template - what a template has; all zero: nothing
 * @name: of the package; NULL: left to be filled in
 * @base: the keywords that every package has; without it the text extends a file
 * @sections: see conf_template_choose()
 * @terse: no explanations
 * @values: for each module: NULL, or a list that ends with one without a name
 */
struct conf_template {
	const char *name;
	enum conf_package_type type;
	bool base;
	bool terse;
	u32 sections;
	u8 module_count;
	const char *module_name[CONF_MODULES_MAX];
	const struct conf_module *module[CONF_MODULES_MAX];
	const struct conf_template_value *values[CONF_MODULES_MAX];
};

/* Add a built-in module, such as "sg/service". Return: false: there is none of this name. */
bool conf_template_choose(struct conf_template *template, const char *name);
/* Name of the built-in module number @index, NULL behind the last. */
const char *conf_template_builtin(u32 index, const char **description);
bool conf_template_name_good(const char *name);

/* Return: length of the text, or -ENOSPC. @scratch: is overwritten. */
int conf_template_print(const struct conf_template *template, struct conf *scratch,
			char *buf, size_t size);

#endif
