/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What one pass of import_run() knows. */
#ifndef TOCSIN_IMPORT_MODEL_H
#define TOCSIN_IMPORT_MODEL_H

#include "import_relation.h"
#include "import_run.h"

#define IMPORT_RESOURCES_MAX	4000
#define IMPORT_MEMBERS_MAX	256	/* of a group */
#define IMPORT_RELATIONS_MAX	10000
#define IMPORT_SETTINGS_MAX	500	/* of one kind, of one resource */
#define IMPORT_SECRET		"lrm://"	/* stands for a value that cibsecret keeps */
#define IMPORT_DISK_AGENTS	"Filesystem LVM LVM-activate Raid1 mdraid ZFS"

/* A later verdict replaces an earlier one of this list. LEFT_OUT is for fence devices. */
enum verdict { NOT_NEEDED, CARRIED, LEFT_OUT, NOT_POSSIBLE };

/* A line of the report. @place: by which it is sorted. @holds: it sets auto_run no. */
struct entry {
	const char *subject, *reason;
	enum verdict verdict;
	unsigned int place, number;
	bool holds;
	struct entry *next;
};

/* A name and value of Pacemaker's. @ruled: a rule decides whether it applies. */
struct setting {
	const char *name, *value;
	struct element *element;
	bool ruled;
	struct setting *next;
};

#define each_setting(first, at) for (const struct setting *at = (first); at; at = at->next)

/* A FENCE_AGENT line of a node with its FENCE_PARAM lines. @origin: a resource or a level */
struct node_device {
	const char *agent;
	struct setting *parameter;
	struct element *origin;
};

/* @uname: Pacemaker's name. @conf: its place in the cluster file, valid until the check. */
struct node {
	const char *uname, *name;
	struct element *element, *corosync;
	const struct conf_node *conf;
	struct setting *capacity, *attribute;
	struct node_device device[CONF_FENCE_DEVICES_MAX];
	unsigned int device_count;
};

/* ROLE: the promoted role of a clone. These come behind the resources of the CIB. */
enum resource_kind { PRIMITIVE, GROUP, CLONE, BUNDLE, ROLE };

/* What a primitive becomes, in the order of a package's start. */
enum part { PART_VG, PART_FS, PART_ADDRESS, PART_SOURCE, PART_SERVICE };

/* The lines of a service. 0: Tocsin's default. */
struct service {
	const char *name, *check_level;
	u64 start_ms, stop_ms, restart_ms, interval_ms, timeout_ms;
	u32 restart;
	bool fail_fast;
};

/**
 * struct resource - in the order of the CIB: its members follow it, up to @end
 * @agent: the element with class, provider and type: its own, or its template
 * @lost: a primitive in it that is not carried over; NULL: none
 * @held: why its package must not start by itself; NULL: it may
 * @score, @named: of the location constraints on it; an entry or a bit for each node
 * @confined: resource-discovery keeps it on the nodes of @exclusive
 * @allowed: the nodes that its locations leave it. @reach: with all that it needs
 * @leader: of an outermost one: a resource with which it shares its package
 * @size, @role: of a leader: the primitives of that package, and the ROLE in it
 * @primary: of a promotable clone: its ROLE. @replicas: the reverse
 * @waiting, @blocked, @position: for the order inside the package
 */
struct resource {
	enum resource_kind kind;
	const char *id;
	struct element *element, *agent;
	struct resource *parent, *top, *end, *lost, *leader, *role, *primary, *replicas;
	struct setting *meta, *parameter, *utilization;
	struct entry *entry, *held;
	bool fence, confined;
	int score[CONF_NODES_MAX];
	u64 named, exclusive, allowed;
	struct reach reach;
	struct package *package;
	unsigned int size, waiting, blocked, position, visit;
	enum part part;
	struct conf_address subnet;
	struct service service;
};

#define each_resource(im, at) \
	for (struct resource *at = (im)->resource; at < (im)->resource + (im)->resource_count; at++)
#define each_within(outer, at) for (struct resource *at = (outer); at < (outer)->end; at++)

/* A guest that migrates. @tuned: its migrate_options have a tuning. @timeout_ms: 0: the default */
struct guest {
	const char *domain, *definition, *uri, *migrate_uri;
	bool tuned;
	u64 timeout_ms;
};

/**
 * struct package
 * @first: the outermost resource that gives it its name
 * @role: the ROLE that it promotes, or NULL
 * @member: its primitives, in the order of their start
 * @node: indexes of its nodes, in the order of preference
 * @rank: a higher one wins. @priority: the same as Tocsin writes it; 0: none
 * @peak: the highest rank of it and all that depends on it
 * @after: its lines start_after. @searched_for: a mark of the search for cycles among them
 * @party, @party_next: the list of the failover packages that colocations keep on one node
 * @uneven: @failback is not what Pacemaker does on its third node or a later one
 * @spread: between the scores of its first and its last node
 * @guest: its only member, if that migrates; or NULL
 * @commands: those of IMPORT_SCRIPT that set its attributes
 */
struct package {
	const char *name;
	enum conf_package_type type;
	struct resource *first, *role, *member[IMPORT_MEMBERS_MAX];
	unsigned int member_count, node_count, priority;
	u8 node[CONF_NODES_MAX];
	bool stopped, failback, balanced, uneven, risen;
	bool blocks;		/* Pacemaker would not fence after a member's failed stop */
	int rank, peak, spread, stickiness;
	struct reach reach;
	struct package *party, *party_next;
	u64 failure_timeout_ms, weight[CONF_CAPACITIES_MAX];
	struct dependency *dependency;
	struct preference *preference;
	unsigned int after_count;
	struct {
		struct package *other;
		struct element *element;
	} after[CONF_AFTER_MAX];
	const struct relation *searched_for;
	struct guest *guest;
	struct import_file commands;
};

#define each_package(im, at) \
	for (struct package *at = (im)->package; at < (im)->package + (im)->package_count; at++)

/**
 * struct import
 * @by_id: the elements that have an id, sorted
 * @work: steps so far; references can make a small file large
 * @visit: the number of the last search, which marks the resources that it finds
 * @standby: a bit for each node that is in standby
 * @again: an element was refused, so the result of this pass is void
 * @draft: the nodes' networks are guessed. @no_links: not even from corosync.conf
 * @held: as in struct resource, for all packages
 * @networks: the entry of a draft, whose advice has to wait for the fence devices
 * @sbd_disk: its path, or a placeholder; NULL: no device uses sbd
 */
struct import {
	const struct import_input *input;
	struct import_result *result;
	struct arena *arena;
	struct conf *conf;
	struct element *configuration, **by_id;
	unsigned int id_count, work, visit;
	u64 standby;
	bool again, draft, no_links;
	struct entry *entries, *held, *networks;
	unsigned int entry_count;
	struct setting *property, *resource_default, *operation_default;
	const char *cluster, *sbd_disk, *capacity[CONF_CAPACITIES_MAX];
	struct node node[CONF_NODES_MAX];
	struct resource *resource;
	struct relation *relation;
	struct located *located;
	struct ping *ping;
	struct device *device;
	struct attribute *attribute, *last_attribute;
	struct package *package;
	unsigned int node_count, resource_count, relation_count, package_count, capacity_count;
};

#endif
