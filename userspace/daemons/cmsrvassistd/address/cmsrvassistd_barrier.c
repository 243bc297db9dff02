// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Only the kernel records which barriers exist. They belong to one socket, so no firewall can
 * flush them, and a keeper holds that socket while this daemon restarts.
 */
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_outsider.h"
#include "cmsrvassistd_ready.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_tell.h"

#include <stdlib.h>
#include <time.h>

#include <assist/assist_service.h>
#include <base/base.h>
#include <base/base_log.h>
#include <conf/conf_address.h>
#include <conf/conf_binary.h>
#include <installed/installed_conf.h>
#include <ip/barrier.h>
#include <ip/tcp_sockets.h>
#include <ipc/keeper.h>

#define LATER_US	(2ULL * 1000000)
#define KEEPER_S	5

/* Negative until a package needs a barrier: other nodes do not load nf_tables. */
static int owner = -1;
static struct keeper keeper = { .connection = -1 };

static void owner_keep(void)
{
	static int former;
	char program[BASE_PATH_MAX];
	int err;

	assist_helper_path(program, sizeof(program));
	err = keeper_ensure(&keeper, (const char *const []){ program, "--keep", NULL }, owner);
	if (err && err != former)
		base_log(BASE_LOG_WARNING, "A restart of cmsrvassistd would lift the barriers for "
			 "a moment: %s --keep: %s", program, strerror(-err));
	former = err;
}

void assistd_barrier_inherit(const struct assistd *assistd)
{
	base_str_print(keeper.path, sizeof(keeper.path), "%s.barriers", assistd->socket_path);
	owner = keeper_inherit(&keeper, KEEPER_S);
}

static int owner_open(void)
{
	if (owner < 0)
		owner = barrier_open();
	if (owner < 0)
		return owner;
	owner_keep();
	return 0;
}

static bool exists(const struct conf_address *address)
{
	return owner >= 0 && barrier_exists(owner, address);
}

void assistd_barrier_bequeath(const struct assistd *assistd)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (exists(&p->relocatable[i]))
				return;
	keeper_dismiss(&keeper);
}

/*
 * The end of a connection cannot pass behind data that the barrier drops, and the kernel gives
 * such a connection up without a word. A reset tells the client, and discards the late answer.
 */
static bool is_stuck(void *arg, const struct tcp_socket *found)
{
	return found->stuck && exists(&found->local);
}

/* Return: the address is closed. */
static bool state_tell(struct assistd_package *package, u16 index)
{
	struct assistd_address *own = &package->address[index];
	bool closed = exists(&package->relocatable[index]);

	own->closed_ns = closed ? own->closed_ns ?: base_clock_ns() : 0;
	assistd_address_tell_if_present(package, index);
	return closed;
}

static sd_event_source *sweeper;

/* A start or a halt is told of only here, so that a quick move costs cmcld no further message. */
static int sweep(sd_event_source *source, u64 usec, void *data)
{
	const struct assistd *assistd = data;
	bool closed = false;

	tcp_sockets_abort_if(is_stuck, NULL);
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (p->address[i].closed_ns || p->amend ||
			    (p->phase != ASSISTD_UP && p->phase != ASSISTD_IDLE))
				closed |= state_tell(p, i);
	if (closed) {
		owner_keep();
		return sd_event_source_set_time_relative(source, LATER_US);
	}
	sweeper = sd_event_source_disable_unref(sweeper);
	return 0;
}

static void sweep_start(struct assistd *assistd)
{
	if (!sweeper && sd_event_add_time_relative(assistd->event, &sweeper, CLOCK_BOOTTIME,
						   LATER_US, 0, sweep, assistd) >= 0)
		sd_event_source_set_enabled(sweeper, SD_EVENT_ON);
}

static bool has_policy(const struct assistd_package *package)
{
	return !strcmp(assist_setting(&package->def, "address_policy") ?: "", "when_ready");
}

static bool is_due(struct assistd_package *package)
{
	if (!has_policy(package) || !package->address_count)
		return false;
	if (package->phase == ASSISTD_UP)
		return !assistd_services_settle(package);
	package->unchecked = 0;
	return true;
}

/* An address that is being added waits for the services that come with it. */
static bool is_on_trial(const struct assistd_package *package, const struct assistd_step *step)
{
	return package->amend && has_policy(package) &&
	       assist_extra_has(assistd_amend_extra(package), step->word);
}

static bool is_primary(const struct assistd_package *package)
{
	for (u16 i = 0; i < package->step_count; i++)
		if (package->step[i].module == &assistd_module_primary)
			return true;
	return false;
}

bool assistd_barrier_blocks_all(const struct assistd_package *package,
				const struct conf_address *address)
{
	return !is_primary(package) && exists(address);
}

static void node_exempt(const struct conf_node *node, struct barrier_parties *parties)
{
	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *link = &node->interface[i];

		for (u8 a = 0; a < link->address_count; a++)
			if (parties->host_count < BARRIER_LIST_MAX)
				parties->host[parties->host_count++] = link->address[a].address;
	}
}

/* Replicas may be fed through the primary's address, up to the end of its demotion. */
static int nodes_exempt(struct barrier_parties *parties)
{
	struct conf *conf;
	int err = installed_conf_load(CONF_BINARY_PATH, &conf, NULL);

	for (u16 i = 0; !err && i < conf->cluster.node_count; i++)
		node_exempt(&conf->cluster.node[i], parties);
	free(conf);
	return err;
}

