// SPDX-License-Identifier: GPL-2.0-or-later
/* Parts of a package that may attach storage by themselves.  tuning.rst has the same lists. */
#include <conf/base/conf_tag.h>
#include <conf/conf_storage_kind.h>

/* These only set up the network, or run a server on the files that are there. */
static const char *const plain_agents[] = {
	"heartbeat:IPaddr", "heartbeat:IPaddr2", "heartbeat:IPsrcaddr", "heartbeat:IPv6addr",
	"heartbeat:Route", "heartbeat:SendArp", "heartbeat:portblock", "heartbeat:MailTo",
	"heartbeat:Dummy", "heartbeat:Stateful", "heartbeat:apache", "heartbeat:nginx",
	"heartbeat:named", "heartbeat:mysql", "heartbeat:pgsql", "heartbeat:pgsqlms",
	"heartbeat:redis", "pacemaker:Dummy", "pacemaker:Stateful", "pacemaker:ping",
	"tocsin:postgresql", NULL
};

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

static bool agent_is_plain(const char *name)
{
	return is_listed(strlen(name) > 4 && !memcmp(name, "ocf:", 4) ? name + 4 : name,
			 plain_agents);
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
		return agent_is_plain(conf_text(conf, item->value));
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
