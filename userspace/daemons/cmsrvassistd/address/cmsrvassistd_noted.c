// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Addresses that cmmodnet has added.  One that a package's script added is appended to the
 * package's own: it is announced, watched and defended like them, and goes with the package.
 * cmmodnet writes its note before it adds an address, and removes the note first, so the
 * kernel's news of the address is the signal to read the notes.
 */
#include "cmsrvassistd_noted.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_rival.h"
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_watch.h"

#include <net/if.h>

#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/relocatable.h>

struct look {
	struct assistd *assistd;
	const struct nl_route_address *all;
	int count;
};

struct clearing {
	const struct assistd_package *package;
	bool failed;
};

static bool discard(const struct assistd *assistd, const struct relocatable_note *note)
{
	int removed = assistd_address_remove(&note->address);
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(&note->address, text);
	if (removed < 0) {
		base_log(BASE_LOG_ERROR, "package %s: address %s cannot be removed: %s",
			 note->package, text, strerror(-removed));
		return false;
	}
	if (removed)
		base_log(BASE_LOG_NOTICE, "package %s: address %s, which its script left behind, "
			 "was removed", note->package, text);
	relocatable_note_remove(assistd->state_dir, &note->address);
	return true;
}

static void forget_removed(struct assistd_package *package)
{
	struct relocatable_note note;

	for (u16 i = package->address_count; i-- && package->address[i].noted; ) {
		if (relocatable_note_read(package->assistd->state_dir, &package->relocatable[i],
					  &note) != -ENOENT)
			continue;
		package->address_count--;
		package->relocatable[i] = package->relocatable[package->address_count];
		package->address[i] = package->address[package->address_count];
	}
}

static void adopt(struct assistd_package *package, const struct conf_address *address, u32 link)
{
	char text[CONF_ADDRESS_TEXT_MAX], ifname[IF_NAMESIZE];
	u16 index = package->address_count;

	for (u16 i = 0; i < index; i++)
		if (conf_address_same(&package->relocatable[i], address))
			return;
	if (index == CONF_PKG_ADDRESSES_MAX)
		return;
	assistd_rival_collect(package->assistd);
	package->relocatable[package->address_count++] = *address;
	package->address[index] = (struct assistd_address){ .noted = true };
	if (!link || !if_indextoname(link, ifname))
		return;
	conf_address_print(address, text);
	assistd_record(package, "address-up", "address=%s interface=%s", text, ifname);
	assistd_watch_added(package, index, ifname);
	assistd_announce_start(package, index);
}

static void note_take(void *arg, const struct relocatable_note *note)
{
	const struct look *look = arg;
	struct assistd_package *package = assistd_package_find(look->assistd, note->package);
	u32 link = 0;

	for (int i = 0; i < look->count; i++)
		if (conf_address_same(&look->all[i].address, &note->address))
			link = look->all[i].link;
	if (!*note->package) {
		if (assistd_address_follow(&note->address, look->all, look->count) != link)
			assistd_announce(&note->address);
	} else if (!package || package->phase == ASSISTD_IDLE) {
		discard(look->assistd, note);
	} else if (package->phase == ASSISTD_UP || (link && package->phase == ASSISTD_STARTING)) {
		adopt(package, &note->address, link);
	}
}

void assistd_noted_look(struct assistd *assistd, const struct nl_route_address *all, int count)
{
	struct look look = { assistd, all, count };

	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		forget_removed(p);
	relocatable_notes(assistd->state_dir, note_take, &look);
}

static void note_clear(void *arg, const struct relocatable_note *note)
{
	struct clearing *clearing = arg;

	if (!strcmp(note->package, clearing->package->def.name))
		clearing->failed |= !discard(clearing->package->assistd, note);
}

bool assistd_noted_clear(struct assistd_package *package)
{
	struct clearing clearing = { .package = package };

	relocatable_notes(package->assistd->state_dir, note_clear, &clearing);
	forget_removed(package);
	return !clearing.failed;
}
