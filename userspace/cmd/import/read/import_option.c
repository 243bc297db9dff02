// SPDX-License-Identifier: GPL-2.0-or-later
/* Meta-attributes, their defaults, and utilization. */
#include "import_option.h"
#include "import_guest.h"
#include "import_idle.h"
#include "import_maintenance.h"
#include "import_operation.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"
#include "import_text.h"

#define FAILURE_TIMEOUT_MAX_MS	(168 * 3600 * 1000ULL)
#define NO	"false off no n 0"
#define YES	"true on yes y 1"

/* @usual: the values to which the row applies; NULL: all. The first row that fits counts. */
static const struct {
	const char *names, *usual;
	enum verdict verdict;
	bool holds;
	const char *reason;
} options[] = {
	{ "target-role", "Stopped", CARRIED, false, "auto_run no, for the whole package" },
	{ "target-role", "Started Master Promoted default", CARRIED, false, "auto_run" },
	{ "resource-stickiness", NULL, CARRIED, false, "failback_policy follows from it" },
	{ "migration-threshold", NULL, CARRIED, false, "service_restart is one less" },
	{ "priority", NULL, CARRIED, false, "priority" },
	{ "failure-timeout", NULL, CARRIED, false,
	  "failure_timeout, the longest of a package; it does not reset the count of restarts" },
	{ "is-managed critical collocated", YES, NOT_NEEDED, false, "Tocsin does the same" },
	{ "maintenance allow-migrate notify ordered promotable globally-unique", NO, NOT_NEEDED,
	  false, "it is off" },
	{ "clone-node-max clone-min", "0 1", NOT_NEEDED, false, "Tocsin does the same" },
	{ "interleave", NULL, NOT_NEEDED, false,
	  "an instance waits only for those of its own node" },
	{ "requires", NULL, NOT_NEEDED, false,
	  "a package starts only with quorum, and once its former node must be down" },
	{ "multiple-active", NULL, NOT_NEEDED, false,
	  "a package that is found active on several nodes waits for the administrator" },
	{ "allow-unhealthy-nodes description", NULL, NOT_NEEDED, false, "it has no effect here" },
	{ "allow-migrate", YES, CARRIED, false,
	  "each virtual machine has a line on it; other resources are stopped and started" },
	{ "allow-migrate", NULL, NOT_POSSIBLE, false, "it is neither true nor false" },
	{ "critical", NULL, NOT_POSSIBLE, false, "its failure moves all that is in its package" },
	{ "is-managed maintenance", "default", NOT_NEEDED, false, "it is the default" },
	{ "is-managed maintenance", NULL, CARRIED, false, IMPORT_UNMANAGED },
	{ "restart-type", "ignore", NOT_NEEDED, false, "it is the default" },
	{ "notify", NULL, NOT_POSSIBLE, true, "agents are not told of other instances" },
	{ "ordered", NULL, NOT_POSSIBLE, true, "the instances of a package start at once" },
	{ "clone-min", NULL, NOT_POSSIBLE, true, "one instance is enough for what depends on it" },
	{ "target-role clone-max clone-node-max promotable globally-unique", NULL, NOT_POSSIBLE,
	  true, "Tocsin has nothing like it" },
};

/* Of a promotable clone, and of what is in it. Return: the verdict is given. */
static bool option_judge_role(struct import *im, const struct resource *clone,
			      const struct setting *option, struct entry *entry)
{
	if (value_among(option->name, "promotable promoted-max master-max promoted-node-max "
			"master-node-max"))
		import_say(im, entry, CARRIED, "ocf_promotable, and one primary");
	else if (value_is(option->name, "notify"))
		import_say(im, entry, value_true(option->value) ? CARRIED : NOT_NEEDED,
			   "an agent gets notifications if its meta-data have that action");
	else if (value_is(option->name, "target-role") &&
		 value_among(option->value, IMPORT_UNPROMOTED))
		import_say(im, entry, CARRIED, "auto_run no, for package %s",
			   clone->primary->package->name);
	return entry->reason;
}

