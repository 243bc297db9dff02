// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_default.h"
#include "conf_default_time.h"
#include <conf/conf_service.h>

#define S			CORE_NS_PER_S
#define YES			1
#define WHEN_READY		1
#define COUNT(table)		(sizeof(table) / sizeof((table)[0]))

/* A package that was installed without a record of the keyword does not get the default. */
#define KEPT	0x01
/* The default follows from other lines, and is to follow them when they change. */
#define DERIVED	0x02

static bool has_address(const struct conf_subject *subject)
{
	return subject->package->address_count;
}

static bool may_be_confined(const struct conf_subject *subject)
{
	return conf_confine_applies(subject->conf, subject->package);
}

static bool service_has(const struct conf_subject *subject, const char *keyword)
{
	return conf_service_next(subject->conf, subject->package, subject->service, NULL, keyword);
}

/* cmrunserv has its own option for restarts. */
static bool is_started_by_cluster(const struct conf_subject *subject)
{
	return !conf_service_is_scripted(subject->conf, subject->package, subject->service);
}

static bool is_replica(const struct conf_subject *subject)
{
	return service_has(subject, "ocf_promotable");
}

/* The primary's monitor is what lets commits go on without a silent replica. */
static u64 replica_interval_ns(const struct conf_subject *subject)
{
	return CONF_REPLICA_INTERVAL_S * S;
}

/* Replicas do not move, and a command without a probe is up as soon as it runs. */
static bool may_restart_slowly(const struct conf_subject *subject)
{
	if (subject->package->service[subject->service].cmd)
		return service_has(subject, "service_probe");
	return is_started_by_cluster(subject) && !is_replica(subject);
}

/**
 * struct rule - the default of a keyword
 * @number: the default, unless @compute gives it
 * @applies: NULL: always; where it is false, the keyword gets no value
 * @with: the default holds only if this keyword is absent, too
 * @unrecorded: what a missing record in cmclconfig means
 */
static const struct rule {
	u16 tag;
	u64 number;
	u64 (*compute)(const struct conf_subject *subject);
	bool (*applies)(const struct conf_subject *subject);
	u16 with;
	u8 flags;
	u64 unrecorded;
} rules[] = {
	{ CONF_TAG_SMART_QUORUM, .number = YES },
	{ CONF_TAG_ISOLATION_TIMEOUT, .number = CONF_ISOLATION_TIMEOUT_NS },
	{ CONF_TAG_SAFETY_TIMEOUT, .compute = conf_default_safety_ns, .flags = DERIVED },
	{ CONF_TAG_MONITOR_RESTART, .number = CONF_RESTART_UNLIMITED },

	{ CONF_TAG_RECOVERY, .number = CONF_RECOVERY_AUTOMATIC, .flags = KEPT,
	  .unrecorded = CONF_RECOVERY_MANUAL },
	{ CONF_TAG_FAILURE_TIMEOUT, .number = 600 * S },
	{ CONF_TAG_RUN_TIMEOUT, .compute = conf_default_run_ns, .flags = DERIVED },
	{ CONF_TAG_HALT_TIMEOUT, .compute = conf_default_halt_ns, .flags = DERIVED },
	{ CONF_TAG_UNCONFINED, .applies = may_be_confined, .flags = KEPT, .unrecorded = YES },
	{ CONF_TAG_IP_TICKLE, .number = YES, .applies = has_address },
	{ CONF_TAG_ADDRESS_POLICY, .number = WHEN_READY, .applies = has_address },
	{ CONF_TAG_IP_SOURCE, .number = YES, .applies = has_address, .flags = KEPT },

	{ CONF_TAG_SERVICE_RESTART, .number = 2, .applies = is_started_by_cluster },
	{ CONF_TAG_RESTART_TIMEOUT, .compute = conf_default_restart_ns,
	  .applies = may_restart_slowly, .with = CONF_TAG_SERVICE_RESTART },
	{ CONF_TAG_OCF_INTERVAL, .compute = replica_interval_ns, .applies = is_replica,
	  .unrecorded = CONF_OCF_INTERVAL_S * S },
};

static const struct rule *rule_find(const struct conf_keyword *keyword)
{
	for (size_t i = 0; i < COUNT(rules); i++)
		if (rules[i].tag == keyword->tag)
			return &rules[i];
	return NULL;
}

static bool rule_applies(const struct rule *rule, const struct conf_subject *subject)
{
	return !rule->applies || rule->applies(subject);
}

static u64 rule_number(const struct rule *rule, const struct conf_subject *subject)
{
	return rule->compute ? rule->compute(subject) : rule->number;
}

/* ---- records ---- */

const struct conf_item *conf_subject_item(const struct conf_subject *subject,
					  const struct conf_keyword *keyword)
{
	if (keyword->scope == CONF_SCOPE_SERVICE)
		return conf_service_next(subject->conf, subject->package, subject->service, NULL,
					 keyword->name);
	return conf_item_next(subject->conf, subject->package, NULL, keyword->name);
}

/* Reads a keyword of a package or a service. Return: false if it has no record. */
static bool record_read(const struct conf_subject *subject, const struct conf_keyword *keyword,
			struct conf_value *value)
{
	const struct conf_package *package = subject->package;
	const struct conf_item *item;

