// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_thread.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/epoll.h>

#include "cmcld_address.h"
#include "cmcld_admin.h"
#include "cmcld_amend.h"
#include "cmcld_attend.h"
#include "cmcld_attr.h"
#include "cmcld_catchup.h"
#include "cmcld_clients.h"
#include "cmcld_detach.h"
#include "cmcld_duplicate.h"
#include "cmcld_health.h"
#include "cmcld_hold.h"
#include "cmcld_inherit.h"
#include "cmcld_isolation.h"
#include "cmcld_join.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_mode.h"
#include "cmcld_nodes.h"
#include "cmcld_outage.h"
#include "cmcld_output.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "cmcld_power.h"
#include "cmcld_publish.h"
#include "cmcld_purge.h"
#include "cmcld_ready.h"
#include "cmcld_realtime.h"
#include "cmcld_report.h"
#include "cmcld_resource.h"
#include "cmcld_resource_cmd.h"
#include "cmcld_roll.h"
#include "cmcld_runs.h"
#include "cmcld_storage.h"
#include "cmcld_subnet.h"
#include "cmcld_tie.h"
#include "cmcld_wait.h"
#include "cmcld_watchdog.h"

struct cmcld_thread {
	struct cmcld cmcld;
	struct cmcld_thread_places places;
	pthread_t thread;
	int again;		/* timer: to ask the kernel that did not answer */
};

/* ---- kernel ---- */

static void on_kernel_event(void *arg, const struct core_event *event)
{
	if (event->type == CORE_EVENT_ISOLATION) {
		cmcld_isolation_wake(arg);
		return;
	}
	cmcld_nodes_kernel_event(arg, event);
	cmcld_power_kernel_event(arg, event);
	/* A session that never stood was never reported lost. */
	if (event->type == CORE_EVENT_PEER_HEARD)
		cmcld_member_session(arg, event->peer, cmcld_nodes_has_session(arg, event->peer));
	cmcld_member_kernel_event(arg, event);
	if (event->type == CORE_EVENT_PEER_HEARD || event->type == CORE_EVENT_PEER_SILENT)
		cmcld_pkg_event(arg, &(struct pkg_event){
			.type = PKG_SILENCE,
			.silence = { event->peer, event->type == CORE_EVENT_PEER_SILENT } });
}

static void on_kernel_overrun(void *arg)
{
	cmcld_log(LOG_WARNING, "Heartbeat events came faster than they could be read; the current "
		  "states were read instead");
}

static void on_gasp(void *arg, const struct core_event *event, const struct core_gasp *words)
{
	cmcld_member_gasp(arg, event, words);
}

static const struct cmcld_kernel_ops kernel_ops = {
	.event = on_kernel_event,
	.gasp = on_gasp,
	.overrun = on_kernel_overrun,
};

static void on_kernel(void *arg, u32 events)
{
	struct cmcld_thread *thread = arg;
	struct cmcld *cmcld = &thread->cmcld;

	cmcld_kernel_collect(cmcld->kernel, &kernel_ops, cmcld);
	if (cmcld_kernel_behind(cmcld->kernel))
		cmcld_loop_timer_set(cmcld->loop, thread->again,
				     base_clock_ns() + cmcld->conf->cluster.interval_ns);
}

static void on_kernel_again(void *arg, u64 now_ns)
{
	on_kernel(arg, 0);
}

/* ---- sessions ---- */

static void on_member(void *arg, u16 peer, const struct member_message *message)
{
	/* The session says who speaks; a message that says otherwise is void. */
	if (message->from == peer)
		cmcld_member_message(arg, message);
}

static void on_admin(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	cmcld_tell(cmcld, CMCLD_TELL_PEER, peer, data, size);
}

static void (*const receivers[])(struct cmcld *cmcld, u16 peer, const void *data, size_t size) = {
	[NET_SESSION_ADDRESS]	= cmcld_address_message,
	[NET_SESSION_ADMIN]	= on_admin,
	[NET_SESSION_ATTRIBUTE]	= cmcld_attr_message,
	[NET_SESSION_CLIENTS]	= cmcld_clients_message,
	[NET_SESSION_DETACHED]	= cmcld_detach_message,
	[NET_SESSION_DUPLICATE]	= cmcld_duplicate_message,
	[NET_SESSION_HOLD]	= cmcld_hold_message,
	[NET_SESSION_KEPT]	= cmcld_kept_message,
	[NET_SESSION_LAN]	= cmcld_subnet_message,
	[NET_SESSION_OUTPUT]	= cmcld_output_message,
	[NET_SESSION_PACKAGE]	= cmcld_pkg_message,
	[NET_SESSION_RESOURCE]	= cmcld_resource_message,
	[NET_SESSION_ROLL]	= cmcld_roll_message,
	[NET_SESSION_RUN]	= cmcld_runs_message,
	[NET_SESSION_STORAGE]	= cmcld_storage_message,
};

