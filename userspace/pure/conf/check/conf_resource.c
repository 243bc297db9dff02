// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_item.h>
#include <conf/conf_resource.h>

#include <conf/conf_report.h>
#include <conf/keyword/conf_keyword.h>

bool conf_resource_next(const struct conf *conf, const struct conf_package *package,
			struct conf_resource *resource)
{
	const struct conf_item *item = resource->item;

	do
		item = conf_item_next(conf, package, item, NULL);
	while (item && item->tag != CONF_TAG_RESOURCE);
	if (!item)
		return false;
	*resource = (struct conf_resource){ .item = item, .name = conf_text(conf, item->value) };
	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       item->tag != CONF_TAG_RESOURCE) {
		if (item->tag == CONF_TAG_RESOURCE_EVALUATION)
			resource->before = item->value;
		if (item->tag == CONF_TAG_RESOURCE_CRITERIA)
			resource->criteria = conf_text(conf, item->value);
	}
	return true;
}

const struct conf_monitor *conf_monitor_find(const struct conf_monitors *monitors,
					     const char *name)
{
	for (u16 i = 0; i < monitors->count; i++)
		if (!strcmp(monitors->entry[i].name, name))
			return &monitors->entry[i];
	return NULL;
}

struct conf_resource conf_resource_of_cluster(const struct conf_monitor *monitor)
{
	return (struct conf_resource){
		.name = monitor->name, .criteria = monitor->extended ? "" : NULL,
	};
}

bool conf_resource_find(const struct conf *conf, const char *name, struct conf_resource *resource)
{
	const struct conf_monitor *monitor = conf_monitor_find(&conf->cluster.monitors, name);

	if (monitor) {
		*resource = conf_resource_of_cluster(monitor);
		return true;
	}
	for (u16 i = 0; i < conf->package_count; i++) {
		resource->item = NULL;
		while (conf_resource_next(conf, &conf->package[i], resource))
			if (!strcmp(resource->name, name))
				return true;
	}
	return false;
}

/* Whether values below, at and above @bound are up. */
struct criteria {
	const char *sign;
	bool below, at, above;
	s64 bound;
};

static bool criteria_read(const char *text, struct criteria *out)
{
	static const struct criteria signs[] = {
		{ "==", .at = true }, { "!=", .below = true, .above = true },
		{ "<", .below = true }, { "<=", .below = true, .at = true },
		{ ">", .above = true }, { ">=", .at = true, .above = true },
	};
	size_t length = strspn(text, "=!<>");

	*out = (struct criteria){ 0 };
	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
		if (strlen(signs[i].sign) == length && !memcmp(signs[i].sign, text, length))
			*out = signs[i];
	text += length + strspn(text + length, " \t");
	length = strspn(text, "0123456789");
	if (!out->sign || !length || length > 10 || text[length])
		return false;
	while (*text)
		out->bound = out->bound * 10 + (*text++ - '0');
	return out->bound <= CONF_RESOURCE_VALUE_MAX;
}

int conf_resource_status(const struct conf_resource *resource, s32 value)
{
	struct criteria criteria;

	if (value < 0 || !criteria_read(resource->criteria ? resource->criteria : "==1", &criteria))
		return CONF_RESOURCE_UNKNOWN;
	if (value == criteria.bound)
		return criteria.at;
	return value < criteria.bound ? criteria.below : criteria.above;
}

const char *conf_resource_status_name(int status)
{
	return status == CONF_RESOURCE_UNKNOWN ? "unknown" : status ? "up" : "down";
}

/* Some values meet the criteria, and some do not. */
static bool criteria_decide(const char *text)
{
	struct criteria c;

	return criteria_read(text, &c) && ((c.bound > 0 && c.below != c.at) ||
					   (c.bound < CONF_RESOURCE_VALUE_MAX && c.above != c.at));
}

/* The first @of_cluster are those of the cluster file. */
struct names {
	u16 count, of_cluster;
	struct conf_resource first[CONF_RESOURCES_MAX];
	const struct conf_package *last_user[CONF_RESOURCES_MAX];
};

/* Return: true, with the texts of @error filled, if the resource is at fault. */
static bool is_faulty(struct names *names, const struct conf_package *package,
		      const struct conf_resource *resource, struct conf_error *error)
{
	u16 at = 0;

	while (at < names->count && strcmp(names->first[at].name, resource->name))
		at++;
	if (resource->criteria && !criteria_decide(resource->criteria)) {
		CONF_SAY(error->found, "generic_resource_up_criteria \"", resource->criteria, "\"");
		CONF_SAY(error->allowed, "allowed: ==, !=, <, <=, > or >= and a number, true for "
			 "some but not all values from 0 to 2147483647");
		CONF_SAY(error->remedy, "write it like \">= 10\"");
	} else if (at == CONF_RESOURCES_MAX) {
		CONF_SAY(error->allowed, "allowed: 100 different resources in a cluster");
		CONF_SAY(error->remedy, "let packages share a resource");
	} else if (at < names->count && names->last_user[at] == package) {
		CONF_SAY(error->allowed, "the package has this resource already");
		CONF_SAY(error->remedy, "remove one of the two");
	} else if (at < names->of_cluster && !names->first[at].criteria != !resource->criteria) {
		CONF_SAY(error->allowed, "the cluster file has it with GENERIC_RESOURCE_TYPE ",
			 resource->criteria ? "simple" : "extended");
		CONF_SAY(error->remedy, resource->criteria ? "remove" : "add",
			 " generic_resource_up_criteria, or change the type");
	} else if (at < names->count && !names->first[at].criteria != !resource->criteria) {
		CONF_SAY(error->allowed, "package ", names->last_user[at]->name, " has it ",
			 resource->criteria ? "without" : "with", " generic_resource_up_criteria");
		CONF_SAY(error->remedy, "give criteria in all packages or in none");
	} else {
		if (at == names->count)
			names->first[names->count++] = *resource;
		names->last_user[at] = package;
		return false;
	}
	return true;
}

void conf_resources_check(const struct conf *conf, struct conf_report *report)
{
	const struct conf_monitors *monitors = &conf->cluster.monitors;
	struct names names = { 0 };

	for (u16 i = 0; i < monitors->count && !(conf->cluster.unread & CONF_UNREAD_CONTENT); i++)
		names.first[names.count++] = conf_resource_of_cluster(&monitors->entry[i]);
	names.of_cluster = names.count;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		struct conf_resource each = { 0 };

		while (conf_resource_next(conf, package, &each)) {
			struct conf_error error = conf_error_start(CONF_ERROR, each.item->place);

			CONF_SAY(error.what, "package ", package->name, ": generic_resource_name");
			CONF_SAY(error.found, "\"", each.name, "\"");
			if (is_faulty(&names, package, &each, &error))
				conf_report_add_once(report, &error);
		}
	}
}
