// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lines `kind:name|attribute=value`. Some scripts take the first line with "name" or "status"
 * for the cluster's or package's own, so an object's attributes stand before those of its parts.
 */
#include "cmd_view.h"

#include <status/status_table.h>

#include <stdarg.h>
#include <string.h>

#define PREFIX_MAX	512

/* @silent: attributes that parts do not say, up to a NULL */
struct lines {
	FILE *out;
	const json_t *status;
	bool verbose;
	const char *const *silent;
};

static bool listed(const char *const *names, const char *name)
{
	return names && view_wanted(names, name);
}

/* Booleans that the product line writes as enabled and disabled. */
static void print_boolean(FILE *out, const char *prefix, const char *name, bool value)
{
	bool run = !strcmp(name, "auto_run");

	if (run || !strcmp(name, "switching"))
		fprintf(out, "%s%s=%s\n", prefix, run ? "autorun" : name,
			value ? "enabled" : "disabled");
	else
		fprintf(out, "%s%s=%s\n", prefix, name, value ? "true" : "false");
}

/* A line feed in a script's output must not begin a line that reads as an attribute. */
static void print_text(FILE *out, const char *prefix, const char *name, const char *text)
{
	fprintf(out, "%s%s=", prefix, name);
	for (; *text; text++)
		fputc(*text == '\n' || *text == '\r' ? ' ' : *text, out);
	fputc('\n', out);
}

static void print_scalar(FILE *out, const char *prefix, const char *name,
			 const json_t *value)
{
	if (json_is_string(value))
		print_text(out, prefix, name, json_string_value(value));
	else if (json_is_integer(value))
		fprintf(out, "%s%s=%lld\n", prefix, name,
			(long long)json_integer_value(value));
	else if (json_is_real(value))
		fprintf(out, "%s%s=%.10g\n", prefix, name, json_real_value(value));
	else if (json_is_boolean(value))
		print_boolean(out, prefix, name, json_is_true(value));
}

/* The instance name that stands in the prefix: name, else address, else remote. */
static const char *instance_of(const json_t *object)
{
	static const char *const keys[] = { "name", "address", "remote" };
	size_t at;

	for (at = 0; at < sizeof(keys) / sizeof(keys[0]); at++)
		if (json_is_string(json_object_get(object, keys[at])))
			return view_text(object, keys[at]);
	return "unknown";
}

static void __attribute__((format(printf, 2, 3))) longer(char prefix[PREFIX_MAX],
							 const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(prefix, PREFIX_MAX, format, args);
	va_end(args);
}

static void print_part(const struct lines *lines, const char *prefix, const json_t *object)
{
	const char *name;
	json_t *value;

	json_object_foreach((json_t *)object, name, value)
		if (!listed(lines->silent, name))
			print_scalar(lines->out, prefix, name, value);
}

/* Members that are objects or lists of them; @but: not these. */
static void print_parts(const struct lines *lines, const char *prefix, const json_t *object,
			const char *const *but)
{
	const json_t *item;
	char part[PREFIX_MAX];
	const char *name;
	json_t *value;
	size_t at;

	json_object_foreach((json_t *)object, name, value) {
		if (listed(but, name))
			continue;
		if (json_is_object(value)) {
			longer(part, "%s%s|", prefix, name);
			print_part(lines, part, value);
		}
		json_array_foreach(value, at, item) {
			if (!json_is_object(item)) {
				print_scalar(lines->out, prefix, name, item);
				continue;
			}
			longer(part, "%s%s:%s|", prefix, status_item_word(name),
			       instance_of(item));
			print_part(lines, part, item);
		}
	}
}

/* @first: these, in this order; then what else there is. */
static void print_own(const struct lines *lines, const char *prefix, const json_t *object,
		      const char *const *first, bool rest)
{
	const char *name;
	json_t *value;

	for (size_t i = 0; !rest && first[i]; i++)
		print_scalar(lines->out, prefix, first[i], json_object_get(object, first[i]));
	if (!rest)
		return;
	json_object_foreach((json_t *)object, name, value)
		if (!listed(first, name))
			print_scalar(lines->out, prefix, name, value);
}

/* ---- cluster ---- */

static void print_cluster(const struct lines *lines, bool parts)
{
	static const char *const first[] = { "name", "id", "status", NULL };
	const json_t *cluster = json_object_get(lines->status, "cluster");

	print_own(lines, "", cluster, first, false);
	fprintf(lines->out, "summary=%s\n", view_summary(lines->status, NULL, cluster));
	if (json_object_get(cluster, "epoch"))
		fprintf(lines->out, "incarnation=%lld\n", base_json_int(cluster, "epoch"));
	print_own(lines, "", cluster, first, true);
	if (parts)
		print_parts(lines, "", cluster, NULL);
}

