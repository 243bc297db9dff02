// SPDX-License-Identifier: GPL-2.0-or-later
/* Matches the weights of packages with the capacities of nodes. */
#include <conf/keyword/conf_placing.h>

/* @package: the one whose lines are checked; NULL: the cluster file */
struct check {
	struct conf *conf;
	struct conf_report *report;
	const struct conf_package *package;
};

static void refuse(const struct check *check, const char *keyword,
		   const struct conf_amount *amount, const char *why, const char *remedy)
{
	struct conf_error error = conf_placing_error(check->package, amount->place, keyword);

	if (check->conf->cluster.unread & (CONF_UNREAD_PLACEMENT | CONF_UNREAD_NODES) ||
	    (check->package && check->package->unread & CONF_UNREAD_PLACEMENT))
		return;
	CONF_SAY(error.found, "\"", amount->name, "\"");
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(check->report, &error);
}

/* The index of @name, or the count of the list. */
static u8 find(const struct conf_amounts *list, const char *name)
{
	u8 i = 0;

	while (i < list->count && strcmp(list->entry[i].name, name))
		i++;
	return i;
}

static void take_capacities(const struct check *check, struct conf_node_placement *node)
{
	struct conf_amounts *all = &check->conf->cluster.placement.capacities;

	for (u8 i = 0; i < CONF_CAPACITIES_MAX; i++)
		node->capacity[i] = CONF_NO_AMOUNT;
	for (u8 i = 0; i < node->capacities.count; i++) {
		const struct conf_amount *own = &node->capacities.entry[i];
		u8 at = find(all, own->name);

		if (at == CONF_CAPACITIES_MAX) {
			refuse(check, "CAPACITY_NAME", own, "allowed: up to 4 names in the cluster",
			       "use the names that the other nodes have");
			continue;
		}
		if (own->value == CONF_NO_AMOUNT)
			refuse(check, "CAPACITY_NAME", own, "it has no value",
			       "add a line CAPACITY_VALUE");
		if (at == all->count)
			all->entry[all->count++] = *own;
		node->capacity[at] = own->value;
	}
}

static void take_weights(const struct check *check, const struct conf_amounts *list, u32 *weight)
{
	const struct conf_amounts *all = &check->conf->cluster.placement.capacities;
	const char *keyword = check->package ? "weight_name" : "WEIGHT_NAME";

	for (u8 i = 0; i < list->count; i++) {
		const struct conf_amount *own = &list->entry[i];
		u8 at = find(all, own->name);

		if (at == all->count)
			refuse(check, keyword, own, "no node has a capacity of this name",
			       "add CAPACITY_NAME and CAPACITY_VALUE to the cluster file");
		else if (own->value == CONF_NO_AMOUNT)
			refuse(check, keyword, own, "it has no value", check->package ?
			       "add a line weight_value" : "add a line WEIGHT_DEFAULT");
		else
			weight[at] = own->value;
	}
}

static void check_fit(const struct check *check, const struct conf_package *package)
{
	struct conf_error error;

	for (u16 i = 0; i < package->node_count; i++) {
		const struct conf_node *node = conf_node_by_id(check->conf, package->node[i].id);
		bool fits = true;

		for (u8 c = 0; node && c < CONF_CAPACITIES_MAX; c++)
			fits &= package->placement.weight[c] <= node->placement.capacity[c];
		if (fits)
			return;
	}
	error = conf_placing_error(package, package->place, "package_name");
	error.severity = CONF_WARNING;
	CONF_SAY(error.found, "\"", package->name, "\"");
	CONF_SAY(error.allowed, "it cannot start: it is too heavy for each of its nodes");
	CONF_SAY(error.remedy, "lower its weight_value, or raise a CAPACITY_VALUE");
	conf_report_add(check->report, &error);
}

void conf_check_capacities(struct conf *conf, struct conf_report *report)
{
	struct conf_amounts *all = &conf->cluster.placement.capacities;
	struct check check = { .conf = conf, .report = report };
	u32 usual[CONF_CAPACITIES_MAX] = { 0 };

	all->count = 0;
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		take_capacities(&check, &conf->cluster.node[i].placement);
	for (u8 i = 0; i < all->count; i++)
		usual[i] = strcmp(all->entry[i].name, "package_limit") ? 0 : CONF_AMOUNT_ONE;
	take_weights(&check, &conf->cluster.placement.defaults, usual);
	for (u8 i = 0; i < all->count; i++)
		all->entry[i].value = usual[i];
	for (u16 i = 0; i < conf->package_count; i++) {
		struct conf_package *package = &conf->package[i];

		check.package = package;
		for (u8 c = 0; c < CONF_CAPACITIES_MAX; c++)
			package->placement.weight[c] =
				package->type == CONF_SYSTEM_MULTI_NODE ? 0 : usual[c];
		take_weights(&check, &package->placement.weights, package->placement.weight);
		if (all->count)
			check_fit(&check, package);
	}
}
