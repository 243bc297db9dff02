// SPDX-License-Identifier: GPL-2.0-or-later
/* What every action of a promotable agent finds in its environment: replicas.rst. */
#include "cmservice_replica.h"

#include <stdlib.h>

#define META		"OCF_RESKEY_CRM_meta_"
#define LIST_MAX	(CONF_NODES_MAX * (CONF_NAME_MAX + 48))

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
	char report[BASE_PATH_MAX] = "", count[8];
	int err = addresses_export() || score_export(service) || timeout_export();

	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++)
		err |= setenv(fixed[i][0], fixed[i][1], 1);
	/* cmcheckconf has no note and no view. */
	if (service->note)
		replica_path(service, REPLICA_REPORT_SUFFIX, report);
	base_str_print(count, sizeof(count), "%u", view->count ?: 2U);
	err |= setenv(META "clone_max", count, 1) ||
	       setenv(META "notify", service->notify_ns ? "true" : "false", 1) ||
	       setenv("TOCSIN_NODE", node, 1) ||
	       setenv("TOCSIN_REPORT", report, 1) ||
	       replica_list_export("TOCSIN_PRIMARY", view->primary, NULL, "") ||
	       replica_list_export("TOCSIN_REPLICAS", view->running & ~view->primary, NULL, "") ||
	       replica_list_export("TOCSIN_NODES", view->count ? ~0ULL >> (64 - view->count) : 0,
				   NULL, "");
	return err ? -ENOMEM : 0;
}
