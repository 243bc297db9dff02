// SPDX-License-Identifier: GPL-2.0-or-later
/* The package files. */
#include "import_write.h"
#include "import_part.h"
#include "import_pass.h"
#include "import_ping.h"
#include "import_preference.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_script.h"
#include "import_setting.h"
#include "import_text.h"

#include <conf/conf_agent.h>
#include <conf/conf_out.h>

static void time_write(struct import *im, struct import_file *file, struct element *origin,
		       const char *keyword, u64 time_ms)
{
	char text[32];
	struct conf_out out = conf_out_start(text, sizeof(text));

	conf_out_time(&out, time_ms * BASE_NS_PER_MS);
	if (time_ms)
		import_line(im, file, origin, keyword, "%s", text);
}

static void unit_write(struct import *im, struct import_file *file, const struct resource *member)
{
	const char *type = element_text(member->agent, "type");
	bool complete = value_among(strrchr(type, '.'), ".service .socket .mount .timer .path "
				    ".target .automount .swap .slice .scope .device");

	import_line(im, file, member->element, "  service_unit", "%s%s", type,
		    complete ? "" : ".service");
}

static void agent_write(struct import *im, struct import_file *file, const struct resource *member)
{
	struct element *origin = member->element;

	import_line(im, file, origin, "  ocf_agent", "ocf:%s:%s",
		    element_text(member->agent, "provider"), element_text(member->agent, "type"));
	if (member->top->primary)
		import_line(im, file, origin, "  ocf_promotable", "yes");
	each_setting(member->parameter, at) {
		if (strcmp(at->value, IMPORT_SECRET))
			import_line(im, file, origin, "  ocf_param", "%s=%s", at->name, at->value);
		else
			import_comment(im, file, "Add its value: ocf_param %s=", at->name);
	}
}

static void guest_write(struct import *im, struct import_file *file, const struct resource *member)
{
	const struct guest *guest = member->package->guest;
	struct element *origin = member->element;

	import_line(im, file, origin, "  ocf_agent", CONF_GUEST_AGENT);
	import_line(im, file, origin, "  ocf_param", "domain=%s", guest->domain);
	import_line(im, file, origin, "  ocf_param", "uri=%s", guest->uri);
	import_line(im, file, origin, "  ocf_param", "migrate_uri=%s", guest->migrate_uri);
	file->definition = arena_take(im->arena, sizeof(*file->definition));
	file->definition->name = arena_print(im->arena, "%s.xml", member->package->name);
	file->definition->text = arena_print(im->arena, "%s", guest->definition);
}

static void ocf_write(struct import *im, struct import_file *file, const struct resource *member)
{
	const struct service *service = &member->service;
	struct element *origin = member->element;

	if (member->package->guest)
		guest_write(im, file, member);
	else
		agent_write(im, file, member);
	time_write(im, file, origin, "  ocf_monitor_interval", service->interval_ms);
	time_write(im, file, origin, "  ocf_monitor_timeout", service->timeout_ms);
	if (service->check_level)
		import_line(im, file, origin, "  ocf_check_level", "%s", service->check_level);
}

/* A primary leaves a replica that is being restarted. Other packages wait until it has ended. */
static bool has_follower(const struct import *im, const struct resource *clone)
{
	each_relation(im, at)
		if (at->needs && at->kind != RELATION_AFTER && at->other->top == clone)
			return true;
	return false;
}

static void service_write(struct import *im, struct import_file *file,
			  const struct resource *member)
{
	const struct service *service = &member->service;
	struct element *origin = member->element;

	import_line(im, file, origin, "service_name", "%s", service->name);
	if (value_is(element_get(member->agent, "class"), "ocf"))
		ocf_write(im, file, member);
	else
		unit_write(im, file, member);
	time_write(im, file, origin, "  service_start_timeout", service->start_ms);
	time_write(im, file, origin, "  service_halt_timeout", service->stop_ms);
	if (service->restart && service->restart != CONF_RESTART_UNLIMITED)
		import_line(im, file, origin, "  service_restart", "%u", service->restart);
	else
		import_line(im, file, origin, "  service_restart", "%s",
			    service->restart ? "unlimited" : "none");
	if (service->restart && (!member->top->primary || has_follower(im, member->top)))
		time_write(im, file, origin, "  service_restart_timeout", service->restart_ms);
	if (service->fail_fast)
		import_line(im, file, origin, "  service_fail_fast_enabled", "yes");
}

static void resource_comment(struct import *im, struct import_file *file,
			     const struct resource *resource)
{
	const char *description = element_get(resource->element, "description");

	import_comment(im, file, "From resource %s%s%.500s", resource->id, description ? ": " : "",
		       description ?: "");
}

