// SPDX-License-Identifier: GPL-2.0-or-later
/* What has become of an address: once to the journal, the package's log and cmcld. */
#include "cmsrvassistd_tell.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_watch.h"

#include <base/base.h>
#include <base/base_log.h>
#include <bytes/bytes_sum.h>
#include <conf/conf_address.h>
#include <ip/neighbour.h>

/* An ordinary restart of a service is over by then. */
#define CLOSED_LONG_NS	(6 * BASE_NS_PER_S)
#define TEXT_MAX	(CONF_NAME_MAX + 32)

static bool waits_for_service(const struct assistd_package *package)
{
	return package->phase == ASSISTD_UP && package->unready < package->service_count;
}

/* The gravest that applies. */
static enum assist_address_state state_of(const struct assistd_package *package, u16 index)
{
	const struct assistd_address *own = &package->address[index];

	if (!own->link)
		return ASSIST_ADDRESS_MISSING;
	if (own->sure)
		return ASSIST_ADDRESS_CONFLICT;
	if (own->closed_ns)
		return waits_for_service(package) &&
		       base_clock_ns() - own->closed_ns >= CLOSED_LONG_NS ?
		       ASSIST_ADDRESS_CLOSED_LONG : ASSIST_ADDRESS_CLOSED;
	return own->source_error ? ASSIST_ADDRESS_SOURCE_FAILED : ASSIST_ADDRESS_UP;
}

static const char *why_missing(const struct assistd_address *own)
{
	if (!own->why)
		return "another program keeps removing it";
	if (own->why == ENONET)
		return "no interface has an address in its subnet";
	return strerror(own->why);
}

static void why_closed(const struct assistd_package *package, char text[TEXT_MAX])
{
	if (waits_for_service(package))
		base_str_print(text, TEXT_MAX, "service %s is not ready",
			       package->service_def[package->unready].name);
	else if (package->phase == ASSISTD_UP)
		base_str_print(text, TEXT_MAX, "its services are being added");
	else
		base_str_print(text, TEXT_MAX, "the package is %s",
			       package->phase == ASSISTD_STARTING ? "starting" : "halting");
}

/* The text that belongs to @state; see enum assist_address_state. */
static void text_of(const struct assistd_package *package, u16 index,
		    enum assist_address_state state, char text[TEXT_MAX])
{
	const struct assistd_address *own = &package->address[index];

	*text = 0;
	if (state == ASSIST_ADDRESS_MISSING)
		base_str_print(text, TEXT_MAX, "%s", why_missing(own));
	else if (state == ASSIST_ADDRESS_CONFLICT)
		neighbour_mac_print(own->rival, text);
	else if (state == ASSIST_ADDRESS_CLOSED || state == ASSIST_ADDRESS_CLOSED_LONG)
		why_closed(package, text);
	else if (state == ASSIST_ADDRESS_SOURCE_FAILED)
		base_str_print(text, TEXT_MAX, "%s", strerror(own->source_error));
}

static bool is_fault(enum assist_address_state state)
{
	return state == ASSIST_ADDRESS_MISSING || state == ASSIST_ADDRESS_CONFLICT;
}

static void send_state(struct assistd_package *package, u16 index)
{
	enum assist_address_state state = package->address[index].told;
	struct assist_message message = { .head = {
		.type = ASSIST_ADDRESS, .slot = package->slot, .run = package->run } };
	char text[TEXT_MAX];

	text_of(package, index, state, text);
	message.head.number = (s32)state;
	message.package.name = package->def.name;
	message.address[0].address = package->relocatable[index];
	message.text = *text ? text : NULL;
	assistd_send(package->assistd, &message);
}

static void log_state(const struct assistd_package *package, u16 index, const char *detail)
{
	const struct assistd_address *own = &package->address[index];
	const char *name = package->def.name;
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(&package->relocatable[index], text);
	if (own->told == ASSIST_ADDRESS_MISSING) {
		base_log(BASE_LOG_ERROR, "package %s: address %s is missing on this node: %s; it "
			 "will be restored as soon as possible", name, text, detail);
		assistd_record(package, "address-missing", "address=%s errno=%d", text, own->why);
	} else if (own->told == ASSIST_ADDRESS_CONFLICT) {
		base_log(BASE_LOG_ERROR, "package %s: another host (MAC address %s) also uses "
			 "address %s, and clients may reach it instead; remove the address from "
			 "that host", name, detail, text);
		assistd_record(package, "address-conflict", "address=%s mac=%s", text, detail);
	} else if (own->told == ASSIST_ADDRESS_CLOSED_LONG) {
		base_log(BASE_LOG_WARNING, "package %s: address %s is still closed to clients: %s",
			 name, text, detail);
	} else if (own->told == ASSIST_ADDRESS_SOURCE_FAILED) {
		base_log(BASE_LOG_WARNING, "package %s: address %s cannot be made the source of "
			 "its traffic: %s", name, text, detail);
	}
}

static void log_recovery(const struct assistd_package *package, u16 index)
{
	const struct assistd_address *own = &package->address[index];
	char text[CONF_ADDRESS_TEXT_MAX], was[NEIGHBOUR_MAC_TEXT] = "";

	conf_address_print(&package->relocatable[index], text);
	if (own->told == ASSIST_ADDRESS_CONFLICT)
		neighbour_mac_print(own->told_rival, was);
	base_log(BASE_LOG_NOTICE, "package %s: address %s has recovered%s%s", package->def.name,
		 text, *was ? ": no other host claims it, last was " : "", was);
	assistd_record(package, "address-well", "address=%s", text);
}

void assistd_address_tell(struct assistd_package *package, u16 index)
{
	struct assistd_address *own = &package->address[index];
	enum assist_address_state state = state_of(package, index);
	char text[TEXT_MAX];
	u32 sum;

	text_of(package, index, state, text);
	/* The reason why an address is missing can change with each attempt. */
	sum = state == ASSIST_ADDRESS_MISSING ? 0 : bytes_fnv32(0, text, strlen(text));
	if (state == own->told && sum == own->told_sum)
		return;
	if (is_fault(own->told) && !is_fault(state))
		log_recovery(package, index);
	own->told = state;
	own->told_sum = sum;
	memcpy(own->told_rival, own->rival, sizeof(own->rival));
	log_state(package, index, text);
	send_state(package, index);
}

void assistd_address_tell_if_present(struct assistd_package *package, u16 index)
{
	if (package->address[index].link)
		assistd_address_tell(package, index);
}

void assistd_address_tell_removal(struct assistd_package *package, u16 index)
{
	struct assistd_address *own = &package->address[index];

	if (own->told == ASSIST_ADDRESS_UP || is_fault(own->told))
		return;
	own->told = ASSIST_ADDRESS_UP;
	own->told_sum = 0;
	send_state(package, index);
}

void assistd_address_tell_all(struct assistd *assistd)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (assistd_address_due(p, i) && p->address[i].told != ASSIST_ADDRESS_UP)
				send_state(p, i);
}
