// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a configuration may hold is decided by conf_check() alone. So a pass writes the files and
 * has them checked. Each error is traced back to the element that its line came from. That element
 * is marked as refused, and the next pass does without it and all that needs it.
 */
#include "import_attribute.h"
#include "import_cluster.h"
#include "import_constraint.h"
#include "import_dependency.h"
#include "import_device.h"
#include "import_fail.h"
#include "import_level.h"
#include "import_location.h"
#include "import_node.h"
#include "import_option.h"
#include "import_outcome.h"
#include "import_package.h"
#include "import_part.h"
#include "import_pass.h"
#include "import_place.h"
#include "import_property.h"
#include "import_rank.h"
#include "import_reach.h"
#include "import_report.h"
#include "import_resource.h"
#include "import_role.h"
#include "import_script.h"
#include "import_setting.h"
#include "import_tie.h"
#include "import_write.h"

#include <conf/conf_print.h>
#include <conf/conf_check.h>

#define PASSES_MAX	100

/*
 * The reason leaves out what was found, which may be a password. A value that a keyword does not
 * take may still do for the agent. A conflict between packages would remain.
 */
static void blame(struct import *im, const struct conf_error *error, bool conflict)
{
	const struct import_file *file = &im->result->file[error->place.file];
	u32 line = error->place.line;
	struct element *origin = line && line <= file->lines ? file->origin[line - 1] : NULL;
	const char *reason = arena_print(im->arena, "%s: %s", error->what, error->allowed);

	if (origin && !conflict && !origin->as_agent &&
	    value_among(error->what, "vg fs_name fs_directory fs_mount_opt fs_server ip_address")) {
		origin->as_agent = true;
		im->again = true;
	} else if (origin && !origin->cold && value_is(error->what, "live_migration")) {
		origin->cold = arena_print(im->input->cib->arena, "%s", error->allowed);
		im->again = true;
	} else if (origin) {
		import_refuse(im, origin, reason);
	} else if (im->draft && !im->no_links) {
		im->no_links = true;
		im->again = true;
	} else {
		import_fail(im, NULL, "%s would not pass tocsin check: %s%s%s", file->name, reason,
			    *error->remedy ? "; " : "", error->remedy);
	}
}

static void check(struct import *im)
{
	struct conf_report *report = arena_take(im->arena, sizeof(*report));
	const struct import_file *file = im->result->file;
	struct conf_place last = { 0 };
	bool parsed;

	conf_init(im->conf);
	conf_parse_cluster(im->conf, file->text, file->length, 0, report);
	for (u16 i = 1; i < im->result->file_count; i++)
		conf_parse_package(im->conf, file[i].text, file[i].length, i, report);
	parsed = !report->errors;
	if (parsed && !conf_check(im->conf, report))
		conf_check_new(im->conf, NULL, report);
	/* One error of a file may cause the others, and one of the cluster file those of all. */
	for (u16 i = 0; i < report->count && report->error[i].severity == CONF_ERROR; i++) {
		if (i && (!last.file || report->error[i].place.file == last.file))
			continue;
		last = report->error[i].place;
		blame(im, &report->error[i], parsed);
	}
}

static void begin(struct import *im)
{
	struct element *root = im->input->cib->root;

	im->configuration = element_is(root, "cib") ? element_child(root, "configuration") : root;
	if (!element_is(im->configuration, "configuration"))
		import_fail(im, root,
			    "<%s> has no <configuration>; give all that cibadmin -Q prints",
			    root->name);
	import_ids_index(im);
}

static void (*const steps[])(struct import *im) = {
	begin,
	import_properties_read,
	import_nodes_read,
	import_resources_read,
	import_constraints_read,
	import_devices_read,
	import_levels_read,
	import_losses_spread,
	import_reach_find,
	import_leaders_join,
	import_ties_judge,
	import_packages_form,
	import_packages_place,
	import_locations_judge,
	import_parts_choose,
	import_options_read,
	import_dependencies_form,
	import_priorities_give,
	import_outcomes_judge,
	import_roles_judge,
	import_attributes_carry,
	import_cluster_write,
	import_packages_write,
	import_script_write,
	check,
	import_report_write,
};

bool import_run(const struct import_input *input, struct conf *conf, struct import_result *result)
{
	bool no_links = false;

	for (unsigned int pass = 1; ; pass++) {
		struct import im = { input, result, &result->arena, conf, .no_links = no_links };

		if (pass > PASSES_MAX)
			import_fail(&im, NULL, "too much of this CIB is refused by tocsin check");
		for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
			if (!result->fault && !im.again)
				steps[i](&im);
		if (result->fault || !im.again)
			return !result->fault;
		no_links = im.no_links;
		arena_free(&result->arena);
		*result = (struct import_result){ 0 };
	}
}
