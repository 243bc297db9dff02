// SPDX-License-Identifier: GPL-2.0-or-later
/* Node half: the rules that a run keeps, and what may be left of it on this node. */
#include <bytes/bytes_sum.h>

#include "pkg_private.h"

u32 pkg_name_digest(const char *name)
{
	return bytes_fnv32(BYTES_FNV32_BASIS, name, strlen(name));
}

void pkg_rules_fill(struct pkg_rules *rules, const struct conf_package *from)
{
	memset(rules, 0, sizeof(*rules));
	rules->node_fail_fast = from->node_fail_fast;
	rules->service_count = from->service_count;
	for (u16 i = 0; i < from->service_count; i++) {
		rules->name[i] = pkg_name_digest(from->service[i].name);
		rules->restart[i] = from->service[i].restart;
		rules->fail_fast[i] = from->service[i].fail_fast ||
				      from->type == CONF_SYSTEM_MULTI_NODE;
	}
}

u8 pkg_rules_number(const struct pkg_rules *rules, u32 name)
{
	for (u16 i = 0; i < rules->service_count; i++)
		if (rules->name[i] == name)
			return (u8)(i + 1);
	return 0;
}

void pkg_run_begin(struct pkg_settings *settings, u32 run, enum pkg_phase phase)
{
	const struct pkg_local before = settings->local;
	struct pkg_local *local = &settings->local;

	memset(local, 0, sizeof(*local));
	local->run = run;
	local->phase = phase;
	local->unmet = before.unmet;
	local->tried = before.tried;
	local->commanded_ns = before.run == run ? before.commanded_ns : 0;
	local->probe = before.probe;
	local->standby = before.standby;
	local->readiness = before.readiness;
	local->reception = before.reception;
	local->solo = before.solo;
	local->left = before.left;
	local->on_remains = before.on_remains;
	local->outdated = before.left && before.outdated;
	local->rules = local->outdated ? before.rules : settings->rules;
	local->writes = before.left && before.writes > settings->writes ? before.writes :
									  settings->writes;
	local->escapes = settings->escapes || (before.left && before.escapes);
}

void pkg_run_configure(struct pkg_settings *settings)
{
	struct pkg_local *local = &settings->local;

	if (local->left && memcmp(&local->rules, &settings->rules, sizeof(local->rules)))
		local->outdated = true;
}

u32 pkg_run_here(const struct pkg *pkg, u16 package)
{
	const struct pkg_local *local = &pkg->settings[package].local;

	return local->left ? local->run : 0;
}

bool pkg_run_up(const struct pkg *pkg, u16 package)
{
	enum pkg_phase phase = pkg->settings[package].local.phase;

	return phase == PKG_BUSY_STARTING || phase == PKG_UP;
}

bool pkg_run_outdated(const struct pkg *pkg, u16 package)
{
	return pkg->settings[package].local.left && pkg->settings[package].local.outdated;
}

void pkg_run_outdate(struct pkg *pkg, u16 package)
{
	pkg->settings[package].local.outdated = true;
}

void pkg_run_attend(struct pkg *pkg, u16 package, u64 until_ns)
{
	pkg->settings[package].local.commanded_ns = until_ns;
}

void pkg_run_recall(struct pkg *pkg, u16 package, u32 run, const struct conf_package *former)
{
	struct pkg_local *local = &pkg->settings[package].local;

	pkg_run_begin(&pkg->settings[package], run, PKG_UP);
	pkg_rules_fill(&local->rules, former);
	/* @former has no items, so these are as configured now. */
	for (u16 s = 0; s < local->rules.service_count; s++) {
		const struct pkg_rules *now = &pkg->settings[package].rules;
		u8 number = pkg_rules_number(now, local->rules.name[s]);

		local->rules.restart_ms[s] = number ? now->restart_ms[number - 1] : 0;
	}
	local->writes = PKG_WRITES_UNKNOWN;
	local->left = PKG_LEFT_MAYBE;
	local->outdated = true;
}