static void on_message(void *arg, u16 peer, u32 type, const void *data, size_t size)
{
	if (type < sizeof(receivers) / sizeof(receivers[0]) && receivers[type])
		receivers[type](arg, peer, data, size);
}

static void on_peer_reset(void *arg, u16 peer, const struct net_session_stats *hello)
{
	struct cmcld *cmcld = arg;

	cmcld_log(LOG_INFO, "New session with node %s, incarnation %016" PRIx64,
		  cmcld_node_name(cmcld, peer), hello->incarnation);
	cmcld_tell(cmcld, CMCLD_TELL_PEER_LOST, peer, "", 0);
	cmcld_nodes_features(cmcld, peer, hello->features, hello->version);
	cmcld_address_greet(cmcld, peer);
	cmcld_runs_greet(cmcld);
	cmcld_storage_greet(cmcld, peer);
	cmcld_subnet_greet(cmcld, peer);
	cmcld_clients_greet(cmcld);
}

static void on_peer_state(void *arg, u16 peer, bool connected)
{
	struct cmcld *cmcld = arg;

	cmcld_nodes_connected(cmcld, peer, connected);
	cmcld_member_session(cmcld, peer, connected);
	if (!connected)
		cmcld_tell(cmcld, CMCLD_TELL_PEER_LOST, peer, "", 0);
}

static void on_peer_refused(void *arg, u16 peer, const char *version)
{
	cmcld_nodes_refuse(arg, peer, version);
}

static void on_qs_message(void *arg, const struct member_message *message)
{
	if (message->from == 0)
		cmcld_member_message(arg, message);
}

static void on_qs_status(void *arg, const struct net_qs_status *status)
{
	cmcld_tie_status(arg, status);
}

static const struct cmcld_session_ops session_ops = {
	.member = on_member,
	.message = on_message,
	.peer_reset = on_peer_reset,
	.peer_state = on_peer_state,
	.peer_refused = on_peer_refused,
	.qs_message = on_qs_message,
	.qs_status = on_qs_status,
};

static void on_session(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;

	cmcld_session_collect(cmcld->session, &session_ops, cmcld);
}

/* ---- disk, cmsrvassistd ---- */

static void on_disk_done(void *arg, u64 token, int err)
{
	cmcld_member_disk_done(arg, token, err);
}

static void on_disk(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;

	cmcld_disk_collect(cmcld->disk, on_disk_done, cmcld);
}

static void on_assist(void *arg, const struct pkg_event *event)
{
	cmcld_report_outcome(arg, event);
	cmcld_mode_assist(arg, event);
	cmcld_amend_assist(arg, event);
	if (event->type == PKG_ASSIST_READY)
		cmcld_address_forget(arg);
	cmcld_publish_mark(arg);
	cmcld_pkg_event(arg, event);
}

static void on_assist_step(void *arg, u16 package, const char *text)
{
	cmcld_admin_step(arg, package, text);
	cmcld_amend_step(arg, package, text);
}

static void on_assist_address(void *arg, u16 package, const struct assist_message *news)
{
	cmcld_address_news(arg, package, news);
}

/* ---- main thread ---- */

static void on_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	if (cmcld_isolation_request(cmcld, request) || cmcld_amend_request(cmcld, request))
		return;
	if (request->op == CMCLD_OP_INTERFACE)
		cmcld_subnet_request(cmcld, request);
	else if (request->op == CMCLD_OP_ATTRIBUTE)
		cmcld_attr_request(cmcld, request);
	else if (request->op == CMCLD_OP_SET_READY || request->op == CMCLD_OP_SET_AGREED)
		cmcld_ready_request(cmcld, request);
	else if (request->op == CMCLD_OP_ATTEND)
		cmcld_attend_request(cmcld, request);
	else if (request->op == CMCLD_OP_POWERED_OFF)
		cmcld_power_request(cmcld, request);
	else
		cmcld_admin_request(cmcld, request);
}

