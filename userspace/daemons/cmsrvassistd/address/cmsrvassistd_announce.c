// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Tell the neighbours where an address now lives, and ask whether another host has it,
 * too.  Several times, further and further apart: one frame may be lost, a switch may
 * still be learning.  Nothing waits for an answer; see cmsrvassistd_rival.c.  Afterwards
 * the neighbours are reminded now and then: a router may keep what it knows for hours.
 */
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_watch.h"

#include <base/base_log.h>
#include <base/base_pause.h>
#include <conf/conf_address.h>
#include <ip/neighbour_proxy.h>

#include <sys/socket.h>
#include <time.h>

#define LINKS_MAX	8
#define REMINDER_US	(30ULL * 1000000)
/* The reminders of many packages share a wakeup. */
#define REMINDER_ACCURACY_US	(2ULL * 1000000)

/* Pauses after the first announcement, microseconds. */
static const u64 pause_us[] = { 50000, 150000, 300000, 500000, 1000000, 2000000, 4000000 };

/* The socket stays open: closing a packet socket waits for an RCU grace period. */
static int packet_socket(void)
{
	static int fd = -1;

	if (fd < 0)
		fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	return fd;
}

static int announce_on(u32 link, const struct conf_address *address)
{
	int fd = packet_socket(), err;

	if (!neighbour_announce_by(fd, link, address)) {
		neighbour_proxy_ask(fd, link, address);
		if (!neighbour_poll(fd, link, NULL, address))
			return 0;
	}
	/* Its buffer may be full of frames for another link. */
	err = neighbour_announce(link, address);
	/* Without an answer nothing is lost but knowledge. */
	neighbour_ask(link, address);
	return err;
}

int assistd_announce(const struct conf_address *address)
{
	u32 link[LINKS_MAX];
	int count = assistd_address_links(address, link, LINKS_MAX), err = 0;

	if (count < 0)
		return count;
	for (int i = 0; i < count && !err; i++)
		err = announce_on(link[i], address);
	return count ? err : -EADDRNOTAVAIL;
}

/* The list of all addresses is read only if the link is not known, or fails. */
static void announce(struct assistd_package *package, u16 index)
{
	const struct conf_address *address = &package->relocatable[index];
	u32 link = package->address[index].link;
	int err = link && !announce_on(link, address) ? 0 : assistd_announce(address);
	char text[CONF_ADDRESS_TEXT_MAX];

	/* Not Ethernet: nobody to tell. Missing: cmsrvassistd_watch.c sees to it. */
	if (!err || err == -EAFNOSUPPORT || err == -EADDRNOTAVAIL)
		return;
	conf_address_print(address, text);
	base_log(BASE_LOG_WARNING, "package %s: %s: cannot be announced: %s",
		 package->def.name, text, strerror(-err));
}

/* It asks no question, and a failure is no news: the state of the link is reported elsewhere. */
static void remind(const struct assistd_package *package, u16 index)
{
	u32 link = package->address[index].link;

	if (link && !base_pause_holds())
		neighbour_announce_by(packet_socket(), link, &package->relocatable[index]);
}

static int announce_due(sd_event_source *source, u64 usec, void *data)
{
	const u8 pauses = sizeof(pause_us) / sizeof(pause_us[0]);
	struct assistd_package *package = data;
	u64 pause = package->announced < pauses ? pause_us[package->announced] : REMINDER_US;

	for (u16 i = 0; i < package->address_count; i++) {
		if (!assistd_address_due(package, i))
			continue;
		if (package->announced <= pauses)
			announce(package, i);
		else
			remind(package, i);
	}
	if (package->announced == pauses)
		sd_event_source_set_time_accuracy(source, REMINDER_ACCURACY_US);
	package->announced += package->announced <= pauses;
	if ((package->phase != ASSISTD_STARTING && package->phase != ASSISTD_UP) ||
	    sd_event_source_set_time_relative(source, pause) < 0 ||
	    sd_event_source_set_enabled(source, SD_EVENT_ONESHOT) < 0)
		assistd_announce_stop(package);
	return 0;
}

void assistd_announce_stop(struct assistd_package *package)
{
	package->announce_timer = sd_event_source_disable_unref(package->announce_timer);
}

void assistd_announce_start(struct assistd_package *package, u16 index)
{
	int err;

	assistd_announce_stop(package);
	package->announced = 0;
	announce(package, index);
	err = sd_event_add_time_relative(package->assistd->event, &package->announce_timer,
					 CLOCK_BOOTTIME, pause_us[0], 1000, announce_due, package);
	if (err < 0)
		base_log(BASE_LOG_WARNING, "package %s: addresses are announced only once: %s",
			 package->def.name, strerror(-err));
}
