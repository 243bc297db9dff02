// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_halt.h"

#include <base/base.h>
#include <conf/conf_item.h>

static const struct {
	const char *keyword, *noun, *verb;
} steps[PKG_STEP_KINDS] = {
	[PKG_STEP_SERVICE] = { NULL, "service", "stopped" },
	[PKG_STEP_MODULE] = { "module_name", "module", "stopped" },
	[PKG_STEP_ADDRESS] = { NULL, "relocatable address", "removed" },
	[PKG_STEP_FILE_SYSTEM] = { "fs_directory", "file system", "unmounted" },
	[PKG_STEP_TAPE] = { "tape_drive", "tape drive", "released" },
	[PKG_STEP_DISK] = { "pv", "disk", "released" },
	[PKG_STEP_GROUP] = { "vg", "volume group", "deactivated" },
	[PKG_STEP_RAID] = { "raid_device", "array", "stopped" },
	[PKG_STEP_LUKS] = { "luks_device", "LUKS volume", "closed" },
	[PKG_STEP_DRBD] = { "drbd_resource", "DRBD resource", "demoted" },
	[PKG_STEP_REMAINS] = { NULL, "process, unit or module", "stopped" },
};

/* NULL: the package has been changed since, and has nothing of that name. */
static const char *name_find(const struct conf *conf, const struct conf_package *package,
			     const char *keyword, u32 digest)
{
	const struct conf_item *item = NULL;

	while (keyword && (item = conf_item_next(conf, package, item, keyword)))
		if (pkg_name_digest(conf_text(conf, item->value)) == digest)
			return conf_text(conf, item->value);
	for (u16 i = 0; !keyword && i < package->service_count; i++)
		if (pkg_name_digest(package->service[i].name) == digest)
			return package->service[i].name;
	return NULL;
}

const char *cmcld_why_step(const struct conf *conf, const struct conf_package *package,
			   const struct pkg_fact *fact, char text[CMCLD_WHY_MAX])
{
	const char *name;

	if (fact->step == PKG_STEP_SCRIPT || fact->step >= PKG_STEP_KINDS)
		return "a part of it";
	name = name_find(conf, package, steps[fact->step].keyword, fact->step_name);
	base_str_print(text, CMCLD_WHY_MAX, "%s%s%s%.100s", name ? "" : "a ",
		       steps[fact->step].noun, name ? " " : "", name ?: "");
	return text;
}

const char *cmcld_why_reason(const struct conf *conf, const struct conf_package *package,
			     enum pkg_reason why, const struct pkg_fact *fact,
			     char text[CMCLD_WHY_MAX])
{
	const char *head = why == PKG_WHY_HALT_SCRIPT ? "halt failed" :
			   why == PKG_WHY_HALT_TIMEOUT ? "halt timed out" :
			   why == PKG_WHY_RUN_UNDO ? pkg_reason_name(why) : NULL;
	char step[CMCLD_WHY_MAX];

	if (!head || fact->service || fact->step == PKG_STEP_SCRIPT || fact->step >= PKG_STEP_KINDS)
		return pkg_reason_name(why);
	base_str_print(text, CMCLD_WHY_MAX, "%s: %s could not be %s", head,
		       cmcld_why_step(conf, package, fact, step), steps[fact->step].verb);
	return text;
}

const char *cmcld_why_stall(const struct conf *conf, const struct conf_package *package,
			    const struct pkg_status *status, char text[CMCLD_WHY_MAX])
{
	static const char *const because[PKG_STALLS] = {
		[PKG_STALL_NEEDED] = "the quorum or other packages need it",
		[PKG_STALL_NO_NODE] = "no other node is known to be able to take the package",
		[PKG_STALL_DISABLED] = "AUTO_RUN is disabled: run cmmodpkg -e ",
		[PKG_STALL_MAINTENANCE] = "the package is in maintenance mode",
	};
	bool reset = status->stall == PKG_STALL_RESET;
	const struct conf_node *node = conf_node_by_id(conf, reset ? status->fact.node :
						       status->node);
	const char *name = node ? node->name : "its node";

	if (reset)
		base_str_print(text, CMCLD_WHY_MAX, "its halt hung on storage that did not answer, "
			       "so %s was reset", name);
	else
		base_str_print(text, CMCLD_WHY_MAX, "its halt waits for storage that does not "
			       "answer; %s is not reset because %s%s", name, because[status->stall],
			       status->stall == PKG_STALL_DISABLED ? package->name : "");
	return text;
}
