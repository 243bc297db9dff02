// SPDX-License-Identifier: GPL-2.0-or-later
#include <attr/attr.h>

#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

/* A node's attribute, with one word for each thing that its replica lacks, such as a locale. */
#define LACKS_ATTRIBUTE	CONF_ATTR_OWN "lacks"

void pkg_primary_configure(struct pkg *pkg, const struct conf *conf)
{
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct conf_package *replicas = conf_replicas_of(conf, &conf->package[i]);
		struct pkg_settings *settings = &pkg->settings[i];

		settings->attributes = conf_uses_attributes(conf, &conf->package[i]);
		settings->promotable = (u8)(conf_promotable(conf, &conf->package[i]) + 1);
		if (!replicas)
			continue;
		settings->replicas = (u16)(replicas - conf->package + 1);
		pkg->settings[settings->replicas - 1].primary = (u16)(i + 1);
	}
}

/* ---- what the attributes say ---- */

static u16 list_position(const struct pkg_settings *settings, u16 node)
{
	u16 i = 0;

	while (i < settings->node_count && settings->node[i] != node)
		i++;
	return i;
}

static u8 word_count(const char *text)
{
	u8 count = 0;

	for (; *text; text++)
		count += *text != ' ' && (text[1] == ' ' || !text[1]);
	return count;
}

static void entry_take(struct pkg *pkg, const struct attr_entry *entry)
{
	const char *scored = attr_name_after(entry, CONF_ATTR_SCORE);
	const char *role = attr_name_after(entry, CONF_ATTR_ROLE);
	const char *lacks = attr_name_after(entry, LACKS_ATTRIBUTE);
	struct pkg_settings *settings;
	struct pkg_replica *replica;
	u16 package, at;

	if (!scored && (!lacks || *lacks) && (entry->durable || !role || *role))
		return;
	package = pkg_settings_find(pkg, attr_scope(entry));
	if (package == PKG_NOBODY || !pkg->settings[package].promotable)
		return;
	settings = &pkg->settings[package];
	at = list_position(settings, entry->node);
	if (at == settings->node_count)
		return;
	replica = &settings->replica[at];
	if (lacks)
		replica->lacks = word_count(attr_value(entry));
	else if (!scored)
		replica->role = (u8)conf_replica_role_read(attr_value(entry), &replica->run);
	else if (pkg_name_digest(scored) == settings->rules.name[settings->promotable - 1])
		replica->score = conf_score_read(attr_value(entry));
}

void pkg_attributes_take(struct pkg *pkg, const struct attr *attr)
{
	pkg->attributes_closed = !attr_is_open(attr);
	pkg->attributes_awaited = attr_awaited(attr);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_settings *settings = &pkg->settings[i];

		pkg->plan.valid &= !settings->attributes;
		for (u16 k = 0; settings->promotable && k < settings->node_count; k++)
			settings->replica[k] = (struct pkg_replica){
				.score = CONF_NO_SCORE,
				.behind = attr_is_behind(attr, settings->node[k]),
			};
	}
	/* The transient ones come last, and so hide the durable ones. */
	for (int durable = 1; durable >= 0; durable--)
		for (u16 n = 0; n < ATTR_SLOTS; n++)
			if (attr_at(attr, n) && attr_at(attr, n)->durable == durable)
				entry_take(pkg, attr_at(attr, n));
	pkg_data_take(pkg, attr);
}

/* A role ends with the run of its instance.  In a preview every replica does as it is told. */
static enum conf_replica_role role_at(const struct pkg *pkg, const struct pkg_settings *replicas,
				      u16 at)
{
	const struct pkg_record *r = pkg_record_on(pkg, replicas, replicas->node[at]);

	if (!pkg->self)
		return r->state == PKG_RUNNING ? CONF_REPLICA_REPLICA : CONF_REPLICA_NONE;
	return r->owner && r->run == replicas->replica[at].run ? replicas->replica[at].role :
	       CONF_REPLICA_NONE;
}

void pkg_primary_status(const struct pkg *pkg, const struct pkg_settings *settings, u16 node,
			struct pkg_status *status)
{
	u16 at = settings->promotable ? list_position(settings, node) : settings->node_count;

