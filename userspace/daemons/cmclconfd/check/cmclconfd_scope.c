// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_scope.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <conf/conf_print.h>
#include <conf/conf_redact.h>
#include <conf/conf_replica.h>

struct search {
	struct clconfd_scope *scope;
	const struct conf *conf;
};

/* These parameters of the cluster are read by the checks of packages, or given to scripts. */
static bool affects_all(const struct conf_cluster *old, const struct conf_cluster *new)
{
	return old->id != new->id || strcmp(old->name, new->name) ||
	       old->forced_pr_disable != new->forced_pr_disable ||
	       old->isolation_timeout_ns != new->isolation_timeout_ns;
}

static void include(const struct search *search, const char *name)
{
	const struct conf_package *package = conf_package_by_name(search->conf, name);

	if (package)
		search->scope->package[package - search->conf->package] = true;
}

static void change_take(void *arg, const struct conf_change *change)
{
	char name[CONF_NAME_MAX + 1];

	if (strncmp(change->where, CONF_LINE_PACKAGE, strlen(CONF_LINE_PACKAGE)))
		return;
	base_str_print(name, sizeof(name), "%s", change->where + strlen(CONF_LINE_PACKAGE));
	name[strcspn(name, ",")] = '\0';
	include(arg, name);
}

/* What changes for a package although its file does not: "node_name *", and its replicas. */
static bool is_affected(const struct search *search, const struct conf *old,
			const struct conf_package *package)
{
	const struct conf *conf = search->conf;
	const struct conf_package *replicas = conf_replicas_of(conf, package);

	for (u16 i = 0; i < package->node_count; i++)
		if (!conf_node_by_name(old, conf_node_by_id(conf, package->node[i].id)->name))
			return true;
	return replicas && search->scope->package[replicas - conf->package];
}

static void monitors_compare(const struct search *search, const struct conf *old)
{
	const struct conf_monitors *monitors = &search->conf->cluster.monitors;

	for (u16 i = 0; i < monitors->count; i++) {
		const struct conf_monitor *is = &monitors->entry[i];
		const struct conf_monitor *was = conf_monitor_find(&old->cluster.monitors,
								   is->name);

		search->scope->monitor[i] = !was || strcmp(conf_text(old, was->cmd),
							   conf_text(search->conf, is->cmd));
	}
}

const struct clconfd_scope *clconfd_scope_find(struct clconfd_scope *scope,
					       const struct clconfd *daemon,
					       const struct conf *conf, const json_t *named)
{
	clconfd_conf_auto_t *old = clconfd_conf_installed(daemon);
	struct search search = { scope, conf };
	const json_t *name;
	size_t at;

	if (!old || affects_all(&old->cluster, &conf->cluster))
		return NULL;
	memset(scope, 0, sizeof(*scope));
	json_array_foreach(named, at, name)
		include(&search, json_string_value(name) ?: "");
	scope->installed = !conf_diff(old, conf, change_take, &search);
	for (u16 i = 0; i < conf->package_count; i++)
		scope->package[i] |= is_affected(&search, old, &conf->package[i]);
	monitors_compare(&search, old);
	return scope;
}
