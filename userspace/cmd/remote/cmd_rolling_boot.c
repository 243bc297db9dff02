// SPDX-License-Identifier: GPL-2.0-or-later
/* The reboot of a node in a rolling run. A node does not lead its own: it hands the run over. */
#include "cmd_rolling.h"
#include "cmd_cluster.h"
#include "cmd_wait.h"

#include <unistd.h>

#define CALL_S		30
#define STARTUP_S	300
/* The cmdo that has handed over reports that, and exits, before its node goes down. */
#define FAREWELL_S	3

enum boot { BOOT_UNSEEN, BOOT_SAME, BOOT_NEW };

static int shell(struct remote_node *node, const char *line, unsigned int timeout_s)
{
	return remote_run_lines(node, &(struct remote_run){
		.argv = (char *const[]){ (char *)line, NULL }, .timeout_s = timeout_s });
}

/* One that has had its turn need not hand over again. */
static struct remote_node *heir_of(struct rolling *rolling)
{
	for (int waits = 0; waits <= 1; waits++)
		remote_each_chosen(&rolling->remote, node)
			if (base_json_has(json_object_get(rolling->record, "todo"),
					  node->name) == waits &&
			    node != rolling->remote.self && cluster_is_member(node->name))
				return node;
	return NULL;
}

/* The heir has taken over when it has saved the record. */
static int hand_over(struct rolling *rolling)
{
	struct remote_node *heir = heir_of(rolling);
	struct cmd_wait wait;

	if (!heir)
		return cmd_error("no other member can lead the run while this node reboots");
	rolling_unlock(rolling);
	if (remote_run_judge(heir, shell(heir, "systemd-run --quiet --collect --unit "
					 "tocsin-rolling cmdo --continue", CALL_S)))
		return CMD_FAILED;
	wait = cmd_wait_begin(2 * CALL_S * BASE_NS_PER_S);
	while (cmd_wait_more(&wait, "handing the run over to %s", heir->name)) {
		json_auto_t *answer = rolling_ask(heir);

		if (base_json_int(json_object_get(answer, "record"), "serial") <=
		    base_json_int(rolling->record, "serial"))
			continue;
		cmd_progress_end();
		printf("%s leads the rest of the run, and reboots this node now. tocsin patch "
		       "--status shows the result.\n", heir->name);
		return ROLLING_HANDED_OVER;
	}
	return cmd_error("%s was not seen to take the run over; see journalctl -u tocsin-rolling "
			 "there", heir->name);
}

/* Waits for a new boot id, or else, unless @anew, for a node that answers and does not stop. */
static enum boot boot_await(struct remote_node *node, const char *former, bool anew)
{
	const struct cmd_wait wait = cmd_wait_begin(ROLLING_WAIT_S * BASE_NS_PER_S);

	for (;;) {
		json_auto_t *answer = rolling_ask(node);

		if (answer && !base_json_is(answer, "boot", former))
			break;
		if (answer && !anew &&
		    !shell(node, "test \"$(systemctl is-system-running)\" != stopping", CALL_S))
			return BOOT_SAME;
		if (!cmd_wait_more(&wait, "waiting for %s to %s", node->name,
				   answer ? "shut down" : "answer")) {
			cmd_error("%s was not seen to boot in %d minutes: %s", node->name,
				  ROLLING_WAIT_S / 60,
				  answer ? "its boot id is the same" : node->error);
			return BOOT_UNSEEN;
		}
	}
	/* It answers before its disks and its crash kernel are there. A unit may never finish. */
	cmd_progress("waiting for the units of %s to start", node->name);
	shell(node, "systemctl is-system-running --wait >/dev/null 2>&1", STARTUP_S);
	return BOOT_NEW;
}

int rolling_reboot_check(struct rolling *rolling, const struct remote_node *node)
{
	json_auto_t *status = rolling_status();

	if (!status)
		return CMD_FAILED;
	if (!cluster_is_member(node->name))
		return CMD_OK;
	return rolling_check(rolling->record, status, node->name);
}

static int reboot_ask(struct rolling *rolling, struct remote_node *node)
{
	int code;

	/* The steps before may have taken long, and the cluster may have changed. */
	if (rolling_reboot_check(rolling, node))
		return CMD_FAILED;
	if (node == rolling->remote.self)
		return hand_over(rolling);
	sleep(FAREWELL_S);
	/* The shutdown may end systemctl, or the connection, before the answer. */
	code = shell(node, "systemctl reboot", CALL_S);
	return code > 0 && code < 128 ? cmd_error("systemctl reboot failed on %s", node->name) :
	       CMD_OK;
}

int rolling_kernel_check(json_t *record, const char *node)
{
	json_auto_t *facts = NULL;
	const json_t *kernel;
	const char *release;

	if (cluster_node_call(node, "host", utf8_pack("{s:b}", "boot_kernel", true), &facts))
		return CMD_FAILED;
	kernel = json_object_get(facts, "bare_boot_kernel");
	if (!kernel)
		return CMD_OK;
	release = base_json_text(kernel, "release");
	json_object_set_new(record, "why", utf8_sprintf(
		"the node was not rebooted, because kernel %s had no tocsin module", release));
	return cmd_error("%s could not join after a reboot, because kernel %s has no tocsin "
			 "module. Remove that kernel, or run on %s: %s", node, release, node,
			 base_json_text(kernel, "command"));
}

int rolling_boot_await(struct remote_node *node, const json_t *turn)
{
	enum boot seen = boot_await(node, base_json_text(turn, "boot"), false);

	return seen == BOOT_SAME ? ROLLING_NOT_REBOOTED : seen == BOOT_NEW ? CMD_OK : CMD_FAILED;
}

int rolling_reboot(struct rolling *rolling, struct remote_node *node, const json_t *turn)
{
	int code = reboot_ask(rolling, node);

	if (!code && boot_await(node, base_json_text(turn, "boot"), true) != BOOT_NEW)
		return CMD_FAILED;
	return code;
}
