// SPDX-License-Identifier: GPL-2.0-or-later
/* One row for each OCF agent that gets special treatment. conf_agent.h explains the columns. */
#include <conf/conf_agent.h>

#define IDENTITY(...)			((const struct conf_identity[]){ { __VA_ARGS__ }, { } })
/* Only one node at a time may have the resource. */
#define EXCLUSIVE(noun, parameters)	IDENTITY(noun, parameters, CONF_IDENTITY_EXCLUSIVE)
/* Each node of a multi-node package may have the resource. */
#define PER_NODE(noun, parameters)	IDENTITY(noun, parameters, 0)

/* This is not CONF_NOUN_ADDRESS, because it often goes with an IPaddr2 of the same address. */
static const struct conf_identity cloud_address[] = {
	{ "cloud address", "ip address elastic_ip secondary_private_ip alias_ip",
	  CONF_IDENTITY_EXCLUSIVE },
	{ }
};

static const struct conf_identity openstack_address[] = {
	{ "cloud address", "ip_id ip", CONF_IDENTITY_EXCLUSIVE },
	{ }
};

static const struct conf_identity dns_record[] = {
	{ "DNS record", "fullname hostedzoneid hostname type server", CONF_IDENTITY_EXCLUSIVE },
	{ }
};

static const struct conf_identity file_system[] = {
	{ CONF_NOUN_DEVICE, "device", CONF_IDENTITY_EXCLUSIVE | CONF_IDENTITY_UNLESS_SHARED },
	{ CONF_NOUN_DIRECTORY, "directory", 0 },
	{ }
};

static const struct conf_identity virtual_machine[] = {
	{ "virtual machine", "config xmfile vmxpath veid", CONF_IDENTITY_EXCLUSIVE },
	{ }
};

static const struct conf_identity container[] = {
	{ "container name", "name", CONF_IDENTITY_OR_INSTANCE },
	{ }
};

static const struct conf_identity state_file[] = {
	{ "state file", "state", CONF_IDENTITY_OR_INSTANCE },
	{ }
};