	status->score = at < settings->node_count ? settings->replica[at].score : CONF_NO_SCORE;
	if (at < settings->node_count)
		status->role = (u8)role_at(pkg, settings, at);
}

/* ---- where a primary goes ---- */

static const struct pkg_settings *replicas_of(const struct pkg *pkg,
					      const struct pkg_settings *settings)
{
	return settings->replicas ? &pkg->settings[settings->replicas - 1] : NULL;
}

s32 pkg_primary_score(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);
	u16 at = replicas ? list_position(replicas, node) : 0;

	if (!replicas)
		return 0;
	return at < replicas->node_count ? replicas->replica[at].score : CONF_NO_SCORE;
}

u8 pkg_primary_lack_count(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);
	u16 at = list_position(replicas, node);

	return at < replicas->node_count ? replicas->replica[at].lacks : 0;
}

/* After cmruncl --powered-off the record lacks the promotions on the nodes that were off. */
int pkg_primary_claim(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);
	const struct pkg_record *record = pkg_record_on(pkg, settings, 0);
	u16 at = list_position(replicas, node);

	if (!record->run && at < replicas->node_count && replicas->replica[at].behind)
		return -1;
	return node == (record->owner ?: record->home);
}

enum pkg_result pkg_primary_check(const struct pkg *pkg, const struct pkg_settings *settings,
				  u16 node)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);

	if ((replicas || settings->attributes) && pkg->attributes_closed)
		return PKG_E_ATTRIBUTES;
	/* Where no replica runs, the dependency is the obstacle. */
	if (!replicas || pkg_record_on(pkg, replicas, node)->state != PKG_RUNNING ||
	    !pkg_place_listed(replicas, node))
		return PKG_DONE;
	if (role_at(pkg, replicas, list_position(replicas, node)) == CONF_REPLICA_NONE)
		return PKG_E_REPLICA;
	return pkg_primary_score(pkg, settings, node) < 0 ? PKG_E_SCORE : PKG_DONE;
}

/* Only an administrator's word or a new configuration frees the package without a demote. */
u16 pkg_primary_rival(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);

	if (!replicas || pkg_record_on(pkg, settings, 0)->owner)
		return 0;
	for (u16 i = 0; i < replicas->node_count; i++)
		if (replicas->node[i] != node && role_at(pkg, replicas, i) >= CONF_REPLICA_CHANGING)
			return replicas->node[i];
	return 0;
}

bool pkg_primary_awaits(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);
	u64 set = replicas ? pkg->plan.goal[settings->replicas - 1].at : 0;

	for (; set; set &= set - 1) {
		u16 node = pkg->view.member[pkg_set_first(set)].id;
		s32 score = pkg_primary_score(pkg, settings, node);

		if (pkg_record_on(pkg, replicas, node)->state != PKG_RUNNING &&
		    (score >= 0 || score == CONF_NO_SCORE))
			return true;
	}
	return false;
}

/* ---- this node ---- */

static bool is_promotable(const struct pkg_settings *replicas, u16 service)
{
	return replicas->promotable && replicas->local.rules.name[service] ==
				       replicas->rules.name[replicas->promotable - 1];
}

bool pkg_primary_lacks(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_settings *replicas = replicas_of(pkg, settings);

	for (u32 due = replicas ? replicas->local.services_due : 0; due; due &= due - 1)
		if (is_promotable(replicas, (u16)__builtin_ctz(due)))
			return true;
	return false;
}

void pkg_primary_settle(struct pkg *pkg, u16 package)
{
	struct pkg_local *local = &pkg->settings[package].local;

	if ((local->demoted || pkg_primary_lacks(pkg, &pkg->settings[package])) &&
	    !local->failure && pkg_run_up(pkg, package) && pkg_watched(pkg, package))
		local->failure = PKG_WHY_DEPENDENCY;
}

bool pkg_primary_delays(const struct pkg *pkg, const struct pkg_settings *settings, u16 service)
{
	return settings->primary && is_promotable(settings, service) &&
	       pkg->settings[settings->primary - 1].local.phase != PKG_IDLE;
}
