// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Attributes of nodes, and properties that Pacemaker does not know. Promotable agents keep in them
 * who has the newest data. A script sets them with cmattr, and only then lets the replicas start.
 */
#include "import_attribute.h"
#include "import_fail.h"
#include "import_idle.h"
#include "import_report.h"
#include "import_role.h"
#include "import_text.h"

#include <attr/attr.h>
#include <conf/conf_replica.h>

#include <base/base_shell.h>

/* A setting that agents may have written. @node: NULL for a property */
struct attribute {
	const struct setting *setting;
	const char *node;
	struct entry *entry;
	struct attribute *next;
};

void import_attribute_add(struct import *im, const struct setting *setting, const char *node,
			  struct entry *entry)
{
	struct attribute *attribute = arena_take(im->arena, sizeof(*attribute));

	*attribute = (struct attribute){ setting, node, entry, NULL };
	*(im->attribute ? &im->last_attribute->next : &im->attribute) = attribute;
	im->last_attribute = attribute;
}

/* Agents name theirs master-ID, ID-... or ID_... Return: where @id is in @name, or NULL. */
static const char *id_within(const char *name, const char *id)
{
	bool score = !strncmp(name, CONF_ATTR_SCORE, strlen(CONF_ATTR_SCORE));
	const char *rest = name + (score ? strlen(CONF_ATTR_SCORE) : 0);
	size_t length = strlen(id);

	if (score && !strncmp(rest, id, length) && (!rest[length] || rest[length] == ':'))
		return rest;
	if (strncmp(name, id, length))
		return NULL;
	return name[length] == '-' || name[length] == '_' ? name : NULL;
}

struct resource *import_attribute_owner(struct import *im, const char *name)
{
	struct resource *owner = NULL;

	import_spend(im, im->resource_count / 16);
	each_resource(im, at)
		if (at->primary && id_within(name, import_promoted(at)->id) &&
		    (!owner ||
		     strlen(import_promoted(at)->id) > strlen(import_promoted(owner)->id)))
			owner = at;
	return owner;
}

/* One word for the shell. */
static const char *quoted(struct import *im, const char *text)
{
	size_t size = BASE_SHELL_SIZE(text);

	return base_shell_word(text, arena_take(im->arena, size), size);
}

/* Return: why it cannot be set, or NULL. The agent knows itself by the name of its service. */
static const char *command_add(struct import *im, const struct attribute *attribute,
			       const struct resource *clone, bool own)
{
	const struct resource *agent = import_promoted(clone);
	const char *name = attribute->setting->name, *value = attribute->setting->value;
	const char *id = own ? id_within(name, agent->id) : NULL;
	struct package *package = clone->package;
	struct attr_entry entry = { 0 };

	if (id)
		name = arena_print(im->arena, "%.*s%s%s", (int)(id - name), name,
				   agent->service.name, id + strlen(agent->id));
	if (attribute->setting->ruled)
		return "a rule decides whether it applies";
	if (strchr(name, '=') || *name == '-' ||
	    attr_entry_fill(&entry, package->name, name, value))
		return "cmattr does not take its name or value; see tocsin help cmattr for the "
		       "limits";
	import_text(im, &package->commands, NULL,
		    arena_print(im->arena, "\tcmattr -p %s%s%s %s", package->name,
				attribute->node ? " -n " : "", attribute->node ?: "",
				quoted(im, arena_print(im->arena, "%s=%s", name, value))));
	return NULL;
}

/* Any agent may read an attribute that is named after none. Pacemaker's own set is not theirs. */
static void attribute_carry(struct import *im, const struct attribute *attribute)
{
	const struct element *set = attribute->setting->element->parent;
	struct resource *owner = import_attribute_owner(im, attribute->setting->name);
	bool common = !owner && !value_is(element_get(set, "id"), "cib-bootstrap-options");
	struct entry *entry = attribute->entry;

	each_resource(im, clone) {
		const char *fault;

		if (!clone->primary || !clone->package || (clone != owner && !common) ||
		    !import_spend(im, 5))
			continue;
		fault = command_add(im, attribute, clone, owner);
		if (fault && owner)
			import_hold(im, owner, entry, fault);
		else if (fault)
			import_say(im, entry, NOT_POSSIBLE, "%s", fault);
		else
			import_say(im, entry, CARRIED, IMPORT_SCRIPT " sets it for %s%s",
				   owner ? "package " : "each package of replicas",
				   owner ? owner->package->name : "");
	}
	if (entry->reason)
		return;
	if (owner)
		import_say(im, entry, NOT_POSSIBLE, "%s is not possible", owner->id);
	else if (attribute->node)
		import_say(im, entry, NOT_NEEDED, "only Pacemaker's rules and agents read it; a "
			   "rule that is carried over goes by its present value");
	else if (import_property_is_unknown(im, attribute->setting->name))
		import_say(im, entry, NOT_NEEDED, "it is none of Pacemaker's properties");
	else
		import_say(im, entry, NOT_POSSIBLE, "Tocsin has nothing like it");
}

void import_attributes_carry(struct import *im)
{
	for (const struct attribute *at = im->attribute; at && !im->result->fault; at = at->next)
		attribute_carry(im, at);
}
