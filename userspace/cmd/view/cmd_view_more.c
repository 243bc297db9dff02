// SPDX-License-Identifier: GPL-2.0-or-later
/* Tables of our own, behind those that other makers' programs read. */
#include "cmd_view.h"

static void print_addresses(FILE *out, const json_t *node)
{
	const json_t *link, *links = json_object_get(node, "interfaces");
	size_t at;

	if (!json_array_size(links))
		return;
	fprintf(out, "\n    Network_Addresses:\n");
	fprintf(out, "    %-10s %-12s %-18s %s\n", "USE", "STATUS", "ADDRESS", "NAME");
	json_array_foreach(links, at, link)
		fprintf(out, "    %-10s %-12s %-18s %s\n",
			base_json_flag(link, "heartbeat") ? "HEARTBEAT" : "STATIONARY",
			view_text(link, "status"), view_text(link, "address"),
			view_text(link, "name"));
}

static void print_paths(FILE *out, const json_t *node)
{
	const json_t *path, *paths = json_object_get(node, "paths");
	size_t at;

	if (!json_array_size(paths))
		return;
	fprintf(out, "\n    Heartbeat_Paths:\n");
	fprintf(out, "    %-18s %-18s %-7s %10s %12s\n", "LOCAL", "REMOTE",
		"STATE", "RTT_MS", "HEARD_MS_AGO");
	json_array_foreach(paths, at, path)
		fprintf(out, "    %-18s %-18s %-7s %10.2f %12lld\n",
			view_text(path, "local"), view_text(path, "remote"),
			view_text(path, "state"),
			(double)base_json_int(path, "rtt_ns") / 1e6,
			base_json_int(path, "last_heard_ns") / 1000000);
}

static void print_last_words(FILE *out, const json_t *node)
{
	static const char row[] = "    %-18s %-18s %s%s%s\n";
	const json_t *path;
	bool headed = false;
	size_t at;

	json_array_foreach(json_object_get(node, "paths"), at, path) {
		const char *why = base_json_text_or(path, "last_words_why", "");

		if (!json_object_get(path, "last_words"))
			continue;
		if (!headed) {
			fprintf(out, "\n    Last_Words:\n");
			fprintf(out, row, "LOCAL", "REMOTE", "SENT_AT", "", "");
		}
		headed = true;
		fprintf(out, row, view_text(path, "local"), view_text(path, "remote"),
			view_text(path, "last_words"), *why ? ": " : "", why);
	}
}

static const char *word_or_number(const json_t *object, const char *name, char text[24])
{
	if (!json_is_integer(json_object_get(object, name)))
		return base_json_text_or(object, name, "-");
	snprintf(text, 24, "%lld", base_json_int(object, name));
	return text;
}

static void print_resources(FILE *out, const json_t *node)
{
	static const char row[] = "    %-9s %-11s %-11s %-13s %-9s %s\n";
	const json_t *item;
	bool headed = false;
	char text[3][24];
	size_t at;

	json_array_foreach(json_object_get(node, "generic_resources"), at, item) {
		if (!json_object_get(item, "type"))
			continue;
		if (!headed) {
			fprintf(out, "\n    Cluster_Generic_Resources:\n");
			fprintf(out, row, "TYPE", "VALUE", "MONITOR", "MAX_RESTARTS", "RESTARTS",
				"NAME");
		}
		headed = true;
		fprintf(out, row, view_text(item, "type"), word_or_number(item, "value", text[0]),
			base_json_text_or(item, "monitor", "-"),
			word_or_number(item, "max_restarts", text[1]),
			word_or_number(item, "restarts", text[2]), view_text(item, "name"));
	}
}

void view_more_of_node(FILE *out, const json_t *node)
{
	print_addresses(out, node);
	print_paths(out, node);
	print_last_words(out, node);
	print_resources(out, node);
}

static void print_holds(FILE *out, const json_t *status, const struct view_filter *filter)
{
	const json_t *hold, *holds = json_object_get(status, "holds");
	bool headed = false;
	size_t at;

	json_array_foreach(holds, at, hold) {
		if (!view_hold_wanted(hold, filter))
			continue;
		if (!headed)
			fprintf(out, "\n  Exclusive_Holds:\n  %-6s %-20s %-16s %-8s %s\n", "KIND",
				"NAME", "NODE", "STATE", "FOR");
		headed = true;
		fprintf(out, "  %-6s %-20s %-16s %-8s %s\n", view_text(hold, "kind"),
			view_text(hold, "name"), view_text(hold, "node"),
			view_text(hold, "state"), view_text(hold, "for"));
	}
}

/* Datagrams that this node's module did not take; a few after a reboot of a
 * peer are normal, many mean a wrong key or a stranger. */
static void print_refused(FILE *out, const json_t *status)
{
	json_t *refused = json_object_get(json_object_get(status, "heartbeat"), "refused");
	const char *reason;
	json_t *count;
	bool headed = false;

	json_object_foreach(refused, reason, count) {
		if (!json_integer_value(count))
			continue;
		if (!headed)
			fprintf(out, "\n  Datagrams refused by this node: ");
		fprintf(out, "%s%lld (%s)", headed ? ", " : "",
			(long long)json_integer_value(count), reason);
		headed = true;
	}
	if (headed)
		fprintf(out, "\n");
}

/* How long this node's kernel could be kept from its heartbeats: what a shorter
 * MEMBER_TIMEOUT has to reckon with. */
static void print_late(FILE *out, const json_t *status)
{
	json_t *entry, *late = json_object_get(json_object_get(status, "heartbeat"), "late");
	const char *head = "\n  Heartbeat timer of this node, late\n";
	long long after_ns = 0;
	size_t at;

	json_array_foreach(late, at, entry) {
		/* 0: there is no limit. */
		long long below_ns = base_json_int(entry, "below_ns"), count;

		count = base_json_int(entry, "count");
		if (count && below_ns)
			fprintf(out, "%s    by %8.3f to %8.3f ms: %lld times\n", head,
				(double)after_ns / 1e6, (double)below_ns / 1e6, count);
		else if (count)
			fprintf(out, "%s    by %8.3f ms or more: %lld times\n", head,
				(double)after_ns / 1e6, count);
		if (count)
			head = "";
		after_ns = below_ns;
	}
}

/* What TOC_MARGIN has to cover, with room to spare. */
static void print_check_late(FILE *out, const json_t *status)
{
	const json_t *heartbeat = json_object_get(status, "heartbeat");
	long long late_ns = base_json_int(heartbeat, "check_late_max_ns");

	if (late_ns)
		fprintf(out, "\n  Safety timer of this node, checked late by at most %.3f ms, "
			"TOC_MARGIN %lld ms\n", (double)late_ns / 1e6,
			base_json_int(heartbeat, "toc_margin_ns") / 1000000);
}

void view_more(FILE *out, const json_t *status, const struct view_filter *filter)
{
	print_holds(out, status, filter);
	print_late(out, status);
	print_check_late(out, status);
	print_refused(out, status);
}
