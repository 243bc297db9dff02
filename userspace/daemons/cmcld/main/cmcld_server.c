// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_server.h"

#include <stdlib.h>
#include <sys/epoll.h>

#include <systemd/sd-event.h>

#include <bytes/previous_release.h>
#include <base/base_notify.h>
#include <base/base_space.h>
#include <ipc/ipc.h>
#include <log/event.h>
#include <status/redact.h>

#include "cmcld_frozen.h"
#include "cmcld_gate.h"
#include "cmcld_job.h"
#include "cmcld_json.h"
#include "cmcld_keepalive.h"
#include "cmcld_log.h"
#include "cmcld_mtu.h"
#include "cmcld_ops.h"
#include "cmcld_paths.h"
#include "cmcld_readers.h"
#include "cmcld_realtime.h"
#include "cmcld_reload.h"
#include "cmcld_space.h"
#include "cmcld_stop.h"
#include "cmcld_watch.h"

#define CLIENTS_MAX	256
#define OPS_MAX		48
/* What may come is longest with all nodes named; each byte kept is locked memory. */
#define REQUEST_MAX	(64 * 1024)
#define IDLE_NS		(60 * BASE_NS_PER_S)
/* A request waits so long for its user's name. */
#define NAME_NS		(5 * BASE_NS_PER_S)
/* How often those who wait are told what for. */
#define TICK_NS		BASE_NS_PER_S
/* Farewells to other nodes get this long to leave; answers to clients up to so many times. */
#define FAREWELL_NS	(300 * BASE_NS_PER_MS)
#define FAREWELLS	10
/* A main thread that has not gone round for so long during a stop hangs. */
#define SILENCE_NS	(600 * BASE_NS_PER_S)

struct cmcld_server {
	struct cmcld_server_config config;
	sd_event *event;
	struct ipc_server *ipc;
	struct ipc_op ops[OPS_MAX + 1];		/* ended by one without a name */
	struct cmcld_gate *gate;
	struct cmcld_jobs *jobs;
	struct cmcld_paths_reader *paths;
	struct cmcld_space *space;
	struct cmcld_mtu *mtu;
	struct cmcld_frozen *frozen;
	struct cmcld_watches *watches;
	struct cmcld_readers readers;
	struct cmcld_keepalive *keepalive;
	sd_event_source *tick;		/* on while there are jobs */
	u64 opened_ns;
	struct cmcld_stop stop;
	unsigned int farewells;
	int exit_code;
};

/* ---- what requests wait for ---- */

static void tick_again(struct cmcld_server *server)
{
	if (cmcld_jobs_idle(server->jobs) && !server->config.config->expecting)
		return;
	sd_event_source_set_time_relative(server->tick, TICK_NS / BASE_NS_PER_US);
	sd_event_source_set_enabled(server->tick, SD_EVENT_ONESHOT);
}

static int on_tick(sd_event_source *source, uint64_t usec, void *arg)
{
	struct cmcld_server *server = arg;

	cmcld_jobs_tick(server->jobs, base_clock_ns());
	cmcld_reload_tick(server->jobs, server->config.config);
	tick_again(server);
	return 0;
}

/* After whatever may have begun a job. */
static void tick_soon(struct cmcld_server *server)
{
	int on = SD_EVENT_OFF;

	sd_event_source_get_enabled(server->tick, &on);
	if (on == SD_EVENT_OFF)
		tick_again(server);
}

static int tick_add(struct cmcld_server *server)
{
	int err = sd_event_add_time_relative(server->event, &server->tick, CLOCK_MONOTONIC, 0, 0,
					     on_tick, server);

	return err < 0 ? err : sd_event_source_set_enabled(server->tick, SD_EVENT_OFF);
}

/* ---- local clients ---- */

/* For each node: is it a member that this node hears, or about to become one? */
static json_t *present_json(const struct cmcld_snapshot *snapshot)
{
	json_t *nodes = json_object();

	for (u16 i = 0; snapshot && i < snapshot->conf->cluster.node_count; i++) {
		enum cmcld_node_state state = snapshot->node[i].state;
		bool present = state == CMCLD_NODE_RUNNING || state == CMCLD_NODE_JOINING;

		utf8_object_set_new(nodes, snapshot->conf->cluster.node[i].name,
				    json_boolean(present));
	}
	return nodes;
}

static json_t *view_json(const struct core_view *view)
{
	json_t *ids = json_array();

	for (u16 i = 0; i < view->count; i++)
		json_array_append_new(ids, json_integer(view->member[i].id));
	return utf8_pack("{s:I,s:o}", "epoch", (json_int_t)view->epoch, "members", ids);
}

