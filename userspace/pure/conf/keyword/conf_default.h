/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a keyword means when a file leaves it out.
 *
 * The parser stores these defaults as if the file had given them, so cmclconfig means the same to
 * every release. A missing record in cmclconfig is another matter: it means what the keyword's
 * default was before 0.7, and a printed file has to say so.
 */
#ifndef TOCSIN_CONF_DEFAULT_H
#define TOCSIN_CONF_DEFAULT_H

#include "conf_store.h"

/* The file, package or service that a keyword stands in. @package: NULL in the cluster file */
struct conf_subject {
	const struct conf *conf;
	const struct conf_package *package;
	u8 service;
};

/* The first item with this keyword, or NULL. */
const struct conf_item *conf_subject_item(const struct conf_subject *subject,
					  const struct conf_keyword *keyword);

/**
 * conf_default_fill - store the defaults of the open block of @scope, which ends here
 * @given: by tag, where the block has that keyword; line 0: nowhere
 * Return: 0, or the error of conf_store().
 */
int conf_default_fill(struct conf_cursor *cursor, enum conf_scope scope,
		      const struct conf_place *given);

/* For templates and the reference: is the default of @keyword here, and is it a fixed @number? */
bool conf_default_has(const struct conf_keyword *keyword);
bool conf_default_fixed(const struct conf_keyword *keyword, u64 *number);

/* What a printed file must say for a keyword that has no record. Return: false if nothing. */
bool conf_default_unrecorded(const struct conf_subject *subject, const struct conf_keyword *keyword,
			     u64 *number);

/* Is @number a default that follows from other lines? A printed file shows it as a comment. */
bool conf_default_is_derived(const struct conf_subject *subject, const struct conf_keyword *keyword,
			     u64 number);

#endif
