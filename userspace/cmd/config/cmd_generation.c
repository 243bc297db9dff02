// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_generation.h"

#include <base/base_json.h>
#include <ipc/ipc.h>
#include <member/member_handover.h>

#include "cmd.h"

/* 0 without an answer. The nodes refuse a generation that is too low. */
static u64 era_ask(void)
{
	static const struct ipc_call call = { .op = "era", .timeout_ns = 10 * BASE_NS_PER_S };
	json_auto_t *reply = NULL;

	ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);
	return (u64)base_json_int(reply, "epoch");
}

u64 cmd_generation_next(const struct cmd_conf *run)
{
	const struct conf_cluster *cluster = &run->old->cluster;
	u64 known = run->files_only ? 0 : era_ask();
	struct member_ids configured = { 0 };

	if (known < cluster->generation)
		known = cluster->generation;
	if (!run->powered_off_count || !run->conf->cluster.node_count)
		return known + 1;
	for (u16 i = 0; i < cluster->node_count; i++)
		member_ids_add(&configured, cluster->node[i].id);
	return member_era_next(known, run->conf->cluster.node[0].id, &configured) + 1;
}
