// SPDX-License-Identifier: GPL-2.0-or-later
/* What has become of an address: once to the journal, the package's log and cmcld. */
#include "cmsrvassistd_tell.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_watch.h"

#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/neighbour.h>

static enum assist_address_state state_of(const struct assistd_address *own)
{
	if (!own->link)
		return ASSIST_ADDRESS_MISSING;
	return own->sure ? ASSIST_ADDRESS_CONFLICT : ASSIST_ADDRESS_UP;
}

static const char *why_missing(const struct assistd_address *own)
{
	if (!own->why)
		return "another program keeps removing it";
	if (own->why == ENONET)
		return "no interface has an address in its subnet";
	return strerror(own->why);
}

static void send_state(struct assistd_package *package, u16 index)
{
	const struct assistd_address *own = &package->address[index];
	struct assist_message message = { .head = {
		.type = ASSIST_ADDRESS, .slot = package->slot, .run = package->run,
		.number = (s32)own->told } };
	char mac[NEIGHBOUR_MAC_TEXT];

	if (!(package->assistd->takes & ASSIST_TAKES_ADDRESS))
		return;
	neighbour_mac_print(own->rival, mac);
	message.package.name = package->def.name;
	message.address[0].address = package->relocatable[index];
	if (own->told == ASSIST_ADDRESS_CONFLICT)
		message.text = mac;
	else if (own->told == ASSIST_ADDRESS_MISSING)
		message.text = why_missing(own);
	assistd_send(package->assistd, &message);
}

static void log_state(const struct assistd_package *package, u16 index, const char *was)
{
	const struct assistd_address *own = &package->address[index];
	char text[CONF_ADDRESS_TEXT_MAX], mac[NEIGHBOUR_MAC_TEXT];

	conf_address_print(&package->relocatable[index], text);
	neighbour_mac_print(own->rival, mac);
	if (own->told == ASSIST_ADDRESS_MISSING) {
		base_log(BASE_LOG_ERROR, "package %s: address %s is missing on this node: %s; it "
			 "will be restored as soon as possible", package->def.name,
			 text, why_missing(own));
		assistd_record(package, "address-missing", "address=%s errno=%d", text, own->why);
	} else if (own->told == ASSIST_ADDRESS_CONFLICT) {
		base_log(BASE_LOG_ERROR, "package %s: another host (MAC address %s) also uses "
			 "address %s, and clients may reach it instead; remove the address from "
			 "that host", package->def.name, mac, text);
		assistd_record(package, "address-conflict", "address=%s mac=%s", text, mac);
	} else {
		base_log(BASE_LOG_NOTICE, "package %s: address %s has recovered%s%s",
			 package->def.name, text, *was ? ": no other host claims it, last was " :
			 "", was);
		assistd_record(package, "address-well", "address=%s", text);
	}
}

void assistd_address_tell(struct assistd_package *package, u16 index)
{
	struct assistd_address *own = &package->address[index];
	enum assist_address_state state = state_of(own);
	char was[NEIGHBOUR_MAC_TEXT] = "";

	if (state == own->told && (state != ASSIST_ADDRESS_CONFLICT ||
				   !memcmp(own->rival, own->told_rival, sizeof(own->rival))))
		return;
	if (own->told == ASSIST_ADDRESS_CONFLICT)
		neighbour_mac_print(own->told_rival, was);
	own->told = state;
	memcpy(own->told_rival, own->rival, sizeof(own->rival));
	log_state(package, index, was);
	send_state(package, index);
}

void assistd_address_tell_all(struct assistd *assistd)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (assistd_address_due(p, i) && p->address[i].told != ASSIST_ADDRESS_UP)
				send_state(p, i);
}