/* ---- nodes ---- */

/* Of an interface's further address: what differs from its first. */
static void print_further(const struct lines *lines, const char *prefix, const json_t *first,
			  const json_t *link)
{
	const char *name;
	json_t *value;

	json_object_foreach((json_t *)link, name, value)
		if (!listed(lines->silent, name) &&
		    !json_equal(value, json_object_get(first, name)))
			print_scalar(lines->out, prefix, name, value);
}

/* One with several addresses is in the list as often. */
static void print_interface(const struct lines *lines, const char *prefix, const json_t *links,
			    size_t at)
{
	const json_t *link = json_array_get(links, at), *other;
	const char *name = view_text(link, "name");
	char part[PREFIX_MAX];
	size_t i;

	longer(part, "%sinterface:%s|", prefix, name);
	for (i = 0; i < at; i++) {
		if (view_is(json_array_get(links, i), "name", name)) {
			print_further(lines, part, json_array_get(links, i), link);
			return;
		}
	}
	print_part(lines, part, link);
	if (!lines->verbose)
		return;
	fprintf(lines->out, "%stype=primary\n", part);
	json_array_foreach(links, i, other)
		if (view_is(other, "name", name))
			fprintf(lines->out, "%sip_address:%s|name=%s\n", part,
				view_text(other, "address"), view_text(other, "address"));
}

static void print_standbys(const struct lines *lines, const char *prefix, const json_t *node)
{
	char part[PREFIX_MAX];
	const json_t *link;
	size_t at;

	json_array_foreach(json_object_get(node, "standbys"), at, link) {
		longer(part, "%sinterface:%s|", prefix, view_text(link, "name"));
		print_part(lines, part, link);
		fprintf(lines->out, "%stype=standby\n", part);
	}
}

static void print_subnets(const struct lines *lines, const char *prefix, const json_t *node)
{
	const json_t *link, *links = json_object_get(node, "interfaces");
	size_t at, i;

	json_array_foreach(links, at, link) {
		const char *subnet = json_string_value(json_object_get(link, "subnet"));

		for (i = 0; subnet && i < at; i++)
			if (view_is(json_array_get(links, i), "subnet", subnet))
				subnet = NULL;
		if (!subnet)
			continue;
		fprintf(lines->out, "%ssubnet:%s|name=%s\n", prefix, subnet, subnet);
		fprintf(lines->out, "%ssubnet:%s|status=%s\n", prefix, subnet,
			view_subnet_on(node, subnet));
	}
}

static void print_arbiter(const struct lines *lines, const char *prefix, const json_t *node,
			  const char *kind)
{
	bool is_lun = !strcmp(kind, "lock_lun");
	const json_t *arbiter = view_arbiter(lines->status, node, kind);
	char part[PREFIX_MAX];

	if (!arbiter)
		return;
	longer(part, "%s%s:%s|", prefix, is_lun ? "cluster_lock" : kind,
	       view_text(arbiter, "name"));
	fprintf(lines->out, "%sname=%s\n%sstatus=%s\n%sstate=%s\n", part,
		view_text(arbiter, "name"), part, view_text(arbiter, "status"), part,
		view_text(arbiter, "state"));
	if (is_lun)
		fprintf(lines->out, "%stype=lun\n", part);
}

static void print_node(const struct lines *lines, const char *prefix, const json_t *node,
		       bool parts)
{
	static const char *const first[] = { "name", "id", "status", "state", NULL };
	static const char *const done[] = {
		"interfaces", "standbys", "subnets", "quorum_server", "lock_lun", NULL
	};
	const json_t *links = json_object_get(node, "interfaces");

	print_own(lines, prefix, node, first, false);
	fprintf(lines->out, "%ssummary=%s\n", prefix, view_summary(lines->status, "node", node));
	print_own(lines, prefix, node, first, true);
	if (!parts)
		return;
	for (size_t at = 0; at < json_array_size(links); at++)
		print_interface(lines, prefix, links, at);
	print_standbys(lines, prefix, node);
	if (lines->verbose) {
		print_subnets(lines, prefix, node);
		print_arbiter(lines, prefix, node, "quorum_server");
		print_arbiter(lines, prefix, node, "lock_lun");
	}
	print_parts(lines, prefix, node, done);
}

/* ---- packages ---- */