static void outsiders_add(const struct assistd_package *package, const struct conf_address *address,
			  struct barrier_parties *parties)
{
	int err;

	assistd_outsiders_find(package, parties);
	err = barrier_add_cgroups(owner, address, parties);
	if (err)
		base_log(BASE_LOG_WARNING, "package %s: clients on this node pass its barrier: %s; "
			 "check that modprobe nft_socket works", package->def.name, strerror(-err));
}

static void add(struct assistd_package *package, const struct conf_address *address, bool in_use)
{
	struct barrier_parties parties = { 0 };
	bool primary = is_primary(package);
	char text[CONF_ADDRESS_TEXT_MAX];
	int err;

	if (exists(address))
		return;
	conf_address_print(address, text);
	err = primary ? nodes_exempt(&parties) : 0;
	err = err ?: owner_open() ?: barrier_add(owner, address, &parties);
	if (err) {
		base_log(BASE_LOG_WARNING, "package %s: clients can reach address %s while the "
			 "package is not ready: no nf_tables barrier: %s", package->def.name, text,
			 strerror(-err));
		assistd_record(package, "barrier-failed", "address=%s errno=%d", text, -err);
		return;
	}
	if (!primary)
		outsiders_add(package, address, &parties);
	/* A demotion would wait for a replica outside the cluster, which cannot answer. */
	if (in_use)
		err = barrier_sort_connections(owner, address, &parties,
					       primary && package->phase != ASSISTD_UP);
	if (err)
		base_log(BASE_LOG_WARNING, "package %s: open connections of %s may hang at its "
			 "barrier: %s", package->def.name, text, strerror(-err));
}

static int lift(const struct conf_address *address)
{
	int err = exists(address) ? barrier_remove(owner, address) : 0;
	char text[CONF_ADDRESS_TEXT_MAX];

	if (err) {
		conf_address_print(address, text);
		base_log(BASE_LOG_ERROR, "The barrier of address %s cannot be removed: %s", text,
			 strerror(-err));
	}
	return err;
}

/* A primary package that has only addresses is ready when the first one is added. */
static bool is_ready_first(const struct assistd_package *package)
{
	for (u16 i = 0; i < package->step_count; i++) {
		const char *type = assistd_step_type(&package->def, &package->step[i]);

		if (*type && strcmp(type, assistd_module_primary.type) &&
		    strcmp(type, assistd_module_address.type))
			return false;
	}
	return is_primary(package);
}

void assistd_barrier_prepare(struct assistd_package *package, const struct assistd_step *step)
{
	if (has_policy(package) && !is_ready_first(package) && !owner_open())
		exists(&package->relocatable[step->index]);
}

void assistd_barrier_begin(struct assistd_package *package, u16 index)
{
	if (package->phase == ASSISTD_STARTING && is_ready_first(package))
		return;
	if (!is_due(package) && !(package->amend && has_policy(package)))
		return;
	add(package, &package->relocatable[index], false);
	sweep_start(package->assistd);
}

void assistd_barrier_review(struct assistd_package *package)
{
	bool due = is_due(package);

	if (due)
		sweep_start(package->assistd);
	else if (package->address_count && package->address[0].closed_ns)
		tcp_sockets_abort_if(is_stuck, NULL);
	for (u16 i = 0; i < package->step_count; i++) {
		const struct assistd_step *step = &package->step[i];

		if (step->module != &assistd_module_address || !step->begun)
			continue;
		if (due || is_on_trial(package, step))
			add(package, &package->relocatable[step->index], true);
		else if (lift(&package->relocatable[step->index]))
			assistd_barrier_review_later(package->assistd);
		if (package->address[step->index].closed_ns ||
		    (due && package->phase == ASSISTD_UP))
			state_tell(package, step->index);
	}
}

static bool stops_unit_first(const struct assistd_package *package)
{
	u16 count = package->service_count;

	return count && assist_step_detail(&package->def, package->service_def[count - 1].word,
					   "service_unit");
}

void assistd_barrier_close(struct assistd_package *package, bool was_up)
{
	package->down.barrier_deferred = was_up && package->halt_reason != PKG_HALT_FAILURE &&
					 stops_unit_first(package);
	if (!package->down.barrier_deferred)
		assistd_barrier_review(package);
}

bool assistd_barrier_close_deferred(struct assistd_package *package)
{
	if (!package->down.barrier_deferred)
		return false;
	assistd_barrier_close(package, false);
	return true;
}

static sd_event_source *later;

static int review_all(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;

	later = sd_event_source_disable_unref(later);
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_UP)
			assistd_barrier_review(p);
	return 0;
}

void assistd_barrier_review_later(struct assistd *assistd)
{
	if (owner >= 0 && !later &&
	    sd_event_add_time_relative(assistd->event, &later, CLOCK_BOOTTIME, LATER_US, 0,
				       review_all, assistd) < 0)
		base_log(BASE_LOG_ERROR, "cannot set the timer for barriers");
}

/* cmsrvassistd_relocate.c wakes the clients on this node. */
static bool is_from(void *address, const struct tcp_socket *found)
{
	return conf_address_same(&found->local, address) &&
	       !conf_address_same(&found->remote, address);
}

void assistd_barrier_wake(const struct conf_address *address)
{
	struct conf_address local = *address;

	if (exists(address))
		tcp_sockets_abort_if(is_from, &local);
}

void assistd_barrier_remove(const struct conf_address *address)
{
	lift(address);
}
