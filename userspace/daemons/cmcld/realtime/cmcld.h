/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The real-time thread's world: one of each, made before the thread starts.
 * Only that thread touches what these pointers lead to, except where a header
 * says otherwise.
 */
#ifndef CMCLD_H
#define CMCLD_H

#include <base/base.h>

#include "cmcld_assist.h"
#include "cmcld_config.h"
#include "cmcld_disk.h"
#include "cmcld_kernel.h"
#include "cmcld_loop.h"
#include "cmcld_request.h"
#include "cmcld_session.h"
#include "cmcld_snapshot.h"

struct cmcld_addresses;
struct cmcld_admin;
struct cmcld_amend;
struct cmcld_attrs;
struct cmcld_catchup;
struct cmcld_clients;
struct cmcld_detach;
struct cmcld_driver;
struct cmcld_duplicates;
struct cmcld_health;
struct cmcld_holds;
struct cmcld_inherit;
struct cmcld_isolation;
struct cmcld_join;
struct cmcld_kept;
struct cmcld_mode;
struct cmcld_monitor;
struct cmcld_nodes;
struct cmcld_outage;
struct cmcld_packages;
struct cmcld_pet;
struct cmcld_power;
struct cmcld_publish;
struct cmcld_purge;
struct cmcld_resource_cmds;
struct cmcld_resources;
struct cmcld_roll;
struct cmcld_runs;
struct cmcld_subnets;
struct cmcld_waiting;
struct cmcld_watchdog;

struct cmcld {
	const struct cmcld_config *config;
	const struct conf *conf;
	u16 self;
	u64 incarnation;
	int priority;
	struct cmcld_wires wires;
	bool tells_dropped;		/* and told so */
	struct cmcld_publisher *publisher;
	struct cmcld_loop *loop;
	struct cmcld_kernel *kernel;
	struct cmcld_disk *disk;
	struct cmcld_session *session;
	struct cmcld_driver *member;
	struct cmcld_catchup *catchup;
	struct cmcld_join *join;
	struct cmcld_waiting *waiting;
	struct cmcld_resources *resources;
	struct cmcld_resource_cmds *resource_cmds;
	struct cmcld_kept *kept;
	struct cmcld_detach *detach;
	struct cmcld_packages *packages;
	struct cmcld_roll *rolls;	/* by node id */
	struct cmcld_runs *runs;
	struct cmcld_amend *amend;
	struct cmcld_holds *holds;
	struct cmcld_attrs *attrs;
	struct cmcld_inherit *inherit;
	struct cmcld_assist *assist;
	struct cmcld_addresses *addresses;
	struct cmcld_subnets *subnets;
	struct cmcld_clients *clients;
	struct cmcld_monitor *monitor;
	struct cmcld_duplicates *duplicates;
	struct cmcld_admin *admin;
	struct cmcld_nodes *nodes;
	struct cmcld_outage *outage;
	struct cmcld_health *health;
	struct cmcld_mode *mode;
	struct cmcld_isolation *isolation;
	struct cmcld_purge *purge;
	struct cmcld_pet *pet;
	struct cmcld_power *power;
	struct cmcld_watchdog *watchdog;
	struct cmcld_publish *publish;
	struct net_qs_status qs;
	enum member_refusal refusal;	/* of the arbiter, once it has lasted */
	u64 refusal_ns;			/* since when it would refuse; 0: it would vote */
	u64 expected;			/* generation that cmcld_change_expect() agreed to */
	u64 quorum_asked;		/* epoch for which the quorum server was asked */
	u64 disk_quiet_ns;		/* until then a failed write of a vote is not logged */
	bool tie_lost;			/* the view that it asked the arbiter for evicts it */
};

/* Name of a configured node; "node <id>" is never needed: "?" for others. */
const char *cmcld_node_name(const struct cmcld *cmcld, u16 id);

#define CMCLD_EVERY_PEER	UINT16_MAX

/* Sends a message to @peer, or to all other configured nodes.  @type: enum net_session_type */
void cmcld_send(struct cmcld *cmcld, u16 peer, u32 type, const void *data, size_t size);

/* Text for `systemctl status`, and other news for the main thread. */
void cmcld_tell(struct cmcld *cmcld, u32 type, u64 tag, const void *data, size_t size);

#endif
