// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_keyword.h"
#include <conf/conf_drbd.h>
#include <conf/conf_fence.h>
#include <conf/conf_item.h>
#include <conf/conf_lun.h>
#include <conf/conf_module.h>
#include <conf/conf_resource.h>
#include <conf/conf_service.h>

#define FIELD(type, member) \
	.offset = (u32)offsetof(struct type, member), .size = sizeof(((struct type *)0)->member)
#define US	1000ULL
#define MS	CORE_NS_PER_MS
#define S	CORE_NS_PER_S
/* The product's largest script timeout. */
#define SCRIPT_MAX (CONF_SCRIPT_TIMEOUT_MAX_S * S)
#define USERS_LONGEST	511
#define HOST_LONGEST	255

static const char *const family_names[] = { "IPV4", "IPV6", "ANY", NULL };
static const char *const policy_names[] = { "manual", "automatic", NULL };

static const char *const evaluation_names[] = {
	"during_package_start", "before_package_start", NULL
};
static const char *const resource_type_names[] = { "simple", "extended", NULL };
static const char *const resource_scope_names[] = { "node", NULL };
static const char *const address_policy_names[] = { "at_once", "when_ready", NULL };
static const char *const access_names[] = { "FULL", "PARTIAL", NULL };
static const char *const role_names[] = { "MONITOR", "PACKAGE_ADMIN", "FULL_ADMIN", NULL };

