// SPDX-License-Identifier: GPL-2.0-or-later
/* The cluster's properties, and the sections of the CIB that are not about resources or nodes. */
#include "import_property.h"
#include "import_attribute.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_setting.h"

/* @usual: the values to which the row applies; NULL: all. The first row that fits counts. */
static const struct {
	const char *names, *usual;
	enum verdict verdict;
	const char *reason;
} properties[] = {
	{ "symmetric-cluster", NULL, CARRIED, "the packages' node_name lines follow from it" },
	{ "default-resource-stickiness", NULL, CARRIED, "failback_policy follows from it" },
	{ "default-action-timeout", NULL, CARRIED, "the services' timeouts" },
	{ "stop-all-resources", "true on yes y 1", CARRIED, "all packages have auto_run no" },
	{ "placement-strategy", "utilization", CARRIED, "capacities and weights" },
	{ "placement-strategy", "balanced minimal", NOT_POSSIBLE,
	  "capacities and weights are carried over, but free capacity does not choose the node" },
	{ "no-quorum-policy", "ignore freeze", NOT_NEEDED,
	  "Tocsin is stricter: a node takes over only from one that is known to have ended" },
	{ "no-quorum-policy", NULL, NOT_NEEDED, "a node without a quorum takes nothing over" },
	{ "stonith-enabled have-watchdog stonith-watchdog-timeout fencing-enabled "
	  "fencing-watchdog-timeout", NULL, NOT_NEEDED,
	  "a node takes over only from one that has ended, with or without fence devices" },
	{ "priority-fencing-delay", NULL, NOT_NEEDED,
	  "in a tie, the node with fewer packages waits by itself" },
	{ "stonith-max-attempts concurrent-fencing fence-reaction startup-fencing "
	  "fencing-max-attempts fencing-reaction", NULL, NOT_NEEDED,
	  "Tocsin has its own rules for fence devices; see tocsin help FENCE_POLICY" },
	{ "dc-version cluster-infrastructure last-lrm-refresh expected-quorum-votes", NULL,
	  NOT_NEEDED, "Pacemaker's record of its own state" },
	{ "batch-limit migration-limit cluster-delay dc-deadtime cluster-ipc-limit load-threshold "
	  "pe-error-series-max pe-warn-series-max pe-input-series-max cluster-recheck-interval "
	  "election-timeout shutdown-escalation join-integration-timeout node-action-limit "
	  "join-finalization-timeout transition-delay crmd-transition-delay remove-after-stop "
	  "crmd-integration-timeout crmd-finalization-timeout node-pending-timeout "
	  "stop-orphan-resources stop-orphan-actions enable-startup-probes shutdown-lock-limit "
	  "stop-removed-resources cancel-removed-actions fence-remote-without-quorum "
	  "cluster_recheck_interval dc_deadtime election_timeout no_quorum_policy "
	  "remove_after_stop shutdown_escalation startup_fencing stonith_action stonith_enabled "
	  "stop_orphan_actions stop_orphan_resources transition_idle_timeout "
	  "node-health-base node-health-green node-health-yellow node-health-red", NULL,
	  NOT_NEEDED, "it tunes Pacemaker itself" },
	{ "maintenance-mode stop-all-resources shutdown-lock enable-acl", "false off no n 0",
	  NOT_NEEDED, "it is off" },
	{ "start-failure-is-fatal is-managed-default", "true on yes y 1", NOT_NEEDED,
	  "Tocsin does the same" },
	{ "placement-strategy node-health-strategy", "default none", NOT_NEEDED, "it is off" },
	{ "node-health-strategy", "custom", NOT_NEEDED, "it leaves a node's health to the rules" },
	{ "maintenance-mode is-managed-default", NULL, CARRIED, IMPORT_UNMANAGED },
	{ "start-failure-is-fatal", NULL, CARRIED,
	  "a restart that fails only counts for service_restart; but a package whose start fails "
	  "is tried on its next node at once" },
	{ "shutdown-lock", NULL, NOT_POSSIBLE,
	  "a node's shutdown moves its packages; cmmodpkg -d keeps one from moving" },
	{ "enable-acl", NULL, NOT_POSSIBLE, "only root has rights until USER_NAME gives them" },
	{ "node-health-strategy", NULL, NOT_POSSIBLE,
	  "a node's health moves no package; see generic_resource_name" },
};

