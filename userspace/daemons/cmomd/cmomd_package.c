// SPDX-License-Identifier: GPL-2.0-or-later
/* Packages and their services: cmcld's status. */
#include "cmomd_class.h"

static void package_list(const struct omd_view *view, json_t *items)
{
	omd_list_copy(json_object_get(view->status, "packages"), items);
}

const struct omd_class omd_class_package = {
	.name = "package", .text = "packages, running or not",
	.sources = OMD_CMCLD, .key = { "name" }, .object = &status_package, .list = package_list,
};

static const struct omd_field drill_fields[] = {
	{ "package", "string", "The name of the package." },
	{ }
};

static void drill_list(const struct omd_view *view, json_t *items)
{
	json_t *all = view->count ? json_object_get(view->answers[0].value, "drills") : NULL;
	const char *package;
	json_t *drill;

	json_object_foreach(all, package, drill) {
		json_auto_t *name = utf8_string(package);

		json_array_append_new(items, omd_object_with("package", name, drill));
	}
}

const struct omd_class omd_class_drill = {
	.name = "drill", .text = "when each package last passed cmdrill",
	.sources = OMD_DRILLS, .key = { "package" }, .fields = drill_fields,
	.object = &status_drill, .list = drill_list,
};

static const struct omd_field service_fields[] = {
	{ "package", "string", "The package that it belongs to." },
	{ "node", "string", "The node that the package is on." },
	{ }
};

static void services_of(const json_t *package, json_t *items)
{
	json_t *service;
	size_t i;

	json_array_foreach(json_object_get(package, "services"), i, service) {
		json_t *item = omd_object_with("package", json_object_get(package, "name"),
					       service);

		json_object_set(item, "node", json_object_get(package, "node"));
		json_array_append_new(items, item);
	}
}

static void service_list(const struct omd_view *view, json_t *items)
{
	const json_t *package;
	size_t i;

	json_array_foreach(json_object_get(view->status, "packages"), i, package)
		services_of(package, items);
}

const struct omd_class omd_class_service = {
	.name = "service", .text = "services of the packages",
	.sources = OMD_CMCLD, .key = { "package", "name" }, .fields = service_fields,
	.object = &status_service, .list = service_list,
};