static const struct conf_keyword cluster_table[] = {
	{ "CLUSTER_NAME", CONF_TAG_CLUSTER_NAME, CONF_SCOPE_CLUSTER, CONF_KIND_CLUSTER_NAME,
	  CONF_REQUIRED | CONF_OFFLINE, FIELD(conf_cluster, name), .max = CONF_NAME_MAX },
	{ "HOSTNAME_ADDRESS_FAMILY", CONF_TAG_FAMILY, CONF_SCOPE_CLUSTER, CONF_KIND_CHOICE,
	  0, FIELD(conf_cluster, family), .names = family_names },
	{ "QS_HOST", CONF_TAG_QS_HOST, CONF_SCOPE_CLUSTER, CONF_KIND_HOST,
	  0, FIELD(conf_cluster, qs.host), .max = CONF_NAME_MAX },
	{ "QS_ADDR", CONF_TAG_QS_ADDR, CONF_SCOPE_CLUSTER, CONF_KIND_HOST,
	  0, FIELD(conf_cluster, qs.addr), .max = CONF_NAME_MAX },
	{ "QS_PORT", CONF_TAG_QS_PORT, CONF_SCOPE_CLUSTER, CONF_KIND_NUMBER,
	  0, FIELD(conf_cluster, qs.port), .min = 1, .max = 65535 },
	{ "QS_POLLING_INTERVAL", CONF_TAG_QS_POLLING, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, qs.polling_interval_ns),
	  .min = 10 * S, .max = 2147 * S },
	{ "QS_TIMEOUT_EXTENSION", CONF_TAG_QS_EXTENSION, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, qs.timeout_extension_ns), .max = 300 * S },
	{ "QS_SMART_QUORUM", CONF_TAG_SMART_QUORUM, CONF_SCOPE_CLUSTER, CONF_KIND_ON_OFF,
	  CONF_SPARSE, FIELD(conf_cluster, smart_quorum) },
	{ "QS_HOST address", CONF_TAG_QS_HOST_ADDRESS, CONF_SCOPE_CLUSTER, CONF_KIND_ADDRESS,
	  CONF_HIDDEN, FIELD(conf_cluster, qs.host_address) },
	{ "QS_ADDR address", CONF_TAG_QS_ADDR_ADDRESS, CONF_SCOPE_CLUSTER, CONF_KIND_ADDRESS,
	  CONF_HIDDEN, FIELD(conf_cluster, qs.addr_address) },

	{ "SITE_NAME", CONF_TAG_SITE_NAME, CONF_SCOPE_CLUSTER, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_SITES_MAX },
	{ "NODE_NAME", CONF_TAG_NODE, CONF_SCOPE_CLUSTER, CONF_KIND_NODE_NAME,
	  CONF_REQUIRED | CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX },
	{ "NODE_NAME id", CONF_TAG_NODE_ID, CONF_SCOPE_NODE, CONF_KIND_NUMBER,
	  CONF_HIDDEN, FIELD(conf_node, id), .min = 1, .max = CORE_NODE_ID_MAX },
	{ "SITE", CONF_TAG_SITE, CONF_SCOPE_NODE, CONF_KIND_NAME,
	  0, FIELD(conf_node, placement.site), .max = CONF_NAME_MAX },
	{ "CLUSTER_LOCK_LUN", CONF_TAG_LOCK_LUN, CONF_SCOPE_NODE, CONF_KIND_PATH,
	  0, FIELD(conf_node, lock_lun), .max = CONF_LUN_PATH_LONGEST },
	{ "FENCE_AGENT", CONF_TAG_FENCE_AGENT, CONF_SCOPE_NODE, CONF_KIND_SERVICE,
	  CONF_REPEAT | CONF_LIST, .max = CONF_FENCE_AGENT_MAX, .most = CONF_FENCE_DEVICES_MAX },
	{ "FENCE_PARAM", CONF_TAG_FENCE_PARAM, CONF_SCOPE_FENCE, CONF_KIND_SERVICE,
	  CONF_REPEAT | CONF_LIST | CONF_SECRET, .max = CONF_FENCE_PARAM_MAX,
	  .most = CONF_FENCE_PARAMS_MAX },
	{ "NETWORK_INTERFACE", CONF_TAG_INTERFACE, CONF_SCOPE_NODE, CONF_KIND_INTERFACE_NAME,
	  CONF_REPEAT | CONF_LIST, .max = 15 },
	{ "HEARTBEAT_IP", CONF_TAG_HEARTBEAT_IP, CONF_SCOPE_INTERFACE, CONF_KIND_ADDRESS,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "STATIONARY_IP", CONF_TAG_STATIONARY_IP, CONF_SCOPE_INTERFACE, CONF_KIND_ADDRESS,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "CAPACITY_NAME", CONF_TAG_CAPACITY, CONF_SCOPE_NODE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_CAPACITIES_MAX },
	{ "CAPACITY_VALUE", CONF_TAG_CAPACITY_VALUE, CONF_SCOPE_CAPACITY,
	  CONF_KIND_AMOUNT, 0, FIELD(conf_amount, value), .max = CONF_AMOUNT_MAX },

	{ "MEMBER_TIMEOUT", CONF_TAG_MEMBER_TIMEOUT, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, member_timeout_ns),
	  .min = CORE_MEMBER_TIMEOUT_NS_MIN, .max = CORE_MEMBER_TIMEOUT_NS_MAX },
	{ "MEMBER_TIMEOUT of waits", CONF_TAG_WAIT_TIMEOUT, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  CONF_HIDDEN | CONF_SPARSE, FIELD(conf_cluster, wait_timeout_ns),
	  .max = CORE_MEMBER_TIMEOUT_NS_MAX },
	{ "HEARTBEAT_INTERVAL", CONF_TAG_INTERVAL, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, interval_ns),
	  .min = CORE_INTERVAL_NS_MIN, .max = CORE_INTERVAL_NS_MAX },
	{ "SAFETY_TIMEOUT", CONF_TAG_SAFETY_TIMEOUT, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, safety_timeout_ns),
	  .min = CORE_SAFETY_TIMEOUT_NS_MIN, .max = CORE_SAFETY_TIMEOUT_NS_MAX },
	{ "ISOLATION_TIMEOUT", CONF_TAG_ISOLATION_TIMEOUT, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  CONF_SPARSE, FIELD(conf_cluster, isolation_timeout_ns), .max = 3600 * S },
	{ "TOC_MARGIN", CONF_TAG_TOC_MARGIN, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, toc_margin_ns), .min = 10 * MS, .max = 60 * S },
	{ "TOC_MARGIN of waits", CONF_TAG_WAIT_MARGIN, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  CONF_HIDDEN | CONF_SPARSE, FIELD(conf_cluster, wait_margin_ns), .max = 60 * S },
	{ "CONFIGURED_IO_TIMEOUT_EXTENSION", CONF_TAG_IO_EXTENSION, CONF_SCOPE_CLUSTER,
	  CONF_KIND_TIME, CONF_OFFLINE, FIELD(conf_cluster, io_extension_ns), .max = 300 * S },
	{ "AUTO_START_TIMEOUT", CONF_TAG_AUTO_START, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  0, FIELD(conf_cluster, auto_start_timeout_ns), .min = 1 * S, .max = 86400 * S },
	{ "NETWORK_POLLING_INTERVAL", CONF_TAG_NETWORK_POLLING, CONF_SCOPE_CLUSTER,
	  CONF_KIND_TIME, 0, FIELD(conf_cluster, network_polling_interval_ns),
	  .min = 1 * S, .max = 30 * S },
	{ "NETWORK_AUTO_FAILBACK", CONF_TAG_AUTO_FAILBACK, CONF_SCOPE_CLUSTER, CONF_KIND_YES_NO,
	  CONF_SPARSE, FIELD(conf_cluster, network_auto_failback), .usual = 1 },
	{ "HEARTBEAT_PORT", CONF_TAG_HEARTBEAT_PORT, CONF_SCOPE_CLUSTER, CONF_KIND_NUMBER,
	  CONF_OFFLINE, FIELD(conf_cluster, heartbeat_port), .min = 1, .max = 65535 },
	{ "FENCE_POLICY", CONF_TAG_FENCE_POLICY, CONF_SCOPE_CLUSTER, CONF_KIND_CHOICE,
	  CONF_SPARSE, FIELD(conf_cluster, fencing.policy), .names = conf_fence_policy_names },
	{ "FENCE_POWER_ON", CONF_TAG_FENCE_POWER_ON, CONF_SCOPE_CLUSTER, CONF_KIND_YES_NO,
	  CONF_SPARSE, FIELD(conf_cluster, fencing.power_on), .usual = 1 },
	{ "FENCE_TIMEOUT", CONF_TAG_FENCE_TIMEOUT, CONF_SCOPE_CLUSTER, CONF_KIND_TIME,
	  CONF_SPARSE, FIELD(conf_cluster, fencing.timeout_ns), .min = 2 * S, .max = 900 * S,
	  .usual = CONF_FENCE_TIMEOUT_NS },

	{ "SUBNET", CONF_TAG_SUBNET, CONF_SCOPE_CLUSTER, CONF_KIND_NETWORK,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "IP_MONITOR", CONF_TAG_IP_MONITOR, CONF_SCOPE_SUBNET, CONF_KIND_ON_OFF,
	  CONF_SPARSE, FIELD(conf_subnet, ip_monitor), .usual = CONF_IP_MONITOR_GATEWAY },
	{ "POLLING_TARGET", CONF_TAG_TARGET, CONF_SCOPE_SUBNET, CONF_KIND_ADDRESS,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "MAX_CONFIGURED_PACKAGES", CONF_TAG_MAX_PACKAGES, CONF_SCOPE_CLUSTER,
	  CONF_KIND_NUMBER, 0, FIELD(conf_cluster, max_packages), .max = CONF_PACKAGES_MAX },
	{ "FORCED_PR_DISABLE", CONF_TAG_PR_DISABLE, CONF_SCOPE_CLUSTER, CONF_KIND_YES_NO,
	  CONF_SPARSE, FIELD(conf_cluster, forced_pr_disable) },
	{ "ALERT_COMMAND", CONF_TAG_ALERT_COMMAND, CONF_SCOPE_CLUSTER, CONF_KIND_COMMAND,
	  CONF_SECRET, FIELD(conf_cluster, alert_command), .max = CONF_TEXT_MAX - 1 },
	{ "ALERT_MAIL_ID", CONF_TAG_ALERT_MAIL, CONF_SCOPE_CLUSTER, CONF_KIND_TEXT,
	  CONF_REPEAT, FIELD(conf_cluster, alert_mail), .max = CONF_TEXT_MAX - 1 },
	{ "WEIGHT_NAME", CONF_TAG_DEFAULT_WEIGHT, CONF_SCOPE_CLUSTER, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_CAPACITIES_MAX },
	{ "WEIGHT_DEFAULT", CONF_TAG_DEFAULT_WEIGHT_VALUE, CONF_SCOPE_DEFAULT_WEIGHT,
	  CONF_KIND_AMOUNT, 0, FIELD(conf_amount, value), .max = CONF_AMOUNT_MAX },
	{ "GENERIC_RESOURCE_NAME", CONF_TAG_MONITOR, CONF_SCOPE_CLUSTER, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_RESOURCES_MAX },
	{ "GENERIC_RESOURCE_TYPE", CONF_TAG_MONITOR_TYPE, CONF_SCOPE_MONITOR, CONF_KIND_CHOICE,
	  0, FIELD(conf_monitor, extended), .names = resource_type_names },
	{ "GENERIC_RESOURCE_CMD", CONF_TAG_MONITOR_CMD, CONF_SCOPE_MONITOR, CONF_KIND_COMMAND,
	  CONF_SECRET, FIELD(conf_monitor, cmd), .max = CONF_TEXT_MAX - 1 },
	{ "GENERIC_RESOURCE_SCOPE", CONF_TAG_MONITOR_SCOPE, CONF_SCOPE_MONITOR, CONF_KIND_CHOICE,
	  0, FIELD(conf_monitor, scope), .names = resource_scope_names },
	{ "GENERIC_RESOURCE_RESTART", CONF_TAG_MONITOR_RESTART, CONF_SCOPE_MONITOR,
	  CONF_KIND_RESTART, 0, FIELD(conf_monitor, restart), .min = 1, .max = 1000000 },
	{ "GENERIC_RESOURCE_HALT_TIMEOUT", CONF_TAG_MONITOR_HALT, CONF_SCOPE_MONITOR,
	  CONF_KIND_TIME, 0, FIELD(conf_monitor, halt_timeout_ns), .max = SCRIPT_MAX },
	{ "USER_NAME", CONF_TAG_USER_NAME, CONF_SCOPE_CLUSTER, CONF_KIND_USERS,
	  CONF_REPEAT | CONF_LIST, .max = USERS_LONGEST },
	{ "USER_HOST", CONF_TAG_USER_HOST, CONF_SCOPE_POLICY, CONF_KIND_HOST,
	  0, FIELD(conf_policy, host), .max = HOST_LONGEST },
	{ "USER_ROLE", CONF_TAG_USER_ROLE, CONF_SCOPE_POLICY, CONF_KIND_CHOICE,
	  CONF_SPARSE, FIELD(conf_policy, role), .usual = CONF_ROLE_NONE, .names = role_names },
};