static bool has_utilization(const struct import *im)
{
	for (struct element *at = im->configuration; at; at = element_after(at))
		if (element_is(at->parent, "utilization"))
			return true;
	return false;
}

static void property_judge(struct import *im, const struct setting *property)
{
	struct entry *entry;

	if (value_is(property->name, "cluster-name"))
		return;		/* see import_nodes_read() */
	if (!property->ruled &&
	    value_among(property->name, IMPORT_FENCING_ACTION " " IMPORT_FENCING_TIMEOUT))
		return;		/* see import_fence.c */
	entry = import_entry(im, property->element, "property %s", property->name);
	if (property->ruled) {
		const char *reason = "a rule decides whether it applies";

		import_say(im, entry, NOT_POSSIBLE, "%s", reason);
		if (value_among(property->name, "maintenance-mode stop-all-resources "
				"symmetric-cluster is-managed-default placement-strategy"))
			import_hold(im, NULL, entry, reason);
		return;
	}
	if (value_is(property->name, "placement-strategy") &&
	    value_is(property->value, "balanced") && !has_utilization(im)) {
		import_say(im, entry, NOT_NEEDED, "without any utilization it has no effect");
		return;
	}
	if (value_is(property->name, "enable-acl") &&
	    !element_first(element_child(im->configuration, "acls"))) {
		import_say(im, entry, NOT_NEEDED, "the CIB has no ACLs");
		return;
	}
	for (size_t i = 0; i < sizeof(properties) / sizeof(properties[0]); i++) {
		if (!value_among(property->name, properties[i].names) ||
		    (properties[i].usual && !value_among(property->value, properties[i].usual)))
			continue;
		import_say(im, entry, properties[i].verdict, "%s", properties[i].reason);
		return;
	}
	import_attribute_add(im, property, NULL, entry);
}

/* Sections that are listed by their elements. */
static const struct {
	const char *name;
	enum verdict verdict;
	const char *reason;
} sections[] = {
	{ "tags", NOT_NEEDED, "in constraints it is replaced by its resources" },
	{ "acls", NOT_POSSIBLE, "only root has rights until USER_NAME gives them" },
};

static void section_judge(struct import *im, const struct element *section)
{
	if (value_among(section->name, "crm_config nodes resources constraints rsc_defaults "
			"op_defaults alerts fencing-topology") &&
	    element_child(im->configuration, section->name) == section)
		return;
	for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
		if (!element_is(section, sections[i].name))
			continue;
		each_child(section, at)
			import_say(im,
				   import_entry(im, at, "%s %s", at->name, element_text(at, "id")),
				   sections[i].verdict, "%s", sections[i].reason);
		return;
	}
	import_hold(im, NULL, import_entry(im, section, "section %s", section->name),
		    "cmimport does not know it, or it is there twice");
}

const char *import_fencing_property(const struct import *im, const char *suffix)
{
	char name[32], former[32];

	base_str_print(name, sizeof(name), "fencing-%s", suffix);
	base_str_print(former, sizeof(former), "stonith-%s", suffix);
	return import_setting(im->property, name) ?: import_setting(im->property, former);
}

void import_properties_read(struct import *im)
{
	const struct element *all = im->configuration;

	import_settings_add(im, &im->property, element_child(all, "crm_config"),
			    "cluster_property_set");
	import_settings_add(im, &im->resource_default, element_child(all, "rsc_defaults"),
			    "meta_attributes");
	import_settings_add(im, &im->operation_default, element_child(all, "op_defaults"),
			    "meta_attributes");
	each_setting(im->property, property)
		property_judge(im, property);
	each_child(all, section)
		if (import_spend(im, 100))
			section_judge(im, section);
}
