// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_barrier.h"

#include <fnmatch.h>
#include <stdio.h>

#include <conf/conf_agent.h>
#include <conf/conf_item.h>

/* tkit/nfs is not listed: its exports come before the addresses, and go after them. */
static const struct {
	const char *keyword, *pattern;
} servers[] = {
	{ "service_unit", "@(nfs-server|nfs-kernel-server|nfs-ganesha|smb|smbd)?(.service)" },
	{ "service_unit", "@(tgt|tgtd|target|rtslib-fb-targetctl|nvmet|nbd-server)?(.service)" },
	{ "module_name", "tkit/samba/*" },
};

static const char *server_of(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *agent = NULL;

	while ((agent = conf_item_next(conf, package, agent, "ocf_agent")))
		if (conf_agent_has(conf_text(conf, agent->value), CONF_AGENT_EXPORTS_STORAGE))
			return conf_text(conf, agent->value);
	for (size_t i = 0; i < sizeof(servers) / sizeof(servers[0]); i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, package, item, servers[i].keyword)))
			if (!fnmatch(servers[i].pattern, conf_text(conf, item->value),
				     FNM_EXTMATCH))
				return conf_text(conf, item->value);
	}
	return NULL;
}

void cmd_conf_barrier_warn(const struct cmd_conf *run)
{
	for (u16 i = 0; i < run->conf->package_count; i++) {
		const struct conf_package *package = &run->conf->package[i];
		const char *server = server_of(run->conf, package);

		if (((run->cluster_file || run->package_files) && !package->place.line) ||
		    !server || !package->address_count ||
		    conf_item_next(run->conf, package, NULL, "address_policy"))
			continue;
		fprintf(stderr, "package %s: warning: clients reach its address while %s starts "
			"and stops, so a move can give them I/O errors. Add the line "
			"\"address_policy when_ready\"; see network.rst, Clients during a move\n",
			package->name, server);
	}
}
