// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_plugin.h"
#include "import_report.h"
#include "import_setting.h"

#include <ctype.h>

#include <conf/conf_fence.h>
#include <conf/conf_lun.h>

#define IPMI	"external/ipmi"

/* The plugins of cluster-glue, and the agents of fence-agents for the same devices. */
static const struct {
	const char *plugins, *agent;
} equivalents[] = {
	{ IPMI " ipmilan", "fence_ipmilan" },
	{ "external/libvirt", "fence_virsh" },
	{ "external/vcenter external/vmware", "fence_vmware_rest" },
	{ "external/ec2", "fence_aws" },
	{ "external/riloe", "fence_ilo" },
	{ "drac3", "fence_drac" },
	{ "external/drac5", "fence_drac5" },
	{ "external/ibmrsa external/ibmrsa-telnet", "fence_rsa" },
	{ "ibmhmc external/hmchttp", "fence_lpar" },
	{ "bladehpi", "fence_bladecenter" },
	{ "apcmaster", "fence_apc" },
	{ "apcmastersnmp external/rackpdu", "fence_apc_snmp" },
	{ "wti_nps", "fence_wti" },
	{ "external/sbd", "fence_sbd" },
	{ "external/kdumpcheck", "fence_kdump" },
	{ "null ssh external/ssh suicide meatware", "fence_dummy" },
};

static const char *type_of(const struct device *device)
{
	return element_text(device->resource->agent, "type");
}

static const char *parameter(const struct device *device, const char *name)
{
	return import_setting(device->resource->parameter, name);
}

static const char *equivalent_of(const struct device *device)
{
	for (size_t i = 0; i < sizeof(equivalents) / sizeof(equivalents[0]); i++)
		if (value_among(type_of(device), equivalents[i].plugins))
			return equivalents[i].agent;
	return NULL;
}

/* The first of its disks. It may be named only in sbd's own file, which cmimport does not read. */
static const char *sbd_disk(struct import *im, const struct device *device)
{
	const char *all = parameter(device, "sbd_device") ?: parameter(device, "devices");
	size_t length = 0;

	if (!all || strncmp(all, "/dev/", strlen("/dev/")))
		return "DEVICE";
	while (all[length] && (isalnum((unsigned char)all[length]) ||
			       strchr("/-_.:+@", all[length])))
		length++;
	if (length > CONF_LUN_PATH_LONGEST || !strchr(",; ", all[length]))
		return "DEVICE";
	return arena_copy(im->arena, all, length);
}

bool import_plugin_is_powerless(struct import *im, struct device *device)
{
	const char *agent = equivalent_of(device) ?: type_of(device);
	const char *substitute = conf_fence_substitute(agent);
	struct entry *entry = device->resource->entry;

	if (!substitute)
		return false;
	device->powerless = true;
	import_say(im, entry, NOT_NEEDED, "it switches no power: %s", substitute);
	if (value_among(agent, "fence_scsi fence_mpath"))
		import_note(im, entry, "remove its keys from the disks");
	if (value_is(agent, "fence_sbd")) {
		im->sbd_disk = sbd_disk(im, device);
		import_note(im, entry, "for that give cmquerycl -L %s; see tocsin help "
			    "CLUSTER_LOCK_LUN", im->sbd_disk);
	}
	return true;
}

/* Both run ipmitool, with these options. */
static const char *ipmi_translate(struct import *im, struct device *device)
{
	static const char *const names[][2] = {
		{ "ipaddr", "ip" }, { "userid", "username" }, { "passwd", "password" },
		{ "priv", "privlvl" }, { "ipmitool", "ipmitool_path" },
	};
	const char *interface = parameter(device, "interface") ?: "";
	const char *method = parameter(device, "passwd_method") ?: "";

	if (*method && !value_among(method, "param env"))
		return "fence_ipmilan replaces this plugin, but reads no file with the password; "
		       "add it by hand with password_script, see tocsin help FENCE_PARAM";
	if ((*interface && !value_among(interface, "lan lanplus")) || !parameter(device, "ipaddr"))
		return "fence_ipmilan replaces this plugin, but needs an address and the interface "
		       "lan or lanplus";
	device->agent = "fence_ipmilan";
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		const char *value = parameter(device, names[i][0]);

		if (value && *value)
			import_parameter_add(im, &device->parameter, names[i][1], value);
	}
	if (value_is(interface, "lanplus"))
		import_parameter_add(im, &device->parameter, "lanplus", "1");
	return NULL;
}

const char *import_plugin_translate(struct import *im, struct device *device)
{
	const char *type = type_of(device), *agent = equivalent_of(device);

	if (value_among(type, "fence_compute fence_evacuate fence_legacy"))
		return "its agent works only with Pacemaker";
	if (!strncmp(type, "fence_", strlen("fence_")))
		return NULL;
	if (value_is(type, IPMI))
		return ipmi_translate(im, device);
	return arena_print(im->arena, "Tocsin runs no plugins of cluster-glue; add %s by hand, see "
			   "tocsin help FENCE_AGENT",
			   agent ?: "an agent of the package fence-agents");
}

const char *import_plugin_host(const struct device *device)
{
	return value_is(type_of(device), IPMI) ? parameter(device, "hostname") : NULL;
}
