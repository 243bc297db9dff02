/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Attribute definitions of user modules: agent-tools.rst, Writing a module. */
#ifndef TOCSIN_CONF_MODULE_H
#define TOCSIN_CONF_MODULE_H

#include "conf.h"
#include "conf_dirs.h"

#define CONF_MODULE_DIR_OWN	"/etc/tocsin/modules"
#define CONF_MODULE_DIR_SHIPPED	CONF_DIR_LIB "/modules"

#define CONF_MODULES_MAX	16	/* of one package */
#define CONF_MODULE_NAME_MAX	63
#define CONF_ATTRIBUTES_MAX	64	/* of one module */
#define CONF_ATTRIBUTE_MAX	400	/* bytes of a value */
#define CONF_CHOICES_MAX	16

enum conf_attribute_type {
	CONF_ATTRIBUTE_TEXT,
	CONF_ATTRIBUTE_PATH,
	CONF_ATTRIBUTE_NUMBER,
	CONF_ATTRIBUTE_YES_NO,
	CONF_ATTRIBUTE_CHOICE,
	CONF_ATTRIBUTE_UNUSED,		/* accepted with a warning, and left out */
};

/* @usual: the default; "": none. */
struct conf_attribute {
	char name[CONF_NAME_MAX + 1];
	char description[CONF_ATTRIBUTE_MAX + 1];
	char usual[CONF_ATTRIBUTE_MAX + 1];
	enum conf_attribute_type type;
	bool required;
	bool repeat;
	u64 min;
	u64 max;
	u8 choice_count;
	char choice[CONF_CHOICES_MAX][CONF_NAME_MAX + 1];
};

/**
 * struct conf_module - the file "attributes" of a module
 * @monitor: the service_cmd that watches the application; "": none
 * @fault: why the file cannot be used; "": it can
 */
struct conf_module {
	char description[CONF_ATTRIBUTE_MAX + 1];
	char monitor[CONF_ATTRIBUTE_MAX + 1];
	char fault[120];
	u8 count;
	struct conf_attribute attribute[CONF_ATTRIBUTES_MAX];
};

/* Return: 0, or -EINVAL with @module->fault set. */
int conf_module_parse(struct conf_module *module, const char *text, size_t length);

/* Is it a relative path of letters, digits, - and _? */
bool conf_module_name_good(const char *name, size_t length);

/* Return: the definition, valid until the package file is read; NULL: not installed. */
typedef const struct conf_module *(*conf_module_find_t)(const char *name);

/* conf_parse_package() with the modules that @find knows. */
int conf_parse_modular(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report, conf_module_find_t find);

#endif