/* Options whose verdict needs more than the table. Return: it is given. */
static bool option_judge_value(struct import *im, struct resource *resource,
			       const struct setting *option, struct entry *entry)
{
	bool clone = resource && resource->kind == CLONE;
	u64 time_ms;
	int number;

	if (value_is(option->name, "clone-max") && clone && value_score(option->value, &number)) {
		if (number < (int)resource->package->node_count)
			import_hold(im, resource, entry,
				    "a multi-node package runs on all its nodes; "
				    "shorten its list of node_name");
		import_say(im, entry, CARRIED, "an instance on each node of the package");
		if (im->standby && number == (int)resource->package->node_count &&
		    !(im->standby & (resource->end - 1)->allowed))
			import_note(im, entry, "node_name lacks the nodes in standby, so they get "
				    "no instance after the standby either");
	} else if (value_is(option->name, "priority") && resource && resource->top->kind == CLONE) {
		import_say(im, entry, NOT_NEEDED, "multi-node packages go before all others");
	} else if (value_is(option->name, "ordered") && resource && resource->kind == GROUP) {
		import_say(im, entry, CARRIED, "the members start one after the other");
	} else if (value_is(option->name, "critical") && resource && !resource->parent &&
		   resource->kind == PRIMITIVE && resource->package->member_count == 1) {
		import_say(im, entry, CARRIED, "it is a package of its own");
	} else if (value_is(option->name, "migration-threshold") && resource &&
		   resource->kind == PRIMITIVE && resource->part != PART_SERVICE) {
		import_say(im, entry, NOT_NEEDED, "only services are restarted");
	} else if (value_is(option->name, "failure-timeout") &&
		   (!value_time_ms(option->value, &time_ms) || time_ms > FAILURE_TIMEOUT_MAX_MS)) {
		import_say(im, entry, NOT_POSSIBLE, "it is no time of up to 168 hours");
	} else if (value_among(option->name, "resource-stickiness migration-threshold priority") &&
		   !value_score(option->value, &number)) {
		import_say(im, entry, NOT_POSSIBLE, "it is no number");
	}
	return entry->reason;
}

/* @resource: NULL for a default */
static void option_judge(struct import *im, struct resource *resource, const struct setting *option,
			 struct entry *entry)
{
	const char *idle = import_option_idle(im, resource, option);
	bool stops = value_is(option->value, "Stopped") ||
		     value_among(option->name, "is-managed maintenance");

	if (idle) {
		import_say(im, entry, NOT_NEEDED, "%s", idle);
		return;
	}
	if (!option->ruled && resource && resource->top->primary &&
	    option_judge_role(im, resource->top, option, entry))
		return;
	if (!option->ruled && option_judge_value(im, resource, option, entry))
		return;
	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		const char *reason = option->ruled ? "a rule decides whether it applies" :
				     options[i].reason;

		if (!value_among(option->name, options[i].names) ||
		    (options[i].usual && !value_among(option->value, options[i].usual)))
			continue;
		import_say(im, entry, option->ruled ? NOT_POSSIBLE : options[i].verdict, "%s",
			   reason);
		if (options[i].holds || (option->ruled && stops))
			import_hold(im, resource, entry, reason);
		return;
	}
	import_say(im, entry, NOT_POSSIBLE, "Tocsin has nothing like it, and does not pass it on");
}

static void operation_default_judge(struct import *im, const struct setting *option)
{
	struct entry *entry = import_entry(im, option->element, "operation default %s",
					   option->name);
	const char *ruled = "a rule decides whether it applies";

	if (import_operation_option_is_idle(im, option->name, option->value))
		import_say(im, entry, NOT_NEEDED, "it has no effect on Pacemaker's operations");
	else if (option->ruled && value_is(option->name, "on-fail"))
		import_hold(im, NULL, entry, ruled);
	else if (option->ruled)
		import_say(im, entry, NOT_POSSIBLE, "%s", ruled);
	else if (value_among(option->name, "timeout interval on-fail enabled"))
		import_say(im, entry, CARRIED, "it counts as a setting of each operation");
	else if (value_among(option->name, "record-pending requires"))
		import_say(im, entry, NOT_NEEDED, "it tunes Pacemaker itself");
	else
		import_say(im, entry, NOT_POSSIBLE, "Tocsin has nothing like it");
}

/* ---- utilization ---- */

static bool has_capacities(const struct import *im)
{
	return !value_is(import_setting(im->property, "placement-strategy") ?: "default",
			 "default");
}

/* Return: its index, or -1. */
static int capacity_find(const struct import *im, const char *name)
{
	for (unsigned int i = 0; i < im->capacity_count; i++)
		if (!strcmp(im->capacity[i], name))
			return (int)i;
	return -1;
}

static void weight_read(struct import *im, struct resource *member, const struct setting *use)
{
	struct entry *entry = import_entry(im, member->element, "resource %s, utilization %s",
					   member->id, use->name);
	int index = capacity_find(im, use->name);
	u64 amount;

	if (!has_capacities(im)) {
		import_say(im, entry, NOT_NEEDED, "without placement-strategy it has no effect");
		return;
	}
	if (use->ruled || base_str_u64(use->value, 0, SCORE_INFINITY, &amount) ||
	    strcmp(use->name, import_name(im, use->name, 1)) ||
	    value_is(use->name, "package_limit") ||
	    (index < 0 && im->capacity_count == CONF_CAPACITIES_MAX)) {
		import_hold(im, member, entry,
			    "a cluster has up to four capacities, with plain names "
			    "and fixed amounts of up to 1000000");
		return;
	}
	if (index < 0) {
		index = (int)im->capacity_count++;
		im->capacity[index] = use->name;
	}
	member->package->weight[index] += amount;
	import_say(im, entry, CARRIED, "weight_name %s", use->name);
}

