// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_upkeep.h"
#include "reports.h"

#include <time.h>

#define EXPIRY_WARNING_S	(30 * 24 * 3600)

static void find_module(const struct problem_search *search, const char *node, const json_t *report)
{
	const json_t *kernel = json_object_get(report, "bare_boot_kernel");

	if (json_object_get(report, "module_error"))
		problem_add(search, "module_not_loaded", node,
			    .why = base_json_text(report, "module_error"));
	if (kernel)
		problem_add(search, "kernel_lacks_module", node, base_json_text(kernel, "release"),
			    .command = base_json_text(kernel, "command"));
}

static void find_certificate(const struct problem_search *search, const char *node,
			     const json_t *certificate)
{
	time_t until = (time_t)base_json_int(certificate, "until");
	json_int_t left_s = base_json_int(certificate, "left_s");
	struct problem_found found = { .object = node };
	char why[64] = "";
	struct tm utc;

	if (!base_json_flag(certificate, "made")) {
		found.remedy = "Get a new certificate from your authority, and install it with "
			       "cmom setup --certificates DIRECTORY.";
		found.command = "";
	}
	if (json_object_get(certificate, "lacks"))
		problem_add(search, "certificate_lacks_address", node,
			    base_json_text(certificate, "lacks"),
			    .remedy = found.remedy, .command = found.command);
	if (left_s > EXPIRY_WARNING_S)
		return;
	if (gmtime_r(&until, &utc))
		strftime(why, sizeof(why), "valid until %Y-%m-%d %H:%M UTC", &utc);
	found.id = left_s < 0 ? "certificate_expired" : "certificate_expiring";
	found.why = why;
	problem_append(search, &found);
}

void problem_find_upkeep(const struct problem_search *search)
{
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(search->status, "nodes"), at, node) {
		const char *name = base_json_text(node, "name");
		const json_t *report = reports_get(search->reports, name, "cmclconfd");
		const json_t *certificate = json_object_get(report, "certificate");

		find_module(search, name, report);
		if (certificate)
			find_certificate(search, name, certificate);
	}
}
