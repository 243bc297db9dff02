/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The steps of a pass, and what they share. */
#ifndef TOCSIN_IMPORT_PASS_H
#define TOCSIN_IMPORT_PASS_H

#include "import_model.h"

#define PRINTS(at) __attribute__((format(printf, at, at + 1)))

#define IMPORT_PROMOTED		"Master Promoted"
#define IMPORT_UNPROMOTED	"Slave Unpromoted"
/* In a package file it comes before the line auto_run no that IMPORT_SCRIPT removes. */
#define IMPORT_WAITS		"# Until " IMPORT_SCRIPT " has run"
#define IMPORT_UNMANAGED	"auto_run no, and maintenance mode for a failover package"
#define IMPORT_NO_ROLE		"it names a role that the resource does not have"
#define IMPORT_ONLY_STARTS	"Tocsin orders only starts, and halts in the reverse order"

/* ---- the steps, in their order ---- */

void import_properties_read(struct import *im);
void import_nodes_read(struct import *im);
void import_resources_read(struct import *im);
void import_constraints_read(struct import *im);
/* What needs a resource that is not carried over is not carried over, either. */
void import_losses_spread(struct import *im);
void import_reach_find(struct import *im);
void import_ties_judge(struct import *im);
void import_packages_form(struct import *im);
void import_packages_place(struct import *im);
void import_locations_judge(struct import *im);
void import_parts_choose(struct import *im);
void import_options_read(struct import *im);
void import_dependencies_form(struct import *im);
void import_priorities_give(struct import *im);
void import_outcomes_judge(struct import *im);
void import_roles_judge(struct import *im);
void import_attributes_carry(struct import *im);
void import_cluster_write(struct import *im);
void import_packages_write(struct import *im);
void import_script_write(struct import *im);
void import_report_write(struct import *im);

/* ---- import_run.c ---- */

/* End the import without a result. @element: its line is named; may be NULL. */
void import_fail(struct import *im, const struct element *element, const char *format, ...)
	PRINTS(3);
/* Count work. Return: false once the import has failed. */
bool import_spend(struct import *im, unsigned int steps);
/* Have the pass repeated, with @element not possible for this reason. */
void import_refuse(struct import *im, struct element *element, const char *reason);

/* ---- import_report.c ---- */

/* A new line of the report, sorted by the place of @element in the CIB; NULL: at the end. */
struct entry *import_entry(struct import *im, const struct element *element, const char *format,
			   ...) PRINTS(3);
/* Of several verdicts on an entry the last in enum verdict stays, with its first reason. */
void import_say(struct import *im, struct entry *entry, enum verdict verdict, const char *format,
		...) PRINTS(4);
/* Add to the reason, unless it has these words. */
void import_note(struct import *im, struct entry *entry, const char *format, ...) PRINTS(3);
/* @entry restricts @resource (NULL: all) in a way that Tocsin would not: no automatic start. */
void import_hold(struct import *im, struct resource *resource, struct entry *entry,
		 const char *reason);
/* Return: NULL if nothing holds it. */
const struct entry *import_package_held(const struct import *im, const struct package *package);

/* ---- import_setting.c ---- */

/* Does the CIB name an earlier crm_feature_set? */
bool import_is_before(const struct import *im, const char *feature_set);
void import_ids_index(struct import *im);
/* Return: NULL if there is no such element. */
struct element *import_find(const struct import *im, const char *name, const char *id);
/* What the id-ref of @element names, or else itself. NULL after import_fail(). */
struct element *import_resolve(struct import *im, struct element *element);
/* Add the pairs of the sets called @kind in @parent or its template, behind those of @list. */
void import_settings_add(struct import *im, struct setting **list, const struct element *parent,
			 const char *kind);
void import_setting_add(struct import *im, struct setting **list, const struct setting *setting);
/* Return: NULL if it is not set, or only by a rule. */
const char *import_setting(const struct setting *list, const char *name);
/* A meta-attribute of its own, of what it is in, or else the default. */
const char *import_meta(const struct import *im, const struct resource *resource, const char *name);

/* ---- import_text.c ---- */

void import_text(struct import *im, struct import_file *file, struct element *origin,
		 const char *line);
void import_comment(struct import *im, struct import_file *file, const char *format, ...) PRINTS(3);
/* The value is quoted as needed. One that no line can hold refuses @origin. */
void import_line(struct import *im, struct import_file *file, struct element *origin,
		 const char *keyword, const char *format, ...) PRINTS(5);
