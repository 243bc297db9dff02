// SPDX-License-Identifier: GPL-2.0-or-later
/* Rules whose result the configuration fixes. Such a rule is a set of nodes. */
#include "import_rule.h"
#include "import_attribute.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_setting.h"

#include <ctype.h>
#include <fnmatch.h>
#include <math.h>
#include <stdlib.h>
#include <strings.h>
#include <time.h>

#define ANY_ZONE_S	(24 * 3600)

u64 import_node_bits(const struct import *im, const char *uname)
{
	for (unsigned int i = 0; i < im->node_count; i++)
		if (value_is(uname, im->node[i].uname) ||
		    (!im->node[i].element && value_is(uname, im->node[i].name)))
			return 1ULL << i;
	return 0;
}

/* ---- attributes ---- */

static const char *attribute_of(const struct import *im, const struct node *node, const char *name)
{
	const char *cluster = import_setting(im->property, "cluster-name");

	if (!strcmp(name, "#uname"))
		return node->uname;
	if (!strcmp(name, "#kind"))
		return "cluster";
	if (!strcmp(name, "#id"))
		return element_get(node->element, "id");
	if (!strcmp(name, "#cluster-name"))
		return cluster;
	if (!strcmp(name, "#site-name"))
		return import_setting(node->attribute, name) ?:
		       import_setting(node->attribute, "site-name") ?: cluster;
	return import_setting(node->attribute, name);
}

/* Agents and Pacemaker's commands write into the configuration, too. */
static bool is_written(struct import *im, const char *name)
{
	static const char *const patterns[] = {
		"standby", "maintenance", "#health*", "master-*", "*-data-status", "pingd", "opa-*",
		"readable", "ethmonitor-*", "hana_*", "lpa_*", "runs_ers_*", "azure-events*",
	};
	unsigned int steps = 0;
	bool found = import_attribute_owner(im, name);

	for (size_t i = 0; i < sizeof(patterns) / sizeof(patterns[0]); i++)
		found |= !fnmatch(patterns[i], name, 0);
	for (const struct transient *at = im->input->cib->transient; at; at = at->next, steps++)
		found |= !strcmp(at->name, name);
	each_resource(im, resource) {
		each_setting(resource->parameter, at) {
			found |= !strcmp(at->value, name) &&
				 (!strcmp(at->name, "name") || strstr(at->name, "attr"));
			steps++;
		}
	}
	import_spend(im, steps / 64);
	return found;
}

/* An attribute that no node has is probably set while the cluster runs. */
static bool is_fixed(struct import *im, const char *name)
{
	bool found = false;

	if (!strcmp(name, "#uname") || !strcmp(name, "#kind"))
		return true;
	for (const struct node *node = im->node; node < im->node + im->node_count; node++) {
		unsigned int steps = 0;

		each_setting(node->attribute, at) {
			if (at->ruled && strstr(name, at->name))
				return false;
			steps++;
		}
		import_spend(im, steps / 16);
		found |= !!attribute_of(im, node, name);
	}
	return found && !is_written(im, name);
}

bool import_rule_scores(struct import *im, const char *attribute, u64 nodes, int *score)
{
	if (!is_fixed(im, attribute))
		return false;
	/* Releases of Pacemaker differ on a node that lacks the attribute. */
	for (unsigned int i = 0; i < im->node_count; i++)
		if (nodes >> i & 1 &&
		    !value_score(attribute_of(im, &im->node[i], attribute), &score[i]))
			return false;
	return true;
}

/* ---- expressions ---- */

static bool number_read(const char *text, bool fraction, double *number)
{
	char *end;

	*number = strtod(text, &end);
	return end != text && !*end && !text[strspn(text, "+-.0123456789")] &&
	       fabs(*number) < INT32_MAX && (fraction || !strchr(text, '.'));
}

/* Return: false for what releases of Pacemaker compare differently, such as text as a number. */
static bool compare(const struct import *im, const char *type, const char *one, const char *other,
		    int *order)
{
	bool fraction = value_is(type, "number") && !import_is_before(im, IMPORT_PACEMAKER_2_1);
	double left, right;

	if (value_is(type, "string"))
		*order = strcasecmp(one, other);
	else if (value_is(type, "version"))
		return value_version_compare(one, other, order);
	else if (value_among(type, "integer number") && number_read(one, fraction, &left) &&
		 number_read(other, fraction, &right))
		*order = (left > right) - (left < right);
	else
		return false;
	return true;
}

static bool expression_test(const struct import *im, const struct element *expression,
			    const char *own, bool *result)
{
	const char *operation = element_get(expression, "operation");
	const char *value = element_get(expression, "value");
	const char *type = element_get(expression, "type") ?:
			   (value_among(operation, "eq ne") ? "string" : "number");
	int order;

	if (value_among(operation, "defined not_defined"))
		*result = value_is(operation, own ? "defined" : "not_defined");
	else if (!value_among(operation, "eq ne lt lte gt gte"))
		return false;
	else if (!own || !value)
		*result = value_is(operation, own == value ? "eq" : "ne");
	else if (compare(im, type, own, value, &order))
		*result = value_among(operation, order < 0 ? "ne lt lte" :
				      order > 0 ? "ne gt gte" : "eq lte gte");
	else
		return false;
	return true;
}

static bool expression_read(struct import *im, const struct element *expression, u64 *nodes)
{
	const char *name = element_text(expression, "attribute");
	const char *value = element_get(expression, "value");
	u64 named = strcmp(name, "#uname") ? 0 : import_node_bits(im, value);

	if (!value_is(element_get(expression, "value-source") ?: "literal", "literal") ||
	    !is_fixed(im, name))
		return false;
	for (unsigned int i = 0; i < im->node_count; i++) {
		const char *own = named >> i & 1 ? value : attribute_of(im, &im->node[i], name);
		bool result;

		if (!expression_test(im, expression, own, &result))
			return false;
		*nodes |= (u64)result << i;
	}
	return true;
}

static bool is_past(const char *date)
{
	struct tm day = { 0 };
	const char *end = strptime(date, "%Y-%m-%d", &day);

	return end && !isdigit((unsigned char)*end) && timegm(&day) + 2 * ANY_ZONE_S < time(NULL);
}

/* A move with a lifetime leaves such a date behind. */
static bool date_read(const struct element *expression, u64 *nodes)
{
	const char *operation = element_get(expression, "operation") ?: "in_range";

	*nodes = value_is(operation, "gt") ? ~0ULL : 0;
	return value_among(operation, "gt lt in_range") &&
	       is_past(element_text(expression, *nodes ? "start" : "end"));
}

static bool rule_read(struct import *im, const struct element *rule, unsigned int depth, u64 *nodes)
{
	bool any = value_is(element_get(rule, "boolean-op"), "or");

	*nodes = any ? 0 : ~0ULL;
	if (!rule || depth > TREE_DEPTH_MAX)
		return false;
	each_child(rule, at) {
		u64 own = 0;
		bool known;

		if (element_is(at, "rule"))
			known = rule_read(im, import_resolve(im, at), depth + 1, &own);
		else if (element_is(at, "date_expression"))
			known = date_read(at, &own);
		else
			known = element_is(at, "expression") && expression_read(im, at, &own);
		if (!known || !import_spend(im, 1))
			return false;
		*nodes = any ? *nodes | own : *nodes & own;
	}
	return true;
}

bool import_rule_nodes(struct import *im, const struct element *rule, u64 *nodes)
{
	return rule_read(im, rule, 0, nodes);
}
