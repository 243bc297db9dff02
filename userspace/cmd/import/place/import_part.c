// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Volume groups, file systems and addresses become the package's own where that changes neither
 * their meaning nor the order that they need. The others stay with their agents.
 */
#include "import_part.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"
#include "import_text.h"

#include <conf/conf_address.h>

#define LETTERS		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define BY_UUID		"/dev/disk/by-uuid/"

static const char *parameter(const struct resource *resource, const char *name)
{
	return import_setting(resource->parameter, name) ?: "";
}

/* Return: the first parameter that is not one of @names, or NULL. */
static const char *other_parameter(const struct resource *resource, const char *names)
{
	each_setting(resource->parameter, at)
		if (!value_among(at->name, names))
			return at->name;
	return NULL;
}

static bool is_plain(const char *text)
{
	return !text[strspn(text, LETTERS "/._-+:=,@")];
}

static bool is_nfs(const struct resource *resource)
{
	return value_among(parameter(resource, "fstype"), "nfs nfs4");
}

static const char *group_name(const struct resource *resource)
{
	return parameter(resource, import_is_agent(resource, "LVM") ? "volgrpname" : "vgname");
}

static bool is_group(const struct resource *resource)
{
	const char *mode = parameter(resource, "activation_mode");

	if (import_is_agent(resource, "LVM"))
		return value_true(parameter(resource, "exclusive")) &&
		       !other_parameter(resource, "volgrpname exclusive tag");
	return (!*mode || value_is(mode, "exclusive")) &&
	       !other_parameter(resource, "vgname vg_access_mode activation_mode tag");
}

static bool is_file_system(const struct resource *resource)
{
	const char *device = parameter(resource, "device"), *fsck = parameter(resource, "run_fsck");

	if (other_parameter(resource, "device directory fstype options run_fsck fast_stop "
			    "force_unmount") || (*fsck && !value_is(fsck, "auto")) ||
	    value_false(parameter(resource, "force_unmount")) || !is_plain(device) ||
	    !is_plain(parameter(resource, "directory")) ||
	    !is_plain(parameter(resource, "options")))
		return false;
	if (is_nfs(resource))
		return strstr(device, ":/");
	return value_among(parameter(resource, "fstype"), "ext2 ext3 ext4 xfs btrfs") &&
	       (!strncmp(device, "/dev/", strlen("/dev/")) ||
		!strncmp(device, "UUID=", strlen("UUID=")));
}

enum part import_part_of(const struct resource *resource)
{
	if (resource->element->as_agent)
		return PART_SERVICE;
	if (import_is_agent(resource, "LVM LVM-activate") && is_group(resource))
		return PART_VG;
	if (import_is_agent(resource, "Filesystem") && is_file_system(resource))
		return PART_FS;
	if (import_is_agent(resource, "IPaddr IPaddr2") &&
	    !other_parameter(resource, "ip cidr_netmask nic"))
		return PART_ADDRESS;
	if (import_is_agent(resource, "IPsrcaddr") &&
	    !other_parameter(resource, "ipaddress cidr_netmask proto metric"))
		return PART_SOURCE;
	return PART_SERVICE;
}

/* ---- addresses ---- */

/* Return: is the node in the address's subnet, with the interface that the agent was given? */
static bool subnet_find(const struct import *im, const struct conf_node *node,
			const struct resource *resource, struct conf_address *subnet)
{
	const char *ip = parameter(resource, "ip"), *nic = parameter(resource, "nic");
	struct conf_address address;

	if (conf_address_parse(ip, strlen(ip), &address) || address.prefix_len)
		return false;
	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *interface = &node->interface[i];

		for (u8 k = 0; k < interface->address_count; k++) {
			*subnet = conf_address_network(&interface->address[k].address);
			if (subnet->prefix_len && conf_address_within(&address, subnet))
				return !*nic || im->draft || !strcmp(nic, interface->name);
		}
	}
	return false;
}

/* Return: 0 if it is not given; UINT64_MAX if it is no number, such as 255.255.255.0. */
static u64 prefix_of(const struct resource *resource)
{
	const char *text = parameter(resource, "cidr_netmask");
	u64 prefix = 0;

	return *text && base_str_u64(text, 1, 128, &prefix) ? UINT64_MAX : prefix;
}

static const char *address_fault(const struct import *im, struct resource *resource)
{
	const struct package *package = resource->package;
	u64 prefix = prefix_of(resource);

	for (unsigned int i = 0; i < package->node_count; i++)
		if (!subnet_find(im, im->node[package->node[i]].conf, resource, &resource->subnet))
			return "the cluster file lacks its subnet or its interface on a node";
	if (prefix && prefix != resource->subnet.prefix_len &&
	    prefix != (resource->subnet.family == 4 ? 32U : 128U))
		return "its cidr_netmask is not the prefix length of the subnet";
	return NULL;
}

/* ip_source acts on the package's own processes, with its first ip_address of the family. */
static const char *source_fault(const struct package *package, unsigned int index)
{
	const char *source = parameter(package->member[index], "ipaddress"), *first = NULL;
	bool has_service = false;

	for (unsigned int i = 0; i < package->member_count; i++) {
		const struct resource *member = package->member[i];

		if (member->part == PART_SOURCE && i < index)
			return "the package has a source address already";
		if (member->part == PART_ADDRESS && i < index && member->subnet.family == 4)
			first = first ?: parameter(member, "ip");
		has_service |= member->part == PART_SERVICE;
	}
	if (!value_is(first, source))
		return "its address is not the package's first ip_address";
	return has_service ? NULL : "the package has no service that ip_source would act on";
}

