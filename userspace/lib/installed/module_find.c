// SPDX-License-Identifier: GPL-2.0-or-later
#include <base/base.h>
#include "module.h"

#include <stdlib.h>
#include <unistd.h>

#define DEFINITION_BYTES_MAX	(256 * 1024)

struct loaded {
	struct loaded *next;
	char name[CONF_MODULE_NAME_MAX + 1];
	struct conf_module module;
};

int module_path(const char *name, const char *file, char *out, size_t size)
{
	char own[BASE_PATH_MAX] = CONF_MODULE_DIR_OWN;
	const char *const directory[] = { own, CONF_MODULE_DIR_SHIPPED };
	const char *etc = getenv("TOCSIN_ETC");

	if (!conf_module_name_good(name, strlen(name)))
		return -ENOPKG;
	if (etc)
		base_str_print(own, sizeof(own), "%s/modules", etc);
	for (size_t i = 0; i < 2; i++) {
		base_str_print(out, size, "%s/%s/" MODULE_DEFINITION, directory[i], name);
		if (access(out, F_OK))
			continue;
		base_str_print(out, size, "%s/%s/%s", directory[i], name, file);
		return access(out, F_OK) ? -ENOENT : 0;
	}
	return -ENOPKG;
}

const struct conf_module *module_find(const char *name)
{
	static struct loaded *all;
	char path[BASE_PATH_MAX], *text;
	struct loaded *own;
	ssize_t length;

	for (own = all; own; own = own->next)
		if (!strcmp(own->name, name))
			return &own->module;
	if (module_path(name, MODULE_DEFINITION, path, sizeof(path)))
		return NULL;
	own = calloc(1, sizeof(*own));
	if (!own)
		return NULL;
	base_str_print(own->name, sizeof(own->name), "%s", name);
	own->next = all;
	all = own;
	length = base_file_read(path, DEFINITION_BYTES_MAX, &text);
	if (length < 0) {
		base_str_print(own->module.fault, sizeof(own->module.fault), "%s",
			       base_file_error((int)length));
	} else {
		conf_module_parse(&own->module, text, (size_t)length);
		free(text);
	}
	return &own->module;
}