static const struct conf_keyword package_table[] = {
	{ "package_name", CONF_TAG_PACKAGE, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REQUIRED, FIELD(conf_package, name), .max = CONF_NAME_MAX },
	{ "package_description", CONF_TAG_DESCRIPTION, CONF_SCOPE_PACKAGE, CONF_KIND_TEXT,
	  CONF_LETTERS, FIELD(conf_package, description), .max = 80 },
	{ "package_type", CONF_TAG_TYPE, CONF_SCOPE_PACKAGE, CONF_KIND_CHOICE,
	  0, FIELD(conf_package, type), .names = conf_type_names },
	{ "node_name", CONF_TAG_PKG_NODE, CONF_SCOPE_PACKAGE, CONF_KIND_NODE_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX },
	{ "auto_run", CONF_TAG_AUTO_RUN, CONF_SCOPE_PACKAGE, CONF_KIND_YES_NO,
	  0, FIELD(conf_package, auto_run) },
	{ "node_fail_fast_enabled", CONF_TAG_NODE_FAIL_FAST, CONF_SCOPE_PACKAGE,
	  CONF_KIND_YES_NO, 0, FIELD(conf_package, node_fail_fast) },
	{ "fail_fast_limit", CONF_TAG_FAIL_FAST_LIMIT, CONF_SCOPE_PACKAGE, CONF_KIND_NUMBER,
	  CONF_SPARSE, FIELD(conf_package, fail_fast_limit), .min = 1, .max = 100,
	  .usual = CONF_FAIL_FAST_LIMIT },
	{ "fail_fast_period", CONF_TAG_FAIL_FAST_PERIOD, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_SPARSE, FIELD(conf_package, fail_fast_period_ns),
	  .min = 600 * S, .max = 7 * 86400 * S, .usual = CONF_FAIL_FAST_PERIOD_NS },
	{ "failure_timeout", CONF_TAG_FAILURE_TIMEOUT, CONF_SCOPE_PACKAGE, CONF_KIND_TIMEOUT,
	  CONF_SPARSE, FIELD(conf_package, failure_timeout_ns), .max = 7 * 86400 * S },
	{ "recovery_policy", CONF_TAG_RECOVERY, CONF_SCOPE_PACKAGE, CONF_KIND_CHOICE,
	  CONF_SPARSE, FIELD(conf_package, recovery_policy), .usual = CONF_RECOVERY_ABSENT,
	  .names = policy_names },
	{ "failover_policy", CONF_TAG_FAILOVER, CONF_SCOPE_PACKAGE, CONF_KIND_CHOICE,
	  0, FIELD(conf_package, failover_policy), .names = conf_failover_names },
	{ "failback_policy", CONF_TAG_FAILBACK, CONF_SCOPE_PACKAGE, CONF_KIND_CHOICE,
	  0, FIELD(conf_package, failback_policy), .names = policy_names },
	{ "priority", CONF_TAG_PRIORITY, CONF_SCOPE_PACKAGE, CONF_KIND_PRIORITY,
	  0, FIELD(conf_package, priority), .min = 1, .max = 3000 },
	{ "run_script_timeout", CONF_TAG_RUN_TIMEOUT, CONF_SCOPE_PACKAGE, CONF_KIND_TIMEOUT,
	  0, FIELD(conf_package, run_script_timeout_ns), .max = SCRIPT_MAX },
	{ "halt_script_timeout", CONF_TAG_HALT_TIMEOUT, CONF_SCOPE_PACKAGE, CONF_KIND_TIMEOUT,
	  0, FIELD(conf_package, halt_script_timeout_ns), .max = SCRIPT_MAX },
	{ "successor_halt_timeout", CONF_TAG_SUCCESSOR_TIMEOUT, CONF_SCOPE_PACKAGE,
	  CONF_KIND_TIMEOUT, 0, FIELD(conf_package, successor_halt_timeout_ns),
	  .max = SCRIPT_MAX },
	{ "script_log_file", CONF_TAG_LOG_FILE, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  0, FIELD(conf_package, script_log_file), .max = 1023 },
	{ "log_level", CONF_TAG_LOG_LEVEL, CONF_SCOPE_PACKAGE, CONF_KIND_NUMBER,
	  0, FIELD(conf_package, log_level), .max = 5 },
	{ "email_id", CONF_TAG_EMAIL, CONF_SCOPE_PACKAGE, CONF_KIND_TEXT,
	  CONF_REPEAT, FIELD(conf_package, email), .max = CONF_TEXT_MAX - 1 },
	{ "run_script", CONF_TAG_RUN_SCRIPT, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  0, FIELD(conf_package, run_script), .max = 1023 },
	{ "halt_script", CONF_TAG_HALT_SCRIPT, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  0, FIELD(conf_package, halt_script), .max = 1023 },
	{ "primary_of", CONF_TAG_PRIMARY_OF, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_LIST | CONF_ITEM, .max = CONF_NAME_MAX, .most = 1 },
	{ "dependency_name", CONF_TAG_DEPENDENCY, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_DEPENDENCIES_MAX },
	{ "dependency_condition", CONF_TAG_CONDITION, CONF_SCOPE_DEPENDENCY, CONF_KIND_TEXT,
	  0, FIELD(conf_dependency, condition), .max = 80 },
	{ "dependency_location", CONF_TAG_LOCATION, CONF_SCOPE_DEPENDENCY, CONF_KIND_CHOICE,
	  0, FIELD(conf_dependency, location), .names = conf_location_names },
	{ "start_after", CONF_TAG_START_AFTER, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_AFTER_MAX },
	{ "prefer_with", CONF_TAG_PREFER_WITH, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_PREFERENCES_MAX },
	{ "prefer_away_from", CONF_TAG_PREFER_AWAY, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_PREFERENCES_MAX },
	{ "weight_name", CONF_TAG_WEIGHT, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = CONF_CAPACITIES_MAX },
	{ "weight_value", CONF_TAG_WEIGHT_VALUE, CONF_SCOPE_WEIGHT,
	  CONF_KIND_AMOUNT, 0, FIELD(conf_amount, value), .max = CONF_AMOUNT_MAX },
	{ "generic_resource_name", CONF_TAG_RESOURCE, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_NAME_MAX,
	  .most = CONF_PKG_RESOURCES_MAX },
	{ "generic_resource_evaluation_type", CONF_TAG_RESOURCE_EVALUATION, CONF_SCOPE_RESOURCE,
	  CONF_KIND_CHOICE, CONF_ITEM | CONF_SPARSE, .names = evaluation_names },
	{ "generic_resource_up_criteria", CONF_TAG_RESOURCE_CRITERIA, CONF_SCOPE_RESOURCE,
	  CONF_KIND_TEXT, CONF_ITEM, .max = 31 },
	{ "external_pre_script", CONF_TAG_EXTERNAL_PRE, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM | CONF_SCRIPT, .max = 1023,
	  .most = CONF_SCRIPTS_MAX, .step = "pre" },
	{ "external_script", CONF_TAG_EXTERNAL, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM | CONF_SCRIPT, .max = 1023,
	  .most = CONF_SCRIPTS_MAX, .step = "external" },
	{ "script_leaves", CONF_TAG_SCRIPT_LEAVES, CONF_SCOPE_PACKAGE, CONF_KIND_SERVICE,
	  CONF_REPEAT | CONF_ITEM, .max = 255, .most = CONF_PKG_ITEMS_MAX },
	{ "unconfined", CONF_TAG_UNCONFINED, CONF_SCOPE_PACKAGE, CONF_KIND_YES_NO,
	  CONF_ITEM | CONF_SPARSE, .usual = 1 },
	{ "sync_path", CONF_TAG_SYNC_PATH, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_ITEM | CONF_AT_ONCE, .max = 255, .most = CONF_PKG_ITEMS_MAX },
	{ "drbd_resource", CONF_TAG_DRBD_RESOURCE, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_DRBD_NAME_MAX, .most = 1 },
	{ "raid_device", CONF_TAG_RAID_DEVICE, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_NAME_MAX, .most = 16 },
	{ "raid_member", CONF_TAG_RAID_MEMBER, CONF_SCOPE_RAID, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_ITEM, .max = 255 },
	{ "luks_device", CONF_TAG_LUKS_DEVICE, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_NAME_MAX, .most = 32 },
	{ "luks_source", CONF_TAG_LUKS_SOURCE, CONF_SCOPE_LUKS, CONF_KIND_PATH, CONF_ITEM,
	  .max = 255 },
	{ "luks_key_file", CONF_TAG_LUKS_KEY_FILE, CONF_SCOPE_LUKS, CONF_KIND_PATH, CONF_ITEM,
	  .max = 255 },
	{ "vg", CONF_TAG_VG, CONF_SCOPE_PACKAGE, CONF_KIND_VOLUME_GROUP,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = 127, .most = 64 },
	{ "vgchange_cmd", CONF_TAG_VGCHANGE_CMD, CONF_SCOPE_PACKAGE, CONF_KIND_VGCHANGE,
	  CONF_ITEM, .max = 255 },
	{ "concurrent_vgchange_operations", CONF_TAG_VG_CONCURRENT, CONF_SCOPE_PACKAGE,
	  CONF_KIND_NUMBER, CONF_ITEM | CONF_SPARSE, .min = 1, .max = 1000, .usual = 1 },
	{ "deactivation_retry_count", CONF_TAG_VG_RETRIES, CONF_SCOPE_PACKAGE, CONF_KIND_NUMBER,
	  CONF_ITEM | CONF_SPARSE, .max = 1000 },
	{ "kill_processes_accessing_raw_devices", CONF_TAG_VG_KILL, CONF_SCOPE_PACKAGE,
	  CONF_KIND_YES_NO, CONF_ITEM | CONF_SPARSE, .size = 0 },
	{ "pv", CONF_TAG_PV, CONF_SCOPE_PACKAGE, CONF_KIND_PATH,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = 255, .most = 64 },
	{ "tape_drive", CONF_TAG_PKG_TAPE, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_NAME_MAX, .most = 16 },
	{ "concurrent_fsck_operations", CONF_TAG_FSCK_CONCURRENT, CONF_SCOPE_PACKAGE,
	  CONF_KIND_NUMBER, CONF_ITEM | CONF_SPARSE, .min = 1, .max = 1000, .usual = 1 },
	{ "concurrent_mount_and_umount_operations", CONF_TAG_MOUNT_CONCURRENT,
	  CONF_SCOPE_PACKAGE, CONF_KIND_NUMBER, CONF_ITEM | CONF_SPARSE,
	  .min = 1, .max = 1000, .usual = 1 },
	{ "fs_mount_retry_count", CONF_TAG_FS_MOUNT_RETRIES, CONF_SCOPE_PACKAGE,
	  CONF_KIND_NUMBER, CONF_ITEM | CONF_SPARSE, .max = 1000 },
	{ "fs_umount_retry_count", CONF_TAG_FS_UMOUNT_RETRIES, CONF_SCOPE_PACKAGE,
	  CONF_KIND_NUMBER, CONF_ITEM | CONF_SPARSE, .max = 1000, .usual = 1 },
	{ "storage_halt_timeout", CONF_TAG_STORAGE_HALT, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_ITEM | CONF_SPARSE, .min = 1 * S, .max = 86400 * S,
	  .usual = CONF_STORAGE_HALT_MS * MS },
	{ "storage_check_interval", CONF_TAG_STORAGE_INTERVAL, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_ITEM | CONF_SPARSE, .max = 3600 * S, .usual = CONF_STORAGE_INTERVAL_NS },
	{ "storage_check_timeout", CONF_TAG_STORAGE_TIMEOUT, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_ITEM | CONF_SPARSE, .min = 1 * S, .max = 3600 * S,
	  .usual = CONF_STORAGE_TIMEOUT_NS },
	{ "fs_name", CONF_TAG_FS_NAME, CONF_SCOPE_PACKAGE, CONF_KIND_DEVICE,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = 255, .most = 128 },
	{ "fs_server", CONF_TAG_FS_SERVER, CONF_SCOPE_FS, CONF_KIND_HOST, CONF_ITEM,
	  .max = 255 },
	{ "fs_directory", CONF_TAG_FS_DIRECTORY, CONF_SCOPE_FS, CONF_KIND_PATH, CONF_ITEM,
	  .max = 255 },
	{ "fs_type", CONF_TAG_FS_TYPE, CONF_SCOPE_FS, CONF_KIND_NAME, CONF_ITEM,
	  .max = CONF_NAME_MAX },
	{ "fs_mount_opt", CONF_TAG_FS_MOUNT_OPT, CONF_SCOPE_FS, CONF_KIND_TEXT,
	  CONF_ITEM | CONF_SECRET, .max = 511 },
	{ "fs_umount_opt", CONF_TAG_FS_UMOUNT_OPT, CONF_SCOPE_FS, CONF_KIND_TEXT,
	  CONF_ITEM | CONF_SECRET, .max = 511 },
	{ "fs_fsck_opt", CONF_TAG_FS_FSCK_OPT, CONF_SCOPE_FS, CONF_KIND_TEXT,
	  CONF_ITEM | CONF_SECRET, .max = 511 },
	{ "monitored_subnet", CONF_TAG_MONITORED, CONF_SCOPE_PACKAGE, CONF_KIND_NETWORK,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "monitored_subnet_access", CONF_TAG_MONITORED_ACCESS, CONF_SCOPE_PACKAGE,
	  CONF_KIND_CHOICE, CONF_REPEAT | CONF_LIST, .names = access_names },
	{ "live_migration", CONF_TAG_LIVE_MIGRATION, CONF_SCOPE_PACKAGE, CONF_KIND_YES_NO,
	  CONF_ITEM | CONF_SPARSE | CONF_AT_ONCE, .size = 0 },
	{ "migration_timeout", CONF_TAG_MIGRATION_TIMEOUT, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_ITEM | CONF_AT_ONCE, .min = 1 * S, .max = 86400 * S },
	{ "migration_auto_converge", CONF_TAG_MIGRATION_AUTO_CONVERGE, CONF_SCOPE_PACKAGE,
	  CONF_KIND_YES_NO, CONF_ITEM | CONF_SPARSE | CONF_AT_ONCE, .size = 0 },
	{ "migration_max_pause", CONF_TAG_MIGRATION_MAX_PAUSE, CONF_SCOPE_PACKAGE, CONF_KIND_TIME,
	  CONF_ITEM | CONF_AT_ONCE, .min = 10 * MS, .max = 60 * S },
	{ "ip_tickle", CONF_TAG_IP_TICKLE, CONF_SCOPE_PACKAGE, CONF_KIND_YES_NO,
	  CONF_ITEM | CONF_SPARSE | CONF_AT_ONCE, .size = 0 },
	{ "address_policy", CONF_TAG_ADDRESS_POLICY, CONF_SCOPE_PACKAGE, CONF_KIND_CHOICE,
	  CONF_ITEM, .names = address_policy_names },
	{ "ip_source", CONF_TAG_IP_SOURCE, CONF_SCOPE_PACKAGE, CONF_KIND_YES_NO,
	  CONF_ITEM, .size = 0 },
	{ "ip_subnet", CONF_TAG_IP_SUBNET, CONF_SCOPE_PACKAGE, CONF_KIND_NETWORK,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "ip_subnet_node", CONF_TAG_IP_SUBNET_NODE, CONF_SCOPE_IP_SUBNET, CONF_KIND_NODE_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX, .most = 4 * CONF_NODES_MAX },
	{ "ip_address", CONF_TAG_IP_ADDRESS, CONF_SCOPE_IP_SUBNET, CONF_KIND_ADDRESS,
	  CONF_REPEAT | CONF_LIST, .size = 0 },
	{ "module_name", CONF_TAG_MODULE, CONF_SCOPE_PACKAGE, CONF_KIND_SERVICE,
	  CONF_REPEAT | CONF_LIST | CONF_ITEM, .max = CONF_MODULE_NAME_MAX,
	  .most = CONF_MODULES_MAX, .step = "module" },
	{ "module_attribute", CONF_TAG_ATTRIBUTE, CONF_SCOPE_PACKAGE, CONF_KIND_SERVICE,
	  CONF_REPEAT | CONF_ITEM | CONF_HIDDEN | CONF_SECRET, .max = 511 },
	{ "service_name", CONF_TAG_SERVICE, CONF_SCOPE_PACKAGE, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX },
	{ "service_cmd", CONF_TAG_SERVICE_CMD, CONF_SCOPE_SERVICE, CONF_KIND_COMMAND,
	  CONF_REQUIRED | CONF_SECRET, FIELD(conf_service, cmd), .max = CONF_TEXT_MAX - 1 },
	{ "service_unit", CONF_TAG_SERVICE_UNIT, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM, .max = 250 },
	{ "ocf_agent", CONF_TAG_OCF_AGENT, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM, .max = 127 },
	{ "ocf_param", CONF_TAG_OCF_PARAM, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM | CONF_REPEAT | CONF_SECRET, .max = 511, .most = CONF_PKG_ITEMS_MAX },
	{ "ocf_promotable", CONF_TAG_OCF_PROMOTABLE, CONF_SCOPE_SERVICE, CONF_KIND_YES_NO,
	  CONF_ITEM | CONF_SPARSE, .size = 0 },
	{ "ocf_monitor_interval", CONF_TAG_OCF_INTERVAL, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "ocf_monitor_timeout", CONF_TAG_OCF_TIMEOUT, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "ocf_check_level", CONF_TAG_OCF_LEVEL, CONF_SCOPE_SERVICE, CONF_KIND_NUMBER,
	  CONF_ITEM | CONF_SPARSE, .max = 100 },
	{ "ocf_trust_stop", CONF_TAG_OCF_TRUST_STOP, CONF_SCOPE_SERVICE, CONF_KIND_YES_NO,
	  CONF_ITEM | CONF_SPARSE, .size = 0 },
	{ "service_start_timeout", CONF_TAG_SERVICE_START, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "service_restart_timeout", CONF_TAG_RESTART_TIMEOUT, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "service_crash_timeout", CONF_TAG_CRASH_TIMEOUT, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "service_probe", CONF_TAG_PROBE, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM | CONF_SECRET, .max = 511 },
	{ "service_probe_interval", CONF_TAG_PROBE_INTERVAL, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "service_probe_timeout", CONF_TAG_PROBE_TIMEOUT, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  CONF_ITEM, .min = 100 * MS, .max = 86400 * S },
	{ "service_probe_failures", CONF_TAG_PROBE_FAILURES, CONF_SCOPE_SERVICE, CONF_KIND_NUMBER,
	  CONF_ITEM, .max = 1000 },
	{ "service_needed_by_clients", CONF_TAG_SERVICE_NEEDED, CONF_SCOPE_SERVICE,
	  CONF_KIND_YES_NO, CONF_ITEM | CONF_SPARSE, .usual = 1 },
	{ "service_memory_limit", CONF_TAG_MEMORY_LIMIT, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM, .max = 15 },
	{ "service_cpu_limit", CONF_TAG_CPU_LIMIT, CONF_SCOPE_SERVICE, CONF_KIND_SERVICE,
	  CONF_ITEM, .max = 15 },
	{ "service_restart", CONF_TAG_SERVICE_RESTART, CONF_SCOPE_SERVICE, CONF_KIND_RESTART,
	  0, FIELD(conf_service, restart), .min = 1, .max = 1000000 },
	{ "service_fail_fast_enabled", CONF_TAG_SERVICE_FAIL_FAST, CONF_SCOPE_SERVICE,
	  CONF_KIND_YES_NO, 0, FIELD(conf_service, fail_fast) },
	{ "service_halt_timeout", CONF_TAG_SERVICE_HALT, CONF_SCOPE_SERVICE, CONF_KIND_TIME,
	  0, FIELD(conf_service, halt_timeout_ns), .max = SCRIPT_MAX },
	{ "user_name", CONF_TAG_PKG_USER_NAME, CONF_SCOPE_PACKAGE, CONF_KIND_USERS,
	  CONF_REPEAT | CONF_LIST, .max = USERS_LONGEST },
	{ "user_host", CONF_TAG_PKG_USER_HOST, CONF_SCOPE_POLICY, CONF_KIND_HOST,
	  0, FIELD(conf_policy, host), .max = HOST_LONGEST },
	{ "user_role", CONF_TAG_PKG_USER_ROLE, CONF_SCOPE_POLICY, CONF_KIND_CHOICE,
	  CONF_SPARSE, FIELD(conf_policy, role), .usual = CONF_ROLE_NONE, .names = role_names },
	{ "pev_", CONF_TAG_PEV, CONF_SCOPE_PACKAGE, CONF_KIND_TEXT,
	  CONF_REPEAT | CONF_LIST | CONF_SECRET, .max = CONF_TEXT_MAX - 1 },
	{ "secret", CONF_TAG_SECRET, CONF_SCOPE_PACKAGE, CONF_KIND_TEXT,
	  CONF_REPEAT | CONF_ITEM | CONF_AT_ONCE, .max = 127, .most = CONF_PKG_ITEMS_MAX },
};

