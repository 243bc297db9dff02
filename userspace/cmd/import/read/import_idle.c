// SPDX-License-Identifier: GPL-2.0-or-later
/* Settings that have no effect in Pacemaker either: misspelled, misplaced, or without an object. */
#include "import_idle.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"

/* The lists below are complete for the releases before this crm_feature_set: up to 3.0. */
#define UNKNOWN_RELEASE	"3.21"

#define ROLE_COUNTS	"promoted-max promoted-node-max master-max master-node-max"
#define CLONE_COUNTS	"clone-max clone-min clone-node-max " ROLE_COUNTS
#define CLONE_OPTIONS	CLONE_COUNTS " globally-unique interleave notify ordered promotable"
#define OPTIONS		CLONE_OPTIONS " allow-migrate allow-unhealthy-nodes collocated container " \
	"critical failure-timeout is-managed isolation isolation-host isolation-instance " \
	"isolation-wrapper maintenance migration-threshold multiple-active priority remote-node " \
	"requires resource-failure-stickiness resource_failure_stickiness resource-stickiness " \
	"restart-type target-role"
#define OPERATION_OPTIONS "allow-migrate enabled interval interval-origin on-fail record-pending " \
	"requires role start-delay timeout"
/* Those of Pacemaker 1.1 that import_property.c has no row for. */
#define OLD_PROPERTIES	"default-migration-threshold default_migration_threshold " \
	"default-resource-failure-stickiness default_resource_failure_stickiness " \
	"default_action_timeout default_resource_stickiness is_managed_default symmetric_cluster " \
	"notification-agent notification-recipient"
/* The agents of the provider heartbeat that read notifications. */
#define NOTIFIED	"EvmsSCC SAPInstance conntrackd db2 drbd galera mariadb mpathpersist " \
	"mysql pgsql pgsqlms podman-etcd rabbitmq-cluster rabbitmq-server-ha redis sg_persist"

static bool is_unknown(const struct import *im, const char *name, const char *known)
{
	return !value_among(name, known) &&
	       (!element_get(im->input->cib->root, "crm_feature_set") ||
		import_is_before(im, UNKNOWN_RELEASE));
}

static bool is_notified(struct resource *clone)
{
	each_within(clone, at)
		if (value_is(element_get(at->agent, "class"), "ocf") &&
		    (!value_among(element_get(at->agent, "provider"), "heartbeat pacemaker") ||
		     import_is_agent(at, NOTIFIED)))
			return true;
	return false;
}

const char *import_option_idle(const struct import *im, const struct resource *resource,
			       const struct setting *option)
{
	const char *name = option->name;

	if (is_unknown(im, name, OPTIONS))
		return "it is none of Pacemaker's options; the agent no longer gets it as CRM_meta";
	if (!resource || (resource->kind == GROUP && value_is(name, "ordered")))
		return NULL;
	if ((resource->top->kind != CLONE && value_among(name, CLONE_OPTIONS)) ||
	    (resource->kind != CLONE && value_among(name, CLONE_COUNTS " ordered")))
		return "Pacemaker reads it only from a clone";
	if (resource->top->primary)
		return NULL;
	if (value_among(name, ROLE_COUNTS) ||
	    (value_is(name, "target-role") && !option->ruled &&
	     value_among(option->value, IMPORT_UNPROMOTED)))
		return "Pacemaker reads it only from a promotable clone";
	if (value_is(name, "notify") && !is_notified(resource->top))
		return "no agent of the clone reads notifications";
	return NULL;
}

bool import_operation_option_is_idle(const struct import *im, const char *name, const char *value)
{
	u64 time_ms;

	return is_unknown(im, name, OPERATION_OPTIONS) ||
	       (value_is(name, "start-delay") && value_time_ms(value, &time_ms) && !time_ms);
}

/* An agent's meta-data say depth, but the agent reads OCF_CHECK_LEVEL. */
bool import_operation_parameter_is_idle(const struct resource *resource,
					const struct setting *parameter)
{
	return value_is(parameter->name, "depth") ||
	       (value_among(parameter->name, "OCF_CHECK_LEVEL start-delay") &&
		value_is(parameter->value, "0")) ||
	       (!value_is(element_get(resource->agent, "class"), "ocf") &&
		!value_among(parameter->name, OPERATION_OPTIONS));
}

bool import_property_is_unknown(const struct import *im, const char *name)
{
	return is_unknown(im, name, OLD_PROPERTIES);
}

/* A name without a - may be a parameter of the agent, too. */
static bool is_option(const struct resource *resource, const char *name)
{
	return strchr(name, '-') ? value_among(name, OPTIONS) :
	       resource->kind == CLONE && value_among(name, CLONE_OPTIONS);
}

void import_parameters_add(struct import *im, struct setting **list, const struct resource *owner)
{
	struct setting *own = NULL;

	import_settings_add(im, &own, owner->element, "instance_attributes");
	each_setting(own, at)
		if (!is_option(owner, at->name))
			import_setting_add(im, list, at);
}

void import_misplaced_options_read(struct import *im, struct resource *resource)
{
	struct setting *own = NULL;

	import_settings_add(im, &own, resource->element, "instance_attributes");
	each_setting(own, at) {
		if (!is_option(resource, at->name))
			continue;
		if (import_is_before(im, IMPORT_PACEMAKER_1_1_12))
			import_setting_add(im, &resource->meta, at);
		else
			import_say(im, import_entry(im, resource->element, "resource %s, parameter "
						    "%s", resource->id, at->name),
				   NOT_NEEDED, "Pacemaker ignores an option among the parameters");
	}
}
