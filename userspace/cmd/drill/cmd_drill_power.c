// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_power.h"
#include "cmd_cluster.h"
#include "cmd_wait.h"

#include <ip/path_mtu.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <unistd.h>

#define SHUTDOWN_NS	(1800 * BASE_NS_PER_S)
/* The power goes later than the network. The devices get so many FENCE_TIMEOUTs for that. */
#define OFF_TIMEOUTS	4
/* A BMC takes few sessions at a time, and the members check it, too. */
#define ASK_PAUSE_S	2
#define ECHO_MS		20
/* Without an answer for so long, the machine stands still. */
#define STILL_NS	(1200 * BASE_NS_PER_MS)

/* systemd stops this unit only in an orderly shutdown, and the file then outlasts the boot. */
#define WITNESS		"tocsin-drill-witness"
#define TRACE		"/var/lib/tocsin/drill-shutdown"
#define WITNESS_END	"systemctl stop " WITNESS " 2>/dev/null; rm -f " TRACE
#define WITNESS_BEGIN	WITNESS_END " && systemd-run --quiet --collect --unit " WITNESS \
			" -p Type=oneshot -p RemainAfterExit=yes -p \"ExecStop=/bin/sh -c " \
			"'touch " TRACE " && sync -f " TRACE "'\" true && sync"
#define WITNESS_ASK	"test ! -e " TRACE "; code=$?; " WITNESS_END "; exit $code"

static u64 timeout_ns(const struct drill_fence *fence)
{
	return fence->drill->remote.conf->cluster.fencing.timeout_ns;
}

static bool disturbed(struct drill_fence *fence, const char *what)
{
	drill_fail(fence->drill, "disturbed", fence->node->name, "%s %s", fence->node->name, what);
	return drill_fence_remedy(fence, "See tocsin status -v, and repeat the drill.");
}

/* ---- which machine do the devices watch? ---- */

static bool shut_down(struct drill_fence *fence)
{
	const struct cmd_wait wait = cmd_wait_begin(SHUTDOWN_NS);
	/* The shutdown may end systemctl, or the connection, before the answer. */
	int code = drill_machine_shell(fence, "systemctl poweroff");

	if (code > 0 && code < 128)
		return disturbed(fence, "refuses systemctl poweroff");
	fence->dark = true;
	while (path_echoes(fence->address))
		if (!cmd_wait_more(&wait, "waiting for %s to shut down", fence->node->name))
			return disturbed(fence, "has not shut down in 30 minutes");
	return true;
}

/* Return: another node with a device that has changed from "on" to "off", or NULL. */
static const struct conf_node *mistaken_find(struct drill_fence *fence, const unsigned int *were_on,
					     u8 *device)
{
	const struct conf_cluster *cluster = &fence->drill->remote.conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		unsigned int off = !were_on[i] ? 0 :
			were_on[i] & drill_devices_saying(fence, &cluster->node[i], "off");

		if (!off)
			continue;
		*device = (u8)__builtin_ctz(off);
		return &cluster->node[i];
	}
	return NULL;
}

static void unnoticed_fail(struct drill_fence *fence, const char *said)
{
	const char *name = fence->node->name;

	drill_fail(fence->drill, "wrong_machine", name, "%s has shut down, but its device %s", name,
		   said);
	drill_fence_remedy(fence, "Correct the FENCE_PARAM lines of %s, which may name another "
			   "machine. A power strip does not notice a shutdown, and needs the flag "
			   "--outlet.", name);
}

static void mistaken_fail(struct drill_fence *fence, const struct conf_node *other, u8 device)
{
	const char *name = fence->node->name;

	drill_fail(fence->drill, "swapped", name, "%s has shut down, and the device %s of %s says "
		   "off. So that device would switch %s off in place of %s", name,
		   drill_device_name(fence, other, device), other->name, name, other->name);
	drill_fence_remedy(fence, "The FENCE_PARAM lines of %s and %s may be swapped. Correct them "
			   "with tocsin edit.", name, other->name);
}

