// SPDX-License-Identifier: GPL-2.0-or-later
/* The story of a failover, for people and, as durations, for Prometheus. */
#include "cmomd_metrics.h"
#include "cmomd_page.h"
#include "cmomd_query.h"

#include <status/story.h>
#include <stdlib.h>

/* More than one failover has, whatever else was written then. */
#define EVENTS_MAX	5000
#define LOOK_NS		(10 * BASE_NS_PER_S)

static json_t *story_of(const struct omd_view *view, const char *package, const char *incident)
{
	json_auto_t *nodes = json_array();
	struct story_question question = {
		nodes, package, incident, .status = view->status, .reports = view->reports,
	};

	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];
		json_auto_t *name = utf8_string(*answer->node ? answer->node : view->self);

		if (!strcmp(answer->op, "incidents"))
			question.found = answer->value;
		if (strcmp(answer->op, "events"))
			continue;
		if (answer->value)
			json_array_append_new(nodes, omd_object_with("name", name, answer->value));
		else
			json_array_append_new(nodes, utf8_pack("{s:O,s:o}", "name", name, "error",
							       utf8_string(answer->why)));
	}
	return story_ask(&question);
}

static const char *argument(const struct omd_call *call, const char *name)
{
	return call ? MHD_lookup_connection_value(call->connection, MHD_GET_ARGUMENT_KIND, name) :
	       NULL;
}

/* @call: NULL for the metrics, which need no status */
static int events_look(struct omd *omd, void (*done)(void *arg, const struct omd_view *view),
		       struct omd_call *call)
{
	json_auto_t *wanted = utf8_pack("{s:i,s:b,s:s*,s:s*}", "limit", EVENTS_MAX, "case", true,
					"package", argument(call, "package"),
					"incident", argument(call, "incident"));

	return omd_look(omd, call,
			OMD_EVENTS | OMD_INCIDENTS | (call ? OMD_CMCLD : 0),
			wanted, done, call);
}

static void on_view(void *arg, const struct omd_view *view)
{
	omd_reply_json(arg, 200,
		       story_of(view, argument(arg, "package"),
				argument(arg, "incident")));
}

void omd_story(struct omd_call *call)
{
	if (events_look(call->omd, on_view, call))
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
}

static void on_list(void *arg, const struct omd_view *view)
{
	if (view->count && view->answers->value)
		omd_reply_json(arg, 200, json_incref(view->answers->value));
	else
		omd_reply_error(arg, 503, EAGAIN, NULL, "cmclconfd: %s",
				view->count ? view->answers->why : "out of memory");
}

static bool time_take(const struct omd_call *call, const char *name, json_t *wanted)
{
	const char *text = argument(call, name) ?: "0";
	char *end;
	double seconds = strtod(text, &end);

	return end > text && !*end && seconds >= 0 &&
	       !utf8_object_set_new(wanted, name, json_real(seconds));
}

void omd_incidents(struct omd_call *call)
{
	json_auto_t *wanted = utf8_pack("{s:s*}", "package", argument(call, "package"));

	if (!time_take(call, "since", wanted) || !time_take(call, "until", wanted))
		omd_reply_error(call, 400, EINVAL, NULL, "since and until are seconds since 1970");
	else if (omd_look(call->omd, call, OMD_INCIDENTS, wanted, on_list, call))
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
}

/* ---- for Prometheus ---- */

/* Journals are read again only when something has happened since. */
static struct {
	json_t *story;
	json_int_t change;		/* of the cluster, when it was told */
	u64 looked_ns;
	bool looking;
} last;

static void on_last(void *arg, const struct omd_view *view)
{
	json_decref(last.story);
	last.story = story_of(view, NULL, NULL);
	last.looking = false;
}

/* Grows with each run of a package and each change of members. */
static json_int_t change_of(const json_t *status)
{
	json_int_t change = json_integer_value(json_object_get(json_object_get(status, "cluster"),
							       "epoch"));
	const json_t *package;
	size_t i;

	json_array_foreach(json_object_get(status, "packages"), i, package)
		change += json_integer_value(json_object_get(package, "run")) +
			  !strcmp(base_json_text(package, "status"), "up");
	return change;
}

static void last_renew(struct omd *omd, const json_t *status)
{
	json_int_t change = change_of(status);
	u64 now_ns = base_clock_ns();

	if (last.looking || (last.story && change == last.change) ||
	    (last.looked_ns && now_ns - last.looked_ns < LOOK_NS))
		return;
	last.looking = !events_look(omd, on_last, NULL);
	last.looked_ns = now_ns;
	last.change = change;
}

void omd_metrics_takeover(struct expose *out, struct omd *omd, const struct omd_view *view)
{
	const char *package = base_json_text(last.story, "package");
	const json_t *phase;
	size_t i;

	expose_family(out, EXPOSE_GAUGE, "tocsin_takeover_phase_seconds", "seconds",
		      "What the last takeover of a package took, by phase.");
	json_array_foreach(json_object_get(last.story, "phases"), i, phase) {
		const struct expose_label labels[] = {
			{ "package", package }, { "phase", base_json_text(phase, "name") }, { }
		};

		expose_sample(out, labels,
			      json_number_value(json_object_get(phase, "us")) / 1e6);
	}
	expose_family(out, EXPOSE_GAUGE, "tocsin_takeover_outage_seconds", "seconds",
		      "How long the package was out of service then.");
	/* A package that stayed down until somebody started it has had no takeover. */
	if (json_is_integer(json_object_get(last.story, "outage_us")) &&
	    !json_is_null(json_object_get(last.story, "up_us"))) {
		const struct expose_label labels[] = { { "package", package }, { } };

		expose_sample(out, labels, json_number_value(json_object_get(last.story,
									     "outage_us")) / 1e6);
	}
	last_renew(omd, view->status);
}
