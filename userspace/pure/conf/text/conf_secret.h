/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Values that must not be printed in a difference, which often ends up in a log. */
#ifndef TOCSIN_CONF_SECRET_H
#define TOCSIN_CONF_SECRET_H

#include <conf/keyword/conf_value.h>

/* Does the name or the text of a value suggest that it holds a password? */
bool conf_secret_likely(const struct conf_keyword *keyword, const struct conf_value *value);
/*
 * The same for a record of conf_walk_package(), which others may get to read: here even "-p 80"
 * counts. @secret: set to its value, apart from a name.
 */
bool conf_secret_record(const struct conf_keyword *keyword, const struct conf_value *value,
			struct conf_value *secret);

#endif