void drill_power_identify(struct drill_fence *fence)
{
	const struct conf_cluster *cluster = &fence->drill->remote.conf->cluster;
	int needed = fence->node->fence_count - fence->outlet;
	unsigned int were_on[CONF_NODES_MAX] = { 0 }, off;
	const struct conf_node *other = NULL;
	char said[DRILL_TEXT_MAX];
	struct cmd_wait wait;
	u8 device = 0;

	for (u16 i = 0; i < cluster->node_count; i++)
		if (&cluster->node[i] != fence->node)
			were_on[i] = drill_devices_saying(fence, &cluster->node[i], "on");
	if (!shut_down(fence))
		return;
	wait = cmd_wait_begin(OFF_TIMEOUTS * timeout_ns(fence));
	while (__builtin_popcount(off = drill_devices_saying(fence, fence->node, "off")) < needed) {
		base_str_copy(said, sizeof(said), fence->drill->error);
		other = mistaken_find(fence, were_on, &device);
		if (other) {
			mistaken_fail(fence, other, device);
			break;
		}
		if (!cmd_wait_more(&wait, "waiting until the devices of %s say off",
				   fence->node->name)) {
			unnoticed_fail(fence, said);
			break;
		}
		sleep(ASK_PAUSE_S);
	}
	if (off)
		drill_machine_wake(fence, fence->node, (u8)__builtin_ctz(off));
	else if (other)
		drill_machine_wake(fence, other, device);
	if (!other)
		return;
	/* The node is up again, so it learns that, too. */
	drill_device_verdict(fence, other, device, 0);
	for (u8 i = 0; i < fence->node->fence_count; i++)
		if (!(off >> i & 1))
			drill_device_verdict(fence, fence->node, i, 0);
}

/* ---- how does a device stop the machine? ---- */

/* @alive_ns: when the last echo request was sent that the machine has answered */
struct pulse {
	const struct conf_address *address;
	_Atomic u64 alive_ns;
	atomic_bool over;
	u64 asked_ns, confirmed_ns;
};

static void *pulse_feel(void *arg)
{
	struct pulse *pulse = arg;

	for (; !pulse->over; poll(NULL, 0, ECHO_MS)) {
		u64 sent_ns = base_clock_ns();

		if (path_echoes(pulse->address))
			pulse->alive_ns = sent_ns;
	}
	return NULL;
}

static bool is_still(const struct pulse *pulse)
{
	u64 alive_ns = pulse->alive_ns;

	return base_clock_ns() - alive_ns > STILL_NS;
}

/* Return: a member that was there at the beginning and is lost, or NULL. */
static const char *bystander_lost(struct drill_fence *fence)
{
	struct drill *drill = fence->drill;
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(drill->first, "nodes"), at, node) {
		const char *name = view_text(node, "name");

		if (strcmp(name, fence->node->name) &&
		    (!cluster_is_member(name) || !drill_look(drill) ||
		     !view_is(view_find(drill->status, "nodes", name), "incarnation",
			      view_text(node, "incarnation"))))
			return name;
	}
	return NULL;
}

/* A device that confirms too early is awaited, because its "off" would otherwise undo the "on". */
static void off_watch(struct drill_fence *fence, u8 device, struct pulse *pulse)
{
	json_auto_t *reply = drill_device_ask(fence, fence->node, device, "off", 0);
	json_auto_t *why = utf8_string(*fence->drill->error ? fence->drill->error :
				       "it says that the machine was off already");
	const struct cmd_wait wait = cmd_wait_begin(timeout_ns(fence) + STILL_NS);
	const char *name = fence->node->name, *lost;
	struct drill *drill = fence->drill;

	pulse->confirmed_ns = wait.began_ns;
	while (!is_still(pulse) && cmd_wait_more(&wait, "waiting until %s stands still", name))
		continue;
	lost = bystander_lost(fence);
	if (lost) {
		drill_fail(drill, "wrong_machine", name, "%s was lost when %s was to switch %s off",
			   lost, drill_device_name(fence, fence->node, device), name);
		drill_fence_remedy(fence, "Check the power cables, and the FENCE_PARAM lines of "
				   "%s. If %s does not join again, run tocsin start %s.", name,
				   lost, lost);
	} else if (!base_json_find(json_object_get(reply, "devices"), "state", "off")) {
		drill_fail(drill, "device", name, "%s does not switch %s off: %s",
			   drill_device_name(fence, fence->node, device), name,
			   json_string_value(why));
		drill_fence_remedy(fence, "Run the agent by hand; see tocsin help "
				   "fence_device_down.");
	} else if (!is_still(pulse)) {
		drill_fail(drill, "wrong_machine", name, "%s has confirmed off, but %s runs on",
			   drill_device_name(fence, fence->node, device), name);
		drill_fence_remedy(fence, "Correct its FENCE_PARAM lines. A machine with two power "
				   "supplies needs a line plug= for each outlet; see tocsin help "
				   "FENCE_PARAM.");
	}
}

