/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Inside pure/conf: ALERT_MAIL_ID of the cluster file, and email_id.
 *
 * Earlier releases accept email_id in a file, and would refuse a record of it. So the binary
 * form has it as a pev_ record with a reserved name, and such a file can still be applied while
 * some nodes are not upgraded. For the same reason any text is accepted as addresses.
 */
#ifndef TOCSIN_CONF_MAIL_H
#define TOCSIN_CONF_MAIL_H

#include "conf_store.h"

/* Is this line or record one of those? */
bool conf_mail_is(const struct conf_keyword *keyword, const struct conf_value *value);

/* Appends to the addresses of earlier lines. Return: 0, or -EMSGSIZE. */
int conf_mail_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		  const struct conf_value *value);

/* Calls @visit with the record that stands for this value of email_id. */
int conf_mail_as_pev(conf_visit_t visit, void *arg, const struct conf_value *value);

#endif
