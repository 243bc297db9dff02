// SPDX-License-Identifier: GPL-2.0-or-later
/* Resolves prefer_with and prefer_away_from, and refuses those that could have no effect. */
#include <conf/keyword/conf_placing.h>

static const struct conf_dependency *dependency_on(const struct conf *conf,
						   const struct conf_package *package,
						   const struct conf_package *other)
{
	for (u8 i = 0; i < package->placement.dependency_count; i++)
		if (package->placement.dependency[i].package == other - conf->package)
			return &package->placement.dependency[i];
	return NULL;
}

static bool is_settled(const struct conf_dependency *dependency)
{
	return dependency && dependency->location != CONF_ANY_NODE;
}

static void check(const struct conf *conf, const struct conf_package *package,
		  struct conf_preference *preference, struct conf_report *report)
{
	const struct conf_package *other = conf_package_by_name(conf, preference->name);
	struct conf_error error = conf_placing_error(package, preference->place, preference->away ?
						     "prefer_away_from" : "prefer_with");

	if (!other) {
		CONF_SAY(error.allowed, "the cluster would have no package of this name");
		CONF_SAY(error.remedy, "apply that package's file, too, or remove this line first");
	} else if (other == package) {
		CONF_SAY(error.allowed, "a package cannot name itself");
		CONF_SAY(error.remedy, "name another package");
	} else if (package->type != CONF_FAILOVER) {
		CONF_SAY(error.allowed, "a multi-node package does not choose a node");
		CONF_SAY(error.remedy, "remove this line");
	} else if (package->failback_policy == CONF_FAILBACK_AUTOMATIC) {
		CONF_SAY(error.allowed, "automatic failback follows the list of nodes alone");
		CONF_SAY(error.remedy, "remove this line, or set failback_policy manual");
	} else if (is_settled(dependency_on(conf, package, other)) ||
		   is_settled(dependency_on(conf, other, package))) {
		CONF_SAY(error.allowed, "a dependency decides whether the two share a node");
		CONF_SAY(error.remedy, "remove this line, or that dependency");
	} else {
		preference->package = (u16)(other - conf->package);
		return;
	}
	CONF_SAY(error.found, "\"", preference->name, "\"");
	conf_report_add(report, &error);
}

void conf_check_preferences(struct conf *conf, struct conf_report *report)
{
	for (u16 p = 0; p < conf->package_count; p++) {
		struct conf_package_placement *own = &conf->package[p].placement;

		for (u8 i = 0; i < own->preference_count; i++)
			check(conf, &conf->package[p], &own->preference[i], report);
	}
}
