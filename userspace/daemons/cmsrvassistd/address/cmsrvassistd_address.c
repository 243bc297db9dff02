// SPDX-License-Identifier: GPL-2.0-or-later
/* Relocatable addresses on whichever interfaces of this node they belong to. */
#include "cmsrvassistd_address.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_barrier.h"

#include <net/if.h>
#include <stdlib.h>

#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/relocatable.h>
#include <ip/route_source.h>

/* The address goes even if a route cannot be saved, because another node waits for it. */
static void routes_save(const struct conf_address *address)
{
	int result = route_source_release(address);
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(address, text);
	if (result > 0)
		base_log(BASE_LOG_NOTICE, "Took address %s out of the routes that had it as their "
			 "source (%d)", text, result);
	else if (result < 0)
		base_log(BASE_LOG_ERROR, "Routes that have address %s as their source may vanish "
			 "with it: %s; check ip route", text, strerror(-result));
}

static int remove_everywhere(const struct conf_address *address)
{
	struct nl_route_address *all;
	int count = nl_route_addresses(&all), err = 0, removed = 0;

	if (count < 0)
		return count;
	for (int i = 0; !err && i < count; i++) {
		if (!conf_address_same(&all[i].address, address))
			continue;
		routes_save(address);
		err = relocatable_remove(&all[i]);
		if (err == -EADDRNOTAVAIL)
			err = 0;	/* gone meanwhile */
		else if (!err)
			removed++;
	}
	free(all);
	return err ? err : removed;
}

static int add(const struct conf_address *address, char ifname[16], bool renew)
{
	struct nl_route_address *all;
	int count = nl_route_addresses(&all), err = -ENONET;
	u32 link;

	if (count < 0)
		return count;
	for (int i = 0; renew && i < count; i++) {
		if (!conf_address_same(&all[i].address, address))
			continue;
		free(all);
		remove_everywhere(address);
		return add(address, ifname, false);
	}
	link = relocatable_home(all, count, address, 0);
	free(all);
	if (link)
		err = if_indextoname(link, ifname) ? 0 : -errno;
	return err ? err : relocatable_add(address, link);
}

int assistd_address_add(const struct conf_address *address, char ifname[16])
{
	return add(address, ifname, false);
}

int assistd_address_renew(const struct conf_address *address, char ifname[16])
{
	return add(address, ifname, true);
}

int assistd_address_remove(const struct conf_address *address)
{
	int removed;

	assistd_barrier_wake(address);
	removed = remove_everywhere(address);
	if (removed >= 0)
		assistd_barrier_remove(address);
	return removed;
}

u32 assistd_address_follow(const struct conf_address *address,
			   const struct nl_route_address *all, int count)
{
	u32 link = 0;

	for (int i = 0; i < count; i++) {
		if (!conf_address_same(&all[i].address, address))
			continue;
		link = relocatable_home(all, count, address, all[i].link);
		/* Added first: connections never find the address missing. */
		if (link && link != all[i].link && !relocatable_add(address, link))
			relocatable_remove(&all[i]);
		else
			link = all[i].link;
	}
	return link;
}

int assistd_address_links(const struct conf_address *address, u32 *link, u32 max)
{
	struct nl_route_address *all;
	int count = nl_route_addresses(&all);
	u32 found = 0;

	if (count < 0)
		return count;
	for (int i = 0; i < count && found < max; i++)
		if (conf_address_same(&all[i].address, address))
			link[found++] = all[i].link;
	free(all);
	return (int)found;
}