/* A name that Tocsin allows, as near to @id as can be. @number: above 1 it is appended. */
const char *import_name(struct import *im, const char *id, unsigned int number);

/* ---- others ---- */

/* import_resource.c */
struct resource *import_resource_find(const struct import *im, const char *id);
/* Is it a primitive that goes into a package? */
bool import_is_member(const struct resource *resource);
/* Is it one of these agents of the provider heartbeat? */
bool import_is_agent(const struct resource *resource, const char *types);
bool import_is_stopped(const struct import *im, const struct resource *resource);
/* @resource and all in it are not possible. */
void import_lose(struct import *im, struct resource *resource, const char *reason);

/* import_role.c */
/* The primitive of a promotable clone. */
struct resource *import_promoted(const struct resource *clone);
/* Return: why it cannot be carried over, or NULL. */
const char *import_promotable_fault(const struct resource *clone);
/* Adds the resources of the kind ROLE. */
void import_roles_add(struct import *im);
bool import_role_is_stopped(const struct import *im, const struct resource *role);

/* import_attribute.c. @entry gets its verdict once the packages are known. */
void import_attribute_add(struct import *im, const struct setting *setting, const char *node,
			  struct entry *entry);
/* Return: the promotable clone whose agent has the longest id in @name, or NULL. */
struct resource *import_attribute_owner(struct import *im, const char *name);

/* import_maintenance.c. @state: the attribute standby or maintenance */
void import_node_state_judge(struct import *im, const struct setting *state, struct entry *entry);
bool import_is_standby(const struct node *node);
bool import_has_standby(const struct import *im);
bool import_is_unmanaged(const struct import *im, const struct resource *resource);
bool import_package_is_unmanaged(const struct import *im, const struct package *package);

/* import_script.c. Is IMPORT_SCRIPT to give it auto_run? */
bool import_package_waits(const struct import *im, const struct package *package);

/* import_dependency.c */
struct dependency *import_dependency_find(const struct package *package,
					  const struct package *other);

/* import_preference.c */
bool import_is_preference(const struct relation *relation);
/* The ERS whose node a location's @rule asks for, or NULL. */
struct resource *import_ers_of(struct import *im, const struct element *rule);
/* For each relation between two packages, once all dependencies are known; then for all. */
void import_preference_form(struct import *im, const struct relation *relation);
void import_preferences_judge(struct import *im);
struct preference *import_preference_find(const struct package *package,
					  const struct package *other);
const char *import_preference_keyword(const struct preference *preference);

/* import_constraint.c */
struct targets {
	struct resource **resource;
	unsigned int count, size;
};

void import_target_add(struct import *im, struct targets *targets, struct resource *resource);
/* Add what a resource, tag or template stands for. Return: false: there is no such id. */
bool import_targets_add(struct import *im, struct targets *targets, const char *id);
bool import_targets_add_set(struct import *im, struct targets *targets, struct element *set);
/* @fault: why it is not possible, or NULL. Its element and entry are those of its constraint. */
void import_relation_add(struct import *im, struct relation relation, const char *fault);

/* import_location.c */
void import_location_read(struct import *im, struct element *constraint, struct entry *entry);

/* import_rule.c. Sets of nodes have a bit for each. false: the configuration does not fix it. */
u64 import_node_bits(const struct import *im, const char *uname);
bool import_rule_nodes(struct import *im, const struct element *rule, u64 *nodes);
/* Sets the entries of @score for @nodes to their values of @attribute. */
bool import_rule_scores(struct import *im, const char *attribute, u64 nodes, int *score);

/* import_alert.c */
void import_alerts_write(struct import *im, struct import_file *file);

/* import_operation.c */
void import_operations_read(struct import *im, struct resource *resource);

/* import_part.c. What a primitive could become, by its parameters alone. */
enum part import_part_of(const struct resource *resource);
/* The lines of a member that is no service. */
void import_part_write(struct import *im, struct import_file *file, struct resource *resource);

/* import_corosync.c. The value of @name in @section, or NULL. */
const char *import_corosync_get(const struct element *section, const char *name);
struct element *import_corosync_section(const struct import *im, const char *name);
/* Return: a cluster file for the nodes, with networks that are partly guessed. */
const char *import_draft(struct import *im, const char *name);
void import_corosync_report(struct import *im);

#endif
