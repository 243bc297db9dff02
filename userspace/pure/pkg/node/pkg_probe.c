// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Node half: probes a package when this node first sees its record, when its units or agents
 * were changed, when this node is added to its list, and when no node is unguarded any more.
 * In maintenance mode it lifts the guard of the package's units, if this is the package's node.
 */
#include <bytes/bytes_sum.h>
#include <conf/conf_item.h>

#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_isolation.h>
#include <pkg/place/pkg_answers.h>

/* FNV-1a, with the text's NUL. */
static u32 digest_add(u32 digest, const char *text)
{
	return bytes_fnv32(digest, text, strlen(text) + 1);
}

u32 pkg_probe_digest(const struct conf *conf, const struct conf_package *package)
{
	static const char *const keywords[] = { "service_unit", "ocf_agent", "ocf_param" };
	u32 digest = 0;

	if (package->type != CONF_FAILOVER)
		return 0;
	for (size_t i = 0; i < sizeof(keywords) / sizeof(keywords[0]); i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, package, item, keywords[i]))) {
			digest = digest_add(digest + item->service,
					    package->service[item->service - 1].name);
			digest = digest_add(digest, conf_text(conf, item->value)) | 1;
		}
	}
	return digest;
}

static void tell(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_probe *probe = &settings->local.probe;
	const struct pkg_probed own = {
		pkg->incarnation, settings->slot, probe->digest, probe->active,
	};

	pkg_answers_take(pkg, pkg->self, &own);
	probe->tell = pkg->view.count;
	probe->tell_all |= probe->active != 0;
	probe->told_ns = pkg->now_ns;
}

static void answer(struct pkg *pkg, struct pkg_settings *settings, u8 active)
{
	struct pkg_probe *probe = &settings->local.probe;

	probe->tell_all |= probe->active != 0;
	probe->known = true;
	probe->active = active;
	probe->serial = 0;
	probe->ask = false;
	probe->changed_ns = pkg->now_ns;
	tell(pkg, settings);
}

void pkg_probe_done(struct pkg *pkg, const struct pkg_event *event)
{
	u16 package = event->exited.package, service = event->exited.service;
	struct pkg_settings *settings;

	if (package >= pkg->settings_count)
		return;
	settings = &pkg->settings[package];
	if (settings->slot != PKG_NOBODY && event->exited.run &&
	    settings->local.probe.serial == event->exited.run)
		answer(pkg, settings, service < CONF_SERVICES_MAX ? (u8)(service + 1) : 0);
}

/* The coordinator may be a new one, and a node that has joined knows no findings. */
void pkg_probe_view(struct pkg *pkg)
{
	pkg_answers_view(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		struct pkg_settings *settings = &pkg->settings[i];

		if (settings->local.probe.known && settings->slot != PKG_NOBODY)
			tell(pkg, settings);
	}
}

/* Then whatever is active here belongs to the cluster. */
static bool runs_here(const struct pkg *pkg, const struct pkg_settings *settings)
{
	const struct pkg_slot *slot = &pkg->slot[settings->slot];

	return settings->local.left || settings->local.phase != PKG_IDLE ||
	       pkg_owned_here(pkg, slot) ||
	       (slot->record.detached && slot->record.owner == pkg->self);
}

/* A probe that hangs makes room for the next one. */
static bool is_busy(const struct pkg *pkg, const struct pkg_probe *probe)
{
	return probe->serial && pkg->now_ns < probe->changed_ns + PKG_PROBE_WAIT_NS;
}

static bool is_due(struct pkg *pkg, u64 since_ns)
{
	if (pkg->now_ns >= since_ns + PKG_PROBE_AGAIN_NS)
		return true;
	pkg_wake(pkg, since_ns + PKG_PROBE_AGAIN_NS);
	return false;
}

