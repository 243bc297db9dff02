// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_confine.h"

bool conf_confine_is(const struct conf_keyword *keyword, const struct conf_value *value)
{
	if (keyword->tag == CONF_TAG_PEV)
		return value->name_length == strlen(CONF_CONFINE_PEV) &&
		       !strncasecmp(value->name, CONF_CONFINE_PEV, value->name_length);
	return keyword->tag == CONF_TAG_UNCONFINED && !value->number;
}

int conf_confine_add(struct conf_cursor *cursor, struct conf_place place)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(CONF_TAG_UNCONFINED);

	if (conf_item_next(cursor->conf, cursor->at[CONF_SCOPE_PACKAGE], NULL, keyword->name))
		return 0;
	return conf_item_add(cursor, keyword, &(struct conf_value){ .number = 0 }, place);
}

int conf_confine_as_pev(conf_visit_t visit, void *arg)
{
	const struct conf_value pev = {
		.name = CONF_CONFINE_PEV, .name_length = strlen(CONF_CONFINE_PEV),
		.text = CONF_CONFINE_VALUE, .length = strlen(CONF_CONFINE_VALUE),
	};

	return visit(arg, conf_keyword_by_tag(CONF_TAG_PEV), &pev);
}

bool conf_confine_applies(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;
	bool found = false;

	for (u8 i = 0; i < package->service_count; i++)
		found |= package->service[i].cmd != 0;
	while ((item = conf_item_next(conf, package, item, NULL)))
		found |= conf_item_is_script(item);
	return found && !package->run_script;
}