static void capacities_judge(struct import *im, const struct node *node)
{
	each_setting(node->capacity, at) {
		struct entry *entry = import_entry(im, node->element, "node %s, utilization %s",
						   node->uname, at->name);
		u64 amount;

		if (capacity_find(im, at->name) < 0)
			import_say(im, entry, NOT_NEEDED, "no package has a weight of this name");
		else if (at->ruled || base_str_u64(at->value, 0, SCORE_INFINITY, &amount))
			import_say(im, entry, NOT_POSSIBLE, "a capacity is a fixed amount of up to "
				   "1000000, so the node gets less");
		else
			import_say(im, entry, CARRIED, "CAPACITY_NAME %s", at->name);
	}
}

/* ---- members ---- */

static void restarts_read(struct import *im, struct resource *member)
{
	int threshold = 0;

	value_score(import_meta(im, member, "migration-threshold"), &threshold);
	member->service.restart = threshold <= 0 || threshold == SCORE_INFINITY ?
				  CONF_RESTART_UNLIMITED : (u32)threshold - 1;
}

/* Pacemaker restarts what comes behind a resource with it, and moves one whose restart fails. */
static void restarts_judge(struct import *im, struct resource *member)
{
	bool last = member->position + 1 == member->package->member_count;

	if (!member->service.restart)
		return;
	if (!last && import_is_agent(member, IMPORT_DISK_AGENTS " crypt iscsi")) {
		member->service.restart = 0;
		import_note(im, member->entry, "it is not restarted below running services, so its "
			    "failure moves the package");
		return;
	}
	if (!last)
		import_note(im, member->entry, "a restart leaves the services behind it running");
	if (member->service.restart == CONF_RESTART_UNLIMITED && !member->service.restart_ms &&
	    member->package->type == CONF_FAILOVER)
		import_note(im, member->entry, "with service_restart unlimited even a restart that "
			    "fails does not move it, so consider a number");
}

static void parameters_judge(struct import *im, struct resource *member)
{
	bool ocf = value_is(element_get(member->agent, "class"), "ocf");

	each_setting(member->parameter, at) {
		struct entry *entry;

		if (ocf && strcmp(at->value, IMPORT_SECRET))
			continue;
		entry = import_entry(im, member->element, "resource %s, parameter %s", member->id,
				     at->name);
		if (ocf)
			import_hold(im, member, entry,
				    "cibsecret keeps its value outside the CIB; add "
				    "the line ocf_param");
		else
			import_say(im, entry, NOT_NEEDED, "a unit takes no parameters");
	}
}

static void failure_timeout_raise(struct package *package, u64 time_ms)
{
	if (time_ms > package->failure_timeout_ms && time_ms <= FAILURE_TIMEOUT_MAX_MS)
		package->failure_timeout_ms = time_ms;
}

static void member_read(struct import *im, struct resource *member)
{
	struct package *package = member->package;
	u64 time_ms = 0;
	int priority = 0;

	value_score(import_meta(im, member, "priority"), &priority);
	if (!member->position || priority > package->rank)
		package->rank = priority;
	value_time_ms(import_meta(im, member, "failure-timeout"), &time_ms);
	failure_timeout_raise(package, time_ms);
	if (member->top->primary)
		failure_timeout_raise(member->top->primary->package, time_ms);
	if (package->stopped && !import_is_stopped(im, member))
		import_say(im, import_entry(im, member->element, "resource %s, start", member->id),
			   NOT_POSSIBLE, "another member of package %s is %s, so all of it is",
			   package->name,
			   import_package_is_unmanaged(im, package) ? "unmanaged" : "stopped");
	if (member->part == PART_SERVICE)
		restarts_read(im, member);
	parameters_judge(im, member);
	import_guest_read(im, member);
	import_operations_read(im, member);
	restarts_judge(im, member);
	each_setting(member->utilization, at)
		weight_read(im, member, at);
}

void import_options_read(struct import *im)
{
	each_resource(im, resource) {
		if (!resource->package || im->result->fault)
			continue;
		each_setting(resource->meta, at)
			if (!import_guest_judges(resource, at))
				option_judge(im, resource, at, import_entry(im, resource->element,
					     "resource %s, option %s", resource->id, at->name));
		if (resource->kind == PRIMITIVE)
			member_read(im, resource);
	}
	each_setting(im->resource_default, at)
		option_judge(im, NULL, at,
			     import_entry(im, at->element, "resource default %s", at->name));
	each_setting(im->operation_default, at)
		operation_default_judge(im, at);
	for (unsigned int i = 0; i < im->node_count; i++)
		capacities_judge(im, &im->node[i]);
}