static void placement_write(struct import *im, struct import_file *file,
			    const struct package *package)
{
	struct element *origin = package->first->element;

	for (unsigned int i = 0; i < package->node_count; i++)
		import_line(im, file, origin, "node_name", "%s", im->node[package->node[i]].name);
	if (package->type == CONF_FAILOVER && package->balanced)
		import_line(im, file, origin, "failover_policy", "min_package_node");
	if (package->type == CONF_FAILOVER && package->failback)
		import_line(im, file, origin, "failback_policy", "automatic");
	if (package->priority)
		import_line(im, file, origin, "priority", "%u", package->priority);
	time_write(im, file, origin, "failure_timeout", package->failure_timeout_ms);
	if (package->blocks)
		import_line(im, file, origin, "recovery_policy", "manual");
	for (unsigned int i = 0; i < im->capacity_count; i++) {
		if (!package->weight[i])
			continue;
		import_line(im, file, origin, "weight_name", "%s", im->capacity[i]);
		import_line(im, file, origin, "  weight_value", "%llu",
			    (unsigned long long)package->weight[i]);
	}
	for (const struct dependency *at = package->dependency; at; at = at->next) {
		if (!at->element)
			continue;	/* primary_of implies it */
		import_line(im, file, at->element, "dependency_name", "%s", at->other->name);
		import_line(im, file, at->element, "  dependency_condition", "%s = %s",
			    at->other->name, at->down ? "DOWN" : "UP");
		import_line(im, file, at->element, "  dependency_location", "%s",
			    conf_location_names[at->location]);
	}
	for (unsigned int i = 0; i < package->after_count; i++)
		import_line(im, file, package->after[i].element, "start_after", "%s",
			    package->after[i].other->name);
	for (const struct preference *at = package->preference; at; at = at->next)
		if (at->score)
			import_line(im, file, at->element, import_preference_keyword(at), "%s",
				    at->other->name);
}

/* Peers and firewalls of the site know the nodes' addresses, unless it has used IPsrcaddr. */
static void source_write(struct import *im, struct import_file *file, const struct package *package)
{
	struct element *origin = NULL;

	for (unsigned int i = 0; i < package->member_count; i++) {
		if (package->member[i]->part == PART_SOURCE)
			return;
		if (package->member[i]->part == PART_ADDRESS)
			origin = origin ?: package->member[i]->element;
	}
	if (origin)
		import_line(im, file, origin, "ip_source", "no");
}

static void package_write(struct import *im, struct import_file *file,
			  const struct package *package)
{
	const struct entry *held = import_package_held(im, package);
	struct element *origin = package->first->element;

	file->name = arena_print(im->arena, "%s.pkg", package->name);
	import_comment(im, file, "Written by cmimport.");
	resource_comment(im, file, package->first->replicas ?: package->first);
	import_line(im, file, origin, "package_name", "%s", package->name);
	if (package->type != CONF_FAILOVER)
		import_line(im, file, origin, "package_type", "%s", conf_type_names[package->type]);
	if (package->role)
		import_line(im, file, package->role->element, "primary_of", "%s",
			    package->role->replicas->package->name);
	if (held)
		import_comment(im, file, "Not carried over: %s: %s", held->subject, held->reason);
	if (import_package_waits(im, package))
		import_text(im, file, NULL, package->commands.text ?
			    IMPORT_WAITS ", a stale replica could be promoted." :
			    package->guest ? IMPORT_WAITS ", libvirt lacks its definition." :
			    IMPORT_WAITS ", a node that was in standby could get it.");
	if (held || package->stopped || import_package_waits(im, package))
		import_line(im, file, origin, "auto_run", "no");
	placement_write(im, file, package);
	if (package->guest) {
		import_line(im, file, package->member[0]->element, "live_migration", "yes");
		time_write(im, file, origin, "migration_timeout", package->guest->timeout_ms);
	}
	import_ping_package_write(im, file, package);
	source_write(im, file, package);
	for (enum part part = PART_VG; part <= PART_SERVICE; part++) {
		for (unsigned int i = 0; i < package->member_count; i++) {
			struct resource *member = package->member[i];

			if (member->part != part)
				continue;
			import_text(im, file, NULL, "");
			resource_comment(im, file, member);
			if (part == PART_SERVICE)
				service_write(im, file, member);
			else
				import_part_write(im, file, member);
		}
	}
}

void import_packages_write(struct import *im)
{
	each_package(im, package)
		package_write(im, &im->result->file[1 + package - im->package], package);
}
