// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_active.h"

#include "cmcld_log.h"
#include "cmcld_why.h"

void cmcld_active_log(const struct cmcld *cmcld, u16 package, const struct pkg_obstacle *before,
		      const struct pkg_obstacle *now)
{
	const struct conf_package *own = &cmcld->conf->package[package];
	bool was = before->result == PKG_E_ACTIVE, is = now->result == PKG_E_ACTIVE;
	char text[CMCLD_WHY_MAX];

	if (was && (!is || before->node != now->node))
		cmcld_event("outside-over", "package=%s peer=%s", own->name,
			    cmcld_node_name(cmcld, before->node));
	if (!is || (was && before->node == now->node && before->other == now->other))
		return;
	cmcld_why_obstacle(cmcld->conf, package, now, text);
	cmcld_log(LOG_WARNING, "Package %s: %s", own->name, text);
	cmcld_why_stop_command(cmcld->conf, package, text);
	cmcld_event("outside-found", "package=%s peer=%s service=%s command=\"%s\"", own->name,
		    cmcld_node_name(cmcld, now->node),
		    now->other < own->service_count ? own->service[now->other].name : "-", text);
}
