// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each thing that a package manages is reduced to a 64-bit hash. A Bloom filter of those seen
 * spares the comparison of all packages with all.
 */
#include <conf/conf_address.h>
#include <conf/conf_agent.h>
#include <conf/conf_hazard.h>
#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>
#include <conf/conf_twin.h>
#include <conf/keyword/conf_placing.h>

#define FILTER_BITS	(1U << 19)
#define BITS_EACH	3
#define NAME_SIZE	128

/**
 * struct thing
 * @noun: what two holders have in common, for the message
 * @agent: NULL if a keyword of the package names the thing
 * @doubtful: the agent may tell its instances apart by their names
 */
struct thing {
	u64 hash;
	const char *noun, *keyword, *agent;
	struct conf_place place;
	bool doubtful;
};

struct check {
	const struct conf *conf, *old;
	struct conf_report *report;
	conf_unique_t unique;
	void *arg;
	u8 seen[FILTER_BITS / 8];
};

/* @sought: what holds() looks for, and @found its result */
struct walk {
	struct check *check;
	const struct conf *conf;
	const struct conf_package *package;
	void (*visit)(struct walk *walk, const struct thing *thing);
	const struct thing *sought;
	struct thing found;
};

/* ---- the things of a package ---- */

/* Different spellings of one address or path give the same hash. */
static u64 mix(u64 hash, const char *text)
{
	char plain[CONF_ADDRESS_TEXT_MAX];
	struct conf_address address;

	if (!strchr(text, '/') && !conf_address_parse(text, strlen(text), &address)) {
		conf_address_print(&address, plain);
		text = plain;
	}
	do {
		if (*text == '/' && (text[1] == '/' || !text[1]))
			continue;
		hash = (hash ^ (u8)*text) * 0x9e3779b97f4a7c15ULL + 1;
		hash ^= hash >> 32;
	} while (*text++);
	return hash;
}

static void keyword_visit(struct walk *walk, const char *noun, const char *value,
			  const char *keyword, struct conf_place place)
{
	const struct thing thing = { mix(mix(0, noun), value), noun, keyword, .place = place };

	walk->visit(walk, &thing);
}

static const char *param(const struct walk *walk, const struct conf_item *agent, const char *name)
{
	return conf_service_param(walk->conf, walk->package, agent->service - 1, name);
}

/* Mix the values of the parameters @names into @hash. Return: is one of them given? */
static bool named_mix(const struct walk *walk, const struct conf_item *agent, const char *names,
		      u64 *hash)
{
	bool given = false;

	for (u64 index = 0; *names; index++) {
		size_t length = strcspn(names, " ");
		char name[NAME_SIZE] = "";
		const char *value;

		memcpy(name, names, length < NAME_SIZE ? length : 0);
		names += length + !!names[length];
		value = param(walk, agent, name);
		if (*value)
			*hash = mix(*hash + (index << 8), value);
		given |= *value != '\0';
	}
	return given;
}

/* The sum does not depend on their order. An empty value is the same as none. */
static u64 parameters_sum(const struct walk *walk, const struct conf_item *agent)
{
	const struct conf_item *item = NULL;
	u64 sum = 0;

	while ((item = conf_service_next(walk->conf, walk->package, agent->service - 1, item,
					 "ocf_param"))) {
		const char *text = conf_text(walk->conf, item->value), *equal = strchr(text, '=');

		sum += equal && equal[1] ? mix(0, text) : 0;
	}
	return sum;
}

/* Return: false if @identity does not tell what this service manages. */
static bool identity_visit(struct walk *walk, const struct conf_item *agent,
			   const struct conf_identity *identity, struct thing *thing)
{
	if (identity->flags & CONF_IDENTITY_UNLESS_SHARED &&
	    conf_fstype_is_shared(param(walk, agent, "fstype")))
		return false;
	thing->noun = identity->noun;
	thing->hash = mix(0, identity->noun);
	if (!named_mix(walk, agent, identity->parameters, &thing->hash)) {
		if (!(identity->flags & CONF_IDENTITY_OR_INSTANCE))
			return false;
		thing->hash = mix(thing->hash, walk->package->service[agent->service - 1].name);
	}
	walk->visit(walk, thing);
	return true;
}

static void agent_visit(struct walk *walk, const struct conf_item *agent)
{
	const char *name = conf_text(walk->conf, agent->value);
	const struct conf_identity *identity = conf_agent_identity(name, NULL);
	struct thing thing = {
		mix(0, name), "unique parameters", "ocf_agent", name, .place = agent->place,
	};
	const struct check *check = walk->check;
	bool identified = false;
	u64 sum;

	if (check->unique) {
		if (!identity &&
		    named_mix(walk, agent, check->unique(check->arg, name), &thing.hash))
			walk->visit(walk, &thing);
		return;
	}
	for (; identity; identity = conf_agent_identity(name, identity))
		identified |= identity_visit(walk, agent, identity, &thing);
	if (identified)
		return;
	sum = parameters_sum(walk, agent);
	thing.hash = mix(sum, name);
	thing.noun = "agent and parameters";
	thing.doubtful = !sum && !conf_agent_is_known(name);
	walk->visit(walk, &thing);
}

