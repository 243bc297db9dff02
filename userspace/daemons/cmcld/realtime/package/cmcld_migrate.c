// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_migrate.h"

#include <inttypes.h>

#include <assist/assist_migration.h>
#include <conf/conf_migration.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_mode.h"
#include "cmcld_output.h"
#include "cmcld_why_migration.h"

/* An idle node has open gates, so it receives nothing. */
void cmcld_migrate_order(struct cmcld *cmcld, const struct pkg_action *action)
{
	const struct conf_package *package = &cmcld->conf->package[action->package];
	char node[CONF_NAME_MAX + 32], timeout[64], max_pause[64], converges[64], leaves[64];
	const char *const variables[] = { node, timeout, max_pause, converges, leaves, NULL };
	struct pkg_status now;

	cmcld_pkg_status(cmcld, action->package, &now);
	base_str_print(node, sizeof(node), ASSIST_MIGRATION_NODE "=%s",
		       cmcld_node_name(cmcld, action->node ?: cmcld->self));
	base_str_print(timeout, sizeof(timeout), ASSIST_MIGRATION_TIMEOUT "=%u",
		       conf_migration_timeout_ms(cmcld->conf, package));
	base_str_print(max_pause, sizeof(max_pause), ASSIST_MIGRATION_MAX_PAUSE "=%u",
		       conf_migration_max_pause_ms(cmcld->conf, package));
	base_str_print(converges, sizeof(converges), ASSIST_MIGRATION_AUTO_CONVERGE "=%s",
		       conf_migration_auto_converges(cmcld->conf, package) ? "yes" : "");
	base_str_print(leaves, sizeof(leaves), ASSIST_MIGRATION_LEAVES "=%s",
		       now.migration.why == PKG_WHY_NODE_LEAVE ? "yes" : "");
	cmcld_assist_migrate(cmcld->assist, action,
			     action->task != PKG_TASK_RECEIVE || cmcld_mode_engage(cmcld) ?
			     variables : NULL);
}

static const char *cause_of(const struct cmcld *cmcld, u16 package, const struct pkg_status *now,
			    char text[CMCLD_WHY_MAX])
{
	const struct pkg_migration *migration = &now->migration;
	u16 node = migration->setback == PKG_SETBACK_AGENT ? now->node :
		   migration->setback == PKG_SETBACK_RECEPTION ? migration->receiver : 0;

	return cmcld_output_line(ASSIST_OUTPUT_MIGRATION, cmcld->conf->package[package].name, node,
				 now->run) ?: cmcld_why_setback(cmcld->conf, package, now, text);
}

void cmcld_migrate_failure(const struct cmcld *cmcld, u16 package, char text[CMCLD_REPLY_TEXT_MAX])
{
	char cause[CMCLD_WHY_MAX];
	struct pkg_status now;

	cmcld_pkg_status(cmcld, package, &now);
	base_str_print(text, CMCLD_REPLY_TEXT_MAX, "%s: the migration to %s failed, and the guest "
		       "stays on %s%s: %s", cmcld->conf->package[package].name,
		       cmcld_node_name(cmcld, now.migration.receiver),
		       cmcld_node_name(cmcld, now.node),
		       now.migration.why == PKG_WHY_STANDBY ? ", whose standby has ended" : "",
		       cause_of(cmcld, package, &now, cause));
}

void cmcld_migrate_progress(const struct cmcld *cmcld, const struct pkg_action *action,
			    char text[CMCLD_REPLY_TEXT_MAX])
{
	const char *name = action->package < cmcld->conf->package_count ?
			   cmcld->conf->package[action->package].name : "-";
	u16 node = action->instance ?: action->node;
	struct pkg_status now;

	cmcld_pkg_status(cmcld, action->package, &now);
	if (now.migration.stage == PKG_MIGRATION_COPY)
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "Package %s is migrating to node %s: "
			       "%u %% copied", name, cmcld_node_name(cmcld, now.migration.receiver),
			       now.migration.copied);
	else
		base_str_print(text, CMCLD_REPLY_TEXT_MAX, "Package %s is %s%s%s%s", name,
			       pkg_state_name(action->state), node ? " on node " : "",
			       node ? cmcld_node_name(cmcld, node) : "",
			       now.migration.stage == PKG_MIGRATION_HANDOVER ?
			       "; its guest is paused" : "");
}

/* A node that joins later logs nothing of a migration that has ended. */
void cmcld_migrate_log(const struct cmcld *cmcld, u16 package, const struct pkg_status *now,
		       struct cmcld_migrated *before)
{
	const struct pkg_migration *migration = &now->migration;
	const char *name = cmcld->conf->package[package].name;
	char cause[CMCLD_WHY_MAX];

	if (migration->stage == before->stage && migration->attempt == before->attempt)
		return;
	if (migration->stage == PKG_MIGRATION_COPY) {
		*before = (struct cmcld_migrated){ .source = now->node };
		cmcld_event("migration-begin", "package=%s run=%u owner=%s peer=%s text=\"%s\"",
			    name, now->run, cmcld_node_name(cmcld, now->node),
			    cmcld_node_name(cmcld, migration->receiver),
			    pkg_reason_name(migration->why));
	} else if (migration->stage == PKG_MIGRATION_HANDOVER && before->source) {
		before->handover_ns = base_clock_ns();
	} else if (migration->stage == PKG_MIGRATION_DONE && before->handover_ns) {
		cmcld_event("migration-end", "package=%s run=%u owner=%s peer=%s pause_ms=%" PRIu64,
			    name, now->run, cmcld_node_name(cmcld, now->node),
			    cmcld_node_name(cmcld, before->source), (u64)(migration->paused_ms +
			    (base_clock_ns() - before->handover_ns) / BASE_NS_PER_MS));
	} else if (migration->stage == PKG_MIGRATION_FAILED && before->source) {
		cmcld_event("migration-failed", "package=%s run=%u owner=%s peer=%s text=\"%s\"",
			    name, now->run, cmcld_node_name(cmcld, now->node),
			    cmcld_node_name(cmcld, migration->receiver),
			    cause_of(cmcld, package, now, cause));
	}
	before->stage = migration->stage;
	before->attempt = migration->attempt;
}
