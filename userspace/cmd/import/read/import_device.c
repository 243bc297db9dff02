// SPDX-License-Identifier: GPL-2.0-or-later
/* What a fence device runs, and for which nodes. The rules are those of pacemaker-fenced 2.1.5. */
#include "import_device.h"
#include "import_fail.h"
#include "import_plugin.h"
#include "import_property.h"
#include "import_report.h"
#include "import_setting.h"

#include <conf/conf_fence.h>

/* Their address is that of one machine. They ignore a plug, unless port_as_ip is set. */
#define ONE_MACHINE	"fence_alom fence_amt fence_amt_ws fence_drac fence_idrac fence_ilo " \
	"fence_ilo2 fence_ilo3 fence_ilo3_ssh fence_ilo4 fence_ilo4_ssh fence_ilo5 " \
	"fence_ilo5_ssh fence_ilo_mp fence_ilo_ssh fence_imm fence_ipmilan fence_ipmilanplus " \
	"fence_rcd_serial fence_redfish fence_rsa fence_rsb"
/* The agents' names for the parameter that chooses the machine. */
#define PLUG_NAMES	"plug port uuid domain"

static const char *parameter(const struct device *device, const char *name)
{
	return import_setting(device->resource->parameter, name);
}

void import_parameter_add(struct import *im, struct setting **list, const char *name,
			  const char *value)
{
	struct setting **end = list;

	while (*end)
		end = &(*end)->next;
	*end = arena_take(im->arena, sizeof(**end));
	**end = (struct setting){ .name = name, .value = value };
}

const char *import_device_drops(const struct setting *given)
{
	const char *name = given->name;

	if (value_among(name, "pcmk_delay_base pcmk_delay_max"))
		return conf_fence_param_refusal("delay");
	if (!strncmp(name, "pcmk_", strlen("pcmk_")) || strstr(name, "CRM_meta") ||
	    value_among(name, "provides priority stonith-timeout crm_feature_set"))
		return "it tunes Pacemaker itself";
	return conf_fence_param_refusal(name);
}

/* ---- its nodes ---- */

static u64 node_named(const struct import *im, const char *name)
{
	for (unsigned int i = 0; i < im->node_count; i++)
		if (value_is(name, im->node[i].uname))
			return 1ULL << i;
	return 0;
}

static u64 list_read(struct import *im, const char *list)
{
	char *rest = arena_print(im->arena, "%s", list ?: ""), *name;
	u64 nodes = 0;

	while ((name = strsep(&rest, " \t\n,;")) && import_spend(im, 1))
		nodes |= node_named(im, name);
	return nodes;
}

/* "n1:1;n2=2,3". A comma separates no entries, and a backslash protects the next byte. */
static u64 map_read(struct import *im, struct device *device, const char *map)
{
	char *word = arena_take(im->arena, strlen(map) + 1), *end = word;
	u64 nodes = 0, node = 0;

	for (const char *at = map; import_spend(im, 1); at++) {
		bool assigns = *at == ':' || *at == '=';

		if (!assigns && !strchr("; \t", *at)) {
			at += *at == '\\' && at[1];
			*end++ = *at;
			continue;
		}
		if (assigns && end > word) {
			node = node_named(im, word);
		} else if (!assigns && node) {
			device->plug[__builtin_ctzll(node)] = word;
			nodes |= node;
			node = 0;
		}
		if (!*at)
			break;
		word = ++end;
	}
	return nodes;
}

/* Pacemaker does not register a device on a node where its score is negative. */
static u64 nodes_running(const struct import *im, const struct resource *resource)
{
	bool opt_in = value_false(import_setting(im->property, "symmetric-cluster"));
	u64 nodes = 0;

	for (unsigned int i = 0; i < im->node_count; i++) {
		bool named = !opt_in;
		int score = 0;

		for (const struct resource *at = resource; at; at = at->parent) {
			score = value_score_add(score, at->score[i]);
			named |= at->named >> i & 1;
		}
		nodes |= (u64)(named && score >= 0) << i;
	}
	return nodes;
}

static void nodes_read(struct import *im, struct device *device)
{
	const char *list = parameter(device, "pcmk_host_list");
	const char *map = parameter(device, "pcmk_host_map");
	const char *check = parameter(device, "pcmk_host_check");
	u64 listed = list_read(im, list) | map_read(im, device, map ?: "");
	bool fixed = check ? value_is(check, "static-list") : list || map;
	const char *own = import_plugin_host(device);

	device->runs = nodes_running(im, device->resource);
	device->asked = !fixed && !own && !value_is(check, "none");
	device->serves = fixed ? listed : own ? list_read(im, own) : ~0ULL;
	for (unsigned int i = 0; i < CONF_NODES_MAX; i++) {
		if (i >= im->node_count || !(device->runs & ~(1ULL << i)))
			device->serves &= ~(1ULL << i);
		else if (!device->plug[i])
			device->plug[i] = im->node[i].uname;
	}
}

/* ---- its parameters ---- */