static const struct conf_keyword tape_table[] = {
	{ "TAPE_DRIVE", CONF_TAG_TAPE_DRIVE, CONF_SCOPE_CLUSTER, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX },
	{ "TAPE_LIBRARY", CONF_TAG_TAPE_LIBRARY, CONF_SCOPE_CLUSTER, CONF_KIND_NAME,
	  CONF_REPEAT | CONF_LIST, .max = CONF_NAME_MAX },
	{ "SERIAL_NUMBER", CONF_TAG_TAPE_SERIAL, CONF_SCOPE_TAPE, CONF_KIND_SERIAL,
	  0, FIELD(conf_tape, serial), .max = CONF_SERIAL_MAX },
};

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static const struct {
	const struct conf_keyword *table;
	size_t count;
} files[CONF_FILES] = {
	[CONF_FILE_CLUSTER] = { cluster_table, COUNT(cluster_table) },
	[CONF_FILE_PACKAGE] = { package_table, COUNT(package_table) },
	[CONF_FILE_TAPES] = { tape_table, COUNT(tape_table) },
};

static_assert(COUNT(cluster_table) <= CONF_KEYWORDS_MAX, "room for a place each");
static_assert(COUNT(package_table) <= CONF_KEYWORDS_MAX, "room for a place each");

const struct conf_keyword *conf_keywords(enum conf_file_type type, size_t *count)
{
	*count = files[type].count;
	return files[type].table;
}