const struct conf_agent conf_agents[] = {
	/* ---- network ---- */
	{ "ocf:heartbeat:IPaddr", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = EXCLUSIVE(CONF_NOUN_ADDRESS, "ip") },
	{ "ocf:heartbeat:IPaddr2", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = EXCLUSIVE(CONF_NOUN_ADDRESS, "ip") },
	{ "ocf:heartbeat:IPsrcaddr", .flags = CONF_AGENT_NO_STORAGE,
	  .hooks = CONF_HOOKS_SOURCE_ADDRESS },
	{ "ocf:heartbeat:IPv6addr", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = EXCLUSIVE(CONF_NOUN_ADDRESS, "ipv6addr") },
	{ "ocf:heartbeat:Route", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = PER_NODE("route", "destination table family") },
	{ "ocf:heartbeat:SendArp", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = EXCLUSIVE("announced address", "ip nic") },
	{ "ocf:heartbeat:VIPArip", .identity = EXCLUSIVE(CONF_NOUN_ADDRESS, "ip") },
	/* This agent leaves its record, but a monitor without an interval says "not running". */
	{ "ocf:heartbeat:dnsupdate", .identity = dns_record },
	/* The monitor succeeds while the node has the tunnel's address. */
	{ "ocf:heartbeat:ipsec", .flags = CONF_AGENT_OUTLASTS_STOP | CONF_AGENT_COMMON_NAME },
	{ "ocf:heartbeat:portblock", .flags = CONF_AGENT_NO_STORAGE },

	/* ---- clouds ---- */
	{ "ocf:heartbeat:aliyun-vpc-move-ip", .identity = cloud_address },
	{ "ocf:heartbeat:aws-vpc-move-ip", .identity = cloud_address },
	{ "ocf:heartbeat:awseip", .identity = cloud_address },
	{ "ocf:heartbeat:awsvip", .identity = cloud_address },
	{ "ocf:heartbeat:gcp-vpc-move-ip", .identity = cloud_address },
	{ "ocf:heartbeat:gcp-vpc-move-route", .identity = cloud_address },
	{ "ocf:heartbeat:gcp-vpc-move-vip", .identity = cloud_address },
	{ "ocf:heartbeat:ocivip", .identity = cloud_address },
	{ "ocf:heartbeat:gcp-pd-move", .identity = EXCLUSIVE("disk", "disk_name") },
	{ "ocf:heartbeat:openstack-cinder-volume", .identity = EXCLUSIVE("disk", "volume_id") },
	{ "ocf:heartbeat:openstack-floating-ip", .identity = openstack_address },
	/* A lost node's port still allows the address. That is harmless, and blocks no start. */
	{ "ocf:heartbeat:openstack-virtual-ip", .flags = CONF_AGENT_OUTLASTS_STOP,
	  .identity = openstack_address },
	/* These three leave a record or a route for the next node to replace. */
	{ "ocf:heartbeat:aws-vpc-route53", .flags = CONF_AGENT_OUTLASTS_STOP,
	  .identity = dns_record },
	{ "ocf:heartbeat:ibm-cloud-vpc-cr-vip", .flags = CONF_AGENT_OUTLASTS_STOP },
	{ "ocf:heartbeat:ibm-cloud-vpc-move-par", .flags = CONF_AGENT_OUTLASTS_STOP },

	/* ---- storage ---- */
	{ "ocf:heartbeat:Filesystem", .identity = file_system, .mount_parameter = "directory" },
	{ "ocf:heartbeat:LVM", .identity = EXCLUSIVE(CONF_NOUN_GROUP, "volgrpname") },
	{ "ocf:heartbeat:LVM-activate", .identity = EXCLUSIVE(CONF_NOUN_GROUP, "vgname lvname") },
	{ "ocf:heartbeat:ManageRAID", .identity = EXCLUSIVE(CONF_NOUN_ARRAY, "raidname") },
	{ "ocf:heartbeat:Raid1", .identity = EXCLUSIVE(CONF_NOUN_ARRAY, "raiddev") },
	{ "ocf:heartbeat:ZFS", .identity = EXCLUSIVE("pool", "pool") },
	{ "ocf:heartbeat:mdraid", .identity = EXCLUSIVE(CONF_NOUN_ARRAY, "md_dev") },
	{ "ocf:heartbeat:sfex", .identity = EXCLUSIVE("lock", "device index") },
	{ "ocf:heartbeat:vdo-vol", .identity = EXCLUSIVE("VDO volume", "volume") },
	{ "ocf:heartbeat:iscsi", .identity = PER_NODE("target", "target portal") },
	{ "ocf:heartbeat:symlink", .identity = PER_NODE("link", "link") },

	/* ---- file and block servers ---- */
	{ "ocf:heartbeat:iSCSILogicalUnit",
	  .identity = PER_NODE("logical unit", "target_iqn lun") },
	{ "ocf:heartbeat:nfsserver", .hooks = CONF_HOOKS_NFSSERVER },

	/* ---- virtual machines and containers ---- */
	{ CONF_GUEST_AGENT, .flags = CONF_AGENT_ENDS_AT_REBOOT,
	  .identity = EXCLUSIVE("virtual machine", "domain"), .guest_parameter = "domain",
	  .hooks = CONF_HOOKS_GUEST },
	{ "ocf:heartbeat:VirtualDomain", .identity = virtual_machine, .guest_parameter = "config",
	  .hooks = CONF_HOOKS_VIRTUAL_DOMAIN },
	{ "ocf:heartbeat:ManageVE", .identity = virtual_machine },
	{ "ocf:heartbeat:Xen", .identity = virtual_machine },
	{ "ocf:heartbeat:vmware", .identity = virtual_machine },
	{ "ocf:heartbeat:docker", .identity = container, .engine = "docker",
	  .hooks = CONF_HOOKS_CONTAINER },
	{ "ocf:heartbeat:podman", .identity = container, .engine = "podman",
	  .hooks = CONF_HOOKS_CONTAINER },
	{ "ocf:heartbeat:rkt", .identity = container },
	{ "ocf:heartbeat:docker-compose", .identity = PER_NODE("Compose file", "dirpath ymlfile"),
	  .hooks = CONF_HOOKS_COMPOSE },

	/* ---- databases and other servers ---- */
	/*
	 * The attributes of the package are database, password, compare, tocsin-record and
	 * tocsin-former. Each node has score, tocsin-role, has, two parts of its report, and one
	 * of unfit, data, tocsin-copy and tocsin-lacks. The four attributes for the settings and
	 * the archive fit into the reserved slots.
	 */
	{ CONF_POSTGRESQL_AGENT, .flags = CONF_AGENT_NO_STORAGE,
	  .identity = PER_NODE("data directory", "pgdata"),
	  .package_attributes = 5, .node_attributes = 6 },
	{ "ocf:heartbeat:pgsql", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = PER_NODE("data directory", "pgdata") },
	/*
	 * PAF recovers a crashed primary before it demotes it, which writes WAL. Replicas connect
	 * again every 5 s by default. If one is promoted without that WAL, the former primary
	 * cannot follow it.
	 */
	{ "ocf:heartbeat:pgsqlms", .flags = CONF_AGENT_NO_STORAGE | CONF_AGENT_NEEDS_ROLES,
	  .identity = PER_NODE("data directory", "pgdata"), .catch_up_s = 6 },
	{ "ocf:heartbeat:mariadb",
	  .flags = CONF_AGENT_NO_STORAGE | CONF_AGENT_NEEDS_ROLES | CONF_AGENT_COMMON_NAME,
	  .identity = PER_NODE("data directory", "datadir"), .node_attributes = 4,
	  .hooks = CONF_HOOKS_MARIADB },
	{ "ocf:heartbeat:mysql", .flags = CONF_AGENT_NO_STORAGE,
	  .identity = PER_NODE("data directory", "datadir") },
	{ "ocf:heartbeat:oralsnr", .identity = PER_NODE("listener", "sid listener") },
	{ "ocf:heartbeat:apache", .flags = CONF_AGENT_NO_STORAGE },
	{ "ocf:heartbeat:named", .flags = CONF_AGENT_NO_STORAGE },
	{ "ocf:heartbeat:nginx", .flags = CONF_AGENT_NO_STORAGE },
	{ "ocf:heartbeat:redis", .flags = CONF_AGENT_NO_STORAGE, .node_attributes = 4,
	  .hooks = CONF_HOOKS_REDIS },

	/* ---- agents that only keep a state file ---- */
	{ "ocf:heartbeat:AudibleAlarm", .identity = state_file },
	{ "ocf:heartbeat:Delay", .identity = state_file },
	{ "ocf:heartbeat:WinPopup", .identity = state_file },
	{ "ocf:heartbeat:dummypy", .identity = state_file },
	{ "ocf:heartbeat:Dummy", .flags = CONF_AGENT_NO_STORAGE, .identity = state_file },
	{ "ocf:heartbeat:MailTo", .flags = CONF_AGENT_NO_STORAGE, .identity = state_file },
	{ "ocf:heartbeat:Stateful", .flags = CONF_AGENT_NO_STORAGE, .identity = state_file },
	{ "ocf:pacemaker:Dummy", .flags = CONF_AGENT_NO_STORAGE, .identity = state_file },
	{ "ocf:pacemaker:Stateful", .flags = CONF_AGENT_NO_STORAGE, .identity = state_file },

	/* ---- agents that work only with Pacemaker ---- */
	{ "ocf:heartbeat:NodeUtilization", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:azure-events", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:azure-events-az", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:ethmonitor", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:galera", .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME },
	{ "ocf:heartbeat:lxd-info", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:machine-info", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:mpathpersist", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:ovsmonitor", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:pingd", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:rabbitmq-cluster", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:rabbitmq-server-ha", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:sg_persist", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:heartbeat:storage-mon", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:ovn:ovndb-servers", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:ClusterMon", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:HealthCPU", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:HealthIOWait", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:HealthSMART", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:SysInfo", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:SystemHealth", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:controld", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:pacemaker:attribute", .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME },
	{ "ocf:pacemaker:ifspeed", .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME },
	{ "ocf:pacemaker:o2cb", .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME },
	{ "ocf:pacemaker:ping",
	  .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME | CONF_AGENT_NO_STORAGE },
	{ "ocf:pacemaker:remote", .flags = CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_COMMON_NAME },
	{ "ocf:suse:SAPHana", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:suse:SAPHanaController", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:suse:SAPHanaFilesystem", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ "ocf:suse:SAPHanaTopology", .flags = CONF_AGENT_NEEDS_PACEMAKER },
	{ }
};