static void things_visit(struct walk *walk)
{
	const struct conf_package *package = walk->package;
	const struct conf_item *item = NULL;
	char text[CONF_ADDRESS_TEXT_MAX];

	for (u8 i = 0; i < package->address_count; i++) {
		conf_address_print(&package->address[i].address, text);
		keyword_visit(walk, CONF_NOUN_ADDRESS, text, "ip_address",
			      package->address[i].place);
	}
	while ((item = conf_item_next(walk->conf, package, item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_ANY);
		const char *noun = kind ? kind->agent_noun :
				   item->tag == CONF_TAG_FS_DIRECTORY ? CONF_NOUN_DIRECTORY : NULL;

		if (noun)
			keyword_visit(walk, noun, conf_text(walk->conf, item->value),
				      conf_item_keyword(item), item->place);
		else if (item->tag == CONF_TAG_OCF_AGENT && item->service)
			agent_visit(walk, item);
	}
}

/* ---- two packages ---- */

static void compare(struct walk *walk, const struct thing *thing)
{
	if (thing->hash == walk->sought->hash)
		walk->found = *thing;
}

static bool holds(struct check *check, const struct conf_package *package,
		  const struct thing *sought, struct thing *found)
{
	struct walk walk = { check, check->conf, package, compare, .sought = sought };

	things_visit(&walk);
	*found = walk.found;
	return walk.found.noun;
}

/* Multi-node packages without a common node, such as two sets of replicas, share nothing. */
static bool are_apart(const struct conf_package *a, const struct conf_package *b)
{
	if (a->type == CONF_FAILOVER || b->type == CONF_FAILOVER)
		return false;
	for (u16 i = 0; i < a->node_count; i++)
		for (u16 k = 0; k < b->node_count; k++)
			if (a->node[i].id == b->node[k].id)
				return false;
	return true;
}

static bool is_refused(const struct check *check, const struct conf_package *package)
{
	return conf_hazard_severity(check->conf, check->old, package->name) == CONF_ERROR;
}

/* The message has no value, which might be a password. */
static void complain(struct check *check, const struct conf_package *package,
		     const struct thing *thing, const struct conf_package *other)
{
	struct conf_error error = conf_placing_error(package, thing->place, thing->keyword);

	if (thing->doubtful || !(is_refused(check, package) || is_refused(check, other)))
		error.severity = CONF_WARNING;
	if (thing->agent)
		CONF_SAY(error.found, "\"", thing->agent, "\"");
	CONF_SAY(error.allowed, "package ", other->name, " has it already, with the same ",
		 thing->noun, ", so it can be active on two nodes");
	CONF_SAY(error.remedy, "remove one of the two, or give each its own values");
	conf_report_add(check->report, &error);
}

/* Return: may it have been added before? */
static bool filter_add(struct check *check, u64 hash)
{
	bool all = true;

	for (int i = 0; i < BITS_EACH; i++, hash /= FILTER_BITS) {
		u32 bit = hash % FILTER_BITS;

		all &= check->seen[bit / 8] >> bit % 8 & 1;
		check->seen[bit / 8] |= (u8)(1 << bit % 8);
	}
	return all;
}

static void twin_find(struct walk *walk, const struct thing *thing)
{
	struct check *check = walk->check;
	struct thing twin;

	if (!filter_add(check, thing->hash))
		return;
	for (const struct conf_package *other = check->conf->package; other < walk->package;
	     other++) {
		/* conf_check() compares keywords with keywords. */
		if (!holds(check, other, thing, &twin) ||
		    (!thing->agent && !twin.agent) || are_apart(other, walk->package))
			continue;
		if (twin.place.line && !thing->place.line)
			complain(check, other, &twin, walk->package);
		else
			complain(check, walk->package, thing, other);
		return;
	}
}

void conf_check_twins_unique(const struct conf *conf, const struct conf *old, conf_unique_t unique,
			     void *arg, struct conf_report *report)
{
	struct check check = { conf, old, report, unique, .arg = arg };

	for (u16 i = 0; i < conf->package_count; i++)
		things_visit(&(struct walk){ &check, conf, &conf->package[i], .visit = twin_find });
}

/* ---- one package on several nodes ---- */

/* An address on lo, as behind a load balancer, and a shared activation are meant for many nodes. */
static bool is_exclusive(const struct walk *walk, const struct conf_item *agent)
{
	return walk->package->type != CONF_FAILOVER && agent->service &&
	       conf_agent_exclusive(conf_text(walk->conf, agent->value),
				    param(walk, agent, "fstype")) &&
	       strcmp(param(walk, agent, "nic"), "lo") &&
	       strcmp(param(walk, agent, "activation_mode"), "shared");
}

void conf_check_twins(const struct conf *conf, const struct conf *old, struct conf_report *report)
{
	conf_check_twins_unique(conf, old, NULL, NULL, report);
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct walk walk = { .conf = conf, .package = &conf->package[i] };
		const struct conf_item *item = NULL;
		struct conf_error error;

		while ((item = conf_item_next(conf, walk.package, item, "ocf_agent"))) {
			if (!is_exclusive(&walk, item))
				continue;
			error = conf_placing_error(walk.package, item->place, "ocf_agent");
			error.severity = conf_hazard_severity(conf, old, walk.package->name);
			CONF_SAY(error.found, "\"", conf_text(conf, item->value), "\"");
			CONF_SAY(error.allowed, "a multi-node package cannot have what only one "
				 "node may use at a time");
			CONF_SAY(error.remedy, "move it to a failover package");
			conf_report_add(report, &error);
		}
	}
}
