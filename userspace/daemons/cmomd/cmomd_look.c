// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks what a class needs, and turns the answers into a view of the cluster. */
#include "cmomd_conf.h"
#include "cmomd_query.h"
#include "cmomd_role.h"

#include <status/reports.h>

#include <stdlib.h>

/* Every open page asks every few seconds; the other nodes are asked less often. */
#define REPORTS_AGE_NS(nodes)	((10 + (nodes) / 2) * BASE_NS_PER_S)

/**
 * struct look - answers until the view is shown
 * @answers: of the first round
 * @reports: of both rounds
 */
struct look {
	struct omd *omd;
	const struct omd_call *call;
	unsigned int sources;
	void (*done)(void *arg, const struct omd_view *view);
	void *arg;
	struct omd_answer *answers;
	unsigned int count;
	json_t *reports;
};

/* The last reports of all members. */
static struct reports_cache kept;

/* Of this node's cmcld, or else what the configuration says; NULL: it is in no cluster. */
static const json_t *own_status(const struct look *look)
{
	return reports_get(look->reports, look->omd->options.node, "cmcld") ?:
	       omd_conf_status(look->omd);
}

static void reports_take(struct look *look, const struct omd_answer *answers, unsigned int count)
{
	for (unsigned int i = 0; i < count; i++)
		reports_put(look->reports, *answers[i].node ? answers[i].node :
			    look->omd->options.node, answers[i].daemon,
			    answers[i].error == -ETIMEDOUT ? json_null() : answers[i].value);
}

/* The answers may be shared with other callers, so the look gets its own. */
static void look_redact(struct look *look)
{
	struct redact_reader reader = { 0 };
	json_auto_t *reports = look->reports;

	if (look->call)
		reader = omd_role_reader(look->call);
	look->reports = redact_reports(&reader, reports);
	for (unsigned int i = 0; i < look->count; i++)
		redact_replace(&reader, &look->answers[i].value);
}

static void look_show(struct look *look)
{
	json_auto_t *status = reports_cluster(look->reports, own_status(look),
					      !(look->sources & OMD_CMCLD));
	const struct omd_view view = {
		.self = look->omd->options.node,
		.status = status,
		.subnets = json_object_get(omd_conf_status(look->omd), "subnets"),
		.reports = look->reports,
		.answers = look->answers,
		.count = look->count,
	};

	look->done(look->arg, &view);
}

static void look_end(struct look *look)
{
	look_redact(look);
	look_show(look);
	for (unsigned int i = 0; i < look->count; i++)
		json_decref(look->answers[i].value);
	json_decref(look->reports);
	free(look->answers);
	free(look);
}

/* ---- the second round: whom to ask depends on this node's status ---- */

static void on_others(void *arg, struct omd_round *round)
{
	struct look *look = arg;
	const struct omd_answer *answers;
	unsigned int count;

	answers = omd_round_answers(round, &count);
	reports_take(look, answers, count);
	if (reports_is_member(own_status(look)))
		reports_cache_put(&kept, json_incref(look->reports), own_status(look),
				  base_clock_ns() +
				  REPORTS_AGE_NS(json_object_size(look->reports)));
	look_end(look);
}

static bool kept_take(struct look *look)
{
	json_t *answers, *answer;
	const char *node, *daemon;

	if (!reports_cache_is_fresh(&kept, own_status(look)))
		return false;
	json_object_foreach(kept.reports, node, answers)
		json_object_foreach(answers, daemon, answer)
			if (!reports_get(look->reports, node, daemon))
				reports_put(look->reports, node, daemon, answer);
	return true;
}

/* A round keeps the names of daemon and request, so they must outlive @wanted. */
static int question_add(const struct look *look, struct omd_round *round, const json_t *wanted)
{
	static const struct omd_question known[] = {
		{ "", "cmcld", "status", NULL }, { "", "cmclconfd", "ping", NULL },
		{ "", "cmlvmd", "status", NULL }, { "", "cmtaped", "status", NULL },
		{ "", "cmclconfd", "standby", NULL },
	};
	size_t count = look->sources & OMD_REPORTS ? sizeof(known) / sizeof(known[0]) : 2;

	for (size_t i = 0; i < count; i++) {
		struct omd_question question = known[i];

		if (!base_json_is(wanted, "daemon", question.daemon) ||
		    !base_json_is(wanted, "op", question.op))
			continue;
		if (!base_json_is(wanted, "node", look->omd->options.node))
			question.node = base_json_text(wanted, "node");
		return omd_round_add(round, &question);
	}
	return -ENOENT;
}

/* Return: false: there is nobody to ask. */
static bool others_ask(struct look *look)
{
	unsigned int others = 0, sources = OMD_REPORTS;
	json_auto_t *questions = NULL;
	struct omd_round *round;
	const json_t *question;
	size_t i;

	if (!reports_is_member(own_status(look)))
		sources |= OMD_CMCLD | OMD_OUTSIDE;
	if (!(look->sources & sources) || kept_take(look))
		return false;
	round = omd_round_create(look->omd, on_others, look);
	if (!round)
		return false;
	if (!(look->sources & OMD_REPORTS))
		omd_round_first(round, reports_is_member);
	questions = reports_questions(own_status(look));
	json_array_foreach(questions, i, question)
		others += !question_add(look, round, question);
	if (others)
		omd_round_start(round);
	else
		omd_round_cancel(round);
	return others;
}

static void on_answers(void *arg, struct omd_round *round)
{
	struct look *look = arg;
	const struct omd_answer *answers;

	answers = omd_round_answers(round, &look->count);
	look->answers = calloc(look->count + 1, sizeof(*answers));
	if (!look->answers)
		look->count = 0;
	for (unsigned int i = 0; i < look->count; i++) {
		look->answers[i] = answers[i];
		json_incref(answers[i].value);
	}
	look->reports = json_object();
	reports_take(look, look->answers, look->count);
	if (!others_ask(look))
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

int omd_look(struct omd *omd, const struct omd_call *call, unsigned int sources,
	     json_t *event_args, void (*done)(void *arg, const struct omd_view *view), void *arg)
{
	const struct {
		unsigned int source;
		bool everywhere;
		struct omd_question question;
	} table[] = {
		{ OMD_CMCLD | OMD_CMCLD_OWN, false, { "", "cmcld", "status", NULL } },
		{ OMD_CMLVMD, false, { "", "cmlvmd", "status", NULL } },
		{ OMD_CMTAPED, false, { "", "cmtaped", "status", NULL } },
		{ OMD_STANDBY, false, { "", "cmclconfd", "standby", NULL } },
		{ OMD_CMLVMDS, true, { "", "cmlvmd", "status", NULL } },
		{ OMD_CMTAPEDS, true, { "", "cmtaped", "status", NULL } },
		{ OMD_GATHER, true, { "", "cmclconfd", "gather", NULL } },
		{ OMD_EVENTS, true, { "", "cmclconfd", "events", event_args } },
		{ OMD_OUTPUT, true, { "", "cmclconfd", "output", event_args } },
		{ OMD_INCIDENTS, false, { "", "cmclconfd", "incidents", event_args } },
		{ OMD_DRILLS, false, { "", "cmclconfd", "drills", NULL } },
		{ OMD_HISTORY, false, { "", "cmclconfd", "history-list", NULL } },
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
	look->call = call;
	look->sources = sources;
	look->done = done;
	look->arg = arg;
	omd_round_start(round);
	return 0;
}
