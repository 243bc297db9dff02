// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_output.h"

#include <assist/assist_error.h>
#include <assist/assist_tail.h>
#include <bytes/bytes.h>
#include <log/event_redact.h>
#include <net/feature.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_migrate.h"
#include "cmcld_nodes.h"
#include "cmcld_publish.h"
#include "cmcld_why_recovery.h"

#define KEPT_MAX	32
/* So many bytes of a text are always sent, and the rest only if it is used. */
#define TEXT_FIXED	199

struct line {
	u16 node;
	u8 kind;
	u32 run;
	char package[CONF_NAME_MAX + 1];
	char text[ASSIST_OUTPUT_MAX];
};

/* The lines that answers to commands quote, the newest first. */
static struct line kept[KEPT_MAX];
static struct cmcld_errors errors;

static void code_line(struct bytes *b, struct line *line)
{
	const size_t rest = sizeof(line->text) - 1 - TEXT_FIXED;

	BYTES_FIELD(b, line->kind, 1);
	BYTES_FIELD(b, line->run, 4);
	bytes_array(b, line->package, sizeof(line->package) - 1);
	bytes_array(b, line->text, TEXT_FIXED);
	if (bytes_optional(b, line->text[TEXT_FIXED], rest))
		bytes_array(b, line->text + TEXT_FIXED, rest);
}

void cmcld_output_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	static const char *const kinds[ASSIST_OUTPUTS] = {
		"start", "halt", "left", "migration", "error",
	};
	struct bytes b = bytes_reader(data, size, BYTES_LITTLE);
	struct line line = { .node = from };

	code_line(&b, &line);
	if (b.bad || !conf_package_by_name(cmcld->conf, line.package))
		return;
	if (line.kind == ASSIST_OUTPUT_PROBE) {
		cmcld_errors_await(&errors, line.package, from, line.run,
				   assist_field_clean(line.text));
		cmcld_publish_mark(cmcld);
	}
	if (line.kind >= ASSIST_OUTPUTS)
		return;
	if (*line.text)
		cmcld_event("package-output", "package=%s run=%u peer=%s phase=%s text=\"%s\"",
			    line.package, line.run, cmcld_node_name(cmcld, from), kinds[line.kind],
			    assist_field_clean(line.text));
	if (line.kind == ASSIST_OUTPUT_ERROR) {
		cmcld_errors_set(&errors, line.package, from, line.run, line.text);
		cmcld_publish_mark(cmcld);
	}
	if (line.kind < ASSIST_OUTPUT_LEFT || line.kind == ASSIST_OUTPUT_ERROR)
		return;
	memmove(kept + 1, kept, sizeof(kept) - sizeof(kept[0]));
	kept[0] = line;
}

/* A release up to 0.6 would show the line to everybody, so it gets a stand-in. */
static void line_send(struct cmcld *cmcld, u16 to, struct line line)
{
	char text[EVENT_STAND_IN_MAX];
	u8 data[sizeof(line)];
	struct bytes b = bytes_writer(data, sizeof(data), BYTES_LITTLE);

	if (*line.text && line.kind != ASSIST_OUTPUT_LEFT &&
	    !cmcld_nodes_has(cmcld, to, FEATURE_REDACT)) {
		memset(line.text, 0, sizeof(line.text));
		base_str_print(line.text, sizeof(line.text), "%s",
			       event_stand_in(line.package, text));
	}
	code_line(&b, &line);
	if (to == cmcld->self)
		cmcld_output_message(cmcld, to, data, b.at);
	else
		cmcld_session_send(cmcld->session, to, NET_SESSION_OUTPUT, data, b.at);
}

void cmcld_output_news(void *arg, const struct assist_message *news)
{
	struct line line = { .kind = (u8)news->head.number, .run = news->head.run };
	struct cmcld *cmcld = arg;
	const struct core_view *view = cmcld_member_view(cmcld);

	base_str_print(line.package, sizeof(line.package), "%s", news->package.name);
	base_str_print(line.text, sizeof(line.text), "%s", news->text ?: "");
	line_send(cmcld, cmcld->self, line);
	for (u16 i = 0; view && i < view->count; i++)
		if (view->member[i].id != cmcld->self)
			line_send(cmcld, view->member[i].id, line);
}

const char *cmcld_output_line(enum assist_output kind, const char *package, u16 node, u32 run)
{
	for (const struct line *line = kept; line < kept + KEPT_MAX; line++)
		if (line->kind == kind && line->node == node && line->run == run &&
		    !strcmp(line->package, package))
			return line->text;
	return NULL;
}

void cmcld_output_changed(const char *package, const struct pkg_status *status)
{
	cmcld_errors_follow(&errors, package, status);
}

void cmcld_output_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	cmcld_errors_prune(&errors, cmcld->conf);
	snapshot->errors.count = errors.count;
	memcpy(snapshot->errors.entry, errors.entry, errors.count * sizeof(errors.entry[0]));
}

void cmcld_output_result(const struct cmcld *cmcld, const struct pkg_action *result,
			 char text[CMCLD_REPLY_TEXT_MAX])
{
	struct pkg_status status;

	if ((result->result == PKG_E_HALT_FAILED || result->result == PKG_E_RUN_FAILED) &&
	    !pkg_status_on(cmcld_pkg_library(cmcld), result->package, result->node, &status) &&
	    status.state == PKG_HALT_FAILED && status.sight)
		cmcld_why_left(cmcld->conf, result, &status,
			       cmcld_output_line(ASSIST_OUTPUT_LEFT,
						 cmcld->conf->package[result->package].name,
						 status.node, status.run), text);
	else if (result->result == PKG_E_NOT_MIGRATED && result->package != PKG_NOBODY)
		cmcld_migrate_failure(cmcld, result->package, text);
	else if (result->result == PKG_E_RUNNING &&
		 !pkg_status_on(cmcld_pkg_library(cmcld), result->package, result->node, &status) &&
		 status.status == PKG_STATUS_RELOCATE_WAIT)
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "%s: its node %s is lost, and the "
			       "takeover wait has not ended; see tocsin status -v",
			       cmcld->conf->package[result->package].name,
			       cmcld_node_name(cmcld, status.node));
	else
		cmcld_why_result(cmcld->conf, result, text);
}
