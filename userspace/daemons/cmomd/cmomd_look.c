// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks what a class needs, and turns the answers into a view of the cluster. */
#include "cmomd_conf.h"
#include "cmomd_query.h"

#include <stdlib.h>

/**
 * struct look - answers until the view is shown
 * @answers: of the first round
 * @elsewhere: the status that a member has told, while this node is none
 */
struct look {
	struct omd *omd;
	unsigned int sources;
	void (*done)(void *arg, const struct omd_view *view);
	void *arg;
	struct omd_answer *answers;
	unsigned int count;
	json_t *elsewhere;
};

static const struct omd_answer *own_status(const struct look *look)
{
	for (unsigned int i = 0; i < look->count; i++)
		if (!*look->answers[i].node && !strcmp(look->answers[i].daemon, "cmcld"))
			return &look->answers[i];
	return NULL;
}

/* Only a member's status says so. */
static bool is_up(const json_t *status)
{
	return !strcmp(base_json_text(json_object_get(status, "cluster"), "status"), "up");
}

static void look_end(struct look *look)
{
	const json_t *configured = omd_conf_status(look->omd);
	const struct omd_answer *cmcld = own_status(look);
	struct omd_view view = {
		.self = look->omd->options.node,
		.subnets = json_object_get(configured, "subnets"),
		.answers = look->answers,
		.count = look->count,
	};

	view.status = look->elsewhere ? look->elsewhere :
		      cmcld && cmcld->value ? cmcld->value : configured;
	look->done(look->arg, &view);
	for (unsigned int i = 0; i < look->count; i++)
		json_decref(look->answers[i].value);
	json_decref(look->elsewhere);
	free(look->answers);
	free(look);
}

/* ---- the status of another node ---- */

static void on_others(void *arg, struct omd_round *round)
{
	struct look *look = arg;
	const struct omd_answer *answers;
	unsigned int count;

	answers = omd_round_answers(round, &count);
	for (unsigned int i = 0; i < count && !look->elsewhere; i++)
		if (answers[i].value && is_up(answers[i].value))
			look->elsewhere = json_incref(answers[i].value);
	look_end(look);
}

/* Return: false: there is nobody to ask. */
static bool others_ask(struct look *look)
{
	const json_t *nodes = json_object_get(omd_conf_status(look->omd), "nodes"), *node;
	struct omd_round *round;
	unsigned int others = 0;
	size_t i;

	if (json_array_size(nodes) < 2)
		return false;
	round = omd_round_create(look->omd, on_others, look);
	if (!round)
		return false;
	omd_round_first(round, is_up);
	json_array_foreach(nodes, i, node) {
		const struct omd_question question = {
			base_json_text(node, "name"), "cmcld", "status", NULL
		};

		if (strcmp(question.node, look->omd->options.node))
			others += !omd_round_add(round, &question);
	}
	if (others)
		omd_round_start(round);
	else
		omd_round_cancel(round);
	return others;
}

static void on_answers(void *arg, struct omd_round *round)
{
	struct look *look = arg;
	const struct omd_answer *answers, *cmcld;

	answers = omd_round_answers(round, &look->count);
	look->answers = calloc(look->count + 1, sizeof(*answers));
	if (!look->answers)
		look->count = 0;
	for (unsigned int i = 0; i < look->count; i++) {
		look->answers[i] = answers[i];
		json_incref(answers[i].value);
	}
	cmcld = own_status(look);
	if (!(look->sources & OMD_CMCLD) || (cmcld && cmcld->value && is_up(cmcld->value)) ||
	    !others_ask(look))
		look_end(look);
}

static int ask_nodes(struct omd *omd, struct omd_round *round, struct omd_question question)
{
	const json_t *node, *nodes = json_object_get(omd_conf_status(omd), "nodes");
	size_t i;
	int err = 0;

	/* In no cluster it is alone. */
	if (!json_array_size(nodes))
		return omd_round_add(round, &question);
	json_array_foreach(nodes, i, node) {
		question.node = base_json_text(node, "name");
		/* Its own daemons need nobody between. */
		if (!strcmp(question.node, omd->options.node) &&
		    strcmp(question.daemon, "cmclconfd"))
			question.node = "";
		if (!err)
			err = omd_round_add(round, &question);
	}
	return err;
}

int omd_look(struct omd *omd, unsigned int sources, json_t *event_args,
	     void (*done)(void *arg, const struct omd_view *view), void *arg)
{
	const struct {
		unsigned int source;
		bool everywhere;
		struct omd_question question;
	} table[] = {
		{ OMD_CMCLD | OMD_CMCLD_OWN, false, { "", "cmcld", "status", NULL } },
		{ OMD_CMLVMD, false, { "", "cmlvmd", "status", NULL } },
		{ OMD_CMLVMDS, true, { "", "cmlvmd", "status", NULL } },
		{ OMD_CMTAPEDS, true, { "", "cmtaped", "status", NULL } },
		{ OMD_GATHER, true, { "", "cmclconfd", "gather", NULL } },
		{ OMD_EVENTS, true, { "", "cmclconfd", "events", event_args } },
	};
	struct look *look = calloc(1, sizeof(*look));
	struct omd_round *round = look ? omd_round_create(omd, on_answers, look) : NULL;
	int err = round ? 0 : -ENOMEM;

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]) && !err; i++) {
		if (!(sources & table[i].source))
			continue;
		err = table[i].everywhere ? ask_nodes(omd, round, table[i].question) :
		      omd_round_add(round, &table[i].question);
	}
	if (err) {
		omd_round_cancel(round);
		free(look);
		return err;
	}
	look->omd = omd;
	look->sources = sources;
	look->done = done;
	look->arg = arg;
	omd_round_start(round);
	return 0;
}
