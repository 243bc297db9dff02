/* SPDX-License-Identifier: GPL-2.0-or-later */
/* User modules installed on this host: agent-tools.rst, Writing a module. */
#ifndef TOCSIN_MODULE_H
#define TOCSIN_MODULE_H

#include <conf/conf_module.h>

#define MODULE_DEFINITION	"attributes"
#define MODULE_SCRIPT		"script"
#define MODULE_EARLY_SCRIPT	"early-script"

/**
 * module_path - where a file of a module is
 * The administrator's directory ($TOCSIN_ETC replaces /etc/tocsin) hides the shipped one.
 * Return: 0; -ENOPKG: the module is not installed; -ENOENT: it has no such file.
 */
int module_path(const char *name, const char *file, char *out, size_t size);

/* A conf_module_find_t. Definitions are read once and never freed; not for threads. */
const struct conf_module *module_find(const char *name);

#endif