	if (!(keyword->flags & CONF_ITEM))
		return conf_walk_scalar(subject->conf, keyword,
					keyword->scope == CONF_SCOPE_SERVICE ?
					(const void *)&package->service[subject->service] : package,
					value);
	item = conf_subject_item(subject, keyword);
	if (item)
		*value = conf_item_value(subject->conf, item);
	return item;
}

static int record_store(struct conf_cursor *cursor, const struct conf_keyword *keyword, u64 number)
{
	const struct conf_value value = { .number = number };

	return conf_store(cursor, keyword, &value, (struct conf_place){ 0 });
}

/* Removes a record of the package that is being read, whose items are the last of all. */
static void record_remove(struct conf_cursor *cursor, const struct conf_subject *subject,
			  const struct conf_keyword *keyword)
{
	struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	struct conf *conf = cursor->conf;
	u32 at;

	if (!(keyword->flags & CONF_ITEM)) {
		record_store(cursor, keyword, keyword->usual);
		return;
	}
	at = (u32)(conf_subject_item(subject, keyword) - conf->item);
	for (; at + 1 < conf->item_used; at++)
		conf->item[at] = conf->item[at + 1];
	conf->item_used--;
	package->item_count--;
}

/* ---- reading a file ---- */

/* Finds the package or service that @subject replaces. Return: false if it is new. */
static bool installed_find(const struct conf_subject *subject, enum conf_scope scope,
			   struct conf_subject *installed)
{
	const struct conf_package *package = subject->package;
	const struct conf_package *old = package ?
		conf_package_by_name(subject->conf, package->name) : NULL;

	if (!old)
		return false;
	*installed = (struct conf_subject){ subject->conf, old, 0 };
	if (scope == CONF_SCOPE_PACKAGE)
		return true;
	for (; installed->service < old->service_count; installed->service++)
		if (!strcmp(old->service[installed->service].name,
			    package->service[subject->service].name))
			return true;
	return false;
}

/* An installed package that has no record gets none for the same meaning: that is no change. */
static int rule_fill(struct conf_cursor *cursor, const struct conf_subject *subject,
		     const struct rule *rule, const struct conf_place *given)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(rule->tag);
	struct conf_subject installed;
	struct conf_value value;
	bool unrecorded = installed_find(subject, keyword->scope, &installed) &&
			  rule_applies(rule, &installed) &&
			  !record_read(&installed, keyword, &value);

	if (given[rule->tag].line) {
		if (unrecorded && record_read(subject, keyword, &value) &&
		    value.number == rule->unrecorded)
			record_remove(cursor, subject, keyword);
		return 0;
	}
	if ((unrecorded && rule->flags & KEPT) || (rule->with && given[rule->with].line) ||
	    !rule_applies(rule, subject))
		return 0;
	return record_store(cursor, keyword, rule_number(rule, subject));
}

/* Monitors the subnets of the package's addresses, on those of its nodes that are in them. */
static void subnets_monitor(struct conf_cursor *cursor, const struct conf_package *package)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(CONF_TAG_MONITORED);

	cursor->partial = true;
	for (u8 i = 0; i < package->address_count; i++) {
		const struct conf_value value = { .address = package->address[i].subnet };

		/* It refuses a subnet that it has already, and more than a cluster can have. */
		conf_store(cursor, keyword, &value, (struct conf_place){ 0 });
	}
}

/*
 * STORED: has an earlier release printed this file for cmgetconf --save? It then lacks just what
 * had no record. People add files of their own to that directory, but without the lines that it
 * prints in every file.
 */
static bool is_saved_earlier(const struct conf_subject *subject, const struct conf_place *given)
{
	return subject->conf->saved_earlier &&
	       given[subject->package ? CONF_TAG_LOG_LEVEL : CONF_TAG_QS_POLLING].line;
}

int conf_default_fill(struct conf_cursor *cursor, enum conf_scope scope,
		      const struct conf_place *given)
{
	const struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	struct conf_subject subject = { cursor->conf, package, 0 };
	int err = 0;

	if (!cursor->at[scope] || is_saved_earlier(&subject, given))
		return 0;
	if (scope == CONF_SCOPE_SERVICE)
		subject.service = package->service_count - 1;
	if (scope == CONF_SCOPE_PACKAGE && !given[CONF_TAG_MONITORED].line)
		subnets_monitor(cursor, package);
	for (size_t i = 0; i < COUNT(rules) && !err; i++)
		if (conf_keyword_by_tag(rules[i].tag)->scope == scope)
			err = rule_fill(cursor, &subject, &rules[i], given);
	return err;
}

/* ---- printing a file ---- */

bool conf_default_has(const struct conf_keyword *keyword)
{
	return rule_find(keyword);
}

bool conf_default_fixed(const struct conf_keyword *keyword, u64 *number)
{
	const struct rule *rule = rule_find(keyword);

	*number = rule->number;
	return !rule->compute;
}

bool conf_default_unrecorded(const struct conf_subject *subject, const struct conf_keyword *keyword,
			     u64 *number)
{
	const struct rule *rule = rule_find(keyword);

	/* The keyword of .with is always printed. */
	if (!rule || rule->with || !rule_applies(rule, subject))
		return false;
	*number = rule->unrecorded;
	return true;
}

bool conf_default_is_derived(const struct conf_subject *subject, const struct conf_keyword *keyword,
			     u64 number)
{
	const struct rule *rule = rule_find(keyword);

	return rule && rule->flags & DERIVED && number == rule_number(rule, subject);
}
