// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_ping.h"
#include "import_fail.h"
#include "import_placing.h"
#include "import_reach.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"
#include "import_text.h"

#include <conf/conf_dirs.h>

#define HOST_SIGNS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-_% "
#define EVERYWHERE	"Tocsin's monitor would run on every node, and this one may not"

/* @target runs only where at least @hosts answer. */
struct ping_need {
	struct resource *target;
	struct element *rule;
	struct entry *entry;
	int hosts;
	struct ping_need *next;
};

/* @name: of the generic resource. @attribute: Pacemaker's, which has hosts times @multiplier */
struct ping {
	struct resource *resource;
	const char *name, *attribute, *command;
	u64 multiplier;
	struct ping_need *needs;
	struct ping *next;
};

#define each_ping(im, at) for (struct ping *at = (im)->ping; at; at = at->next)

static bool is_ping(const struct resource *resource)
{
	return resource->kind == PRIMITIVE &&
	       value_is(element_get(resource->agent, "provider"), "pacemaker") &&
	       value_among(element_get(resource->agent, "type"), "ping pingd");
}

static const char *parameter(const struct resource *resource, const char *name, const char *usual)
{
	const char *value = import_setting(resource->parameter, name);

	return value && *value ? value : usual;
}

/* ---- the resource ---- */

static const char *interval_of(struct import *im, const struct element *owner)
{
	u64 time_ms;

	each_child(import_resolve(im, element_child(owner, "operations")), at)
		if (value_is(element_get(at, "name"), "monitor") &&
		    !value_false(element_get(at, "enabled")) &&
		    value_time_ms(element_get(at, "interval"), &time_ms) && time_ms)
			return element_get(at, "interval");
	return NULL;
}

static bool seconds_read(const char *text, unsigned long long *seconds)
{
	u64 time_ms = 0;
	bool good = value_time_ms(text, &time_ms);

	*seconds = (time_ms + 999) / 1000;
	return good;
}

/* Return: NULL if a parameter is malformed. A shell reads the command. */
static const char *command_of(struct import *im, const struct resource *resource)
{
	const char *hosts = parameter(resource, "host_list", "");
	unsigned long long interval, delay, timeout;
	u64 attempts;

	hosts += strspn(hosts, " ");
	if (!*hosts || *hosts == '-' || hosts[strspn(hosts, HOST_SIGNS)] ||
	    !seconds_read(interval_of(im, resource->element) ?: interval_of(im, resource->agent) ?:
			  "10", &interval) ||
	    !seconds_read(parameter(resource, "dampen", "5"), &delay) ||
	    !seconds_read(parameter(resource, "timeout", "5"), &timeout) ||
	    base_str_u64(parameter(resource, "attempts", "3"), 1, 1000, &attempts))
		return NULL;
	return arena_print(im->arena, CONF_DIR_LIBEXEC "/ping-monitor -i %llu -d %llu -W %llu "
			   "-c %u %s", interval, delay, timeout ?: 5, (unsigned int)attempts,
			   hosts);
}

static const char *ping_fault(struct import *im, const struct resource *resource)
{
	const struct resource *clone = resource->top;
	int most = CONF_NODES_MAX;

	value_score(import_meta(im, clone, "clone-max") ?: parameter(resource, "clone-max", NULL),
		    &most);
	if (clone->kind != CLONE || clone->primary || clone->end != clone + 2)
		return "it sets an attribute of Pacemaker's, and is not in a clone of its own";
	if (most < (int)im->node_count ||
	    value_false(import_setting(im->property, "symmetric-cluster")) ||
	    value_is(import_meta(im, clone, "target-role"), "Stopped") ||
	    value_is(import_meta(im, resource, "target-role"), "Stopped"))
		return EVERYWHERE;
	for (const struct resource *level = clone; level <= resource; level++)
		each_setting(level->meta, at)
			if (at->ruled)
				return "a rule chooses one of its options";
	each_setting(resource->parameter, at)
		if (at->ruled)
			return "a rule chooses one of its parameters";
	if (*parameter(resource, "options", "") ||
	    strcmp(parameter(resource, "failure_score", "0"), "0"))
		return "Tocsin's ping-monitor has neither options nor failure_score";
	import_spend(im, im->resource_count / 16);
	each_resource(im, at)
		if (at != resource && is_ping(at) &&
		    !strcmp(parameter(at, "name", "pingd"), parameter(resource, "name", "pingd")))
			return "another ping sets the same attribute";
	return resource->element->refused;
}

bool import_ping_take(struct import *im, struct resource *resource)
{
	struct ping *ping;
	const char *fault;

	if (!is_ping(resource))
		return false;
	ping = arena_take(im->arena, sizeof(*ping));
	*ping = (struct ping){ .resource = resource, .name = import_name(im, resource->id, 1),
			       .attribute = parameter(resource, "name", "pingd"),
			       .command = command_of(im, resource), .next = im->ping };
	fault = ping_fault(im, resource);
	if (!fault && (!ping->command || base_str_u64(parameter(resource, "multiplier", "1"), 1,
						      SCORE_INFINITY, &ping->multiplier)))
		fault = "its host_list or one of its numbers is malformed";
	if (fault) {
		import_lose(im, resource, fault);
		return true;
	}
	im->ping = ping;
	each_within(resource->top, at) {
		at->fence = true;
		import_say(im, at->entry, CARRIED, "generic resource %s, which counts the hosts "
			   "that answer", ping->name);
	}
	return true;
}

/* ---- constraints ---- */

static struct ping *ping_of(const struct import *im, const struct resource *resource)
{
	each_ping(im, at)
		if (at->resource->top == resource->top)
			return at;
	return NULL;
}