static void measurement_save(struct drill_fence *fence, u8 device, const struct pulse *pulse)
{
	u64 stop_ms = (pulse->alive_ns - pulse->asked_ns) / BASE_NS_PER_MS + ECHO_MS;
	u64 confirmed_ms = (pulse->confirmed_ns - pulse->asked_ns) / BASE_NS_PER_MS;
	json_auto_t *reply = drill_device_ask(fence, fence->node, device, "measured", stop_ms);
	struct drill *drill = fence->drill;

	json_object_update_new(drill->step, utf8_pack(
		"{s:I,s:I}", "stop_us", (json_int_t)stop_ms * 1000,
		"confirmed_us", (json_int_t)confirmed_ms * 1000));
	drill_set(drill->step, "note", "stopped after %.2f s, confirmed after %.2f s",
		  (double)stop_ms / 1000, (double)confirmed_ms / 1000);
	if (reply) {
		drill_device_verdict(fence, fence->node, device, stop_ms);
		return;
	}
	drill_fail(drill, "disturbed", cluster_self(), "%s", drill->error);
	drill_fence_remedy(fence, "Check the disk of %s, and repeat the drill.", cluster_self());
}

/* The machine is up again. @boot: the one that the device was to end */
static void stop_judge(struct drill_fence *fence, u8 device, const struct pulse *pulse,
		       const json_t *boot)
{
	const char *name = fence->node->name;
	const char *agent = drill_device_name(fence, fence->node, device);
	int orderly = drill_machine_shell(fence, WITNESS_ASK);
	json_auto_t *now = drill_machine_boot(fence);
	struct drill *drill = fence->drill;

	if (json_object_get(drill->step, "result"))
		return;
	if (orderly < 0 || !now) {
		disturbed(fence, "does not answer after its boot");
	} else if (orderly) {
		drill_fail(drill, "orderly", name, "%s has shut down cleanly, so %s only presses "
			   "its power button. A machine that hangs would stay on", name, agent);
		drill_fence_remedy(fence, "Set the device to cut the power at once, or let the "
				   "node ignore the button: HandlePowerKey=ignore in logind.conf.");
	} else if (json_equal(boot, now)) {
		drill_fail(drill, "wrong_machine", name, "%s has not booted again, so %s has only "
			   "cut it off or paused it", name, agent);
		drill_fence_remedy(fence, "Use a device that cuts the power.");
	} else if (pulse->alive_ns > pulse->confirmed_ns) {
		drill_fail(drill, "early", name, "%s still answered %.2f s after %s had confirmed "
			   "off", name, (double)(pulse->alive_ns - pulse->confirmed_ns) / 1e9,
			   agent);
		drill_fence_remedy(fence, "Let the agent wait longer before it confirms, with "
				   "FENCE_PARAM power_wait=SECONDS.");
	} else {
		measurement_save(fence, device, pulse);
	}
}

void drill_power_cut(struct drill_fence *fence, u8 device)
{
	struct pulse pulse = { .address = fence->address };
	json_auto_t *boot = drill_machine_boot(fence);
	const json_t *step = fence->drill->step;
	pthread_t thread;

	if (!boot || drill_machine_shell(fence, WITNESS_BEGIN) || !path_echoes(fence->address)) {
		disturbed(fence, "does not answer, or cannot start a unit");
		return;
	}
	pulse.alive_ns = pulse.asked_ns = base_clock_ns();
	if (pthread_create(&thread, NULL, pulse_feel, &pulse)) {
		disturbed(fence, "cannot be watched, because no thread can be started");
		return;
	}
	cmd_progress("switching %s off", fence->node->name);
	off_watch(fence, device, &pulse);
	pulse.over = true;
	pthread_join(thread, NULL);
	if (drill_machine_wake(fence, fence->node, device))
		stop_judge(fence, device, &pulse, boot);
	/* The other faults say nothing about what "off" does, so an earlier proof remains. */
	if (view_is(step, "fault", "wrong_machine") || view_is(step, "fault", "early") ||
	    view_is(step, "fault", "orderly"))
		drill_device_verdict(fence, fence->node, device, 0);
}
