// SPDX-License-Identifier: GPL-2.0-or-later
/* The story of a failover, for people and, as durations, for Prometheus. */
#include "cmomd_metrics.h"
#include "cmomd_page.h"
#include "cmomd_query.h"

#include <status/story.h>

/* More than one failover has, whatever else was written then. */
#define EVENTS_MAX	5000
#define LOOK_NS		(10 * BASE_NS_PER_S)

static json_t *story_of(const struct omd_view *view, const char *package)
{
	json_t *nodes = json_array(), *story;

	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];
		json_t *name = json_string(*answer->node ? answer->node : view->self);

		if (answer->value)
			json_array_append_new(nodes, omd_object_with("name", name, answer->value));
		else
			json_array_append_new(nodes, json_pack("{s:O,s:o}", "name", name, "error",
							       json_string(answer->why)));
		json_decref(name);
	}
	story = story_tell(nodes, package);
	json_decref(nodes);
	return story;
}

static int events_look(struct omd *omd, void (*done)(void *arg, const struct omd_view *view),
		       void *arg)
{
	json_t *wanted = json_pack("{s:i}", "limit", EVENTS_MAX);
	int err = omd_look(omd, OMD_EVENTS, wanted, done, arg);

	json_decref(wanted);
	return err;
}

static void on_view(void *arg, const struct omd_view *view)
{
	struct omd_call *call = arg;
	const char *package = MHD_lookup_connection_value(call->connection, MHD_GET_ARGUMENT_KIND,
							  "package");

	omd_reply_json(call, 200, story_of(view, package));
}

void omd_story(struct omd_call *call)
{
	if (events_look(call->omd, on_view, call))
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
	last.story = story_of(view, NULL);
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
	if (json_is_integer(json_object_get(last.story, "outage_us"))) {
		const struct expose_label labels[] = { { "package", package }, { } };

		expose_sample(out, labels, json_number_value(json_object_get(last.story,
									     "outage_us")) / 1e6);
	}
	last_renew(omd, view->status);
}
