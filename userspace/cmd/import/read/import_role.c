// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Promotable clones. The clone becomes the package of the replicas. Its promoted role gets a
 * resource of its own, so that constraints tie it to others as they tie any resource.
 */
#include "import_role.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_setting.h"

static bool is_promotable(const struct resource *resource)
{
	return resource->kind == CLONE &&
	       (!element_is(resource->element, "clone") ||
		value_true(import_setting(resource->meta, "promotable")));
}

struct resource *import_promoted(const struct resource *clone)
{
	return clone->end - 1;
}

const char *import_promotable_fault(const struct resource *clone)
{
	const struct resource *agent = import_promoted(clone);
	unsigned int count = 0;
	int most = 1;

	value_score(import_setting(clone->meta, "promoted-max") ?:
		    import_setting(clone->meta, "master-max"), &most);
	for (const struct resource *at = clone; at < clone->end; at++)
		count += at->kind == PRIMITIVE;
	each_setting(clone->meta, at)
		if (at->ruled && value_among(at->name, "promoted-max master-max"))
			return "a rule decides how many are promoted";
	if (most != 1)
		return "replicas have one primary, and its promoted-max is not 1";
	if (count > 1)
		return "a package of replicas has one promotable agent, and this is a group";
	if (!value_is(element_get(agent->agent, "class"), "ocf"))
		return "only an OCF agent can be promoted";
	return NULL;
}

void import_roles_add(struct import *im)
{
	each_resource(im, clone) {
		struct resource *role = &im->resource[im->resource_count];

		if (!is_promotable(clone) || import_promoted(clone)->kind != PRIMITIVE ||
		    import_promoted(clone)->fence)
			continue;
		im->resource_count++;
		*role = (struct resource){
			.kind = ROLE,
			.id = arena_print(im->arena, "%s-primary", import_promoted(clone)->id),
			.element = clone->element,
			.entry = import_entry(im, clone->element, "resource %s, promoted role",
					      clone->id),
			.top = role,
			.end = role + 1,
			.replicas = clone,
			.role = role,
		};
		clone->primary = role;
	}
}

bool import_role_is_stopped(const struct import *im, const struct resource *role)
{
	const struct resource *agent = import_promoted(role->replicas);

	for (const struct resource *at = agent; at; at = at->parent)
		if (value_among(import_setting(at->meta, "target-role"), IMPORT_UNPROMOTED))
			return true;
	return value_among(import_meta(im, agent, "target-role"), IMPORT_UNPROMOTED) ||
	       import_is_stopped(im, agent);
}

static void role_judge(struct import *im, struct resource *role)
{
	struct resource *clone = role->replicas, *agent = import_promoted(clone);
	const struct package *replicas = clone->package;

	import_say(im, role->entry, CARRIED, "package %s, the primary of %s; it stays on its node "
		   "when another one gets a higher score, and tocsin move moves it",
		   role->package->name, replicas->name);
	if (value_is(element_get(agent->agent, "provider"), "linbit") &&
	    value_is(element_get(agent->agent, "type"), "drbd"))
		import_note(im, agent->entry, "crm-fence-peer.sh and crm-unfence-peer.sh cannot "
			    "work without Pacemaker, so look for them in DRBD's resource file; the "
			    "keyword drbd_resource does without them and this agent");
	for (unsigned int i = 0; i < replicas->node_count; i++) {
		const struct node *node = &im->node[replicas->node[i]];
		struct entry *entry;

		if (!strcmp(node->uname, node->name))
			continue;
		entry = import_entry(im, clone->element, "resource %s, node %s", clone->id,
				     node->uname);
		import_hold(im, clone, entry, arena_print(im->arena, "its agent gets this node as "
			    "%s; make the host name, the parameters and the server's settings "
			    "agree", node->name));
	}
}

void import_roles_judge(struct import *im)
{
	each_resource(im, at) {
		if (at->kind == ROLE && at->package)
			role_judge(im, at);
		else if (at->kind == ROLE)
			import_say(im, at->entry, at->lost ? NOT_POSSIBLE : NOT_NEEDED,
				   "%s is not carried over", at->replicas->id);
	}
}
