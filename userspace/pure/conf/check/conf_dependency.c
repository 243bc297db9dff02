// SPDX-License-Identifier: GPL-2.0-or-later
/* Resolves dependencies and start_after, and refuses those that cannot be met. */
#include <conf/keyword/conf_placing.h>

#define UNRESOLVED	UINT16_MAX

enum visit { UNSEEN, ON_PATH, DONE };

/**
 * struct check
 * @path, @edge: of the search for cycles: packages, and the next edge of each; see edge_to()
 * @sorted: packages, each after all that it needs
 */
struct check {
	struct conf *conf;
	struct conf_report *report;
	u8 visit[CONF_PACKAGES_MAX];
	u8 edge[CONF_PACKAGES_MAX];
	u16 path[CONF_PACKAGES_MAX];
	u16 sorted[CONF_PACKAGES_MAX];
	u16 sorted_count;
};

static void refuse(struct check *check, const struct conf_package *package,
		   const struct conf_dependency *dependency, const char *why, const char *remedy)
{
	struct conf_error error = conf_placing_error(package, dependency->place, "dependency_name");

	CONF_SAY(error.found, "\"", dependency->condition ?
		 conf_text(check->conf, dependency->condition) : dependency->name, "\"");
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(check->report, &error);
}

static void refuse_after(struct check *check, const struct conf_package *package,
			 const struct conf_after *after, const char *why, const char *remedy)
{
	struct conf_error error = conf_placing_error(package, after->place, "start_after");

	CONF_SAY(error.found, "\"", after->name, "\"");
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(check->report, &error);
}

static void resolve_after(struct check *check, const struct conf_package *package,
			  struct conf_after *after)
{
	const struct conf_package *other = conf_package_by_name(check->conf, after->name);

	after->package = UNRESOLVED;
	if (!other)
		refuse_after(check, package, after,
			     "the cluster would have no package of this name",
			     "apply that package's file, too, or remove this line first");
	else if (other == package)
		refuse_after(check, package, after, "a package cannot name itself",
			     "name another package");
	else
		after->package = (u16)(other - check->conf->package);
}

static void resolve(struct check *check, const struct conf_package *package,
		    struct conf_dependency *dependency)
{
	const char *text = conf_text(check->conf, dependency->condition);
	const struct conf_package *other;
	char name[CONF_LABEL_SIZE];

	dependency->package = UNRESOLVED;
	if (!conf_condition_read(text, strlen(text), name, &dependency->down)) {
		if (!(package->unread & CONF_UNREAD_PLACEMENT) && !check->conf->pool_full)
			refuse(check, package, dependency, "it has no dependency_condition",
			       "add a line such as: dependency_condition db = UP");
		return;
	}
	other = conf_package_by_name(check->conf, name);
	if (!other)
		refuse(check, package, dependency, "the cluster would have no package of this name",
		       "apply that package's file, too, or remove the dependency first");
	else if (other == package)
		refuse(check, package, dependency, "a package cannot depend on itself",
		       "name another package");
	else
		dependency->package = (u16)(other - check->conf->package);
}

static const struct conf_dependency *dependency_on(const struct conf_package *package, u16 other)
{
	for (u8 i = 0; i < package->placement.dependency_count; i++)
		if (package->placement.dependency[i].package == other)
			return &package->placement.dependency[i];
	return NULL;
}

/* Do the node lists allow the two on the same node (@same), or on different ones? */
static bool nodes_allow(const struct conf_package *a, const struct conf_package *b, bool same)
{
	for (u16 i = 0; i < a->node_count; i++)
		for (u16 k = 0; k < b->node_count; k++)
			if (!a->node[i].id || !b->node[k].id ||
			    (a->node[i].id == b->node[k].id) == same)
				return true;
	return !a->node_count || !b->node_count || (a->unread | b->unread) & CONF_UNREAD_NODES;
}

static void check_down(struct check *check, u16 index, const struct conf_dependency *dependency)
{
	const struct conf_package *package = &check->conf->package[index];
	const struct conf_package *other = &check->conf->package[dependency->package];
	const struct conf_dependency *back = dependency_on(other, index);
	char remedy[200];

	CONF_SAY(remedy, "give ", other->name, " the dependency_condition ", package->name,
		 " = DOWN with dependency_location ", conf_location_names[dependency->location]);
	if (dependency->location != CONF_SAME_NODE && dependency->location != CONF_ALL_NODES)
		refuse(check, package, dependency, "DOWN goes with same_node or all_nodes",
		       "change dependency_location");
	else if (package->type != CONF_FAILOVER || other->type != CONF_FAILOVER)
		refuse(check, package, dependency, "only failover packages can exclude each other",
		       "give them different node_name lists");
	else if ((!back || !back->down || back->location != dependency->location) &&
		 !((package->unread | other->unread) & CONF_UNREAD_PLACEMENT))
		refuse(check, package, dependency, "an exclusion must be mutual", remedy);
}

static void check_up(struct check *check, u16 index, const struct conf_dependency *dependency)
{
	const struct conf_package *package = &check->conf->package[index];
	const struct conf_package *other = &check->conf->package[dependency->package];
	bool same = dependency->location == CONF_SAME_NODE;

	if (dependency->location == CONF_ALL_NODES)
		refuse(check, package, dependency,
		       "UP goes with same_node, any_node or different_node",
		       "change dependency_location");
	else if (package->type == CONF_SYSTEM_MULTI_NODE && other->type == CONF_FAILOVER)
		refuse(check, package, dependency,
		       "a system multi-node package cannot depend on a failover package",
		       "remove the dependency");
	else if (package->type != CONF_FAILOVER &&
		 (other->type == CONF_FAILOVER ? dependency->location != CONF_ANY_NODE : !same))
		refuse(check, package, dependency, "a multi-node package needs a multi-node "
		       "package on same_node, and a failover package on any_node",
		       "change dependency_location, or make this a failover package");
	else if (dependency->location != CONF_ANY_NODE && !nodes_allow(package, other, same))
		refuse(check, package, dependency, same ? "the two have no node in common" :
		       "the two have only one node", "change their node_name lists");
}