static void handle_ping(struct cmcld_server *server, struct ipc_request *request,
			json_t *args, const struct redact_reader *who)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(server->config.publisher);
	json_t *result = utf8_pack("{s:s,s:o,s:o}", "message", "cmcld is alive",
				   "present", present_json(snapshot),
				   "view", snapshot ? view_json(&snapshot->view) : json_null());

	cmcld_snapshot_put(server->config.publisher);
	ipc_reply_result(request, result);
}

/*
 * {packages?, failover?, places?}. With @packages only those and what is tied to them is listed,
 * and the fields that need a plan only with @failover. @places: name, state and node suffice.
 */
static void handle_status(struct cmcld_server *server, struct ipc_request *request,
			  json_t *args, const struct redact_reader *who)
{
	const struct cmcld_paths *paths = cmcld_paths_read(server->paths);
	const struct cmcld_snapshot *snapshot;
	json_t *status = NULL;

	snapshot = cmcld_snapshot_get(server->config.publisher);
	if (snapshot)
		status = cmcld_json_status(snapshot, paths, args);
	cmcld_snapshot_put(server->config.publisher);
	if (status) {
		cmcld_space_report(server->space, status);
		cmcld_mtu_report(server->mtu, status);
		cmcld_frozen_report(server->frozen, status);
		redact_replace(who, &status);
		ipc_reply_result(request, status);
	} else {
		ipc_reply_error(request, EAGAIN, "cmcld is starting; try again");
	}
}

static json_t *members_json(const struct cmcld_snapshot *snapshot)
{
	json_t *names = json_array();

	for (u16 i = 0; i < snapshot->conf->cluster.node_count; i++)
		if (snapshot->node[i].state == CMCLD_NODE_RUNNING ||
		    snapshot->node[i].state == CMCLD_NODE_REFORMING)
			json_array_append_new(names,
					      utf8_string(snapshot->conf->cluster.node[i].name));
	return names;
}

static void handle_holds(struct cmcld_server *server, struct ipc_request *request,
			 json_t *args, const struct redact_reader *who)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(server->config.publisher);
	json_t *holds = snapshot ? utf8_pack("{s:o,s:o,s:o}", "holds", cmcld_json_holds(snapshot),
					     PREVIOUS_HOLDS_BEHIND, json_null(),
					     "members", members_json(snapshot)) : NULL;

	cmcld_snapshot_put(server->config.publisher);
	if (holds)
		ipc_reply_result(request, holds);
	else
		ipc_reply_error(request, EAGAIN, "cmcld is starting; try again");
}

static void handle_watch(struct cmcld_server *server, struct ipc_request *request,
			 json_t *args, const struct redact_reader *who)
{
	cmcld_watches_add(server->watches, request, who->user.root,
			  cmcld_snapshot_get(server->config.publisher));
	cmcld_snapshot_put(server->config.publisher);
}

/*
 * {scope?, seen?} -> {open, awaited, self, digest, attributes, instances, primary?,
 * primary_addresses?}. With @seen, an earlier digest, it waits for a change.
 */
static void handle_attributes(struct cmcld_server *server, struct ipc_request *request,
			      json_t *args, const struct redact_reader *who)
{
	const struct cmcld_reader reader = {
		request, args, cmcld_snapshot_due(server->config.publisher),
	};

	cmcld_readers_ask(&server->readers, &reader, cmcld_snapshot_get(server->config.publisher));
	cmcld_snapshot_put(server->config.publisher);
}

/* What snapshots answer; all else is a job (cmcld_ops.c). */
static const struct view {
	const char *name;
	void (*handler)(struct cmcld_server *server, struct ipc_request *request, json_t *args,
			const struct redact_reader *who);
} views[] = {
	{ "ping", handle_ping },
	{ "status", handle_status },
	{ "holds", handle_holds },
	{ "watch", handle_watch },
	{ "attributes", handle_attributes },
	{ },
};

static void serve_view(struct cmcld_server *server, const struct view *view,
		       struct ipc_request *request, json_t *args, const struct cmcld_who *who)
{
	const struct redact_reader reader = { server->config.config->conf, cmcld_who_user(who) };
	char why[ROLE_WHY_MAX];

	if (role_allows(reader.conf, &reader.user, view->name, NULL, why))
		view->handler(server, request, args, &reader);
	else
		ipc_reply_error(request, EACCES, "%s", why);
}

static void serve(void *arg, struct ipc_request *request, json_t *args,
		  const struct cmcld_who *who)
{
	const char *op = ipc_request_op(request);
	struct cmcld_server *server = arg;
	const struct view *view = views;

	while (view->name && strcmp(view->name, op))
		view++;
	if (view->name) {
		serve_view(server, view, request, args, who);
		return;
	}
	cmcld_jobs_ask(server->jobs, who, op, args, request);
	tick_soon(server);
}

static void handle_any(struct ipc_request *request, json_t *args, void *arg)
{
	cmcld_gate_ask(((struct cmcld_server *)arg)->gate, request, args);
}

