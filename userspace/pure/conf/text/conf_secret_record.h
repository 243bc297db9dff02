/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The secrets in one record of conf_walk_package() or conf_walk_cluster(). */
#ifndef TOCSIN_CONF_SECRET_RECORD_H
#define TOCSIN_CONF_SECRET_RECORD_H

#include <conf/conf_secret.h>
#include <conf/keyword/conf_value.h>

/* The values of a package's keyword "secret". */
struct conf_marks {
	size_t count;
	const char *name[CONF_SECRET_MARKS_MAX];
};

/* @package: NULL has none */
void conf_marks_get(struct conf_marks *marks, const struct conf *conf,
		    const struct conf_package *package);

/* @value: of a parameter or attribute, with or without conf_value_split() */
bool conf_mark_names(const char *mark, const struct conf_keyword *keyword,
		     const struct conf_value *value);

/* Return: where the first secret in @value begins, or NULL. */
const char *conf_secret_first(const struct conf_keyword *keyword, const struct conf_value *value,
			      const struct conf_marks *marks);

#endif