const struct conf_keyword *conf_keyword_find(enum conf_file_type type, const char *name,
					     size_t length)
{
	size_t count;
	const struct conf_keyword *table = conf_keywords(type, &count);

	for (size_t i = 0; i < count; i++) {
		size_t own = strlen(table[i].name);

		if (table[i].flags & CONF_HIDDEN)
			continue;
		if (table[i].tag == CONF_TAG_PEV ? length > own : length == own) {
			if (!strncasecmp(table[i].name, name, own))
				return &table[i];
		}
	}
	return NULL;
}

static const struct conf_keyword *tag_search(u16 tag)
{
	for (int type = 0; type < CONF_FILES; type++)
		for (size_t i = 0; i < files[type].count; i++)
			if (files[type].table[i].tag == tag)
				return &files[type].table[i];
	return NULL;
}

/* Every look at an item comes here, so each tag is searched for only once. */
const struct conf_keyword *conf_keyword_by_tag(u16 tag)
{
	static const struct conf_keyword *_Atomic found[CONF_TAGS];

	if (tag >= CONF_TAGS)
		return NULL;
	if (!found[tag])
		found[tag] = tag_search(tag);
	return found[tag];
}

static char fold(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c | 0x20) : c;
}

static u8 least(u8 a, u8 b)
{
	return a < b ? a : b;
}

