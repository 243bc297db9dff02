// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Nodes in standby and unmanaged resources. No file can set these states, so IMPORT_SCRIPT does,
 * and auto_run no keeps the packages down until then.
 */
#include "import_maintenance.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_role.h"
#include "import_setting.h"

bool import_is_standby(const struct node *node)
{
	return value_true(import_setting(node->attribute, "standby"));
}

bool import_has_standby(const struct import *im)
{
	for (unsigned int i = 0; i < im->node_count; i++)
		if (import_is_standby(&im->node[i]))
			return true;
	return false;
}

void import_node_state_judge(struct import *im, const struct setting *state, struct entry *entry)
{
	if (state->ruled)
		import_hold(im, NULL, entry, "a rule decides whether it applies");
	else if (!value_true(state->value))
		import_say(im, entry, NOT_NEEDED, "it is off");
	else if (value_is(state->name, "standby"))
		import_say(im, entry, CARRIED, IMPORT_SCRIPT " puts the node in standby before any "
			   "package starts; tocsin start with its name ends that");
	else
		import_hold(im, NULL, entry, "Pacemaker leaves alone whatever runs on this node, "
			    "and Tocsin has a maintenance mode only for packages");
}

bool import_is_unmanaged(const struct import *im, const struct resource *resource)
{
	const char *managed = import_meta(im, resource, "is-managed");

	if (!managed || value_is(managed, "default"))
		managed = import_setting(im->property, "is-managed-default");
	return (managed && !value_true(managed)) ||
	       value_true(import_meta(im, resource, "maintenance")) ||
	       value_true(import_setting(im->property, "maintenance-mode"));
}

bool import_package_is_unmanaged(const struct import *im, const struct package *package)
{
	for (unsigned int i = 0; i < package->member_count; i++)
		if (import_is_unmanaged(im, package->member[i]))
			return true;
	return package->role && import_is_unmanaged(im, import_promoted(package->role->replicas));
}