static void on_cancel(struct cmcld *cmcld, u64 id)
{
	cmcld_attr_cancel(cmcld, id);
	cmcld_admin_cancel(cmcld, id);
}

static void on_asks(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	struct cmcld_block *block;

	cmcld_queue_clear(cmcld->wires.asks);
	while ((block = cmcld_queue_receive(cmcld->wires.asks))) {
		if (block->type == CMCLD_ASK_REQUEST)
			on_request(cmcld, (const struct cmcld_request *)block->data);
		else if (block->type == CMCLD_ASK_CANCEL)
			on_cancel(cmcld, block->tag);
		else if (block->type == CMCLD_ASK_PEER)
			cmcld_session_send(cmcld->session, (u16)block->tag,
					   NET_SESSION_ADMIN, block->data, block->size);
		else if (block->type == CMCLD_ASK_SHUTDOWN)
			cmcld_pkg_shutdown(cmcld);
		else if (block->type == CMCLD_ASK_STOP)
			cmcld_loop_stop(cmcld->loop);
		cmcld_queue_return(cmcld->wires.asks, block);
	}
}

/* ---- the thread ---- */

static void *run(void *arg)
{
	struct cmcld_thread *thread = arg;
	struct cmcld *cmcld = &thread->cmcld;
	int err;

	cmcld_snapshot_thread_begin();
	cmcld_pet_start(cmcld);
	cmcld_power_configure(cmcld);
	cmcld_join_start(cmcld);
	cmcld_publish_now(cmcld);
	cmcld_tell(cmcld, CMCLD_TELL_READY, 0, "", 0);
	err = cmcld_loop_run(cmcld->loop);
	if (err)
		cmcld_tell(cmcld, CMCLD_TELL_FAILED, 0, strerror(-err),
			   strlen(strerror(-err)) + 1);
	cmcld_snapshot_thread_end();
	return NULL;
}

static int watch_all(struct cmcld_thread *thread)
{
	struct cmcld *cmcld = &thread->cmcld;
	struct cmcld_loop *loop = cmcld->loop;
	int err;

	err = cmcld_loop_watch(loop, cmcld_kernel_fd(cmcld->kernel), EPOLLIN, on_kernel, thread);
	if (!err)
		err = cmcld_loop_watch(loop, cmcld_session_fd(cmcld->session), EPOLLIN,
				       on_session, cmcld);
	if (!err)
		err = cmcld_loop_watch(loop, cmcld_disk_fd(cmcld->disk), EPOLLIN, on_disk,
				       cmcld);
	if (!err)
		err = cmcld_loop_watch(loop, cmcld_queue_fd(cmcld->wires.asks), EPOLLIN,
				       on_asks, cmcld);
	return err;
}

static int assist_create(struct cmcld *cmcld, const char *path)
{
	const struct cmcld_assist_config config = {
		.loop = cmcld->loop,
		.path = path,
		.conf = cmcld->conf,
		.self = cmcld->config->self,
		.incarnation = cmcld->incarnation,
		.event = on_assist,
		.step = on_assist_step,
		.address = on_assist_address,
		.storage = cmcld_storage_news,
		.output = cmcld_output_news,
		.amended = cmcld_amend_news,
		.monitor = cmcld_resource_cmd_news,
		.arg = cmcld,
	};

	cmcld->assist = cmcld_assist_create(&config);
	return cmcld->assist ? 0 : -ENOMEM;
}

static int session_start(struct cmcld *cmcld)
{
	struct cmcld_session_config config = {
		.conf = cmcld->conf,
		.self = cmcld->config->self,
		.key = &cmcld->config->key,
		.incarnation = cmcld->incarnation,
		.priority = cmcld->priority - CMCLD_BELOW_SESSION,
		.other_key = cmcld->config->other_key.id ? &cmcld->config->other_key : NULL,
	};

	return cmcld_session_start(&config, &cmcld->session);
}