/* ---- the choice ---- */

/* Local storage does not need an address, so it may start before one that came first. */
static bool may_follow(const struct resource *member, const struct resource *before)
{
	return before->part <= member->part || before->part == PART_SOURCE ||
	       member->part == PART_SOURCE ||
	       (import_is_agent(before, "IPaddr IPaddr2") &&
		(member->part == PART_VG || (member->part == PART_FS && !is_nfs(member))));
}

static bool is_service_name(const struct import *im, const char *name)
{
	each_resource(im, at)
		if (value_is(at->service.name, name))
			return true;
	return false;
}

static void service_choose(struct import *im, struct resource *member, const char *why)
{
	const char *class = element_text(member->agent, "class"), *name;
	unsigned int number = 1;

	while (is_service_name(im, name = import_name(im, member->id, number)) &&
	       import_spend(im, 8))
		number++;
	member->part = PART_SERVICE;
	member->service.name = name;
	import_say(im, member->entry, CARRIED, "service %s of package %s", name,
		   member->package->name);
	if (import_is_agent(member, "IPaddr IPaddr2 IPsrcaddr Filesystem LVM LVM-activate"))
		import_note(im, member->entry, "it stays with its agent, because %s", why);
	if (import_is_agent(member, IMPORT_DISK_AGENTS))
		import_note(im, member->entry, "Tocsin neither holds nor reserves its disks");
	if (value_among(class, "lsb service"))
		import_note(im, member->entry, "it runs as a systemd unit, which fails when its "
			    "last process ends; the script's status action is not called");
	if (!value_is(class, "ocf"))
		return;
	if (strcmp(name, member->id))
		import_note(im, member->entry, "the agent sees this name as its instance");
	if (value_is(element_get(member->agent, "provider"), "pacemaker"))
		import_note(im, member->entry, "keep the package that has Pacemaker's agents");
	else if (!value_is(element_get(member->agent, "provider"), "heartbeat") &&
		 !member->top->primary)
		import_note(im, member->entry, "make sure that its agent calls no crm_* command");
}

static void member_choose(struct import *im, struct package *package, unsigned int index)
{
	static const char *const keywords[] = { "vg", "fs_name", "ip_address", "ip_source" };
	struct resource *member = package->member[index];
	const char *why = NULL;
	bool overtakes = false;

	if (member->part == PART_SERVICE)
		why = "the package's own keywords cannot say the same";
	for (unsigned int i = 0; !why && i < index; i++) {
		if (!may_follow(member, package->member[i]))
			why = arena_print(im->arena, "it starts after %s", package->member[i]->id);
		overtakes |= package->member[i]->part > member->part && member->part < PART_ADDRESS;
	}
	if (!why && member->part == PART_ADDRESS)
		why = address_fault(im, member);
	if (!why && member->part == PART_SOURCE)
		why = source_fault(package, index);
	if (why) {
		service_choose(im, member, why);
		return;
	}
	import_say(im, member->entry, CARRIED, "%s of package %s, which Tocsin starts and watches "
		   "without the agent and its timeouts", keywords[member->part], package->name);
	if (overtakes)
		import_note(im, member->entry, "it now starts before the addresses");
	if (member->part == PART_SOURCE)
		import_note(im, member->entry, "only the package's own processes now send from "
			    "the address, and not the rest of the node");
	if (member->part == PART_VG)
		import_note(im, member->entry, "hand the group over with cmvgchange -c y first");
}

void import_parts_choose(struct import *im)
{
	each_package(im, package)
		for (unsigned int i = 0; i < package->member_count; i++)
			member_choose(im, package, i);
	each_resource(im, at)
		if (at->kind != PRIMITIVE && at->kind != ROLE && at->package)
			import_say(im, at->entry, CARRIED, "%spackage %s",
				   at->top->kind == CLONE ? "multi-node " : "", at->package->name);
}

/* ---- lines ---- */

static void file_system_write(struct import *im, struct import_file *file,
			      const struct resource *resource)
{
	const char *device = parameter(resource, "device");
	struct element *origin = resource->element;

	if (is_nfs(resource)) {
		const char *colon = strstr(device, ":/");

		import_line(im, file, origin, "fs_name", "%s", colon + 1);
		import_line(im, file, origin, "  fs_server", "%.*s", (int)(colon - device), device);
	} else if (*device == '/') {
		import_line(im, file, origin, "fs_name", "%s", device);
	} else {
		import_line(im, file, origin, "fs_name", BY_UUID "%s", device + strlen("UUID="));
	}
	import_line(im, file, origin, "  fs_directory", "%s", parameter(resource, "directory"));
	import_line(im, file, origin, "  fs_type", "%s", parameter(resource, "fstype"));
	if (*parameter(resource, "options"))
		import_line(im, file, origin, "  fs_mount_opt", "-o %s",
			    parameter(resource, "options"));
}

void import_part_write(struct import *im, struct import_file *file, struct resource *resource)
{
	char subnet[CONF_ADDRESS_TEXT_MAX];

	if (resource->part == PART_VG) {
		import_line(im, file, resource->element, "vg", "%s", group_name(resource));
	} else if (resource->part == PART_FS) {
		file_system_write(im, file, resource);
	} else if (resource->part == PART_SOURCE) {
		import_line(im, file, resource->element, "ip_source", "yes");
	} else {
		conf_address_print(&resource->subnet, subnet);
		import_line(im, file, resource->element, "ip_subnet", "%s", subnet);
		import_line(im, file, resource->element, "  ip_address", "%s",
			    parameter(resource, "ip"));
	}
}