static bool is_fixed(const struct setting *given, const char *argument)
{
	return !value_is(given->value, "dynamic") &&
	       (!strcmp(given->name, argument) ||
		(value_among(argument, PLUG_NAMES) && value_among(given->name, PLUG_NAMES)));
}

static const char *argument_of(const struct device *device)
{
	const char *given = parameter(device, "pcmk_host_argument"), *argument = given;

	if (!given || value_among(given, "plug port")) {
		if (value_among(device->agent, ONE_MACHINE) &&
		    !value_true(parameter(device, "port_as_ip")))
			return NULL;
		/* Older releases of fence-virt know no plug. */
		argument = value_among(device->agent, "fence_xvm fence_virt") ? "port" : "plug";
	}
	each_setting(device->resource->parameter, at)
		if (is_fixed(at, argument))
			return NULL;
	return value_is(argument, "none") ? NULL : argument;
}

static void parameters_read(struct import *im, struct device *device)
{
	device->argument = argument_of(device);
	each_setting(device->resource->parameter, at) {
		bool replaced = value_is(at->value, "dynamic") &&
				(value_among(at->name, PLUG_NAMES) ||
				 value_is(device->argument, at->name));

		if (!replaced && !import_device_drops(at) && import_spend(im, 10))
			import_parameter_add(im, &device->parameter, at->name, at->value);
	}
}

/* What Pacemaker tells the agent to do with a node. */
static const char *action_of(const struct import *im, const struct device *device)
{
	const char *old = parameter(device, "action") ?: parameter(device, "option");

	if (value_is(old, "") || value_is(old, "reboot"))
		old = NULL;
	if (value_among(import_fencing_property(im, "action"), "off poweroff"))
		return parameter(device, "pcmk_off_action") ?: old ?: "off";
	return parameter(device, "pcmk_reboot_action") ?: old ?: "reboot";
}

static void timeout_read(const struct import *im, struct device *device)
{
	each_setting(device->resource->parameter, at) {
		u64 time_ms;

		if (value_among(at->name, IMPORT_DEVICE_TIMEOUTS) &&
		    value_time_ms(at->value, &time_ms) && time_ms > device->timeout_ms)
			device->timeout_ms = time_ms;
	}
	if (!device->timeout_ms)
		value_time_ms(import_fencing_property(im, "timeout"), &device->timeout_ms);
}

/* ---- the verdict ---- */

/* A device that is only unmanaged still fences. */
static bool is_disabled(const struct import *im, const struct resource *resource)
{
	for (const struct resource *at = resource; at; at = at->parent)
		if (value_is(import_setting(at->meta, "target-role"), "Stopped"))
			return true;
	return value_is(import_meta(im, resource, "target-role"), "Stopped");
}

static const char *fault_of(struct import *im, const struct device *device)
{
	const struct resource *resource = device->resource;

	each_setting(resource->parameter, at) {
		if (at->ruled)
			return arena_print(im->arena, "a rule chooses its parameter %s", at->name);
		if (strchr(at->name, '='))
			return "the name of a parameter has a =";
		if (!strcmp(at->value, IMPORT_SECRET))
			return arena_print(im->arena, "cibsecret keeps its parameter %s outside "
					   "the CIB; add the device by hand, see tocsin help "
					   "FENCE_PARAM", at->name);
	}
	if (value_true(parameter(device, "network_fencing")) ||
	    value_true(parameter(device, "network-fencing")))
		return "with network_fencing the machine keeps its power";
	if (value_is(import_setting(resource->meta, "provides"), "unfencing"))
		return "it needs unfencing, which Tocsin does not do";
	if (!value_among(action_of(im, device), "reboot off poweroff"))
		return "its action is neither reboot nor off";
	return resource->element->refused;
}

/* Return: it can be carried over; else its entry has a verdict. */
static bool device_read(struct import *im, struct device *device)
{
	struct resource *resource = device->resource;
	const char *fault;

	if (import_plugin_is_powerless(im, device))
		return false;
	if (value_false(import_fencing_property(im, "enabled")) || is_disabled(im, resource)) {
		import_say(im, resource->entry, NOT_NEEDED, "%s", is_disabled(im, resource) ?
			   "it is stopped" : "fencing is not enabled");
		return false;
	}
	fault = import_plugin_translate(im, device) ?: fault_of(im, device);
	if (fault) {
		import_say(im, resource->entry, LEFT_OUT, "%s", fault);
		return false;
	}
	if (!device->agent) {
		device->agent = element_text(resource->agent, "type");
		parameters_read(im, device);
	}
	nodes_read(im, device);
	timeout_read(im, device);
	device->stays_off = !value_is(action_of(im, device), "reboot");
	return true;
}

void import_devices_read(struct import *im)
{
	struct device **end = &im->device;

	each_resource(im, at) {
		if (at->kind != PRIMITIVE || !value_is(element_get(at->agent, "class"), "stonith"))
			continue;
		*end = arena_take(im->arena, sizeof(**end));
		(*end)->resource = at;
		if (!device_read(im, *end))
			(*end)->agent = NULL;
		end = &(*end)->next;
	}
}
