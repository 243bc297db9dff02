// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A relocatable address stays as long as its package is up.  Others take it away: a
 * manager of networks that restarts removes what it does not know, IPv6 addresses go
 * with the link.  The kernel tells of each change; then all are looked at, so that it
 * does not matter which piece of news was lost.
 */
#include "cmsrvassistd_watch.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd_noted.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_rival.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_tell.h"

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <base/base.h>
#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/host_prefix.h>
#include <ip/relocatable.h>

/* The first time an address is put back at once; then the pause doubles, up to 25.6 s. */
#define PAUSE_NS	(50 * BASE_NS_PER_MS)
#define DOUBLINGS_MAX	9
#define QUICK		3
/* It stayed for so long: what takes it away next is something new. */
#define STEADY_NS	(60 * BASE_NS_PER_S)

bool assistd_address_due(const struct assistd_package *package, u16 index)
{
	if (package->phase != ASSISTD_STARTING && package->phase != ASSISTD_UP)
		return false;
	if (package->address[index].noted)
		return true;
	for (u16 i = 0; i < package->step_count; i++)
		if (package->step[i].module == &assistd_module_address &&
		    package->step[i].index == index)
			return package->step[i].begun;
	return false;
}

static void put_back(struct assistd_package *package, u16 index)
{
	const struct conf_address *address = &package->relocatable[index];
	struct assistd_address *own = &package->address[index];
	char text[CONF_ADDRESS_TEXT_MAX], ifname[16] = "-";

	own->next_ns = base_clock_ns() + (PAUSE_NS << own->tries);
	own->tries += own->tries < DOUBLINGS_MAX;
	own->why = -assistd_address_add(address, ifname);
	if (own->why)
		return;
	own->link = if_nametoindex(ifname);
	conf_address_print(address, text);
	base_log(BASE_LOG_WARNING, "package %s: address %s was removed by another program, or with "
		 "its link; restored it on %s", package->def.name, text, ifname);
	assistd_record(package, "address-restored", "address=%s interface=%s", text, ifname);
	assistd_announce_start(package, index);
}

/* It has followed the node's own address to a standby interface, or back. */
static void moved(struct assistd_package *package, u16 index)
{
	char text[CONF_ADDRESS_TEXT_MAX], ifname[IF_NAMESIZE] = "-";

	assistd_announce_start(package, index);
	conf_address_print(&package->relocatable[index], text);
	if_indextoname(package->address[index].link, ifname);
	assistd_record(package, "address-up", "address=%s interface=%s", text, ifname);
}

/* Return: when to look again, UINT64_MAX: when there is news. */
static u64 address_check(struct assistd_package *package, u16 index,
			 const struct nl_route_address *all, int count)
{
	const struct conf_address *address = &package->relocatable[index];
	struct assistd_address *own = &package->address[index];
	u64 now_ns = base_clock_ns();
	u32 was = own->link;

	own->link = assistd_address_follow(address, all, count);
	if (own->link && was && own->link != was)
		moved(package, index);
	if (!own->link && was && now_ns > own->next_ns + STEADY_NS)
		own->tries = 0;
	if (!own->link && now_ns >= own->next_ns)
		put_back(package, index);
	if (own->link != was)
		assistd_source_follow(package);
	/* One that is back in some milliseconds is no trouble to tell of. */
	if (own->link || own->why || own->tries > QUICK)
		assistd_address_tell(package, index);
	return own->link ? UINT64_MAX : own->next_ns;
}

static void look(struct assistd *assistd)
{
	struct nl_route_address *all = NULL;
	int count = nl_route_addresses(&all);
	u64 next_ns = UINT64_MAX, now_ns;

	if (count < 0) {
		base_log(BASE_LOG_WARNING, "cannot read the addresses, will retry: %s",
			 strerror(-count));
		next_ns = base_clock_ns() + BASE_NS_PER_S;
	} else {
		assistd_noted_look(assistd, all, count);
	}
	for (struct assistd_package *p = assistd->packages; p && count >= 0; p = p->next)
		for (u16 i = 0; i < p->address_count; i++) {
			u64 due_ns = assistd_address_due(p, i) ? address_check(p, i, all, count) :
								 UINT64_MAX;

			next_ns = due_ns < next_ns ? due_ns : next_ns;
		}
	free(all);
	if (next_ns == UINT64_MAX)
		return;
	now_ns = base_clock_ns();
	if (sd_event_source_set_time_relative(assistd->address_timer, next_ns > now_ns ?
					      (next_ns - now_ns) / 1000 + 1 : 0) < 0 ||
	    sd_event_source_set_enabled(assistd->address_timer, SD_EVENT_ONESHOT) < 0)
		base_log(BASE_LOG_ERROR, "cannot set the timer for missing addresses");
}

static int look_due(sd_event_source *source, u64 usec, void *data)
{
	look(data);
	return 0;
}

