// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_mail.h"
#include <conf/base/conf_pool.h>

static const char pev_name[] = "pev_tocsin_email_id";

bool conf_mail_is(const struct conf_keyword *keyword, const struct conf_value *value)
{
	if (keyword->tag == CONF_TAG_PEV)
		return value->name_length == strlen(pev_name) &&
		       !strncasecmp(value->name, pev_name, value->name_length);
	return keyword->tag == CONF_TAG_EMAIL || keyword->tag == CONF_TAG_ALERT_MAIL;
}

int conf_mail_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		  const struct conf_value *value)
{
	struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	conf_text_t *field = keyword->tag == CONF_TAG_ALERT_MAIL ?
			     &cursor->conf->cluster.alert_mail : &package->email;
	const char *before = conf_text(cursor->conf, *field);
	size_t used = strlen(before);
	char text[CONF_TEXT_MAX];

	if (!value->length)
		return 0;
	if (used + (used ? 2 : 0) + value->length >= sizeof(text))
		return -EMSGSIZE;
	memcpy(text, before, used);
	if (used) {
		text[used++] = ',';
		text[used++] = ' ';
	}
	memcpy(text + used, value->text, value->length);
	*field = conf_pool_add(cursor->conf, text, used + value->length);
	return 0;
}
