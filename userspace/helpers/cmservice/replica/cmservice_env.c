// SPDX-License-Identifier: GPL-2.0-or-later
/* What every action of a promotable agent finds in its environment: agent-tools.rst. */
#include "cmservice_current.h"
#include "cmservice_hooks.h"
#include "cmservice_replica.h"

#include <stdio.h>
#include <stdlib.h>

#include <ipc/replica_report.h>

#define META		"OCF_RESKEY_CRM_meta_"
#define LIST_MAX	(CONF_NODES_MAX * (CONF_NAME_MAX + 48))
#define ATTRIBUTES_MAX	32768

int replica_list_export(const char *variable, u64 set, const char *resource, const char *none)
{
	char list[LIST_MAX] = "";

	for (; set; set &= set - 1)
		base_str_print(list + strlen(list), sizeof(list) - strlen(list), "%s%s",
			       *list ? " " : "", resource ?: replica_node(set));
	return setenv(variable, *list ? list : none, 1);
}

static int addresses_export(void)
{
	char list[LIST_MAX] = "";

	for (u16 i = 0; i < replica_view.count; i++)
		base_str_print(list + strlen(list), sizeof(list) - strlen(list), "%s%s=%s",
			       i ? " " : "", replica_node(1ULL << i),
			       base_json_text(replica_instance(i), "address"));
	return setenv("TOCSIN_ADDRESSES", list, 1);
}

static void texts_print(FILE *out, const json_t *texts, const char *between)
{
	const json_t *text;
	size_t at;

	json_array_foreach(texts, at, text)
		fprintf(out, "%s%s", at ? between : "", json_string_value(text) ?: "");
}

static void all_addresses_print(FILE *out)
{
	for (u16 i = 0; i < replica_view.count; i++) {
		fprintf(out, "%s%s=", i ? " " : "", replica_node(1ULL << i));
		texts_print(out, json_object_get(replica_instance(i), "addresses"), ",");
	}
}

static void primary_addresses_print(FILE *out)
{
	texts_print(out, json_object_get(replica_view.table, "primary_addresses"), " ");
}

static int printed_export(const char *variable, void (*print)(FILE *out))
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	int err;

	if (!out)
		return -ENOMEM;
	print(out);
	err = fclose(out) || setenv(variable, text, 1) ? -ENOMEM : 0;
	free(text);
	return err;
}

static void attributes_print(FILE *out)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(replica_view.table, "attributes"), at, entry) {
		const char *node = base_json_text(entry, "node");
		const char *name = base_json_text(entry, "name");

		if (!replica_report_is_part(name))
			fprintf(out, "- %s - %s %s\n", *node ? node : "-", name,
				base_json_text(entry, "value"));
	}
}

void replica_attributes_export(void)
{
	/* setenv() would keep each value for ever. */
	static char entry[ATTRIBUTES_MAX];
	FILE *out = replica_view.fresh ? fmemopen(entry, sizeof(entry), "w") : NULL;

	if (!out)
		return;
	fputs(REPLICA_ATTRIBUTES "=", out);
	attributes_print(out);
	if (!fclose(out) && strnlen(entry, sizeof(entry)) < sizeof(entry) - 1)
		putenv(entry);
}

static int score_export(const struct service *service)
{
	char own[16] = "", list[LIST_MAX] = "";

	for (u16 i = 0; i < replica_view.count; i++) {
		s32 score = replica_score(service, 1ULL << i);

		if (score == CONF_NO_SCORE)
			continue;
		if (replica_view.self == 1ULL << i)
			base_str_print(own, sizeof(own), "%d", score);
		base_str_print(list + strlen(list), sizeof(list) - strlen(list), "%s%s=%d",
			       *list ? " " : "", replica_node(1ULL << i), score);
	}
	return setenv("TOCSIN_SCORE", own, 1) || setenv("TOCSIN_SCORES", list, 1);
}

static int timeout_export(void)
{
	char text[24];

	base_str_print(text, sizeof(text), "%lld",
		       (long long)base_json_int(replica_view.table, "member_timeout_ns") / 1000000);
	return setenv("TOCSIN_LEASE_MS", text, 1);
}

int replica_environment(const struct service *service)
{
	static const char *const fixed[][2] = {
		{ META "promotable", "true" },
		{ META "globally_unique", "false" }, { META "clone_node_max", "1" },
		{ META "master_max", "1" }, { META "master_node_max", "1" },
		{ META "promoted_max", "1" }, { META "promoted_node_max", "1" },
	};
	const struct replica_view *view = &replica_view;
	const char *node = getenv("SG_NODE") ?: "";
	char report[BASE_PATH_MAX] = "", count[8], score[REPLICA_SCORE_NAME_SIZE];
	int err = addresses_export() || score_export(service) || timeout_export();

	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++)
		err |= setenv(fixed[i][0], fixed[i][1], 1);
	replica_score_name(service, score);
	if (service_hooks_of(service)->helper && view->count > 1)
		err |= setenv(REPLICA_KEPT_SCORE, score, 1);
	/* cmcheckconf has no note and no view. */
	if (service->note)
		replica_path(service, REPLICA_REPORT_SUFFIX, report);
	base_str_print(count, sizeof(count), "%u", view->count ?: 2U);
	err |= setenv(META "clone_max", count, 1) ||
	       setenv(META "notify", service->notify_ns ? "true" : "false", 1) ||
	       setenv("TOCSIN_NODE", node, 1) ||
	       setenv("TOCSIN_REPORT", report, 1) ||
	       printed_export("TOCSIN_ALL_ADDRESSES", all_addresses_print) ||
	       printed_export("TOCSIN_PRIMARY_ADDRESSES", primary_addresses_print) ||
	       replica_list_export("TOCSIN_PRIMARY", view->primary, NULL, "") ||
	       replica_list_export("TOCSIN_REPLICAS", view->running & ~view->primary, NULL, "") ||
	       replica_list_export("TOCSIN_NODES", view->count ? ~0ULL >> (64 - view->count) : 0,
				   NULL, "");
	return err ? -ENOMEM : 0;
}