/* With the node's own address in the subnet back there is no need to wait, but for its routes. */
static void hurry(struct assistd *assistd, const struct nl_route_address *fresh)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (!p->address[i].link && p->address[i].why &&
			    relocatable_carries(fresh, &p->relocatable[i])) {
				p->address[i].next_ns = 0;
				p->address[i].tries = 0;
			}
}

static bool is_relocatable(const struct assistd *assistd, const struct conf_address *address)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (conf_address_same(&p->relocatable[i], address) &&
			    assistd_address_due(p, i))
				return true;
	return false;
}

static bool is_home(const struct assistd *assistd, const struct nl_route_address *fresh)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (p->address[i].link == fresh->link &&
			    relocatable_carries(fresh, &p->relocatable[i]))
				return !is_relocatable(assistd, &fresh->address);
	return false;
}

/* Of several /32 addresses the first is the source, so the node's own one must lead again. */
static void step_behind(const struct assistd *assistd, const struct nl_route_address *fresh)
{
	struct nl_route_address *all = NULL;
	int count = nl_route_addresses(&all);

	for (int i = 0; i < count; i++) {
		if (all[i].link != fresh->link || all[i].address.family != 4)
			continue;
		if (!is_relocatable(assistd, &all[i].address))
			break;
		if (!relocatable_remove(&all[i]))
			relocatable_add(&all[i].address, all[i].link);
	}
	free(all);
}

/* While a link was down the neighbours may have learnt another hardware address. */
static void link_changed(struct assistd *assistd, const struct ifinfomsg *link)
{
	if (!(link->ifi_flags & IFF_RUNNING))
		return;
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (p->address[i].link == (u32)link->ifi_index &&
			    assistd_address_due(p, i)) {
				assistd_announce_start(p, i);
				break;
			}
}

/* A start or a halt has done this itself. A look for each would cost the cube of their number. */
static bool is_expected(const struct assistd *assistd, const struct nl_route_address *changed,
			bool added)
{
	bool known = false;

	if (changed->address.prefix_len != (changed->address.family == 4 ? 32 : 128))
		return false;
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++) {
			if (!conf_address_same(&p->relocatable[i], &changed->address))
				continue;
			if (p->address[i].noted || assistd_address_due(p, i) != added ||
			    (added && p->address[i].link != changed->link))
				return false;
			known = true;
		}
	return known;
}

/* Return: it calls for a look. */
static bool news_take(struct assistd *assistd, const struct nlmsghdr *message)
{
	bool added = message->nlmsg_type == RTM_NEWADDR;
	struct nl_route_address changed;

	if (message->nlmsg_type == RTM_NEWLINK)
		link_changed(assistd, mnl_nlmsg_get_payload(message));
	if ((!added && message->nlmsg_type != RTM_DELADDR) ||
	    !nl_route_address_take(message, &changed))
		return true;
	if (is_expected(assistd, &changed, added))
		return false;
	if (added)
		hurry(assistd, &changed);
	if (added && host_prefix_has(&changed.address) && is_home(assistd, &changed))
		step_behind(assistd, &changed);
	return true;
}

static int news(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd *assistd = data;
	char buffer[16 * 1024] __attribute__((aligned(NLMSG_ALIGNTO)));
	bool due = false;
	ssize_t length;

	while ((length = recv(fd, buffer, sizeof(buffer), 0)) >= 0 || errno == ENOBUFS) {
		const struct nlmsghdr *message = (const struct nlmsghdr *)buffer;
		int left = (int)length;

		due |= length < 0;	/* news was lost */
		for (; left > 0 && mnl_nlmsg_ok(message, left);
		     message = mnl_nlmsg_next(message, &left))
			due |= news_take(assistd, message);
	}
	if (due)
		look(assistd);
	return 0;
}

void assistd_watch_added(struct assistd_package *package, u16 index, const char *ifname)
{
	package->address[index].link = if_nametoindex(ifname);
	assistd_rival_listen(package->assistd);
}

static int subscribe(struct assistd *assistd)
{
	struct sockaddr_nl groups = { .nl_family = AF_NETLINK,
				      .nl_groups = RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR |
						   RTMGRP_LINK };
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE), err;

	if (fd < 0)
		return -errno;
	err = bind(fd, (struct sockaddr *)&groups, sizeof(groups)) ? -errno : 0;
	if (!err)
		err = sd_event_add_time_relative(assistd->event, &assistd->address_timer,
						 CLOCK_BOOTTIME, 0, 1000, look_due, assistd);
	if (err >= 0)
		err = sd_event_add_io(assistd->event, NULL, fd, EPOLLIN, news, assistd);
	if (err < 0)
		close(fd);
	return err < 0 ? err : 0;
}

/* The first look comes with the loop: addresses may have gone while nobody watched. */
int assistd_watch_open(struct assistd *assistd)
{
	int err = subscribe(assistd);

	if (err)
		base_log(BASE_LOG_ERROR, "addresses of packages cannot be watched: %s; an address "
			 "that is removed is not restored", strerror(-err));
	assistd_rival_open(assistd);
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_UP && p->address_count)
			assistd_announce_start(p, 0);
	return err;
}