/* An answer is repeated while it blocks a start, or may have come before its recipient's record. */
static void repeat(struct pkg *pkg, struct pkg_settings *settings)
{
	const struct pkg_probe *probe = &settings->local.probe;
	bool awaited = pkg->now_ns < probe->changed_ns + PKG_PROBE_WAIT_NS;

	if (probe->known && (probe->active || awaited) && is_due(pkg, probe->told_ns))
		tell(pkg, settings);
}

static void settle_one(struct pkg *pkg, struct pkg_settings *settings, u16 *busy)
{
	struct pkg_probe *probe = &settings->local.probe;
	u16 unguarded = pkg_unguarded_node(&pkg->slot[settings->slot].record);
	u32 digest = pkg_place_listed(settings, pkg->self) ? settings->probed : 0;

	if (unguarded || probe->digest != digest)
		*probe = (struct pkg_probe){
			.digest = digest, .guard_told = probe->guard_told,
			.tell_all = probe->active || probe->tell_all,
		};
	probe->guard = unguarded == pkg->self ? PKG_UNGUARD : PKG_GUARD;
	if (!pkg->assist_ready) {
		probe->guard = probe->guard_told = 0;
		probe->serial = 0;
	}
	if (unguarded)
		return;
	if (!digest || runs_here(pkg, settings)) {
		if (!probe->known || probe->active)
			answer(pkg, settings, 0);
	} else if (pkg->assist_ready && !probe->serial && *busy < PKG_PROBES_MAX &&
		   (!probe->known || (probe->active && is_due(pkg, probe->changed_ns)))) {
		probe->serial = ++pkg->probe_serial;
		probe->ask = true;
		probe->changed_ns = pkg->now_ns;
		++*busy;
	}
	repeat(pkg, settings);
}

void pkg_probe_settle(struct pkg *pkg)
{
	u16 busy = 0;

	for (u16 i = 0; i < pkg->settings_count; i++)
		busy += is_busy(pkg, &pkg->settings[i].local.probe);
	for (u16 i = 0; pkg->self && i < pkg->settings_count; i++) {
		struct pkg_settings *settings = &pkg->settings[pkg->by_turn[i]];

		if ((!settings->probed && !settings->local.probe.digest) ||
		    settings->slot == PKG_NOBODY || !pkg->slot[settings->slot].known)
			continue;
		pkg_answers_settle(pkg, pkg->by_turn[i]);
		settle_one(pkg, settings, &busy);
	}
}

bool pkg_outside_possible(const struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg_probe_doubts(&pkg->settings[i].local.probe))
			return true;
	return false;
}

/* That nothing is active matters only to the coordinator, and to the owner. */
static u16 next_recipient(struct pkg *pkg, struct pkg_settings *settings)
{
	struct pkg_probe *probe = &settings->local.probe;

	while (probe->tell && settings->slot != PKG_NOBODY) {
		u16 node = pkg->view.member[--probe->tell].id;

		if (node != pkg->self && (probe->tell_all || node == pkg->view.coordinator ||
					  node == pkg->slot[settings->slot].record.owner))
			return node;
	}
	probe->tell_all &= !probe->known;
	return 0;
}

bool pkg_probe_next(struct pkg *pkg, u16 package, struct pkg_action *action)
{
	struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_probe *probe = &settings->local.probe;
	u16 node;

	if (probe->guard != probe->guard_told && probe->guard) {
		action->type = probe->guard_told = probe->guard;
		action->package = package;
		return true;
	}
	if (probe->ask && probe->serial) {
		probe->ask = false;
		action->type = PKG_PROBE;
		action->package = package;
		action->run = probe->serial;
		return true;
	}
	node = next_recipient(pkg, settings);
	if (!node)
		return false;
	action->type = PKG_SEND;
	action->node = node;
	action->length = (u16)pkg_message_encode(&(struct pkg_message){
		.type = PKG_MSG_PROBED,
		.probed = { pkg->incarnation, settings->slot, probe->digest, probe->active },
	}, action->data);
	return true;
}