static void print_package_nodes(const struct lines *lines, const char *prefix,
				const json_t *package)
{
	const char *failed = view_text(package, "last_halt_failed");
	const json_t *node;
	char part[PREFIX_MAX];
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *name = view_text(node, "name");
		const json_t *instance = view_find(package, "instances", name);

		longer(part, "%snode:%s|", prefix, name);
		print_part(lines, part, node);
		if (lines->verbose)
			fprintf(lines->out, "%sstatus=%s\n", part,
				view_text(instance ? instance :
					  view_find(lines->status, "nodes", name), "status"));
		fprintf(lines->out, "%slast_halt_failed=%s\n", part,
			strcmp(failed, name) && !view_is(instance, "state", "halt_aborted") ?
			"no" : "yes");
		fprintf(lines->out, "%stype=%s\n", part, at ? "Alternate" : "Primary");
	}
}

static void print_package_subnets(const struct lines *lines, const char *prefix,
				  const json_t *package)
{
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, "subnets"), at, item) {
		const char *subnet = json_string_value(item);
		const char *status = subnet ? view_subnet_status(lines->status, package, subnet) :
				     NULL;

		if (status)
			fprintf(lines->out, "%ssubnet:%s|name=%s\n%ssubnet:%s|status=%s\n",
				prefix, subnet, subnet, prefix, subnet, status);
	}
}

static void print_package(const struct lines *lines, const char *prefix, const json_t *package,
			  bool parts)
{
	static const char *const first[] = {
		"name", "description", "type", "status", "state", NULL
	};
	static const char *const done[] = { "nodes", NULL };
	static const char *const brief[] = { "nodes", "instances", NULL };
	const json_t *owner = json_object_get(package, "node");

	print_own(lines, prefix, package, first, false);
	fprintf(lines->out, "%ssummary=%s\n", prefix,
		view_summary(lines->status, "package", package));
	if (!view_is_multi_node(package))
		fprintf(lines->out, "%sowner=%s\n", prefix,
			json_is_null(owner) ? "unowned" : view_text(package, "node"));
	print_own(lines, prefix, package, first, true);
	if (!parts)
		return;
	print_package_nodes(lines, prefix, package);
	if (lines->verbose)
		print_package_subnets(lines, prefix, package);
	print_parts(lines, prefix, package, lines->verbose ? done : brief);
}

/* ---- all ---- */

/* Naming one instance removes its prefix, as administrators know it. */
static void print_named(const struct lines *lines, const char *list, const char *kind,
			const char *const *only, bool parts)
{
	const json_t *item;
	char prefix[PREFIX_MAX];
	size_t at;

	json_array_foreach(json_object_get(lines->status, list), at, item) {
		const char *name = view_text(item, "name");

		if (!view_wanted(only, name))
			continue;
		prefix[0] = '\0';
		if (!only || only[1])
			longer(prefix, "%s:%s|", kind, name);
		if (!strcmp(kind, "node"))
			print_node(lines, prefix, item, parts);
		else
			print_package(lines, prefix, item, parts);
	}
}

static void print_holds(const struct lines *lines, const struct view_filter *filter)
{
	const json_t *hold;
	char prefix[PREFIX_MAX];
	size_t at;

	json_array_foreach(json_object_get(lines->status, "holds"), at, hold) {
		if (!view_hold_wanted(hold, filter))
			continue;
		longer(prefix, "hold:%s|", view_text(hold, "name"));
		print_part(lines, prefix, hold);
	}
}

static void print_problems(const struct lines *lines)
{
	const json_t *problem;
	char prefix[PREFIX_MAX];
	size_t at;

	json_array_foreach(json_object_get(lines->status, "problems"), at, problem) {
		longer(prefix, "problem:%zu|", at + 1);
		print_part(lines, prefix, problem);
	}
}

void view_line_print(FILE *out, const json_t *status,
		     const struct view_filter *filter)
{
	static const char *const name[] = { "name", NULL };
	static const char *const all[] = { "name", "status", NULL };
	bool one = filter->packages || filter->nodes, every = filter->level == VIEW_ALL;
	const struct lines lines = {
		.out = out, .status = status, .verbose = filter->verbose,
		.silent = filter->verbose || !filter->brief ? NULL : one ? all : name,
	};
	bool parts = every || filter->verbose;

	if (filter->level == VIEW_CLUSTER || (every && !one))
		print_cluster(&lines, parts);
	if (filter->level == VIEW_NODE || (every && !filter->packages))
		print_named(&lines, "nodes", "node", filter->nodes, parts);
	if (filter->level == VIEW_PACKAGE || (every && (filter->packages || !filter->nodes)))
		print_named(&lines, "packages", "package", filter->packages, parts);
	if (every)
		print_holds(&lines, filter);
	if (every && !one)
		print_problems(&lines);
}
