/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The serial ports to which the kernel prints its messages. */
#ifndef CMCLCONFD_CONSOLE_H
#define CMCLCONFD_CONSOLE_H

#include <base/jsontext.h>

/**
 * clconfd_console - {level, ignore_level, hypervisor?, ports: [{name, threaded, baud?}]}; in jobs
 * @root: "", or the directory of a test
 * Return: NULL if the kernel does not tell. Nothing is written to a port.
 */
json_t *clconfd_console(const char *root);

#endif
