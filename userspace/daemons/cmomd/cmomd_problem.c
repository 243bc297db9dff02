// SPDX-License-Identifier: GPL-2.0-or-later
/* The list of problems, as a class and as metrics. */
#include "cmomd_metrics.h"

#include <status/problem.h>

static void problems(const struct omd_view *view, json_t *items)
{
	json_auto_t *list = view->status ? problem_list(view->status, view->reports) : NULL;

	omd_list_copy(list, items);
}

const struct omd_class omd_class_problem = {
	.name = "problem", .text = "what is wrong, and what to do; worst first",
	.sources = OMD_CMCLD_OWN | OMD_REPORTS, .key = { "id", "object", "part" },
	.object = &status_problem, .list = problems,
};

static const char *name_if(const json_t *problem, const char *kind)
{
	return base_json_is(problem, "kind", kind) ? base_json_text(problem, "object") : "";
}

void omd_metrics_problems(struct expose *out, const struct omd_view *view)
{
	json_auto_t *list = json_array();
	const json_t *problem;
	size_t i;

	problems(view, list);
	expose_family(out, EXPOSE_GAUGE, "tocsin_problem", NULL,
		      "1 for each problem that this node knows of.");
	json_array_foreach(list, i, problem) {
		const struct expose_label labels[] = {
			{ "problem", base_json_text(problem, "id") },
			{ "severity", base_json_text(problem, "severity") },
			{ "node", name_if(problem, "node") },
			{ "package", name_if(problem, "package") },
			{ "part", base_json_text(problem, "part") }, { }
		};

		expose_sample(out, labels, 1);
	}
	expose_family(out, EXPOSE_GAUGE, "tocsin_problems", NULL,
		      "Number of problems of each severity that this node knows of.");
	for (int severity = PROBLEM_CRITICAL; severity > PROBLEM_OK; severity--) {
		const struct expose_label labels[] = {
			{ "severity", problem_severity_name(severity) }, { }
		};
		unsigned int count = 0;

		json_array_foreach(list, i, problem)
			count += base_json_is(problem, "severity", labels[0].value);
		expose_sample(out, labels, count);
	}
}
