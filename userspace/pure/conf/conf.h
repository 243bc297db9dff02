/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Configuration of a cluster and its packages: the data model, and the pure
 * functions on it (pure/conf: text in, structures out; no I/O, no clock, no
 * allocation; all memory is the caller's).
 *
 * A struct conf is large (some megabytes): allocate one, once.  It is filled
 * by conf_decode() (daemons), or by conf_parse_cluster() and
 * conf_parse_package() followed by conf_check() (commands).  Only a
 * configuration that passed conf_check() or conf_decode() has the fields
 * marked "derived".
 */
#ifndef TOCSIN_CONF_H
#define TOCSIN_CONF_H

#include "conf_fault.h"
#include "conf_monitor.h"
#include "conf_placement.h"
#include "core_limits.h"

#define CONF_NAME_MAX		39	/* names of clusters, nodes, packages, ... */
#define CONF_NODES_MAX		CORE_VIEW_MEMBERS_MAX
#define CONF_INTERFACES_MAX	16	/* of one node */
#define CONF_ADDRESSES_MAX	4	/* of one interface */
#define CONF_SUBNETS_MAX	32
#define CONF_TARGETS_MAX	8	/* polling targets of one subnet */
#define CONF_PACKAGES_MAX	1000
#define CONF_NAME_SLOTS		2048	/* above CONF_PACKAGES_MAX */
#define CONF_PACKAGES_USUAL	300	/* the default of MAX_CONFIGURED_PACKAGES */
#define CONF_ALL_SERVICES_MAX	3000	/* of all packages together */
#define CONF_ALL_ADDRESSES_MAX	19200
#define CONF_SERVICES_MAX	30	/* of one package */
#define CONF_PKG_ADDRESSES_MAX	64	/* of one package */
#define CONF_PKG_SUBNETS_MAX	32	/* monitored by one package */
#define CONF_SCRIPTS_MAX	16	/* external scripts of one package, of each kind */
#define CONF_PKG_ITEMS_MAX	1280	/* struct conf_item of a package; 896 are 128 fs_name */
#define CONF_ITEMS_MAX		16384	/* and of all */
#define CONF_PEVS_MAX		64	/* of one package */
#define CONF_TAPES_MAX		64	/* tape drives and libraries */
#define CONF_POLICIES_MAX	200	/* USER_NAME lines of the cluster file */
#define CONF_PKG_POLICIES_MAX	50	/* user_name lines of one package */
#define CONF_POLICY_USERS_MAX	8	/* names in one of them */
#define CONF_FENCE_DEVICES_MAX	2	/* of one node */
#define CONF_FENCE_PARAMS_MAX	16	/* of one device */
#define CONF_FENCE_AGENT_MAX	127	/* bytes */
#define CONF_FENCE_PARAM_MAX	1023	/* bytes */
#define CONF_SERIAL_MAX		63	/* of a tape drive's serial number */
#define CONF_TEXT_MAX		4096	/* one value of text, in bytes */
/* All texts of a configuration, with a NUL each. */
#define CONF_TEXTS_MAX		((2U << 20) - 1)
/* An installed configuration and the files that replace all of it. */
#define CONF_POOL_SIZE		(2 * (CONF_TEXTS_MAX + 1))

#define CONF_NO_TIMEOUT		0ULL
#define CONF_STORAGE_HALT_MS	20000	/* storage_halt_timeout */
#define CONF_RESTART_UNLIMITED	UINT32_MAX
/* Unless the file says otherwise. */
#define CONF_FAIL_FAST_LIMIT	2
#define CONF_FAIL_FAST_PERIOD_NS (3600 * CORE_NS_PER_S)
#define CONF_FENCE_TIMEOUT_NS	(30 * CORE_NS_PER_S)
#define CONF_ISOLATION_TIMEOUT_NS (300 * CORE_NS_PER_S)
#define CONF_NO_PRIORITY	0
#define CONF_NO_SUBNET		0xff
#define CONF_NO_PATH		0xff

#define CONF_QS_PORT_DEFAULT	1238
#define CONF_CLCONFD_PORT	5302

/* A text kept in the pool of its struct conf; 0: not given. See conf_text(). */
typedef u32 conf_text_t;

/* What a faulty line of a file leaves unknown: nothing is said that depends on it. */
#define CONF_UNREAD_NODES	0x01
#define CONF_UNREAD_ADDRESSES	0x02	/* of nodes, or of a package */
#define CONF_UNREAD_ARBITER	0x04
#define CONF_UNREAD_CONTENT	0x08	/* services and scripts of a package */
#define CONF_UNREAD_PREFIXES	0x10	/* a node could not be asked for them */
#define CONF_UNREAD_PLACEMENT	0x20	/* dependencies, weights, capacities, sites */
#define CONF_UNREAD_ALL		0x3f

/* Timeouts that a cluster file has left out. cmapplyconf fits them to the nodes' platform. */
#define CONF_LEFT_MEMBER	0x01
#define CONF_LEFT_INTERVAL	0x02
#define CONF_LEFT_SAFETY	0x04
#define CONF_LEFT_MARGIN	0x08

enum conf_user_role {
	CONF_ROLE_MONITOR,
	CONF_ROLE_PACKAGE_ADMIN,
	CONF_ROLE_FULL_ADMIN,
	CONF_ROLE_NONE,			/* a line is missing: conf_check() refuses it */
};

/**
 * struct conf_policy - who may do what: see role.h
 * @users: names with white space between them, or ANY_USER
 * @host: a host's name or address, ANY_SERVICEGUARD_NODE or CLUSTER_MEMBER_NODE
 * @role: enum conf_user_role
 */
struct conf_policy {
	conf_text_t users;
	conf_text_t host;
	u8 role;
	struct conf_place place;
};

/* family 0: none, 4 or 6; prefix_len 0: not known */
struct conf_address {
	u8 family;
	u8 prefix_len;
	u8 byte[16];		/* network order; 4 or 16 in use */
};

/**
 * struct conf_interface_address - one address of a node's interface
 * @heartbeat: HEARTBEAT_IP, else STATIONARY_IP
 * @subnet: derived: index into conf_cluster.subnet
 */
struct conf_interface_address {
	struct conf_address address;
	bool heartbeat;
	u8 subnet;
	struct conf_place place;
};

struct conf_interface {
	char name[16];
	u8 address_count;	/* 0: a standby interface */
	struct conf_interface_address address[CONF_ADDRESSES_MAX];
	struct conf_place place;
};

/**
 * struct conf_fence_device - what switches a node off; see conf_fence.h
 * @agent: a name, or an absolute path
 * @param: NAME=VALUE
 */
struct conf_fence_device {
	conf_text_t agent;
	u8 param_count;
	conf_text_t param[CONF_FENCE_PARAMS_MAX];
	struct conf_place place;
};

enum conf_fence_policy {
	CONF_FENCE_TAKEOVER,
	CONF_FENCE_REQUIRED,
	CONF_FENCE_TIES,
};

/* @policy: enum conf_fence_policy */
struct conf_fencing {
	u8 policy;
	bool power_on;
	u64 timeout_ns;
};

/**
 * struct conf_node - a node
 * @id: 1..CORE_NODE_ID_MAX; kept for life by conf_ids_keep()
 */
struct conf_node {
	u16 id;
	char name[CONF_NAME_MAX + 1];
	u8 interface_count;
	u8 fence_count;
	conf_text_t lock_lun;
	struct conf_fence_device fence[CONF_FENCE_DEVICES_MAX];
	struct conf_interface interface[CONF_INTERFACES_MAX];
	struct conf_node_placement placement;
	struct conf_place place;
};

enum conf_ip_monitor {
	CONF_IP_MONITOR_OFF,
	CONF_IP_MONITOR_ON,
	CONF_IP_MONITOR_GATEWAY,	/* no IP_MONITOR line */
};

/**
 * struct conf_subnet - derived from the nodes' addresses, plus SUBNET blocks
 * @network: address with the host bits zero, and its prefix length
 * @path: heartbeat path number on every node, 0..CORE_PATHS_MAX - 1, or
 *	CONF_NO_PATH when the subnet carries no heartbeat
 * @ip_monitor: enum conf_ip_monitor
 */
struct conf_subnet {
	struct conf_address network;
	u8 path;
	u8 ip_monitor;
	u8 target_count;
	struct conf_address target[CONF_TARGETS_MAX];
	struct conf_place place;	/* of SUBNET, or of the first address in it */
};

enum conf_family {
	CONF_FAMILY_IPV4,
	CONF_FAMILY_IPV6,
	CONF_FAMILY_ANY,
};

/**
 * struct conf_qs - the quorum server; host 0: none
 * @host: name or address
 * @addr: second address of the same server, or 0
 * @host_address, @addr_address: what they are in numbers; a name was looked up
 *	when the configuration was applied, and stands in while no name server answers
 */
struct conf_qs {
	conf_text_t host;
	conf_text_t addr;
	struct conf_address host_address;
	struct conf_address addr_address;
	u16 port;
	u64 polling_interval_ns;
	u64 timeout_extension_ns;
};

/**
 * struct conf_cluster - what the cluster file says
 * @id: random, drawn when the cluster is first applied, kept for life
 * @generation: grows by one with each cmapplyconf; 0: never applied
 * @interval_ns: I; @member_timeout_ns: L; @wait_timeout_ns: W if above L, see conf_step.h
 * @toc_margin_ns: of the kernel; waits use conf_takeover_margin_ns(), which adds @io_extension_ns
 * @wait_margin_ns: V if above @toc_margin_ns, see conf_step.h
 * @forced_pr_disable: disks are never reserved (SCSI-3), whatever they can
 */
struct conf_cluster {
	char name[CONF_NAME_MAX + 1];
	u64 id;
	u64 generation;
	enum conf_family family;
	conf_text_t alert_command;
	u64 interval_ns;
	u64 member_timeout_ns, wait_timeout_ns;
	u64 safety_timeout_ns, isolation_timeout_ns;
	u64 toc_margin_ns, wait_margin_ns;
	u64 io_extension_ns;
	u64 auto_start_timeout_ns;
	u64 network_polling_interval_ns;
	u16 heartbeat_port;
	u16 max_packages;
	bool forced_pr_disable, network_auto_failback, smart_quorum;
	struct conf_qs qs;
	struct conf_fencing fencing;
	u16 node_count;
	u16 subnet_count;
	u16 policy_count;
	u8 unread;		/* CONF_UNREAD_ */
	u8 left_out;		/* CONF_LEFT_ */
	struct conf_node node[CONF_NODES_MAX];		/* ascending ids after conf_check */
	struct conf_subnet subnet[CONF_SUBNETS_MAX];
	struct conf_policy policy[CONF_POLICIES_MAX];
	struct conf_cluster_placement placement;
	conf_text_t alert_mail;
	struct conf_monitors monitors;
};

/* A node a package may run on; @id is derived. */
struct conf_package_node {
	u16 id;
	char name[CONF_NAME_MAX + 1];
	struct conf_place place;
};

/**
 * struct conf_service - a service of a package
 * @restart: 0 none, CONF_RESTART_UNLIMITED, or how often
 * @halt_timeout_ns: from SIGTERM to SIGKILL; 0: CONF_SERVICE_STOP_S
 */
struct conf_service {
	char name[CONF_NAME_MAX + 1];
	conf_text_t cmd;
	u32 restart;
	bool fail_fast;
	u64 halt_timeout_ns;
	struct conf_place place;
};

/* A relocatable address: its ip_subnet, and (derived) the cluster's subnet. */
struct conf_package_address {
	struct conf_address subnet;	/* prefix_len 0 until conf_check */
	struct conf_address address;
	u8 subnet_index;
	struct conf_place place;
};

struct conf_monitored_subnet {
	struct conf_address subnet;
	u8 subnet_index;		/* derived */
	bool partial;			/* it need not be on every node */
	struct conf_place place;
};

/**
 * struct conf_item - a line of a package file that cmsrvassistd acts upon
 * What the other programs need not know of has no field of its own in struct
 * conf_package: its keyword says all, see conf_item.h.
 */
struct conf_item {
	u16 tag;		/* of its keyword */
	u8 service;		/* index + 1 of the service that it belongs to; 0: none */
	u32 value;		/* a text of the pool, a number, or milliseconds */
	struct conf_place place;
};

struct conf_pev {
	char name[CONF_NAME_MAX + 1];	/* with pev_, lower case */
	conf_text_t value;
};

/**
 * struct conf_package - a package
 * @all_nodes: node_name *; @node then lists (derived) all nodes of the cluster
 * @node: in order of preference
 * @fail_fast_limit: the package is disabled with this reset of a node within
 *	@fail_fast_period_ns
 * @priority: 1 (highest) .. 3000, or CONF_NO_PRIORITY
 * @run_script, @halt_script: control scripts; 0 for a package that is made of modules
 * @stored_sum: a checksum of its records and those of the cluster, as conf_decode() has read them;
 *	0 after conf_copy() or conf_check(), whose callers may change the package
 * @node, @service, @address, @monitored, @pev, @policy: point into its configuration's conf_lists
 */
struct conf_package {
	char name[CONF_NAME_MAX + 1];
	conf_text_t description;
	enum conf_package_type type;
	bool auto_run;
	bool node_fail_fast;
	u16 fail_fast_limit;
	conf_text_t email;
	u64 fail_fast_period_ns;
	u64 failure_timeout_ns;			/* or CONF_NO_TIMEOUT */
	bool all_nodes;
	enum conf_failover_policy failover_policy;
	enum conf_failback_policy failback_policy;
	enum conf_recovery_policy recovery_policy;
	u16 priority;
	u8 log_level;
	u64 run_script_timeout_ns;		/* or CONF_NO_TIMEOUT */
	u64 halt_script_timeout_ns;
	u64 successor_halt_timeout_ns;
	conf_text_t script_log_file;		/* 0: the default place */
	conf_text_t run_script;
	conf_text_t halt_script;
	u16 item_first;			/* in conf.item */
	u16 item_count;
	u16 node_count;
	u8 service_count;
	u8 address_count;
	u8 monitored_count;
	u8 pev_count;
	u8 policy_count;
	u8 unread;			/* CONF_UNREAD_ */
	u64 stored_sum;
	struct conf_package_node *node;
	struct conf_service *service;
	struct conf_package_address *address;
	struct conf_monitored_subnet *monitored;
	struct conf_pev *pev;
	struct conf_policy *policy;
	struct conf_package_placement placement;
	struct conf_place place;
};

/* Calls DO(NAME, the most entries of one package) for each list in struct conf_lists. */
#define CONF_LISTS_EACH(DO) \
	DO(node, CONF_NODES_MAX) \
	DO(service, CONF_SERVICES_MAX) \
	DO(address, CONF_PKG_ADDRESSES_MAX) \
	DO(monitored, CONF_PKG_SUBNETS_MAX) \
	DO(pev, CONF_PEVS_MAX) \
	DO(policy, CONF_PKG_POLICIES_MAX) \
	DO(placement.dependency, (CONF_DEPENDENCIES_MAX + 1)) \
	DO(placement.after, CONF_AFTER_MAX) \
	DO(placement.preference, CONF_PREFERENCES_MAX)
/* The installed packages, and the files that replace all of them. */
#define CONF_LISTS_PACKAGES	(2 * (CONF_PACKAGES_MAX + 1))

/*
 * The lists of all packages, one package after the other. Most packages have short ones, and each
 * page that a configuration touches costs more time than the decoding of its content.
 * @node: begins with room for the one list that all packages with node_name * share
 */
struct conf_lists {
	struct conf_package_node node[CONF_LISTS_PACKAGES * CONF_NODES_MAX];
	struct conf_service service[CONF_LISTS_PACKAGES * CONF_SERVICES_MAX];
	struct conf_package_address address[CONF_LISTS_PACKAGES * CONF_PKG_ADDRESSES_MAX];
	struct conf_monitored_subnet monitored[CONF_LISTS_PACKAGES * CONF_PKG_SUBNETS_MAX];
	struct conf_pev pev[CONF_LISTS_PACKAGES * CONF_PEVS_MAX];
	struct conf_policy policy[CONF_LISTS_PACKAGES * CONF_PKG_POLICIES_MAX];
	struct {
		struct conf_dependency dependency[CONF_LISTS_PACKAGES *
						  (CONF_DEPENDENCIES_MAX + 1)];
		struct conf_after after[CONF_LISTS_PACKAGES * CONF_AFTER_MAX];
		struct conf_preference preference[CONF_LISTS_PACKAGES * CONF_PREFERENCES_MAX];
	} placement;
};

/**
 * struct conf_tape - a tape drive that the nodes share, or a library (media changer)
 * @serial: its serial number, by which each node finds it
 */
struct conf_tape {
	char name[CONF_NAME_MAX + 1];
	char serial[CONF_SERIAL_MAX + 1];
	bool library;
	struct conf_place place;
};

struct conf {
	struct conf_cluster cluster;
	u64 checksum;		/* of the bytes that conf_decode() has read; else 0 */
	u16 tape_count;
	struct conf_tape tape[CONF_TAPES_MAX];
	u16 package_count;
	struct conf_package package[CONF_PACKAGES_MAX + 1];	/* the last: scratch */
	u16 by_name[CONF_NAME_SLOTS];	/* derived: a hash table of indices + 1 into @package */
	bool saved_earlier;	/* the files are from cmgetconf --save of a release before 0.7 */
	bool pool_full;		/* a text did not fit: conf_check() refuses it */
	bool item_full;		/* the same */
	u32 pool_used;
	u32 item_used;
	struct {
		u32 node, service, address, monitored, pev, policy;
		struct {
			u32 dependency, after, preference;
		} placement;
	} lists_used;
	struct conf_item item[2 * CONF_ITEMS_MAX];	/* as the pool: see CONF_POOL_SIZE */
	char pool[CONF_POOL_SIZE];
	struct conf_lists lists;
};

#define CONF_FILES_MAX		(CONF_PACKAGES_MAX + 2)

/* Empty configuration. Its values are what missing records mean: see conf_default.h. */
void conf_init(struct conf *conf);

/* Use this instead of an assignment, whose packages would point into @from. */
void conf_copy(struct conf *to, const struct conf *from);

/* The text behind a reference, "" for 0. Valid while @conf is. */
const char *conf_text(const struct conf *conf, conf_text_t text);

/**
 * conf_parse_cluster - read a cluster file
 * Replaces all of conf->cluster, leaves the packages. Faults go to @report with @file;
 * what could be read is kept, so that conf_check() finds the other faults.
 * Return: 0, or -EINVAL when the report holds an error of this file.
 */
int conf_parse_cluster(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report);

/**
 * conf_parse_package - read a package file; one package
 * A package of the same name that came from the installed configuration is
 * replaced; one that came from a file is a fault.
 * Return: 0, or -EINVAL when the report holds an error of this file.
 */
int conf_parse_package(struct conf *conf, const char *text, size_t length, u16 file,
		       struct conf_report *report);

/**
 * conf_parse_tapes - read a file of tape drives
 * Replaces all of conf->tape. Faults and return value as conf_parse_cluster().
 */
int conf_parse_tapes(struct conf *conf, const char *text, size_t length, u16 file,
		     struct conf_report *report);

/**
 * conf_check - derive what is derived and check all that spans objects
 * Addresses without a prefix length must have got one before (from the node).
 * Return: 0, or -EINVAL when the report holds an error of this check.
 */
int conf_check(struct conf *conf, struct conf_report *report);

/**
 * conf_ids_keep - give nodes known to @old (by name) their old id, new ones the
 * lowest id that neither has, and take over the cluster's id and generation
 * Call before conf_check().
 */
void conf_ids_keep(struct conf *conf, const struct conf *old);

const struct conf_node *conf_node_by_id(const struct conf *conf, u16 id);
const struct conf_node *conf_node_by_name(const struct conf *conf, const char *name);
const struct conf_package *conf_package_by_name(const struct conf *conf, const char *name);
/* By its name or its serial number. */
const struct conf_tape *conf_tape_find(const struct conf *conf, const char *name);

/* The heartbeat address of a node on a path, or NULL if it has none there. */
const struct conf_address *conf_node_path_address(const struct conf *conf,
						  const struct conf_node *node, u8 path);
/* Number of heartbeat paths. */
u8 conf_path_count(const struct conf *conf);

/* TOC_MARGIN (during its change the longer one) + CONFIGURED_IO_TIMEOUT_EXTENSION: M in L'. */
u64 conf_takeover_margin_ns(const struct conf *conf);

#endif
