/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which part of a setting everybody may see. The keyword's flag CONF_SECRET decides alone. */
#ifndef TOCSIN_CONF_REDACT_H
#define TOCSIN_CONF_REDACT_H

#include "conf.h"

/* Stands for the rest. */
#define CONF_HIDDEN_TEXT "(hidden)"

/* The words of the history's lines. They are stored, so tidy refuses a change. */
#define CONF_LINE_CLUSTER	"new cluster "
#define CONF_LINE_PACKAGE	"package "
#define CONF_LINE_NEW		"new "
#define CONF_LINE_REMOVED	"removed "
#define CONF_LINE_MOVED		"moved up "
#define CONF_LINE_ARROW		" -> "

struct conf_keyword;

/**
 * conf_redact_value - how many bytes of a value may be shown
 * That is the NAME= of a parameter, and the program of a command if its path is absolute.
 */
size_t conf_redact_value(const struct conf_keyword *keyword, const char *text, size_t length);

/* The same for a line of the history. STORED: releases up to 0.6 have stored values there. */
size_t conf_redact_change(const char *line);

#endif