static void check_pairs(struct check *check, u16 index)
{
	const struct conf_package *package = &check->conf->package[index];

	for (u8 i = 0; i < package->placement.dependency_count; i++) {
		const struct conf_dependency *dependency = &package->placement.dependency[i];

		if (dependency->package == UNRESOLVED)
			continue;
		if (dependency_on(package, dependency->package) != dependency)
			refuse(check, package, dependency, "another dependency names this package",
			       "keep one of them");
		else if (dependency->down)
			check_down(check, index, dependency);
		else
			check_up(check, index, dependency);
	}
}

/* The edges of a package are its dependencies, then its lines start_after. */
static u16 edge_to(const struct conf_package_placement *own, u8 edge)
{
	if (edge >= own->dependency_count)
		return own->after[edge - own->dependency_count].package;
	return own->dependency[edge].down ? UNRESOLVED : own->dependency[edge].package;
}

/* "a cycle: c -> a -> b -> c"; the middle of a long one is left out. */
static void refuse_cycle(struct check *check, u16 depth, u8 edge)
{
	const struct conf_package *last = &check->conf->package[check->path[depth - 1]];
	const struct conf_package_placement *own = &last->placement;
	char text[200];
	struct conf_out out = conf_out_start(text, sizeof(text));
	u16 at = 0;

	while (check->path[at] != edge_to(own, edge))
		at++;
	conf_out_text(&out, "a cycle: ");
	conf_out_text(&out, last->name);
	for (; at < depth; at++) {
		const char *name = check->conf->package[check->path[at]].name;

		conf_out_text(&out, " -> ");
		if (at + 1 < depth &&
		    out.used + strlen(name) + strlen(last->name) + 20 > sizeof(text)) {
			conf_out_u64(&out, depth - 1U - at);
			name = " more";
			at = (u16)(depth - 2);
		}
		conf_out_text(&out, name);
	}
	if (edge < own->dependency_count)
		refuse(check, last, &own->dependency[edge], text,
		       "remove one of these dependencies");
	else
		refuse_after(check, last, &own->after[edge - own->dependency_count], text,
			     "remove this line, or another link of the cycle");
}

/* Depth first, without recursion: a chain may be as long as the list of packages. */
static void search(struct check *check, u16 root)
{
	u16 depth = 0;

	check->path[depth++] = root;
	while (depth) {
		u16 index = check->path[depth - 1];
		const struct conf_package_placement *own = &check->conf->package[index].placement;
		u8 edge = check->edge[index]++;
		u16 to;

		check->visit[index] = ON_PATH;
		if (edge == own->dependency_count + own->after_count) {
			check->visit[index] = DONE;
			check->sorted[check->sorted_count++] = index;
			depth--;
			continue;
		}
		to = edge_to(own, edge);
		if (to == UNRESOLVED)
			continue;
		if (check->visit[to] == ON_PATH)
			refuse_cycle(check, depth, edge);
		else if (check->visit[to] == UNSEEN)
			check->path[depth++] = to;
	}
}

static bool outranks(const struct conf_package *a, const struct conf_package *b)
{
	return a->priority && (!b->priority || a->priority < b->priority);
}

/* A package that is needed from another node is placed first, so nothing may outrank it. */
static void check_priorities(struct check *check)
{
	const struct conf_package *all = check->conf->package;
	u16 best[CONF_PACKAGES_MAX];	/* of a package and its successors */
	char why[200];

	for (u16 i = 0; i < CONF_PACKAGES_MAX; i++)
		best[i] = i;
	for (u16 at = check->sorted_count; at--; ) {
		const struct conf_package *package = &all[check->sorted[at]];
		u16 top = best[check->sorted[at]];

		for (u8 i = 0; i < package->placement.dependency_count; i++) {
			const struct conf_dependency *own = &package->placement.dependency[i];

			if (own->down)
				continue;
			if (outranks(&all[top], &all[best[own->package]]))
				best[own->package] = top;
			if (own->location == CONF_SAME_NODE ||
			    all[own->package].type != CONF_FAILOVER ||
			    !outranks(&all[top], &all[own->package]))
				continue;
			CONF_SAY(why, "with ", conf_location_names[own->location], ", ",
				 all[own->package].name, " needs a higher priority than ",
				 all[top].name);
			refuse(check, package, own, why, "give it a smaller number as priority");
		}
	}
}

void conf_check_dependencies(struct conf *conf, struct conf_report *report)
{
	struct check check = { .conf = conf, .report = report };
	u32 before = report->errors;
	bool resolved = true;

	for (u16 p = 0; p < conf->package_count; p++) {
		struct conf_package_placement *own = &conf->package[p].placement;

		for (u8 i = 0; i < own->dependency_count; i++) {
			resolve(&check, &conf->package[p], &own->dependency[i]);
			resolved &= own->dependency[i].package != UNRESOLVED;
		}
		for (u8 i = 0; i < own->after_count; i++)
			resolve_after(&check, &conf->package[p], &own->after[i]);
	}
	for (u16 p = 0; p < conf->package_count; p++) {
		check_pairs(&check, p);
		if (check.visit[p] == UNSEEN)
			search(&check, p);
	}
	if (resolved && report->errors == before)
		check_priorities(&check);
}