/* What the acceptor remembers; a damaged file counts as an empty disk. */
static int disk_read(const struct cmcld *cmcld, const char *path, struct member_disk *disk)
{
	char *bytes;
	ssize_t size = cmcld_disk_read(path, &bytes);
	int err;

	if (size == -ENOENT)
		return -ENOENT;
	if (size < 0) {
		cmcld_log(LOG_ERR, "Cannot read %s: %s", path, strerror((int)-size));
		return (int)size;
	}
	err = member_disk_decode(disk, (const u8 *)bytes, (size_t)size,
				 cmcld->conf->cluster.id, cmcld->self);
	free(bytes);
	if (err)
		cmcld_log(LOG_WARNING, "%s is unusable (%s); this node counts as having no "
			  "recorded membership", path, strerror(-err));
	return err;
}

static int member_create(struct cmcld *cmcld, const char *path)
{
	struct member_disk *disk = calloc(1, sizeof(*disk));
	int err;

	if (!disk)
		return -ENOMEM;
	err = disk_read(cmcld, path, disk);
	err = cmcld_member_create(cmcld, err ? NULL : disk);
	free(disk);
	return err;
}

/* The pet's timer comes first: it runs before all others. */
static int rooms_create(struct cmcld_thread *thread)
{
	struct cmcld *cmcld = &thread->cmcld;
	int err = cmcld_pet_create(cmcld);

	if (!err)
		err = cmcld_catchup_create(cmcld, thread->places.confd);
	if (!err)
		err = member_create(cmcld, thread->places.disk);
	if (!err)
		err = cmcld_join_create(cmcld);
	if (!err)
		err = cmcld_wait_create(cmcld);
	if (!err)
		err = cmcld_nodes_create(cmcld) ?:
		      cmcld_power_create(cmcld, thread->places.fence, thread->places.proofs);
	if (!err)
		err = cmcld_outage_create(cmcld) ?: cmcld_health_create(cmcld);
	if (!err)
		err = cmcld_pkg_create(cmcld) ?: cmcld_roll_create(cmcld);
	if (!err)
		err = cmcld_runs_create(cmcld, thread->places.runs) ?: cmcld_amend_create(cmcld);
	if (!err)
		err = cmcld_kept_create(cmcld, &thread->places.kept) ?: cmcld_detach_create(cmcld);
	if (!err)
		err = cmcld_resource_create(cmcld) ?:
		      cmcld_attr_create(cmcld, thread->places.attributes);
	if (!err)
		err = cmcld_hold_create(cmcld) ?: cmcld_inherit_create(cmcld, thread->places.holds);
	if (!err)
		err = cmcld_admin_create(cmcld);
	if (!err)
		err = cmcld_address_create(cmcld) ?: cmcld_storage_create(cmcld);
	if (!err)
		err = cmcld_publish_create(cmcld);
	if (!err)
		err = cmcld_mode_create(cmcld) ?: cmcld_purge_create(cmcld) ?:
		      cmcld_isolation_create(cmcld);
	if (!err && thread->places.lan)
		err = cmcld_subnet_create(cmcld) ?: cmcld_clients_create(cmcld);
	if (!err)
		err = assist_create(cmcld, thread->places.assist);
	if (err)
		return err;
	thread->again = cmcld_loop_timer_add(cmcld->loop, on_kernel_again, thread);
	return thread->again < 0 ? thread->again : 0;
}

static void thread_free(struct cmcld_thread *thread)
{
	struct cmcld *cmcld = &thread->cmcld;

	/* The heartbeats end first, because the rest may wait for a disk that hangs. */
	cmcld_pet_destroy(cmcld);
	cmcld_watchdog_destroy(cmcld->watchdog);
	if (cmcld->kernel)
		cmcld_kernel_detach(cmcld->kernel);
	if (cmcld->session)
		cmcld_session_stop(cmcld->session);
	if (cmcld->disk)
		cmcld_disk_stop(cmcld->disk);
	cmcld_assist_destroy(cmcld->assist);
	cmcld_clients_destroy(cmcld);
	cmcld_subnet_destroy(cmcld);
	cmcld_duplicate_destroy(cmcld);
	cmcld_isolation_destroy(cmcld);
	cmcld_mode_destroy(cmcld);
	cmcld_publish_destroy(cmcld);
	cmcld_storage_destroy(cmcld);
	cmcld_address_destroy(cmcld);
	cmcld_admin_destroy(cmcld);
	cmcld_inherit_destroy(cmcld);
	cmcld_hold_destroy(cmcld);
	cmcld_attr_destroy(cmcld);
	cmcld_resource_destroy(cmcld);
	cmcld_detach_destroy(cmcld);
	cmcld_kept_destroy(cmcld);
	cmcld_amend_destroy(cmcld);
	cmcld_runs_destroy(cmcld);
	cmcld_roll_destroy(cmcld);
	cmcld_pkg_destroy(cmcld);
	cmcld_health_destroy(cmcld);
	cmcld_outage_destroy(cmcld);
	cmcld_power_destroy(cmcld);
	cmcld_nodes_destroy(cmcld);
	cmcld_wait_destroy(cmcld);
	cmcld_join_destroy(cmcld);
	cmcld_purge_destroy(cmcld);
	cmcld_member_destroy(cmcld);
	cmcld_catchup_destroy(cmcld);
	cmcld_loop_destroy(cmcld->loop);
	free(thread);
}

