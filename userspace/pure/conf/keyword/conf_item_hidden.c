// SPDX-License-Identifier: GPL-2.0-or-later
/* Parts of a package that may attach storage by themselves. */
#include <conf/base/conf_tag.h>
#include <conf/conf_agent.h>
#include <conf/conf_storage_kind.h>

/* These only run a server on the files that are there. */
static const char *const plain_modules[] = {
	"tkit/apache/apache", "tkit/mysql/mysql", "tkit/nfs/nfs", "tkit/postgresql/postgresql",
	"tkit/samba/samba", NULL
};

static const char *const storage_units[] = { ".mount", ".automount", ".swap", ".target", NULL };

static bool is_listed(const char *text, const char *const *list)
{
	while (*list && strcmp(text, *list))
		list++;
	return *list;
}

static bool unit_is_plain(const char *name)
{
	while (*name && !is_listed(name, storage_units))
		name++;
	return !*name;
}

static bool is_plain(const struct conf *conf, const struct conf_item *item)
{
	const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_ANY);

	switch (item->tag) {
	case CONF_TAG_OCF_AGENT:
		return conf_agent_has(conf_text(conf, item->value), CONF_AGENT_NO_STORAGE);
	case CONF_TAG_SERVICE_UNIT:
		return unit_is_plain(conf_text(conf, item->value));
	case CONF_TAG_MODULE:
		return is_listed(conf_text(conf, item->value), plain_modules);
	default:
		return kind ? kind->checked.count > 0 : !conf_item_is_script(item);
	}
}

bool conf_item_hides_storage(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (!is_plain(conf, item))
			return true;
	return package->run_script || package->halt_script;
}

/* Only "unconfined no" has an item. */
bool conf_item_escapes(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (item->tag == CONF_TAG_MODULE)
			return true;
	return conf_confine_applies(conf, package) &&
	       !conf_item_next(conf, package, NULL, "unconfined");
}
