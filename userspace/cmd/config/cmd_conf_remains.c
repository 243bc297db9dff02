// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_remains.h"
#include "cmd.h"

#include <base/base.h>
#include <conf/conf_agent.h>
#include <conf/conf_drbd.h>
#include <conf/conf_item.h>
#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>
#include <storage/lvm.h>

#include <stdio.h>
#include <string.h>

#define LVM_TIMEOUT_NS	(30 * BASE_NS_PER_S)
/* The default of the agent's parameter pgdata is this directory and the package's name. */
#define PGDATA_PARENT	"/var/lib/postgresql/tocsin/"

/**
 * struct deletion
 * @old: the configuration before it
 * @remaining: the configuration after it; NULL if the cluster is deleted
 * @unchecked: some node is no member, so it may not have cleaned up after a crash
 * @groups: the volume groups that this node sees; only if the cluster is deleted
 */
struct deletion {
	const struct conf *old, *remaining;
	bool unchecked;
	struct lvm_vgs groups;
};

/* ---- services ---- */

static void database_warn(const struct conf *conf, const struct conf_package *package, u8 service)
{
	const char *pgdata = conf_service_param(conf, package, service, "pgdata");

	cmd_error("warning: the database in %s%s keeps its replication slots, but loses their "
		  "limit and its replicas. If you start it without the cluster, use the last "
		  "primary's copy, and drop the slots, or their WAL fills the "
		  "disk:", *pgdata ? pgdata : PGDATA_PARENT,
		  *pgdata ? "" : package->name);
	fputs("    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots "
	      "WHERE slot_name ~ '^tocsin_';\n", stderr);
}

static void service_warn(const struct conf *conf, const struct conf_package *package, u8 service)
{
	const struct conf_item *item = conf_service_next(conf, package, service, NULL, "ocf_agent");
	const char *agent = item ? conf_text(conf, item->value) : "";
	const char *guest = item ? conf_agent_find(agent).guest_parameter : NULL;

	if (!strcmp(agent, CONF_POSTGRESQL_AGENT))
		database_warn(conf, package, service);
	if (guest)
		cmd_error("warning: nothing keeps libvirt from starting the guest %s on two nodes "
			  "now, which would destroy its disks; undefine it on all nodes but one "
			  "with virsh undefine --keep-nvram, and add --keep-tpm if the state of "
			  "its TPM is on shared storage",
			  conf_service_param(conf, package, service, guest));
}

/* ---- storage ---- */

static bool is_still_used(const struct deletion *deletion, const char *keyword, const char *value)
{
	const struct conf *conf = deletion->remaining;

	for (u16 i = 0; conf && i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, &conf->package[i], item, keyword)))
			if (!strcmp(conf_text(conf, item->value), value))
				return true;
	}
	return false;
}

/* After a crash the group has the system ID of its last node. Autoactivation stays off. */
static void tagged_group_warn(const struct lvm_vg *group, const char *tag)
{
	cmd_error("warning: volume group %s still belongs to the deleted cluster, so LVM hides it. "
		  "The following commands, on this node, open it to every host that sees its "
		  "disks. Nothing then keeps two hosts from mounting a volume, which destroys its "
		  "file system.", group->name);
	if (*group->system_id)
		fprintf(stderr, "    vgchange -y --systemid '' %s --config "
			"'global/system_id_source=\"lvmlocal\" local/system_id=\"%s\"'\n",
			group->name, group->system_id);
	fprintf(stderr, "    vgchange --deltag %s %s\n", tag, group->name);
}

static void group_warn(const struct deletion *deletion, const struct conf_package *package,
		       const char *name)
{
	for (unsigned int i = 0; i < deletion->groups.count; i++)
		if (!strcmp(deletion->groups.vg[i].name, name))
			return;
	/* cmvgchange needs the cluster, and does not see a group inside a closed layer. */
	if (deletion->remaining && !conf_storage_has(deletion->old, package, CONF_STORAGE_LAYER))
		cmd_error("warning: LVM hides volume group %s from all hosts while the group is "
			  "cluster-aware. To give it to one member of the running cluster, run "
			  "there: cmvgchange -c n %s", name, name);
	else
		cmd_error("warning: LVM hides volume group %s from all hosts while the group is "
			  "cluster-aware; see installation.rst", name);
}

static void drbd_warn(const struct conf *conf, const struct conf_package *package)
{
	const char *name = conf_drbd_resource(conf, package);

	if (!name)
		return;
	cmd_error("warning: DRBD resource %s relies on the cluster, and stops writing when it "
		  "loses its peer. Before you use it without a package, remove the options fencing "
		  "and fence-peer from its file on both nodes", name);
}

static void mount_point_warn(const struct deletion *deletion, const struct conf_package *package,
			     const char *directory)
{
	cmd_error("warning: if a node has crashed with %s mounted, and has not joined since, that "
		  "directory is immutable on the node. Then run there, while nothing is mounted "
		  "on it: chattr -R -i %s", directory, directory);
}

static void each_unused(const struct deletion *deletion, const struct conf_package *package,
			const char *keyword,
			void (*warn)(const struct deletion *, const struct conf_package *,
				     const char *))
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(deletion->old, package, item, keyword)))
		if (!is_still_used(deletion, keyword, conf_text(deletion->old, item->value)))
			warn(deletion, package, conf_text(deletion->old, item->value));
}

static void packages_warn(const struct deletion *deletion)
{
	const struct conf *conf = deletion->old;
	bool reserves = false;

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		if (deletion->remaining && conf_package_by_name(deletion->remaining, package->name))
			continue;
		for (u8 service = 0; service < package->service_count; service++)
			service_warn(conf, package, service);
		each_unused(deletion, package, "vg", group_warn);
		drbd_warn(conf, package);
		if (deletion->unchecked)
			each_unused(deletion, package, "fs_directory", mount_point_warn);
		reserves |= conf_storage_has(conf, package, CONF_STORAGE_RESERVED);
	}
	if (reserves && deletion->unchecked)
		cmd_error("warning: if the last node that used a shared disk has crashed, its "
			  "reservation still refuses the writes of all other hosts; when no host "
			  "uses the disk, run cmpr clear -f DEVICE");
}

void cmd_remains_of_packages(const struct cmd_conf *run)
{
	const struct deletion deletion = {
		.old = run->old, .remaining = run->conf, .unchecked = run->away || !run->running,
	};

	fflush(stdout);
	if (run->old && !run->taking_back)
		packages_warn(&deletion);
}

void cmd_remains_of_cluster(const struct conf *conf)
{
	struct deletion deletion = { .old = conf, .unchecked = true };
	struct lvm lvm = { .timeout_ns = LVM_TIMEOUT_NS, .looks_only = true };
	char tag[sizeof(LVM_CLUSTER_TAG) + 16];

	fflush(stdout);
	base_str_print(tag, sizeof(tag), LVM_CLUSTER_TAG "%016llx",
		       (unsigned long long)conf->cluster.id);
	/* LVM also knows the groups that no package names. If it fails, group_warn() steps in. */
	lvm_vgs_read(&lvm, NULL, &deletion.groups);
	for (unsigned int i = 0; i < deletion.groups.count; i++)
		if (lvm_vg_has_tag(&deletion.groups.vg[i], tag))
			tagged_group_warn(&deletion.groups.vg[i], tag);
	packages_warn(&deletion);
	lvm_vgs_free(&deletion.groups);
}
