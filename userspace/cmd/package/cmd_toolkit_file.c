// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_toolkit_file.h"
#include "cmd.h"
#include "cmd_package_file.h"
#include "control.h"

#include <stdlib.h>

static const struct conf_attribute *attribute_of(const struct conf_module *module, const char *name)
{
	for (u8 i = 0; i < module->count; i++)
		if (!strcasecmp(module->attribute[i].name, name) &&
		    module->attribute[i].type != CONF_ATTRIBUTE_UNUSED)
			return &module->attribute[i];
	return NULL;
}

static int values_take(const char *path, const struct control *control,
		       const struct conf_module *module, struct conf_template_value *value)
{
	int code = CMD_OK;

	for (u32 i = 0; i < control->count; i++) {
		const struct control_variable *own = &control->variable[i];
		const struct conf_attribute *attribute = attribute_of(module, own->name);

		if (!own->line || control_find(control, own->name, own->index) != own ||
		    (!own->value[0] && !own->computed))
			continue;
		if (!attribute)
			cmd_error("%s:%u: warning: %s is left out: the module does not use it",
				  path, own->line, own->name);
		else if (own->computed || strpbrk(own->value, "\r\n"))
			code = cmd_error("%s:%u: %s: its value %s; write it out in one line", path,
					 own->line, own->name, own->computed ?
					 "is known only at run time" : "has several lines");
		else
			*value++ = (struct conf_template_value){ attribute->name, own->value };
	}
	return code;
}

int toolkit_file_read(const char *path, const struct conf_module *module,
		      const struct conf_template_value **values)
{
	struct {
		struct conf_template_value value[CONTROL_VARIABLES_MAX + 1];
		struct control control;
	} *file = calloc(1, sizeof(*file));
	char *text = NULL;
	size_t length;
	int code = file ? package_file_read(path, &text, &length) : cmd_error("out of memory");

	if (!code && control_assignments_parse(&file->control, text))
		code = cmd_error("%s:%u: %s", path, file->control.line, file->control.fault);
	code = code ?: values_take(path, &file->control, module, file->value);
	free(text);
	if (code)
		free(file);
	else
		*values = file->value;
	return code;
}