/* Everybody may ask; what he gets is decided when it is known who he is. */
static void ops_fill(struct cmcld_server *server)
{
	const struct cmcld_job_op *job;
	const struct view *view;
	size_t count = 0;

	for (view = views; view->name; view++)
		server->ops[count++] = (struct ipc_op){ view->name, IPC_ROLE_MONITOR, handle_any };
	server->ops[count++] = (struct ipc_op){ "preview", IPC_ROLE_MONITOR, handle_any };
	for (job = cmcld_ops; job->name; job++) {
		core_assert(count < OPS_MAX);
		if (!job->peers_only)
			server->ops[count++] = (struct ipc_op){ job->name, IPC_ROLE_MONITOR,
								handle_any };
	}
}

/* ---- news from the real-time thread ---- */

/* Does a client wait for an answer that is about to come, or is on its way? */
static bool is_awaited(const struct cmcld_server *server)
{
	return ipc_server_sends(server->ipc) ||
	       (!cmcld_jobs_idle(server->jobs) && !cmcld_jobs_own(server->jobs));
}

static int on_farewell(sd_event_source *source, uint64_t usec, void *arg)
{
	struct cmcld_server *server = arg;

	if (++server->farewells >= FAREWELLS || !is_awaited(server))
		return sd_event_exit(server->event, server->exit_code);
	sd_event_source_set_time_relative(source, FAREWELL_NS / BASE_NS_PER_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

static void end_after(struct cmcld_server *server, u64 delay_ns, int exit_code)
{
	server->exit_code = exit_code;
	sd_event_add_time_relative(server->event, NULL, CLOCK_MONOTONIC,
				   delay_ns / BASE_NS_PER_US, 0, on_farewell, server);
}

static void end_soon(struct cmcld_server *server, int exit_code)
{
	base_notify("STOPPING=1");
	end_after(server, FAREWELL_NS, exit_code);
}

static void end_to_start_again(struct cmcld_server *server)
{
	u64 lived_ns = base_clock_ns() - server->opened_ns;
	u64 delay_ns = FAREWELL_NS;

	if (lived_ns + delay_ns < CMCLD_AGAIN_NS)
		delay_ns = CMCLD_AGAIN_NS - lived_ns;
	base_notify("STATUS=Restarting, as a new incarnation");
	end_after(server, delay_ns, CMCLD_EXIT_AGAIN);
}

static void take_snapshot(struct cmcld_server *server)
{
	const struct cmcld_snapshot *snapshot = cmcld_snapshot_get(server->config.publisher);

	cmcld_readers_look(&server->readers, snapshot);
	cmcld_watches_look(server->watches, snapshot);
	cmcld_mtu_look(server->mtu, snapshot);
	cmcld_frozen_look(server->frozen);
	cmcld_snapshot_put(server->config.publisher);
}

static void take_tell(struct cmcld_server *server, const struct cmcld_block *block)
{
	switch ((enum cmcld_tell)block->type) {
	case CMCLD_TELL_REPLY:
		cmcld_jobs_reply(server->jobs, (const struct cmcld_reply *)block->data);
		break;
	case CMCLD_TELL_PEER:
		cmcld_jobs_peer(server->jobs, (u16)block->tag, block->data, block->size);
		tick_soon(server);
		break;
	case CMCLD_TELL_PEER_LOST:
		cmcld_jobs_peer_lost(server->jobs, (u16)block->tag);
		break;
	case CMCLD_TELL_STATUS:
		base_notify("STATUS=%s", (const char *)block->data);
		break;
	case CMCLD_TELL_TIE:
		event_tie_note((const char *)block->data);
		break;
	case CMCLD_TELL_PUBLISHED:
		take_snapshot(server);
		break;
	case CMCLD_TELL_READY:
		base_notify("READY=1");
		break;
	case CMCLD_TELL_LEFT:
		if (block->tag)
			end_soon(server, 0);
		else
			end_to_start_again(server);
		break;
	case CMCLD_TELL_FAILED:
		cmcld_log(LOG_CRIT, "cmcld must exit: %s", (const char *)block->data);
		end_soon(server, 1);
		break;
	}
}

/* Each in its place: an answer that came before the loss is good. */
static void take_marks(struct cmcld_server *server)
{
	int mark;

	while ((mark = cmcld_queue_marked(server->config.wires.tells)) >= 0)
		cmcld_jobs_peer_lost(server->jobs, (u16)(mark + 1));
}

static int on_tells(sd_event_source *source, int fd, uint32_t revents, void *arg)
{
	struct cmcld_server *server = arg;
	struct cmcld_queue *tells = server->config.wires.tells;
	struct cmcld_block *block;

	cmcld_queue_clear(tells);
	take_marks(server);
	while ((block = cmcld_queue_receive(tells))) {
		take_tell(server, block);
		cmcld_queue_return(tells, block);
		take_marks(server);
	}
	return 0;
}

/* ---- opening ---- */

static int sources_add(struct cmcld_server *server)
{
	int err = sd_event_new(&server->event);

	if (err >= 0)
		err = sd_event_add_io(server->event, NULL,
				      cmcld_queue_fd(server->config.wires.tells), EPOLLIN,
				      on_tells, server);
	if (err >= 0)
		err = tick_add(server);
	return err < 0 ? err : 0;
}

static int gate_open(struct cmcld_server *server)
{
	const struct cmcld_gate_config config = {
		.event = server->event,
		.config = server->config.config,
		.patience_ns = NAME_NS,
		.pass = serve,
		.arg = server,
	};

	return cmcld_gate_create(&config, &server->gate);
}

static int ipc_open(struct cmcld_server *server)
{
	const struct ipc_server_config config = {
		.event = server->event,
		.path = server->config.path,
		.mode = 0666,
		.clients_max = CLIENTS_MAX,
		.request_max = REQUEST_MAX,
		.user_request_max = IPC_USER_REQUEST_MAX,
		.idle_ns = IDLE_NS,
		.ops = server->ops,
		.arg = server,
	};

	ops_fill(server);
	return ipc_server_create(&config, &server->ipc);
}

static int keepalive_start(struct cmcld_server *server)
{
	const struct cmcld_options *options = &server->config.config->options;
	const struct cmcld_keepalive_config config = {
		.publisher = server->config.publisher,
		.priority = cmcld_realtime_priority(options->priority_below_max) -
			    CMCLD_BELOW_KEEPALIVE,
		.silence_ns = SILENCE_NS,
	};
	int err = cmcld_keepalive_start(&config, &server->keepalive);

	if (err)
		cmcld_log(LOG_ERR, "The thread that feeds systemd's watchdog cannot be started: "
			  "%s; LimitRTPRIO of the unit must allow priority %d",
			  strerror(-err), config.priority);
	return err;
}

static int server_open(struct cmcld_server *server)
{
	static const char *const places[] = {
		BASE_SPACE_STATE, BASE_SPACE_LOGS, "/etc/tocsin", "/run/tocsin", NULL,
	};
	struct cmcld_config *config = server->config.config;
	int err = sources_add(server);

	if (!err)
		err = keepalive_start(server);
	if (err)
		return err;
	server->paths = cmcld_paths_create(config->self->id);
	server->space = cmcld_space_create(places);
	server->mtu = cmcld_mtu_create();
	server->frozen = cmcld_frozen_create(ASSIST_STATE_DIR);
	server->jobs = cmcld_jobs_create(&server->config.wires, config,
					 server->config.publisher, cmcld_ops);
	server->watches = cmcld_watches_create(CLIENTS_MAX);
	if (!server->paths || !server->space || !server->mtu || !server->frozen || !server->jobs ||
	    !server->watches)
		return -ENOMEM;
	server->stop = (struct cmcld_stop){
		.event = server->event, .jobs = server->jobs, .keepalive = server->keepalive,
		.publisher = server->config.publisher,
	};
	err = cmcld_stop_watch(&server->stop) ?: gate_open(server);
	if (!err)
		err = ipc_open(server);
	if (err)
		cmcld_log(LOG_ERR, "Cannot serve %s: %s", server->config.path,
			  strerror(-err));
	return err;
}

int cmcld_server_open(const struct cmcld_server_config *config,
		      struct cmcld_server **out)
{
	struct cmcld_server *server = calloc(1, sizeof(*server));
	int err;

	if (!server)
		return -ENOMEM;
	server->config = *config;
	server->opened_ns = base_clock_ns();
	cmcld_snapshot_thread_begin();
	err = server_open(server);
	if (err) {
		cmcld_server_close(server);
		return err;
	}
	*out = server;
	return 0;
}

int cmcld_server_run(struct cmcld_server *server)
{
	int code = sd_event_loop(server->event);

	return code < 0 ? 1 : code;
}

void cmcld_server_close(struct cmcld_server *server)
{
	if (server->ipc)
		ipc_server_destroy(server->ipc);
	cmcld_gate_destroy(server->gate);
	cmcld_jobs_destroy(server->jobs);
	cmcld_paths_destroy(server->paths);
	cmcld_frozen_destroy(server->frozen);
	cmcld_mtu_destroy(server->mtu);
	cmcld_space_destroy(server->space);
	cmcld_watches_destroy(server->watches);
	cmcld_keepalive_stop(server->keepalive);
	sd_event_source_unref(server->tick);
	sd_event_unref(server->event);
	cmcld_snapshot_thread_end();
	free(server);
}
