// SPDX-License-Identifier: GPL-2.0-or-later
/* Relocatable addresses as steps of a package. */
#include "cmsrvassistd.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_rival.h"
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_tell.h"
#include "cmsrvassistd_watch.h"

#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/tcp_sockets.h>

static const char *address_take(struct assistd_package *package, const struct assistd_step *step)
{
	struct conf_address address;

	if (step->index == CONF_PKG_ADDRESSES_MAX ||
	    conf_address_parse(step->value, strlen(step->value), &address) || !address.prefix_len)
		return "invalid address, or too many addresses";
	package->address[package->address_count].noted = false;
	package->relocatable[package->address_count++] = address;
	return NULL;
}

static enum pkg_outcome address_up(struct assistd_package *package,
				   const struct assistd_step *step)
{
	u16 index = step->index;
	const struct conf_address *address = &package->relocatable[index];
	char text[CONF_ADDRESS_TEXT_MAX], ifname[16] = "-";
	int err;

	conf_address_print(address, text);
	if (!package->prepared)
		assistd_step_send(package, "address %s", text);
	package->address[index] = (struct assistd_address){ 0 };
	assistd_rival_collect(package->assistd);
	assistd_barrier_begin(package, index);
	err = assistd_address_renew(address, ifname);
	if (err) {
		assistd_error_set(package, "address %s cannot be added: %s", text, err == -ENONET ?
				  "no interface of this node has an address in its subnet" :
				  strerror(-err));
		base_log(BASE_LOG_ERROR, "package %s: %s", package->def.name, package->down.error);
		if (package->amend)
			assistd_step_send(package, "address %s cannot be added: %s", text,
					  strerror(-err));
		assistd_record(package, "address-failed", "address=%s errno=%d", text, -err);
		return assistd_failure(package);
	}
	assistd_record(package, "address-up", "address=%s interface=%s", text, ifname);
	assistd_watch_added(package, index, ifname);
	assistd_announce_start(package, index);
	assistd_source_follow(package);
	return PKG_OK;
}

/* A client on this node has the address as its source, too. No packet can reach it any more. */
static void own_clients_wake(const struct conf_address *address, const char *text)
{
	int err = tcp_sockets_abort_to(address);

	if (err)
		base_log(BASE_LOG_WARNING, "Connections of this node to %s cannot be aborted, so "
			 "their clients may hang: %s", text, strerror(-err));
}

static enum pkg_outcome address_remove(struct assistd_package *package,
				       const struct assistd_step *step)
{
	const struct conf_address *address = &package->relocatable[step->index];
	char text[CONF_ADDRESS_TEXT_MAX];
	int err;

	if (!package->amend)
		assistd_announce_stop(package);
	conf_address_print(address, text);
	package->address[step->index].link = 0;
	assistd_source_follow(package);
	err = assistd_address_remove(address);
	assistd_address_tell_removal(package, step->index);
	assistd_record(package, "address-down", "address=%s", text);
	if (err > 0)
		own_clients_wake(address, text);
	if (err >= 0)
		return PKG_OK;
	base_log(BASE_LOG_ERROR, "package %s: address %s cannot be removed: %s",
		 package->def.name, text, strerror(-err));
	return PKG_NO_RESTART;
}

static enum pkg_outcome address_down(struct assistd_package *package,
				     const struct assistd_step *step)
{
	for (const struct assistd_step *at = package->step; at < step; at++)
		if (at->module == &assistd_module_address_last && at->begun && !package->amend)
			return PKG_OK;
	return address_remove(package, step);
}

static void address_clear(struct assistd_package *package, const struct assistd_step *step)
{
	assistd_address_remove(&package->relocatable[step->index]);
}

const struct assistd_module assistd_module_address = {
	.type = "address", .lasting = true, .take = address_take,
	.up = address_up, .down = address_down, .clear = address_clear,
	.prepare = assistd_barrier_prepare,
};

/* ---- a primary keeps its addresses until it is demoted: replicas may be fed through them ---- */

static enum pkg_outcome last_up(struct assistd_package *package, const struct assistd_step *step)
{
	return PKG_OK;
}

static enum pkg_outcome last_down(struct assistd_package *package, const struct assistd_step *step)
{
	enum pkg_outcome outcome = PKG_OK;

	for (const struct assistd_step *at = package->step + package->step_count; --at > step; )
		if (at->module == &assistd_module_address && address_remove(package, at) != PKG_OK)
			outcome = PKG_NO_RESTART;
	return outcome;
}

const struct assistd_module assistd_module_address_last = {
	.type = "primary_of", .lasting = true, .up = last_up, .down = last_down,
};
