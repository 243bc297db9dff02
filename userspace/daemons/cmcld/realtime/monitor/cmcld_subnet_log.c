// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_subnet_log.h"

#include <conf/conf_address.h>
#include <conf/conf_subnet.h>

#include "cmcld_log.h"

static void status_log(const char *name, u8 status)
{
	if (status == LAN_UP) {
		cmcld_log(LOG_NOTICE, "Interface %s has recovered", name);
		cmcld_event("interface-up", "interface=%s", name);
		return;
	}
	cmcld_log(LOG_WARNING, "Interface %s is down: %s", name, lan_status_name(status));
	cmcld_event("interface-down", "interface=%s fault=%s why=\"%s\"", name,
		    lan_status_id(status), lan_status_name(status));
}

static void port_log(const char *name, const char *port)
{
	if (*port)
		cmcld_log(LOG_WARNING, "Port %s of interface %s is down", port, name);
	else
		cmcld_log(LOG_NOTICE, "All ports of interface %s are up", name);
}

static void switch_log(const struct conf_interface *all, u8 primary, u8 from, u8 to)
{
	cmcld_log(LOG_NOTICE, "The addresses of interface %s have moved from %s to %s",
		  all[primary].name, all[from].name, all[to].name);
	cmcld_event("lan-switched", "interface=%s from=%s to=%s", all[primary].name,
		    all[from].name, all[to].name);
}

static void subnet_log(const struct cmcld *cmcld, const struct conf_node *self,
		       const struct lan_state *now, u8 subnet)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	const char *why;
	u8 at = 0;

	for (u8 i = 0; i < self->interface_count; i++)
		if (conf_interface_subnets(&self->interface[i]) >> subnet & 1)
			at = now->at[i];
	conf_address_print(&cmcld->conf->cluster.subnet[subnet].network, text);
	if (now->unrouted >> subnet & 1) {
		cmcld_log(LOG_ERR, "Subnet %s has no default route on this node. Packages that "
			  "monitor it move if another node has one.", text);
		cmcld_event("subnet-down", "subnet=%s interface=%s why=\"no default route\"", text,
			    self->interface[at].name);
		return;
	}
	if (now->up >> subnet & 1) {
		cmcld_log(LOG_NOTICE, "Subnet %s is up on this node", text);
		cmcld_event("subnet-up", "subnet=%s", text);
		return;
	}
	why = lan_status_name(now->status[at] == LAN_UP ? LAN_NO_ADDRESS : now->status[at]);
	cmcld_log(LOG_ERR, "Subnet %s is down on this node (%s: %s). Packages that monitor it "
		  "move if another node has it.", text, self->interface[at].name, why);
	cmcld_event("subnet-down", "subnet=%s interface=%s why=\"%s\"", text,
		    self->interface[at].name, why);
}

void cmcld_subnet_log(const struct cmcld *cmcld, const struct lan_state *old,
		      const struct lan_state *now)
{
	const struct conf_node *self = conf_node_by_id(cmcld->conf, cmcld->self);
	u32 changed = now->up ^ (old ? old->up : conf_node_subnets(self));

	changed |= now->unrouted ^ (old ? old->unrouted : 0);
	for (u8 i = 0; i < self->interface_count; i++)
		if (strcmp(now->dead_port[i], old ? old->dead_port[i] : "") &&
		    (*now->dead_port[i] || now->status[i] == LAN_UP))
			port_log(self->interface[i].name, now->dead_port[i]);
	for (u8 i = 0; i < self->interface_count; i++)
		if (now->status[i] != (old ? old->status[i] : LAN_UP))
			status_log(self->interface[i].name, now->status[i]);
	for (u8 i = 0; i < self->interface_count; i++)
		if (now->at[i] != (old ? old->at[i] : i))
			switch_log(self->interface, i, old ? old->at[i] : i, now->at[i]);
	for (u8 s = 0; s < CONF_SUBNETS_MAX; s++)
		if (changed >> s & 1)
			subnet_log(cmcld, self, now, s);
}

void cmcld_subnet_log_package(const struct cmcld *cmcld, const char *package, u32 subnets,
			      u16 better)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(&cmcld->conf->cluster.subnet[__builtin_ctz(subnets)].network, text);
	cmcld_log(LOG_ERR, "Package %s has lost subnet %s on this node; node %s is still connected",
		  package, text, cmcld_node_name(cmcld, better));
	cmcld_event("package-subnet", "package=%s subnet=%s peer=%s", package, text,
		    cmcld_node_name(cmcld, better));
}