static int watchdog_create(struct cmcld *cmcld, char error[CMCLD_CONFIG_TEXT_MAX])
{
	const struct cmcld_options *options = &cmcld->config->options;
	int err = cmcld_watchdog_create(options->watchdog, options->watchdog_timeout_s,
					&cmcld->watchdog, error);

	if (err)
		return err;
	if (cmcld_watchdog_has_reset(cmcld->watchdog)) {
		cmcld_log(LOG_WARNING, "Before this boot the hardware watchdog reset this node: "
			  "no CPU took interrupts any more, or the crash kernel hung");
		cmcld_event("watchdog-has-reset", "device=%s", options->watchdog);
	}
	return 0;
}

static int make_all(struct cmcld_thread *thread, char error[CMCLD_CONFIG_TEXT_MAX])
{
	struct cmcld *cmcld = &thread->cmcld;
	int err;

	err = cmcld_kernel_attach(cmcld->config, &cmcld->kernel, &cmcld->incarnation, error);
	if (!err)
		err = watchdog_create(cmcld, error);
	if (err)
		return err;
	base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "out of memory or descriptors, or as logged");
	cmcld->loop = cmcld_loop_create();
	err = cmcld->loop ? 0 : -ENOMEM;
	if (!err && thread->places.lan)
		err = cmcld_duplicate_create(cmcld, error);
	if (!err)
		err = rooms_create(thread);
	if (err)
		return err;
	base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
		       "the thread for %s cannot be started", thread->places.disk);
	err = cmcld_disk_start(thread->places.disk, cmcld->priority - CMCLD_BELOW_DISK,
			       &cmcld->disk);
	if (err)
		return err;
	base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
		       "sessions to other nodes cannot be opened; is TCP port %d in use?",
		       NET_PORT_SESSION);
	err = session_start(cmcld);
	if (!err)
		err = watch_all(thread);
	if (!err)
		cmcld_join_remember(cmcld, thread->places.resets);
	return err;
}

int cmcld_thread_start(const struct cmcld_config *config,
		       const struct cmcld_thread_places *places,
		       const struct cmcld_wires *wires, struct cmcld_publisher *publisher,
		       struct cmcld_thread **out, char error[CMCLD_CONFIG_TEXT_MAX])
{
	struct cmcld_thread *thread = calloc(1, sizeof(*thread));
	int err;

	if (!thread)
		return -ENOMEM;
	thread->places = *places;
	thread->cmcld.config = config;
	thread->cmcld.conf = config->conf;
	thread->cmcld.self = config->self->id;
	thread->cmcld.wires = *wires;
	thread->cmcld.publisher = publisher;
	thread->cmcld.priority = cmcld_realtime_priority(config->options.priority_below_max);
	err = make_all(thread, error);
	if (err)
		goto err_free;
	base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
		       "the real-time thread cannot be started with priority %d; "
		       "LimitRTPRIO of the unit must allow it", thread->cmcld.priority);
	err = cmcld_realtime_thread(&thread->thread, thread->cmcld.priority, "cmcld-rt",
				    run, thread);
	if (err)
		goto err_free;
	*out = thread;
	return 0;

err_free:
	thread_free(thread);
	return err;
}

void cmcld_thread_stop(struct cmcld_thread *thread)
{
	struct cmcld_block *block = cmcld_queue_take_for(thread->cmcld.wires.asks, 0);

	core_assert(block);
	block->type = CMCLD_ASK_STOP;
	cmcld_queue_send(thread->cmcld.wires.asks, block);
	pthread_join(thread->thread, NULL);
	thread_free(thread);
}
