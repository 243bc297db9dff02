// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_preview.h"

#include <stdlib.h>
#include <base/base_json.h>
#include <base/base_phrase.h>
#include <pkg/pkg_layout.h>

#include "cmcld_effects.h"
#include "cmcld_pages.h"
#include "cmcld_tables.h"
#include "cmcld_why.h"

struct wait {
	struct cmcld_job *job;
	struct cmcld_request wish;
};

/* @wait: the first is the one whose copy is under way. */
struct cmcld_previews {
	struct pkg_preview_room *room;
	u16 count;
	struct wait wait[CMCLD_PREVIEWS_MAX];
};

struct cmcld_previews *cmcld_previews_create(void)
{
	return calloc(1, sizeof(struct cmcld_previews));
}

void cmcld_previews_destroy(struct cmcld_previews *previews)
{
	if (previews)
		cmcld_pages_unmap(previews->room, pkg_preview_size());
	free(previews);
}

static const char *node_name(const struct cmcld_job *job, u16 id)
{
	const struct conf_node *node = conf_node_by_id(cmcld_job_conf(job), id);

	return node ? node->name : "?";
}

static bool is_member(const struct cmcld_job *job, u16 node)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	bool is = snapshot && core_view_find(&snapshot->view, node) >= 0;

	cmcld_job_snapshot_put(job);
	return is;
}

static void end(struct cmcld_job *job, const struct cmcld_request *wish, json_t *effects)
{
	char first[CONF_NAME_MAX + 40] = "", text[CMCLD_EFFECTS_TEXT];

	if (wish->op == CMCLD_OP_LEAVE)
		base_str_print(first, sizeof(first), "%s would leave the cluster",
			       node_name(job, wish->node));
	else if (wish->op == CMCLD_OP_JOIN && !is_member(job, wish->node))
		base_str_print(first, sizeof(first), "%s would join the cluster",
			       node_name(job, wish->node));
	else if (wish->op == CMCLD_OP_STANDBY || wish->op == CMCLD_OP_RESUME)
		base_str_print(first, sizeof(first), "%s would %s", node_name(job, wish->node),
			       wish->op == CMCLD_OP_STANDBY ? "be in standby" : "take packages");
	else if (wish->op == CMCLD_OP_HALT_PACKAGES)
		base_str_print(first, sizeof(first), "all nodes would leave the cluster");
	cmcld_effects_print(text, first, effects);
	cmcld_job_value(job, "preview", json_true());
	cmcld_job_value(job, "effects", effects);
	cmcld_job_preview_end(job, 0, text);
}

/* Names the command that gives the stranded package another node, if one is disabled for it. */
static void enable_print(char *text, size_t size, struct cmcld_job *job, u16 leaving,
			 struct pkg_preview_room *room, u16 index)
{
	const struct conf_package *package = &cmcld_job_conf(job)->package[index];

	text[0] = '\0';
	for (u16 i = 0; i < package->node_count && !*text; i++) {
		u16 id = package->node[i].id;

		if (id != leaving &&
		    pkg_preview_obstacle(room, index, id).result == PKG_E_SWITCHING)
			base_str_print(text, size, ". If %s is repaired, run tocsin start --enable "
				       "%s %s", node_name(job, id), package->name,
				       node_name(job, id));
	}
}

/* Follows the needs of the stranded package @index to the first one that would lose its node. */
static u16 first_stranded(const struct conf *conf, const struct pkg_preview_room *room,
			  const struct pkg_preview *preview, u16 index)
{
	struct pkg_status status;

	pkg_preview_status(room, index, 0, &status);
	if (conf->package[index].type != CONF_FAILOVER || status.waits.result != PKG_E_DEPENDENCY)
		return index;
	for (u16 i = 0; i < preview->count; i++) {
		const struct pkg_effect *effect = &preview->effect[i];

		if (effect->package == status.waits.other && !effect->instance &&
		    effect->type == PKG_EFFECT_STAYS_DOWN)
			return first_stranded(conf, room, preview, effect->package);
	}
	return index;
}

static void refuse_standby(struct cmcld_job *job, u16 node, struct pkg_preview_room *room,
			   const struct pkg_preview *preview)
{
	const struct conf *conf = cmcld_job_conf(job);
	u16 stranded = first_stranded(conf, room, preview, preview->stranded);
	const struct conf_package *package = &conf->package[stranded];
	json_auto_t *effects = cmcld_effects_json(conf, room, preview);
	const json_t *effect = base_json_find(effects, "package", package->name);
	/* A package that has yet to start has no effect. */
	json_auto_t *plain = utf8_sprintf("%s could not start on another node", package->name);
	char text[CMCLD_REPLY_TEXT_MAX], enable[3 * CONF_NAME_MAX + 50];

	enable_print(enable, sizeof(enable), job, node, room, stranded);
	base_str_print(text, sizeof(text), "%.*s%s%s" PHRASE_UNCHANGED "; -f puts %s in standby "
		       "all the same", 380 - (int)strlen(enable),
		       base_json_text_or(effect, "text", json_string_value(plain)),
		       package->type == CONF_FAILOVER ? "" : ", and would run nowhere", enable,
		       node_name(job, node));
	cmcld_job_preview_end(job, EBUSY, text);
}

