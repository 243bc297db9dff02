/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where Tocsin is installed.  The Makefile defines these from its directories; the values here
 * serve tests that compile a room without it.
 */
#ifndef TOCSIN_CONF_DIRS_H
#define TOCSIN_CONF_DIRS_H

#ifndef CONF_DIR_SBIN
#define CONF_DIR_SBIN		"/usr/sbin"		/* commands */
#define CONF_DIR_LIBEXEC	"/usr/lib/tocsin"	/* daemons and their helpers */
#define CONF_DIR_LIB		"/usr/lib/tocsin"	/* modules */
#define CONF_DIR_DATA		"/usr/share/tocsin"
#define CONF_DIR_DOC		"/usr/share/doc/tocsin"
#endif

#endif
