// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Keywords of Serviceguard files that are no parameters here.  What can be left
 * out without harm is left out in silence; what the cluster would rely on is
 * refused.  A keyword that becomes a parameter loses its row.
 */
#include "conf_foreign.h"

static const struct conf_topic
lock_disk = { CONF_UNREAD_ARBITER,
	"the lock lies on an empty LUN of its own, not in a volume group",
	"instead write \"CLUSTER_LOCK_LUN /dev/disk/by-id/NAME\" below each NODE_NAME, or "
	"\"QS_HOST NAME\" once" },
serial_line = { 0, "no heartbeat over serial lines",
	"remove the line; give the nodes a second heartbeat network" },
shared_storage = { 0, "volume groups active on several nodes are not supported",
	"remove the line" };

static const struct conf_foreign cluster_foreign[] = {
	{ "FIRST_CLUSTER_LOCK_VG", .topic = &lock_disk },
	{ "SECOND_CLUSTER_LOCK_VG", .topic = &lock_disk },
	{ "FIRST_CLUSTER_LOCK_PV", .topic = &lock_disk },
	{ "SECOND_CLUSTER_LOCK_PV", .topic = &lock_disk },
	{ "QS_ARBITRATION_WAIT", .topic = NULL },
	{ "FAILOVER_OPTIMIZATION", .topic = NULL },
	{ "NETWORK_FAILURE_DETECTION", .topic = NULL },
	{ "SERIAL_DEVICE_FILE", .topic = &serial_line },
	{ "VOLUME_GROUP", .topic = NULL },
	{ "OPS_VOLUME_GROUP", .topic = &shared_storage },
	{ "ROOT_DISK_MONITOR", .topic = NULL },
	{ "VCENTER_SERVER", .topic = NULL },
	{ "ESX_HOST", .topic = NULL },
};

const struct conf_topic conf_topic_toolkit = { CONF_UNREAD_CONTENT,
	"not used: no module_name line above names their module",
	"add it; without the module use an external_script, and give it the values as pev_ lines" };

const struct conf_topic conf_topic_nfs = { CONF_UNREAD_CONTENT,
	"not used: the attributes of the NFS toolkit need its module",
	"add the line \"module_name " CONF_MODULE_NFS "\" above them" };

static const struct conf_topic
interconnect = { 0, "an interconnect is not watched as such",
	"write monitored_subnet" },
resource = { 0, "EMS resources are replaced by generic resources",
	"write \"generic_resource_name NAME\", and for a number \"generic_resource_up_criteria "
	">= 10\"; a monitor then runs cmsetresource -r NAME -s up|down, or -r NAME VALUE" },
storage = { CONF_UNREAD_CONTENT,
	"only volume groups of LVM, their file systems and NFS are moved by parameters",
	"use vg and fs_name, or remove these lines and do it in an external_script" };

static const struct conf_foreign package_foreign[] = {
	{ "module_version", .topic = NULL },
	{ "operation_sequence", .topic = &conf_topic_toolkit, .idle = "sg/" },
	{ "TKIT_DIR", .topic = &conf_topic_toolkit },
	{ "MAINTENANCE_FLAG", .topic = &conf_topic_toolkit },
	{ "MONITOR_INTERVAL", .topic = &conf_topic_toolkit },
	{ "RETRY_TIMES", .topic = &conf_topic_toolkit },
	{ "ALERT_MAIL_ID", .topic = &conf_topic_toolkit },
	{ "local_lan_failover_allowed", .topic = NULL },
	{ "net_switching_enabled", .topic = NULL },
	{ "cluster_interconnect_subnet", .topic = &interconnect },
	{ "resource_name", .topic = &resource },
	{ "resource_polling_interval", .topic = &resource, .detail = true },
	{ "resource_start", .topic = &resource, .detail = true },
	{ "resource_up_value", .topic = &resource },
	{ "cvm_dg", .topic = &storage },
	{ "vxvm_dg", .topic = &storage },
	{ "storage_group", .topic = &storage },
	{ "vmdk_file_name", .topic = &storage },
	{ "datastore_name", .topic = &storage },
	{ "scsi_controller", .topic = &storage },
	{ "disk_type", .topic = &storage, .detail = true },
	/* Files that were made from a template have these without any storage. */
	{ "vxvol_cmd", .topic = &storage, .detail = true },
	{ "vxvm_dg_retry", .topic = &storage, .detail = true },
	{ "cvm_activation_cmd", .topic = &storage, .detail = true },
	{ "enable_threaded_vgchange", .topic = &storage, .detail = true },
};

/* ecmt/oracle/oracle/TKIT_DIR: the path of a module and its attribute. */
static const struct conf_foreign module_attribute = { "/", .topic = &conf_topic_toolkit };

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static const struct conf_foreign *table_of(enum conf_file_type type, size_t *count)
{
	*count = type == CONF_FILE_CLUSTER ? COUNT(cluster_foreign) :
		 type == CONF_FILE_PACKAGE ? COUNT(package_foreign) : 0;
	return type == CONF_FILE_CLUSTER ? cluster_foreign : package_foreign;
}

static bool is_attribute(const char *name, size_t length)
{
	for (size_t i = 0; i < length; i++)
		if ((unsigned char)name[i] >= 0x80)
			return false;
	return length && name[0] != '/' && memchr(name, '/', length);
}

const struct conf_foreign *conf_foreign_find(enum conf_file_type type, const char *name,
					     size_t length)
{
	size_t count;
	const struct conf_foreign *table = table_of(type, &count);

	for (size_t i = 0; i < count; i++)
		if (strlen(table[i].name) == length &&
		    !strncasecmp(table[i].name, name, length))
			return &table[i];
	return type == CONF_FILE_PACKAGE && is_attribute(name, length) ? &module_attribute : NULL;
}

const struct conf_foreign *conf_foreign_nearest(enum conf_file_type type, const char *name,
						size_t length)
{
	size_t count;
	const struct conf_foreign *table = table_of(type, &count);
	const struct conf_foreign *best = NULL;
	u8 best_distance = UINT8_MAX;

	for (size_t i = 0; i < count; i++) {
		size_t most = strlen(table[i].name) / 4;
		u8 distance = conf_keyword_distance(name, length, table[i].name, most);

		if (distance <= most && distance < best_distance) {
			best = &table[i];
			best_distance = distance;
		}
	}
	return best;
}
