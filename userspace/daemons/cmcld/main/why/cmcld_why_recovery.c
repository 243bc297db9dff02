// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why_recovery.h"
#include "cmcld_why_halt.h"

#include <base/base.h>
#include <base/base_utf8.h>

static const char *owner_of(const struct conf *conf, const struct pkg_status *status)
{
	const struct conf_node *node = conf_node_by_id(conf, status->node);

	return node ? node->name : "its node";
}

const char *cmcld_why_recovery_id(const struct pkg_status *status)
{
	static const char *const ids[] = {
		[PKG_RECOVERY_NONE] = "retry", [PKG_RECOVERY_REPEAT] = "repeat",
		[PKG_RECOVERY_EVACUATE] = "evacuate", [PKG_RECOVERY_RESET] = "reset",
	};

	return status->recovery <= PKG_RECOVERY_RESET ? ids[status->recovery] : "wait";
}

static void refusal_print(const struct conf *conf, const struct pkg_status *status,
			  char text[CMCLD_WHY_MAX])
{
	static const char *const because[PKG_RECOVERIES] = {
		[PKG_RECOVERY_MANUAL] = "the package is under manual control",
		[PKG_RECOVERY_DISABLED] = "AUTO_RUN is disabled",
		[PKG_RECOVERY_LASTING] = " has a container with a restart policy, or other "
					 "work that outlasts a reboot",
		[PKG_RECOVERY_LIMIT] = "fail_fast_limit is reached",
		[PKG_RECOVERY_NO_NODE] = "no other node could take the package",
		[PKG_RECOVERY_NEEDED] = " could not move to another node",
		[PKG_RECOVERY_QUORUM] = "the other members would lack the quorum",
		[PKG_RECOVERY_COMMANDED] = "a command has asked for the halt",
		[PKG_RECOVERY_UNTRIED] = "the package has never run with this definition",
		[PKG_RECOVERY_HAS_RESET] = "the package has not run since it reset a node, so the "
					   "fault is in the package",
		[PKG_RECOVERY_RETURNED] = " has been moved away once, and had to come back",
	};
	const char *reason = because[status->recovery];
	const char *blocker = status->blocker ? conf->package[status->blocker - 1].name :
			      "a package";

	base_str_print(text, CMCLD_WHY_MAX, "%s is not reset for it, because %s%s",
		       owner_of(conf, status), *reason == ' ' ? blocker : "", reason);
}

const char *cmcld_why_recovery(const struct conf *conf, const struct pkg_status *status,
			       char text[CMCLD_WHY_MAX])
{
	const char *node = owner_of(conf, status);

	if (status->recovery == PKG_RECOVERY_NONE)
		base_str_print(text, CMCLD_WHY_MAX, "after a pause, the nodes on which it "
			       "had failed are tried again");
	else if (status->recovery == PKG_RECOVERY_REPEAT)
		base_str_print(text, CMCLD_WHY_MAX, "its stop on %s has failed, and is repeated",
			       node);
	else if (status->recovery == PKG_RECOVERY_EVACUATE)
		base_str_print(text, CMCLD_WHY_MAX, "the repeated stop has failed, too, so the "
			       "other packages leave %s before a last stop and its reset", node);
	else if (status->recovery == PKG_RECOVERY_RESET)
		base_str_print(text, CMCLD_WHY_MAX, "%s syncs its disks and resets itself, to end "
			       "what the stops may have left", node);
	else
		refusal_print(conf, status, text);
	return text;
}

void cmcld_why_left(const struct conf *conf, const struct pkg_action *result,
		    const struct pkg_status *status, const char *left,
		    char text[CMCLD_REPLY_TEXT_MAX])
{
	const char *node = owner_of(conf, status);
	char words[CMCLD_WHY_MAX], more[CMCLD_WHY_MAX] = "";

	cmcld_why_result(conf, result, words);
	if (status->sight != PKG_SIGHT_NOTHING)
		base_str_print(more, sizeof(more), ". Left on %s: %.*s", node,
			       left ? base_utf8_fit(left, 120) : 120,
			       left ?: status->sight == PKG_SIGHT_STORAGE ?
			       "storage that was not released" : "what the package's log names");
	else if (status->untried && status->auto_run)
		base_str_print(more, sizeof(more), ". It has never run with this definition, and "
			       "starts by itself when that is corrected");
	base_str_print(text, CMCLD_REPLY_TEXT_MAX, "%s%s", words, more);
}
