/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What daemons take from their command line, and from the host. */
#ifndef TOCSIN_BASE_OPTION_H
#define TOCSIN_BASE_OPTION_H

#include "base.h"

/* "--name VALUE" sets @text, "--name" sets @flag: one of them is not NULL. */
struct base_option {
	const char *name;
	const char **text;
	bool *flag;
};

/**
 * base_options_read - read a command line of such options only
 * @options: ended by one without name; --help, -h and --version are taken besides
 * Return: -1 to go on; else the exit code, with the usage or what is wrong printed.
 */
int base_options_read(int argc, char **argv, const struct base_option *options,
		      const char *usage);

/* This host's name without its domain: the node's, unless told otherwise. "" without one. */
const char *base_host_name(void);

#endif