static void answer(struct cmcld_job *job, const struct cmcld_request *wish,
		   struct pkg_preview_room *room)
{
	const struct pkg_preview_ask ask = {
		.op = wish->op == CMCLD_OP_FORM ? PKG_OP_OPEN_CLUSTER :
		      cmcld_request_package_op(wish->op),
		.join = wish->op == CMCLD_OP_JOIN, .package = wish->package,
		.node = wish->node, .force = wish->force, .manual = wish->manual,
		.moves = &wish->moves,
	};
	struct pkg_preview *preview = malloc(sizeof(*preview));
	char text[CMCLD_WHY_MAX];

	if (!preview) {
		cmcld_job_preview_end(job, ENOMEM, "out of memory");
		return;
	}
	pkg_preview_run(room, &ask, preview);
	if (preview->end.result == PKG_DONE && wish->op == CMCLD_OP_STANDBY && !wish->force &&
	    preview->stranded < cmcld_job_conf(job)->package_count) {
		refuse_standby(job, wish->node, room, preview);
	} else if (preview->end.result == PKG_DONE) {
		end(job, wish, cmcld_effects_json(cmcld_job_conf(job), room, preview));
	} else {
		cmcld_why_result(cmcld_job_conf(job), &preview->end, text);
		cmcld_job_preview_end(job, cmcld_why_code(preview->end.result), text);
	}
	free(preview);
}

static void copy_next(struct cmcld_previews *previews);

/* The thread has copied its state; replies come in order, so the configuration fits. */
static void copied(struct cmcld_job *job, int code, const char *text)
{
	struct cmcld_previews *previews = cmcld_job_previews(job);
	const struct wait first = previews->wait[0];

	previews->count--;
	memmove(&previews->wait[0], &previews->wait[1],
		previews->count * sizeof(previews->wait[0]));
	if (code)
		cmcld_job_preview_end(job, code, text);
	else if (!pkg_preview_able(previews->room))
		cmcld_job_preview_end(job, EAGAIN, "another node has just become the coordinator; "
				      "try again");
	else
		answer(job, &first.wish, previews->room);
	copy_next(previews);
}

static void copy_next(struct cmcld_previews *previews)
{
	struct cmcld_request request = { .op = CMCLD_OP_PREVIEW };
	size_t packages = cmcld_table_resident(CONF_PACKAGES_MAX, CMCLD_TABLE_PACKAGES);

	if (!previews->count) {
		cmcld_pages_unmap(previews->room, pkg_preview_size());
		previews->room = NULL;
		return;
	}
	if (!previews->room)
		previews->room = cmcld_pages_map(pkg_preview_size());
	request.room = previews->room;
	/* The part that the real-time thread writes must be resident beforehand. */
	if (request.room && !cmcld_pages_populate(request.room, pkg_layout_copy_size(packages)))
		cmcld_job_ask(previews->wait[0].job, &request, copied);
	else
		copied(previews->wait[0].job, ENOMEM, "out of memory");
}

static void start_here(struct cmcld_job *job, const struct cmcld_request *wish)
{
	struct cmcld_previews *previews = cmcld_job_previews(job);

	if (previews->count == CMCLD_PREVIEWS_MAX) {
		cmcld_job_preview_end(job, EBUSY, "too many previews at a time; try again");
		return;
	}
	previews->wait[previews->count].job = job;
	previews->wait[previews->count++].wish = *wish;
	if (previews->count == 1)
		copy_next(previews);
}

/* The coordinator would take itself for "this node". */
static json_t *args_for(const struct cmcld_job *job, json_t *args,
			const struct cmcld_request *wish)
{
	json_t *copy = json_copy(args);

	if (wish->op == CMCLD_OP_LEAVE || wish->op == CMCLD_OP_JOIN)
		json_object_set_new(copy, "node", utf8_string(node_name(job, wish->node)));
	return utf8_pack("{s:s, s:o}", "op", cmcld_job_op(job), "args", copy);
}

void cmcld_preview_start(struct cmcld_job *job, json_t *args, const struct cmcld_request *wish)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	u16 coordinator = snapshot ? snapshot->view.coordinator : 0;

	cmcld_job_snapshot_put(job);
	if (wish->op == CMCLD_OP_LEAVE && !coordinator && wish->node == cmcld_job_self(job)) {
		end(job, wish, json_array());
	} else if (wish->op == CMCLD_OP_LEAVE && coordinator && !is_member(job, wish->node)) {
		cmcld_job_preview_end(job, EHOSTDOWN, "that node is not in the cluster");
	} else if (!coordinator || coordinator == cmcld_job_self(job)) {
		start_here(job, wish);
	} else {
		cmcld_job_value(job, "preview", json_true());
		cmcld_job_value(job, "effects", json_array());
		cmcld_job_forward(job, coordinator, "preview", args_for(job, args, wish),
				  cmcld_job_preview_end);
	}
}
