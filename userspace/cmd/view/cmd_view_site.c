// SPDX-License-Identifier: GPL-2.0-or-later
/* cmviewcl -l site: the sites and their nodes. */
#include "cmd_view.h"

static bool is_shown(const json_t *node, const char *site, const struct view_filter *filter)
{
	return view_is(node, "site", site) && view_wanted(filter->nodes, view_text(node, "name"));
}

static void site_print(FILE *out, const json_t *nodes, const char *site,
		       const struct view_filter *filter, bool lines)
{
	static const char *const members[] = { "name", "status", "state" };
	const json_t *node;
	size_t at;

	if (lines)
		fprintf(out, "site:%s|name=%s\n", site, site);
	else
		fprintf(out, "\n  %-12s %s\n\n  %-12s %-12s %s\n", "SITE_NAME", site, "NODE",
			"STATUS", "STATE");
	json_array_foreach(nodes, at, node) {
		const char *name = view_text(node, "name");

		if (!is_shown(node, site, filter))
			continue;
		if (!lines)
			fprintf(out, "  %-12s %-12s %s\n", name, view_text(node, "status"),
				view_text(node, "state"));
		for (size_t i = 0; lines && i < sizeof(members) / sizeof(members[0]); i++)
			if (json_object_get(node, members[i]))
				fprintf(out, "site:%s|node:%s|%s=%s\n", site, name, members[i],
					view_text(node, members[i]));
	}
}

void view_sites_print(FILE *out, const json_t *status, const struct view_filter *filter, bool lines)
{
	const json_t *nodes = json_object_get(status, "nodes"), *node;
	json_auto_t *shown = json_object();
	size_t at;

	json_array_foreach(nodes, at, node) {
		const char *site = base_json_text(node, "site");

		if (!is_shown(node, site, filter) || !*site || json_object_get(shown, site))
			continue;
		utf8_object_set_new(shown, site, json_true());
		site_print(out, nodes, site, filter, lines);
	}
}
