// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_halt.h"

#include <base/base.h>
#include <conf/conf_storage_kind.h>

struct words {
	const char *keyword, *noun, *verb;
};

/* Return: no noun for a script, or for a step of a later release. */
static struct words words_of(u16 step)
{
	static const struct words others[] = {
		[PKG_STEP_SERVICE] = { NULL, "service", "stopped" },
		[PKG_STEP_MODULE] = { "module_name", "module", "stopped" },
		[PKG_STEP_ADDRESS] = { NULL, "relocatable address", "removed" },
		[PKG_STEP_REMAINS] = { NULL, "process, unit or module", "stopped" },
	};
	const struct conf_storage_kind *kind = conf_storage_find(k, k->step == step);

	if (!kind)
		return others[step < sizeof(others) / sizeof(others[0]) ? step : PKG_STEP_SCRIPT];
	return (struct words){ kind->flags & CONF_STORAGE_FS ? "fs_directory" : kind->keyword,
			       kind->noun, kind->undone };
}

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

/* What @fact->step is about: "service db", "a file system". */
static const char *step_words(const struct conf *conf, const struct conf_package *package,
			      const struct pkg_fact *fact, char text[CMCLD_WHY_MAX])
{
	const char *name = name_find(conf, package, words_of(fact->step).keyword, fact->step_name);

	base_str_print(text, CMCLD_WHY_MAX, "%s%s%s%.100s", name ? "" : "a ",
		       words_of(fact->step).noun, name ? " " : "", name ?: "");
	return text;
}

static bool is_script(const struct conf *conf, const struct conf_package *package,
		      const struct pkg_fact *fact)
{
	if (fact->service || fact->step != PKG_STEP_SCRIPT || !fact->step_name)
		return false;
	return pkg_name_digest(conf_text(conf, package->run_script)) == fact->step_name ||
	       pkg_name_digest(conf_text(conf, package->halt_script)) == fact->step_name ||
	       name_find(conf, package, "external_script", fact->step_name) ||
	       name_find(conf, package, "external_pre_script", fact->step_name);
}

const char *cmcld_why_head(const struct conf *conf, const struct conf_package *package,
			   enum pkg_reason why, const struct pkg_fact *fact)
{
	static const char *const of_script[PKG_WHY_COUNT] = {
		[PKG_WHY_RUN_NO_RESTART] = "run script failed (exit 1)",
		[PKG_WHY_RUN_RESTART] = "run script failed (exit 2)",
		[PKG_WHY_RUN_TIMEOUT] = "run script timed out",
		[PKG_WHY_HALT_SCRIPT] = "halt script failed",
		[PKG_WHY_HALT_TIMEOUT] = "halt script timed out",
	};

	return why < PKG_WHY_COUNT && of_script[why] && is_script(conf, package, fact) ?
	       of_script[why] : pkg_reason_name(why);
}

const char *cmcld_why_reason(const struct conf *conf, const struct conf_package *package,
			     enum pkg_reason why, const struct pkg_fact *fact,
			     char text[CMCLD_WHY_MAX])
{
	const char *head = cmcld_why_head(conf, package, why, fact);
	char step[CMCLD_WHY_MAX];

	if (fact->service || !words_of(fact->step).noun)
		return head;
	if (why == PKG_WHY_HALT_SCRIPT || why == PKG_WHY_HALT_TIMEOUT || why == PKG_WHY_RUN_UNDO)
		base_str_print(text, CMCLD_WHY_MAX, "%s: %s could not be %s", head,
			       step_words(conf, package, fact, step),
			       words_of(fact->step).verb);
	else if (why >= PKG_WHY_RUN_NO_RESTART && why <= PKG_WHY_RUN_TIMEOUT)
		base_str_print(text, CMCLD_WHY_MAX, "%s at %s", head,
			       fact->step == PKG_STEP_REMAINS ? "the removal of leftovers" :
			       step_words(conf, package, fact, step));
	else
		return head;
	return text;
}

const char *cmcld_why_stall(const struct conf *conf, const struct conf_package *package,
			    const struct pkg_status *status, char text[CMCLD_WHY_MAX])
{
	static const char *const because[PKG_STALLS] = {
		[PKG_STALL_NEEDED] = "the quorum or other packages need it",
		[PKG_STALL_NO_NODE] = "no other node is known to be able to take the package",
		[PKG_STALL_DISABLED] = "AUTO_RUN is disabled: run tocsin start --enable ",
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
