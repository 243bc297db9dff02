// SPDX-License-Identifier: GPL-2.0-or-later
/* The cluster file: the one of -C or the draft, with the lines that Pacemaker's files add. */
#include "import_cluster.h"
#include "import_corosync.h"
#include "import_fail.h"
#include "import_fence.h"
#include "import_node.h"
#include "import_pass.h"
#include "import_ping.h"
#include "import_report.h"
#include "import_setting.h"
#include "import_text.h"

#include <alert/alert.h>
#include <base/base_lines.h>

#include <conf/conf_lun.h>

/* Return: has the cluster a quorum server or a lock LUN? */
static bool quorum_server_write(struct import *im, struct import_file *file)
{
	struct element *device = element_child(import_corosync_section(im, "quorum"), "device");
	struct element *host = element_child(element_child(device, "net"), "host");
	const char *given = im->input->quorum_server, *qnetd = element_get(host, "value");
	bool known = given || conf_arbiter_name(im->conf);
	struct entry *entry = NULL;

	if (qnetd)
		entry = import_entry(im, NULL, "corosync.conf, quorum.device.net.host");
	if (given)
		import_line(im, file, NULL, "QS_HOST", "%s", given);
	if (qnetd && known) {
		import_say(im, entry, NOT_NEEDED, "the quorum server is named by -q or -C");
	} else if (qnetd && host->refused) {
		import_say(im, entry, NOT_POSSIBLE, "%s", host->refused);
	} else if (qnetd) {
		import_line(im, file, host, "QS_HOST", "%s", qnetd);
		import_say(im, entry, CARRIED, "QS_HOST %s; that host needs the package tocsin-qs, "
			   "see tocsin help QS_HOST", qnetd);
		known = true;
	}
	return known;
}

/* Return: the options that cmquerycl needs for it. */
static const char *tie_breaker_write(struct import *im, struct import_file *file)
{
	bool known = quorum_server_write(im, file);
	struct entry *entry;

	if (im->conf->cluster.node_count != 2)
		return "";
	if (known)
		return " -q HOST";
	entry = import_entry(im, NULL, "quorum of two nodes");
	if (import_fenced_count(im) == 2) {
		import_say(im, entry, CARRIED, "their fence devices break the tie, once each has "
			   "passed tocsin drill --fence");
	} else if (im->sbd_disk) {
		import_say(im, entry, LEFT_OUT, "a takeover from a silent node needs a person, "
			   "unless the disk of sbd becomes their lock LUN, in a file from "
			   "cmquerycl -L %s that -C names", im->sbd_disk);
		return arena_print(im->arena, " -L %s", im->sbd_disk);
	} else {
		import_say(im, entry, CARRIED, "each keeps its own packages, but a takeover from a "
			   "silent node needs a person; see below");
	}
	return "";
}

/* A tie may forgive only half of MEMBER_TIMEOUT. Return: the line was written. */
static bool timeout_write(struct import *im, struct import_file *file)
{
	struct element *token = element_child(import_corosync_section(im, "totem"), "token");
	struct entry *entry;
	u64 token_ms;

	if (!element_get(token, "value"))
		return false;
	entry = import_entry(im, NULL, "corosync.conf, totem.token");
	if (token->refused ||
	    base_str_u64(element_text(token, "value"), 1, UINT32_MAX, &token_ms)) {
		import_say(im, entry, NOT_POSSIBLE, "%s; see tocsin help MEMBER_TIMEOUT",
			   token->refused ?: "it is no number");
		return false;
	}
	if (2 * token_ms * BASE_NS_PER_MS <= im->conf->cluster.member_timeout_ns) {
		import_say(im, entry, NOT_NEEDED,
			   "MEMBER_TIMEOUT tolerates a silence of that length");
		return false;
	}
	import_line(im, file, token, "MEMBER_TIMEOUT", "%llums", 2ULL * token_ms);
	import_say(im, entry, CARRIED,
		   "MEMBER_TIMEOUT %llums, so that a node may be silent as long "
		   "as before; for a faster takeover, see tocsin help MEMBER_TIMEOUT",
		   2ULL * token_ms);
	return true;
}

/* To Pacemaker a node has none of a capacity that it does not name; to Tocsin it has no limit. */
static void capacities_write(struct import *im, struct import_file *file, const struct node *node)
{
	for (unsigned int i = 0; i < im->capacity_count; i++) {
		int amount = 0;

		value_score(import_setting(node->capacity, im->capacity[i]), &amount);
		import_line(im, file, NULL, "  CAPACITY_NAME", "%s", im->capacity[i]);
		import_line(im, file, NULL, "    CAPACITY_VALUE", "%d", amount < 0 ? 0 : amount);
	}
}

