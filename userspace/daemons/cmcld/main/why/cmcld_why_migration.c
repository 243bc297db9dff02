// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_migration.h"

#include <base/base.h>

const char *cmcld_why_setback(const struct conf *conf, u16 package, const struct pkg_status *status,
			      char text[CMCLD_WHY_MAX])
{
	static const char *const causes[PKG_SETBACKS] = {
		[PKG_SETBACK_NONE ... PKG_SETBACK_AGENT] =
			"the guest's node could not send it: read the package's log there",
		[PKG_SETBACK_RECEPTION] = "the target could not receive it: read the package's "
			"log there",
		[PKG_SETBACK_UNABLE] = "the target could no longer take the package",
		[PKG_SETBACK_LOST] = "the target was lost",
		[PKG_SETBACK_OUTDATED] = "the package was changed since its start: run "
			"tocsin restart ",
		[PKG_SETBACK_BUSY] = "the package was being restarted, changed or detached",
		[PKG_SETBACK_ASSIST] = "cmsrvassistd ended on the guest's node",
	};
	u8 setback = status->migration.setback;

	base_str_print(text, CMCLD_WHY_MAX, "%s%s", causes[setback],
		       setback == PKG_SETBACK_OUTDATED ? conf->package[package].name : "");
	return text;
}

const char *cmcld_why_migration(const struct conf *conf, u16 package,
				const struct pkg_status *status, char text[CMCLD_WHY_MAX])
{
	const struct pkg_migration *migration = &status->migration;
	const struct conf_node *node = conf_node_by_id(conf, migration->receiver);
	char cause[CMCLD_WHY_MAX];

	*text = '\0';
	if (!node || status->status == PKG_STATUS_RELOCATE_WAIT)
		return text;
	if (migration->stage == PKG_MIGRATION_COPY)
		base_str_print(text, CMCLD_WHY_MAX, "; its guest migrates to %s now: %u %% copied",
			       node->name, migration->copied);
	else if (migration->stage == PKG_MIGRATION_FAILED)
		base_str_print(text, CMCLD_WHY_MAX, "; a migration to %s has failed since: %s",
			       node->name, cmcld_why_setback(conf, package, status, cause));
	else if (migration->stage == PKG_MIGRATION_DONE)
		base_str_print(text, CMCLD_WHY_MAX, "; its guest came by live migration");
	return text;
}