static bool own_constraint(struct import *im, const struct ping *ping, struct entry *entry,
			   bool harmless)
{
	import_say(im, entry, NOT_NEEDED, "the monitor of %s runs on every node", ping->name);
	if (!harmless)
		import_refuse(im, ping->resource->element, EVERYWHERE);
	return true;
}

bool import_ping_relation(struct import *im, const struct relation *relation)
{
	const struct ping *subject = ping_of(im, relation->subject);
	const struct ping *ping = subject ?: ping_of(im, relation->other);
	bool follows = relation->kind == RELATION_WITH || relation->kind == RELATION_AFTER;

	return ping && own_constraint(im, ping, relation->entry, !subject && follows);
}

/* Return: the fewest hosts from which on @expression is false; -1: it is of another form. */
static int hosts_of(const struct ping *ping, const struct element *expression)
{
	const char *operation = element_get(expression, "operation");
	u64 value;

	if (value_is(operation, "not_defined"))
		return 0;
	if (base_str_u64(element_text(expression, "value"), 0, INT32_MAX - 1, &value) ||
	    !value_is(element_get(expression, "value-source") ?: "literal", "literal"))
		return -1;
	if (!strcmp(element_text(expression, "value"), "0") && value_among(operation, "eq lte"))
		return 1;
	if (!value_among(operation, "lt lte") ||
	    !value_among(element_get(expression, "type") ?: "number", "number integer"))
		return -1;
	return (int)((value + ping->multiplier - value_is(operation, "lt")) / ping->multiplier);
}

/* The same for a rule. Once the monitor has reported, the attribute is defined. */
static int rule_hosts(const struct ping *ping, const struct element *rule)
{
	bool any = value_is(element_get(rule, "boolean-op"), "or");
	int hosts = -1;

	each_child(rule, at) {
		int own = hosts_of(ping, at);

		if (!element_is(at, "expression") ||
		    strcmp(element_text(at, "attribute"), ping->attribute))
			return -1;
		if (!any && value_is(element_get(at, "operation"), "defined"))
			continue;
		if (own < 0)
			return -1;
		if (hosts < 0 || (any ? own > hosts : own < hosts))
			hosts = own;
	}
	return hosts;
}

static bool is_ping_attribute(const struct import *im, const char *name)
{
	each_ping(im, at)
		if (!strcmp(name, at->attribute))
			return true;
	return false;
}

bool import_ping_location(struct import *im, struct resource *target, struct element *source,
			  struct entry *entry, bool plain)
{
	int score = -1;

	value_score(element_get(source, "score"), &score);
	if (ping_of(im, target))
		return own_constraint(im, ping_of(im, target), entry, plain && score >= 0);
	/* That score is never negative, so no ban is lost. */
	if (plain && !target->fence && !element_get(source, "score") &&
	    is_ping_attribute(im, element_text(source, "score-attribute"))) {
		import_say(im, entry, NOT_POSSIBLE, "a package cannot prefer the node that reaches "
			   "the most hosts; a rule with -INFINITY where too few answer is "
			   "carried over");
		return true;
	}
	if (!plain || score != -SCORE_INFINITY || source->refused || target->fence)
		return false;
	each_ping(im, ping) {
		int hosts = import_spend(im, 1) ? rule_hosts(ping, source) : -1;
		struct ping_need *need;

		if (hosts < 0)
			continue;
		need = arena_take(im->arena, sizeof(*need));
		*need = (struct ping_need){ target, source, entry, hosts, ping->needs };
		ping->needs = need;
		return true;
	}
	return false;
}

static int hosts_needed(const struct ping *ping, const struct resource *leader)
{
	int hosts = 0;

	for (const struct ping_need *at = ping->needs; at; at = at->next)
		if (import_leader(at->target) == leader && at->hosts > hosts)
			hosts = at->hosts;
	return hosts;
}

bool import_ping_needs_more(const struct import *im, const struct resource *one,
			    const struct resource *other)
{
	each_ping(im, ping)
		if (hosts_needed(ping, one) > hosts_needed(ping, other))
			return true;
	return false;
}

/* ---- lines ---- */

static void need_judge(struct import *im, const struct ping *ping, const struct ping_need *need)
{
	if (need->target->package)
		import_say(im, need->entry, CARRIED, "generic_resource_name %s of package %s; the "
			   "whole package halts if no node reaches the hosts", ping->name,
			   need->target->package->name);
	else
		import_say(im, need->entry, need->target->lost ? NOT_POSSIBLE : NOT_NEEDED,
			   "%s is in no package", need->target->id);
}

void import_ping_cluster_write(struct import *im, struct import_file *file)
{
	each_ping(im, ping) {
		struct element *origin = ping->resource->element;

		import_line(im, file, origin, "GENERIC_RESOURCE_NAME", "%s", ping->name);
		import_line(im, file, origin, "  GENERIC_RESOURCE_TYPE", "extended");
		import_line(im, file, origin, "  GENERIC_RESOURCE_CMD", "%s", ping->command);
		for (const struct ping_need *need = ping->needs; need; need = need->next)
			need_judge(im, ping, need);
	}
}

void import_ping_package_write(struct import *im, struct import_file *file,
			       const struct package *package)
{
	each_ping(im, ping) {
		const struct ping_need *most = NULL;

		for (const struct ping_need *at = ping->needs; at; at = at->next)
			if (at->target->package == package && (!most || at->hosts > most->hosts))
				most = at;
		if (!most)
			continue;
		import_line(im, file, most->rule, "generic_resource_name", "%s", ping->name);
		import_line(im, file, most->rule, "  generic_resource_evaluation_type",
			    "before_package_start");
		import_line(im, file, most->rule, "  generic_resource_up_criteria", ">= %d",
			    most->hosts);
	}
}
