// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_held.h"

#include <pkg/pkg_shutdown.h>

#include <conf/conf_storage_kind.h>

#include "cmcld_hold.h"
#include "cmcld_inherit.h"
#include "cmcld_pkg.h"

bool cmcld_held_by(const struct conf *conf, u16 package, const struct hold_thing *thing)
{
	u16 flags = thing->kind == HOLD_TAPE ? CONF_STORAGE_TAPE : CONF_STORAGE_DATA;
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, &conf->package[package], item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, flags);
		size_t skip = kind && kind->prefix ? strlen(kind->prefix) : 0;
		const char *value;

		if (!kind || (skip && conf_storage_layer(thing->name) != kind))
			continue;
		value = conf_text(conf, item->value);
		/* A hold has only the beginning of a long name. */
		if (!strncmp(value, thing->name + skip, HOLD_NAME_MAX - skip) ||
		    (!skip && !strcmp(value, thing->id)))
			return true;
	}
	return false;
}

static bool accounted(const struct cmcld *cmcld, const struct hold_thing *thing)
{
	struct pkg_status status;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		if (!cmcld_held_by(cmcld->conf, i, thing))
			continue;
		cmcld_pkg_status(cmcld, i, &status);
		if (status.node == cmcld->self)
			return true;
	}
	return false;
}

/* The package of this node that @thing was requested for: the purpose ends with "package NAME". */
static const char *user_of(const struct cmcld *cmcld, const struct hold_thing *thing)
{
	const char *words = strstr(thing->purpose, HOLD_FOR_PACKAGE);
	struct pkg_status status;

	for (u16 i = 0; words && i < cmcld->conf->package_count; i++) {
		if (strcmp(words + strlen(HOLD_FOR_PACKAGE), cmcld->conf->package[i].name))
			continue;
		cmcld_pkg_status(cmcld, i, &status);
		if (status.node == cmcld->self)
			return cmcld->conf->package[i].name;
	}
	return NULL;
}

static void explain(const struct cmcld *cmcld, const struct hold_thing *thing, char *why)
{
	const char *node = cmcld_node_name(cmcld, cmcld->self);
	const char *package = user_of(cmcld, thing);
	char remedy[200];

	if (package)
		base_str_print(remedy, sizeof(remedy), "run tocsin stop %s", package);
	else if (thing->kind == HOLD_TAPE)
		base_str_print(remedy, sizeof(remedy), "run cmtape release %s", thing->name);
	else if (thing->name[0] == '/')
		base_str_print(remedy, sizeof(remedy), "start and halt that package");
	else
		base_str_print(remedy, sizeof(remedy), "unmount its file systems and run "
			       "cmvgchange -a n %s", thing->name);
	base_str_print(why, CMCLD_REPLY_TEXT_MAX, "%s holds %s %s for %s, and another node could "
		       "take it while it is in use; %s on %s, then try again", node,
		       hold_kind_noun(thing->kind), thing->name, thing->purpose, remedy, node);
}

enum cmcld_held cmcld_held_check(const struct cmcld *cmcld, char why[CMCLD_REPLY_TEXT_MAX])
{
	const struct hold *hold = cmcld_hold_library(cmcld);
	const struct hold_thing *brief = hold_awaited(hold);

	/* The failed halt has not released them. The machine goes down, and no member is left. */
	if (pkg_shutdown_has_given_up(cmcld_pkg_library(cmcld)))
		return CMCLD_HELD_NOTHING;
	for (u16 n = 0; n < HOLD_SLOTS; n++) {
		const struct hold_thing *thing = hold_in_use(hold, n);

		if (!thing || accounted(cmcld, thing))
			continue;
		if (strcmp(thing->purpose, HOLD_FOR_VG_TIDYING) &&
		    strcmp(thing->purpose, HOLD_FOR_TAPE_TIDYING)) {
			explain(cmcld, thing, why);
			return CMCLD_HELD_IN_USE;
		}
		brief = thing;
	}
	if (brief)
		explain(cmcld, brief, why);
	else if (!cmcld_inherit_saved(cmcld))
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "node %s has not written "
			       CMCLD_INHERIT_FILE, cmcld_node_name(cmcld, cmcld->self));
	else
		return CMCLD_HELD_NOTHING;
	return CMCLD_HELD_BRIEFLY;
}