static bool has_keyword(struct import *im, const char *line, const char *keyword)
{
	line += strspn(line, " \t");
	return value_is(arena_copy(im->arena, line, strcspn(line, " \t")), keyword);
}

/* The agent puts the value into a header To, which may have several addresses. */
static void recipient_write(struct import *im, struct import_file *file, struct element *origin,
			    const char *value, struct entry *entry)
{
	char *rest = arena_print(im->arena, "%s", value), *word;

	while ((word = strsep(&rest, ",")) && import_spend(im, 1)) {
		word = base_str_trim(word);
		if (origin->refused || !alert_is_address(word))
			import_say(im, entry, NOT_POSSIBLE, "%s", origin->refused ?:
				   "a recipient is no plain mail address; add ALERT_MAIL_ID");
		else
			import_line(im, file, origin, "ALERT_MAIL_ID", "%s", word);
	}
	import_say(im, entry, CARRIED, "ALERT_MAIL_ID; the mails have Tocsin's sender and text, "
		   "and tell all outages and problems");
}

static bool is_enabled(struct import *im, const struct element *element)
{
	struct setting *meta = NULL;

	import_settings_add(im, &meta, element, "meta_attributes");
	return !value_false(import_setting(meta, "enabled"));
}

static void alert_write(struct import *im, struct import_file *file, struct element *alert,
			struct entry *entry)
{
	if (!value_among(basename(element_text(alert, "path")),
			 "alert_smtp.sh alert_smtp.sh.sample")) {
		import_say(im, entry, NOT_POSSIBLE, "Pacemaker's alert agents expect its "
			   "variables; see ALERT_COMMAND and ALERT_MAIL_ID");
		return;
	}
	if (!element_child(alert, "recipient"))
		recipient_write(im, file, alert, "root", entry);
	each_child(alert, at)
		if (element_is(at, "recipient") && is_enabled(im, at))
			recipient_write(im, file, at, element_text(at, "value"), entry);
}

/* The recipients of Pacemaker's alert_smtp.sh become ALERT_MAIL_ID. */
static void alerts_write(struct import *im, struct import_file *file)
{
	each_child(element_child(im->configuration, "alerts"), at) {
		struct entry *entry = import_entry(im, at, "%s %s", at->name,
						   element_text(at, "id"));

		if (is_enabled(im, at))
			alert_write(im, file, at, entry);
		import_say(im, entry, NOT_NEEDED, "it is off");
	}
}

void import_cluster_write(struct import *im)
{
	struct import_file *file = arena_take(im->arena, (im->package_count + 1) * sizeof(*file));
	bool timeout, power_on, fence_timeout;
	bool packages = im->package_count > im->conf->cluster.max_packages;
	char *rest = arena_print(im->arena, "%s", im->cluster), *line;
	const char *options;

	im->result->file = file;
	im->result->file_count = im->package_count + 1;
	file->name = IMPORT_CLUSTER_FILE;
	import_comment(im, file, "Written by cmimport.");
	options = tie_breaker_write(im, file);
	if (im->draft)
		import_draft_judge(im, options);
	timeout = timeout_write(im, file);
	power_on = import_fence_power_on_write(im, file);
	fence_timeout = import_fence_timeout_write(im, file);
	import_fence_parameters_judge(im);
	alerts_write(im, file);
	if (packages)
		import_line(im, file, NULL, "MAX_CONFIGURED_PACKAGES", "%u", CONF_PACKAGES_MAX);
	import_text(im, file, NULL, "");
	for (u32 number = 1; (line = base_lines_next(&rest)); number++) {
		if ((timeout && has_keyword(im, line, "MEMBER_TIMEOUT")) ||
		    (power_on && has_keyword(im, line, "FENCE_POWER_ON")) ||
		    (fence_timeout && has_keyword(im, line, "FENCE_TIMEOUT")) ||
		    (packages && has_keyword(im, line, "MAX_CONFIGURED_PACKAGES")) ||
		    (im->input->quorum_server && has_keyword(im, line, "QS_HOST")))
			import_comment(im, file, "Set above: %s", line);
		else
			import_text(im, file, NULL, line);
		for (unsigned int i = 0; i < im->node_count; i++) {
			if (im->node[i].conf->place.line != number)
				continue;
			capacities_write(im, file, &im->node[i]);
			import_fence_node_write(im, file, i);
		}
	}
	import_ping_cluster_write(im, file);
}
