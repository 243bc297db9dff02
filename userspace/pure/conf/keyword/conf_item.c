// SPDX-License-Identifier: GPL-2.0-or-later
/* Lines that cmsrvassistd acts upon: kept and handed on as their keywords say. */
#include "conf_store.h"
#include <conf/base/conf_pool.h>

/* Numbers are kept as such. */
static bool is_text(const struct conf_keyword *keyword)
{
	return keyword->kind != CONF_KIND_NUMBER && keyword->kind != CONF_KIND_YES_NO &&
	       keyword->kind != CONF_KIND_TIME && keyword->kind != CONF_KIND_CHOICE;
}

static u64 scale(const struct conf_keyword *keyword)
{
	return keyword->kind == CONF_KIND_TIME ? CORE_NS_PER_MS : 1;
}

static bool is_same(const struct conf *conf, const struct conf_item *item,
		    const struct conf_value *value)
{
	const char *text = conf_text(conf, item->value);

	return strlen(text) == value->length && !memcmp(text, value->text, value->length);
}

static int check_list(const struct conf_cursor *cursor, const struct conf_keyword *keyword,
		      const struct conf_value *value)
{
	const struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	const struct conf_item *item = NULL;
	u16 count = 0;

	while ((item = conf_item_next(cursor->conf, package, item, keyword->name))) {
		/* One that opens a block may have the same name: subvolumes of a device. */
		if (conf_store_opens(keyword) == CONF_SCOPES && is_same(cursor->conf, item, value))
			return -EEXIST;
		count++;
	}
	return count < keyword->most ? 0 : -ENOSPC;
}

/* Releases that do not know a keyword read a configuration that does without it. */
static bool is_idle(const struct conf_keyword *keyword, const struct conf_value *value)
{
	return keyword->kind == CONF_KIND_VGCHANGE ||
	       (keyword->flags & CONF_SPARSE && value->number == keyword->usual);
}

int conf_item_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		  const struct conf_value *value, struct conf_place place)
{
	struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	struct conf *conf = cursor->conf;
	struct conf_item item = { .tag = keyword->tag, .place = place };
	int err = keyword->flags & CONF_LIST ? check_list(cursor, keyword, value) : 0;

	if (err || is_idle(keyword, value))
		return err;
	if (package->item_count == CONF_PKG_ITEMS_MAX)
		return -E2BIG;
	if (conf->item_used == 2 * CONF_ITEMS_MAX) {
		conf->item_full = true;
		return 0;
	}
	item.value = is_text(keyword) ? conf_pool_add(conf, value->text, value->length) :
		     (u32)(value->number / scale(keyword));
	if (keyword->scope == CONF_SCOPE_SERVICE)
		item.service = package->service_count;
	conf->item[conf->item_used++] = item;
	package->item_count++;
	if (conf_store_opens(keyword) != CONF_SCOPES)
		cursor->at[conf_store_opens(keyword)] = package;
	return 0;
}

struct conf_value conf_item_value(const struct conf *conf, const struct conf_item *item)
{
	struct conf_value value = { 0 };

	if (!is_text(conf_keyword_by_tag(item->tag))) {
		value.number = item->value * scale(conf_keyword_by_tag(item->tag));
		return value;
	}
	value.text = conf_text(conf, item->value);
	value.length = strlen(value.text);
	return value;
}

const struct conf_item *conf_item_next(const struct conf *conf,
				       const struct conf_package *package,
				       const struct conf_item *item, const char *keyword)
{
	const struct conf_item *end = conf->item + package->item_first + package->item_count;

	item = item ? item + 1 : conf->item + package->item_first;
	while (item < end && keyword && strcmp(conf_item_keyword(item), keyword))
		item++;
	return item < end ? item : NULL;
}

enum conf_item_role conf_item_role(const struct conf_item *item)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(item->tag);

	if (item->service)
		return CONF_ITEM_OF_SERVICE;
	/* STORED: it has no effect, but the runs that release 0.6 has started have it. */
	if (keyword->tag == CONF_TAG_SECRET)
		return CONF_ITEM_OF_PACKAGE;
	if (keyword->tag == CONF_TAG_RESOURCE || keyword->scope == CONF_SCOPE_RESOURCE ||
	    keyword->flags & CONF_AT_ONCE)
		return CONF_ITEM_OF_CMCLD;
	if (keyword->scope == CONF_SCOPE_IP_SUBNET)
		return CONF_ITEM_OF_SUBNET;
	if (keyword->scope != CONF_SCOPE_PACKAGE)
		return CONF_ITEM_OF_STEP;
	return keyword->flags & CONF_LIST ? CONF_ITEM_STEP : CONF_ITEM_OF_PACKAGE;
}

const char *conf_item_keyword(const struct conf_item *item)
{
	return conf_keyword_by_tag(item->tag)->name;
}

const char *conf_item_step(const struct conf_item *item)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(item->tag);

	return keyword->step ? keyword->step : keyword->name;
}

bool conf_item_is_script(const struct conf_item *item)
{
	return conf_keyword_by_tag(item->tag)->flags & CONF_SCRIPT;
}

bool conf_item_is_time(const struct conf_item *item)
{
	return conf_keyword_by_tag(item->tag)->kind == CONF_KIND_TIME;
}

const char *conf_item_text(const struct conf *conf, const struct conf_item *item,
			   char number[CONF_ITEM_NUMBER_MAX])
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(item->tag);
	struct conf_out out = conf_out_start(number, CONF_ITEM_NUMBER_MAX);
	struct conf_value value = conf_item_value(conf, item);

	if (is_text(keyword))
		return value.text;
	conf_value_print(keyword, &value, &out);
	return number;
}
