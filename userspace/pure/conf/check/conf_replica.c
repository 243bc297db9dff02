// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_replica.h>

#include <conf/base/conf_pool.h>
#include <conf/conf_drbd.h>
#include <conf/conf_item.h>
#include <conf/keyword/conf_placing.h>

const char *conf_replica_role_name(enum conf_replica_role role)
{
	static const char *const names[CONF_REPLICA_ROLES] = {
		"stopped", "replica", "changing", "primary",
	};

	return names[role];
}

/* Return: -1 if @text is not all digits; a number above @most counts as @most. */
static s64 number_read(const char *text, s64 most)
{
	s64 number = *text ? 0 : -1;

	for (; *text; text++) {
		if (*text < '0' || *text > '9')
			return -1;
		number = 10 * number + (*text - '0');
		if (number > most)
			number = most;
	}
	return number;
}

enum conf_replica_role conf_replica_role_read(const char *text, u32 *run)
{
	*run = 0;
	for (int role = CONF_REPLICA_REPLICA; role < CONF_REPLICA_ROLES; role++) {
		size_t length = strlen(conf_replica_role_name(role));

		if (strncmp(text, conf_replica_role_name(role), length) || text[length] != ' ' ||
		    number_read(text + length + 1, UINT32_MAX) < 0)
			continue;
		*run = (u32)number_read(text + length + 1, UINT32_MAX);
		return role;
	}
	return CONF_REPLICA_NONE;
}

s32 conf_score_read(const char *text)
{
	const char *digits = text + (*text == '-' || *text == '+');
	s64 number = strcmp(digits, "INFINITY") ? number_read(digits, CONF_SCORE_MAX) :
		     CONF_SCORE_MAX;

	if (number < 0)
		return CONF_NO_SCORE;
	return (s32)(*text == '-' ? -number : number);
}

int conf_promotable(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "ocf_promotable");

	return item ? item->service - 1 : -1;
}

const struct conf_package *conf_replicas_of(const struct conf *conf,
					    const struct conf_package *primary)
{
	const struct conf_item *item = conf_item_next(conf, primary, NULL, "primary_of");

	return item ? conf_package_by_name(conf, conf_text(conf, item->value)) : NULL;
}

const struct conf_package *conf_primary_of(const struct conf *conf,
					   const struct conf_package *replicas)
{
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf_replicas_of(conf, &conf->package[i]) == replicas)
			return &conf->package[i];
	return NULL;
}

bool conf_promotable_changes(const struct conf *old, const struct conf_package *package,
			     const struct conf *new)
{
	const struct conf_package *after = conf_package_by_name(new, package->name);
	int from = conf_promotable(old, package), to = after ? conf_promotable(new, after) : -1;

	return after && from >= 0 &&
	       (to < 0 || strcmp(package->service[from].name, after->service[to].name));
}

bool conf_drbd_changes(const struct conf *old, const struct conf_package *package,
		       const struct conf *new)
{
	const struct conf_package *after = conf_package_by_name(new, package->name);
	const char *from = conf_drbd_resource(old, package);

	return after && from && strcmp(from, conf_drbd_resource(new, after) ?: "");
}

bool conf_uses_attributes(const struct conf *conf, const struct conf_package *package)
{
	return conf_promotable(conf, package) >= 0 || conf_drbd_resource(conf, package);
}

/* ---- checks ---- */

static void refuse(const struct conf_package *package, const struct conf_item *item,
		   const char *why, const char *remedy, struct conf_report *report)
{
	struct conf_error error = conf_placing_error(package, item->place, conf_item_keyword(item));

	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(report, &error);
}

static void check_replicas(const struct conf *conf, const struct conf_package *package,
			   struct conf_report *report)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "ocf_promotable");
	const struct conf_item *second = item ?
		conf_item_next(conf, package, item, "ocf_promotable") : NULL;

	if (item && package->type != CONF_MULTI_NODE)
		refuse(package, item, "replicas run in a multi_node package",
		       "write package_type multi_node", report);
	if (second)
		refuse(package, second, "a package has one promotable service at most",
		       "give each a package of its own", report);
}

/* A primary needs its replica on the same node.  Return: false if its dependencies forbid that. */
static bool depend(struct conf *conf, struct conf_package *package, const char *replicas,
		   struct conf_place place)
{
	struct conf_package_placement *own = &package->placement;
	char name[CONF_LABEL_SIZE], condition[CONF_LABEL_SIZE + 8];
	struct conf_dependency *dependency = own->dependency;
	bool down, name_taken = false;

	for (; dependency < own->dependency + own->dependency_count; dependency++) {
		const char *text = conf_text(conf, dependency->condition);

		if (conf_condition_read(text, strlen(text), name, &down) && !strcmp(name, replicas))
			return !down && dependency->location == CONF_SAME_NODE;
		name_taken |= !strcmp(dependency->name, replicas);
	}
	if (name_taken || own->dependency_count == CONF_DEPENDENCIES_MAX)
		return false;
	CONF_SAY(condition, replicas, " = UP");
	*dependency = (struct conf_dependency){
		.condition = conf_pool_add(conf, condition, strlen(condition)), .place = place,
	};
	CONF_SAY(dependency->name, replicas);
	own->dependency_count++;
	return true;
}

static void check_primary(struct conf *conf, struct conf_package *package,
			  struct conf_report *report)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "primary_of");
	const struct conf_package *replicas = conf_replicas_of(conf, package);

	if (!item)
		return;
	if (package->type != CONF_FAILOVER)
		refuse(package, item, "a primary is a failover package",
		       "remove package_type, or this line", report);
	else if (!replicas)
		refuse(package, item, "the cluster would have no package of this name",
		       "apply that package's file, too, or delete this package first", report);
	else if (conf_promotable(conf, replicas) < 0 && !replicas->unread)
		refuse(package, item, "that package has no promotable service",
		       "add ocf_promotable yes to its service with the ocf_agent", report);
	else if (conf_primary_of(conf, replicas) != package)
		refuse(package, item, "that package has a primary already",
		       "let this package depend on the primary instead", report);
	else if (package->failover_policy != CONF_CONFIGURED_NODE)
		refuse(package, item, "the scores of the replicas choose the node of a primary",
		       "remove failover_policy", report);
	else if (!depend(conf, package, replicas->name, item->place))
		refuse(package, item, "a primary depends on its replicas, with UP and same_node",
		       "change or remove the dependency that has their name", report);
}

void conf_check_replicas(struct conf *conf, struct conf_report *report)
{
	for (u16 i = 0; i < conf->package_count; i++) {
		check_replicas(conf, &conf->package[i], report);
		check_primary(conf, &conf->package[i], report);
	}
}
