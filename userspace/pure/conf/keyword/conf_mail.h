/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Inside pure/conf: ALERT_MAIL_ID of the cluster file, and email_id.
 *
 * STORED: releases up to 0.6 have written email_id as a pev_ record with a reserved name, and
 * with any text as addresses.
 */
#ifndef TOCSIN_CONF_MAIL_H
#define TOCSIN_CONF_MAIL_H

#include "conf_store.h"

/* Is this line or record one of those? */
bool conf_mail_is(const struct conf_keyword *keyword, const struct conf_value *value);

/* Appends to the addresses of earlier lines. Return: 0, or -EMSGSIZE. */
int conf_mail_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		  const struct conf_value *value);

#endif
