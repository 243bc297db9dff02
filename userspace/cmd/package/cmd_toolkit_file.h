/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmmakepkg -t: values for a module's attributes from the configuration file of an old toolkit. */
#ifndef TOCSIN_CMD_TOOLKIT_FILE_H
#define TOCSIN_CMD_TOOLKIT_FILE_H

#include <conf/conf_template.h>

/**
 * toolkit_file_read - read the assignments of a shell file without running it
 * @values: set to the file's values for the attributes of @module, ended by one without a name;
 *	they last as long as the program
 * Return: CMD_OK, or CMD_FAILED after a message. Other variables get a warning.
 */
int toolkit_file_read(const char *path, const struct conf_module *module,
		      const struct conf_template_value **values);

#endif