#define NAME_LONGEST 40

/* Edit distance: insert, delete, replace, swap neighbours. */
static u8 distance(const char *a, size_t la, const char *b, size_t lb)
{
	u8 rows[3][NAME_LONGEST + 1];

	for (size_t j = 0; j <= lb; j++)
		rows[0][j] = (u8)j;
	for (size_t i = 1; i <= la; i++) {
		u8 *row = rows[i % 3];
		const u8 *up = rows[(i + 2) % 3];
		const u8 *up2 = rows[(i + 1) % 3];

		row[0] = (u8)i;
		for (size_t j = 1; j <= lb; j++) {
			bool same = fold(a[i - 1]) == fold(b[j - 1]);

			row[j] = least(up[j - 1] + !same,
				       least(up[j], row[j - 1]) + 1);
			if (i > 1 && j > 1 && fold(a[i - 1]) == fold(b[j - 2]) &&
			    fold(a[i - 2]) == fold(b[j - 1]))
				row[j] = least(row[j], up2[j - 2] + 1);
		}
	}
	return rows[la % 3][lb];
}

u8 conf_keyword_distance(const char *a, size_t la, const char *b, size_t most)
{
	size_t lb = strlen(b);

	if (la > NAME_LONGEST || lb > NAME_LONGEST || lb > la + most || la > lb + most)
		return (u8)(most + 1);
	return distance(a, la, b, lb);
}

const struct conf_keyword *conf_keyword_nearest(enum conf_file_type type, const char *name,
						size_t length)
{
	const struct conf_keyword *best = NULL;
	u8 best_distance = NAME_LONGEST;
	size_t count;
	const struct conf_keyword *table = conf_keywords(type, &count);

	for (size_t i = 0; i < count; i++) {
		size_t most = 1 + strlen(table[i].name) / 4;
		u8 d;

		if (table[i].flags & CONF_HIDDEN)
			continue;
		d = conf_keyword_distance(name, length, table[i].name, most);
		if (d < best_distance && d <= most) {
			best = &table[i];
			best_distance = d;
		}
	}
	return best;
}
