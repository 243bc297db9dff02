// SPDX-License-Identifier: GPL-2.0-or-later
/* What every node does for the commands and for the coordinator of a change. */
#include "cmclconfd_account.h"
#include "cmclconfd_alert.h"
#include "cmclconfd_catchup.h"
#include "cmclconfd_clock.h"
#include "cmclconfd_crash.h"
#include "cmclconfd_detached.h"
#include "cmclconfd_drill.h"
#include "cmclconfd_events.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_fence.h"
#include "cmclconfd_guest.h"
#include "cmclconfd_history.h"
#include "cmclconfd_host.h"
#include "cmclconfd_inuse.h"
#include "cmclconfd_kept.h"
#include "cmclconfd_guest_job.h"
#include "cmclconfd_key.h"
#include "cmclconfd_level.h"
#include "cmclconfd_life.h"
#include "cmclconfd_lun.h"
#include "cmclconfd_output.h"
#include "cmclconfd_override.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_record.h"
#include "cmclconfd_remote.h"
#include "cmclconfd_replaced.h"
#include "cmclconfd_resolve.h"
#include "cmclconfd_probe.h"
#include "cmclconfd_production.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_tokens.h"
#include "cmclconfd_unit.h"
#include "cmclconfd_upload.h"
#include "cmclconfd_verify.h"
#include "cmclconfd_vote.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist_service.h>
#include <base/base_json.h>
#include <base/version.h>
#include <installed/installed_kmod.h>

/* {version_only?, upload?} -> clconfd_state() and {detached, module_error?, upload?, checksum?} */
static void op_ping(struct ipc_request *request, json_t *args, void *arg)
{
	const struct clconfd *daemon = arg;
	char why[INSTALLED_KMOD_ERROR_MAX];
	json_t *state;

	if (base_json_flag(args, "version_only"))
		return ipc_reply_result(request, utf8_pack("{s:s}", "version", TOCSIN_VERSION));
	state = clconfd_state(arg);
	if (installed_kmod_error(daemon->options.run, why))
		json_object_set_new(state, "module_error", utf8_string(why));
	json_object_set_new(state, "detached", clconfd_detached_here(arg) ?: json_null());
	json_object_set_new(state, "installed", utf8_string(clconfd_installed_version()));
	if (json_object_get(args, "upload"))
		clconfd_upload_tell(arg, base_json_text(args, "upload"), state);
	ipc_reply_result(request, state);
}

/* {facts?: [kind]} -> clconfd_state(), each kind of clconfd_providers, and {late, failed} */
static void op_gather(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_gather(arg, request, args, clconfd_state(arg));
}

/* Fail the job if the node that leads the change is too old. One before 0.7 must be asked. */
static bool leader_refuse(struct ipc_job *job, const struct conf *conf)
{
	const struct conf_node *leader = conf_node_by_name(conf, base_json_text(job->args, "from"));
	struct net_call *connection = NULL;
	struct clconfd_call call;

	if (!leader || base_version_is_supported(base_json_text(job->args, "version")))
		return false;
	clconfd_call_init(&call, conf, leader);
	if (clconfd_call_open(clconfd_of(job), &call, &connection) == -EPROTONOSUPPORT)
		ipc_job_fail(job, EPROTONOSUPPORT, "%s", call.text);
	net_call_close(connection);
	return job->error;
}

static void run_verify(struct ipc_job *job)
{
	const char *reason;
	clconfd_conf_auto_t *conf = clconfd_conf_decode(job->data, job->size, &reason);
	const json_t *named = json_object_get(job->args, "changed_and");
	const struct clconfd_scope *scope;
	struct clconfd_scope room;
	json_t *faults, *accounts;

	if (!conf) {
		ipc_job_fail(job, EINVAL, "the configuration that arrived on %s: %s",
			     clconfd_of(job)->options.node, reason);
		return;
	}
	if (leader_refuse(job, conf))
		return;
	scope = named ? clconfd_scope_find(&room, clconfd_of(job), conf, named) : NULL;
	faults = clconfd_verify(clconfd_of(job), conf, scope, CLCONFD_ALL);
	/* The list of problems must agree with a check of installed packages. */
	for (size_t i = 0; scope && scope->installed && i < json_array_size(named); i++)
		clconfd_standby_renew(json_string_value(json_array_get(named, i)));
	clconfd_lun_verify(clconfd_of(job), conf, faults);
	clconfd_twins(clconfd_of(job), conf, scope,
		      json_is_true(json_object_get(job->args, "returning")), faults);
	clconfd_shared_units(conf, scope, faults);
	clconfd_inuse(clconfd_of(job), conf, scope, base_json_flag(job->args, "applying"), faults);
	clconfd_key_warn(clconfd_of(job), faults);
	clconfd_alert_warn(conf, faults);
	clconfd_fence_verify(clconfd_of(job), conf, faults);
	accounts = clconfd_accounts_used(&(struct clconfd_check){
		.daemon = clconfd_of(job), .conf = conf, .scope = scope, .faults = faults }, true);
	job->result = utf8_pack("{s:o, s:o, s:o*}", "faults", clconfd_verify_told(faults),
				"accounts", accounts, "local_accounts",
				json_object_size(accounts) ? clconfd_accounts_local() : NULL);
}

/* {id, changed_and?, applying?, returning?, version?} -> {faults, accounts, local_accounts} */
static void op_verify(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_verify };
	const struct net_identity *caller = net_request_identity(request);
	const char *id;

	if (caller)
		json_object_set_new(args, "from", utf8_string(caller->node));
	if (clconfd_args(request, args, "{s:s}", "id", &id) && clconfd_upload_take_copy(&job, id))
		clconfd_job_start(&job);
}

/* ---- prepare, commit, abort ---- */

static bool may_follow(struct clconfd *daemon, struct ipc_request *request,
		       const struct conf *conf)
{
	struct conf_binary_head head;
	const char *reason;
	ssize_t size = clconfd_store_current(daemon, NULL, &head, &reason);

	if (size < 0)
		return true;
	if (head.cluster_id != conf->cluster.id) {
		clconfd_conf_auto_t *own = clconfd_conf_installed(daemon);

		ipc_reply_error(request, EEXIST, "it belongs to another cluster, %s; to take it "
				"from there, halt that cluster and remove %s on it",
				own ? own->cluster.name : "?", clconfd_etc(daemon, "cmclconfig"));
		return false;
	}
	if (head.generation < conf->cluster.generation &&
	    conf->cluster.generation <= clconfd_vote_era(daemon, conf)) {
		ipc_reply_error(request, ESTALE, "it has gone on by cmruncl --powered-off, which "
				"this node has missed; run the command on %s",
				daemon->options.node);
		return false;
	}
	if (head.generation >= conf->cluster.generation) {
		ipc_reply_error(request, ESTALE, "it has generation %llu already: someone else "
				"changed the configuration; run the command again",
				(unsigned long long)head.generation);
		return false;
	}
	return true;
}

static bool is_free(struct clconfd *daemon, struct ipc_request *request)
{
	struct clconfd_staged staged;

	if (clconfd_store_staged(daemon, &staged, NULL, NULL) == -ENOENT)
		return true;
	clconfd_resolve_now(daemon);
	ipc_reply_error(request, EBUSY, "another change, by node %s, is not finished; try again "
			"in some seconds, and if that node is lost see tocsin help "
			"node_failed", *staged.coordinator ? staged.coordinator : "?");
	return false;
}

/* No fault that would keep what changes from working on this node. */
static bool fits_here(struct clconfd *daemon, struct ipc_request *request,
		      const struct conf *conf)
{
	struct clconfd_scope room;
	json_t *faults = clconfd_verify(daemon, conf, clconfd_scope_find(&room, daemon, conf, NULL),
					CLCONFD_PROGRAMS);
	json_t *fault;
	size_t i;

	json_array_foreach(faults, i, fault) {
		const char *severity = json_string_value(json_object_get(fault, "severity"));

		if (strcmp(severity, "error"))
			continue;
		ipc_reply_error(request, EINVAL, "%s",
				json_string_value(json_object_get(fault, "text")));
		json_decref(faults);
		return false;
	}
	json_decref(faults);
	return true;
}

/* {id, coordinator, powered_off?, optional?: a bit for each node that is no member} -> {sha256} */
static void op_prepare(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct clconfd_staged staged = { 0 };
	struct clconfd_upload *upload;
	const char *id, *coordinator, *reason;
	clconfd_conf_auto_t *conf = NULL;
	int err;

	if (!clconfd_args(request, args, "{s:s,s:s}", "id", &id, "coordinator", &coordinator))
		return;
	upload = clconfd_upload_find(daemon, request, id);
	if (!upload)
		return;
	conf = clconfd_conf_decode(upload->data, upload->size, &reason);
	if (!conf) {
		ipc_reply_error(request, EINVAL, "the configuration that arrived on %s: %s",
				daemon->options.node, reason);
		return;
	}
	if (!conf_node_by_name(conf, coordinator) ||
	    base_str_copy(staged.coordinator, sizeof(staged.coordinator), coordinator)) {
		ipc_reply_error(request, EINVAL, "prepare: %s is not a node", coordinator);
		return;
	}
	if (!is_free(daemon, request) || !may_follow(daemon, request, conf) ||
	    !clconfd_detached_allow(daemon, request, conf, json_object_get(args, "powered_off")) ||
	    !fits_here(daemon, request, conf))
		return;
	base_str_copy(staged.id, sizeof(staged.id), id);
	staged.generation = conf->cluster.generation;
	staged.optional = (u64)json_integer_value(json_object_get(args, "optional"));
	clconfd_sha256(upload->data, upload->size, staged.sha256);
	err = clconfd_store_prepare(daemon, &staged, upload->data, upload->size);
	if (err)
		ipc_reply_error(request, -err, "cannot write to %s: %s", daemon->options.etc,
				strerror(-err));
	else
		ipc_reply_result(request, utf8_pack("{s:s}", "sha256", staged.sha256));
	clconfd_upload_drop(upload);
}

/* {id, origin}: install what "prepare" has written. "abort" {id} discards it. */
static void op_commit(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct clconfd_staged staged;
	const char *id;
	int err;

	if (!clconfd_args(request, args, "{s:s}", "id", &id))
		return;
	err = clconfd_store_staged(daemon, &staged, NULL, NULL);
	if (!err && strcmp(staged.id, id))
		err = -ENOENT;
	if (!err)
		err = clconfd_store_commit(daemon, json_object_get(args, "origin"));
	if (err)
		ipc_reply_error(request, -err, "commit: %s", err == -ENOENT ?
				"this change is not prepared here" : strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

static void op_abort(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct clconfd_staged staged;
	const char *id;

	if (!clconfd_args(request, args, "{s:s}", "id", &id))
		return;
	if (!clconfd_store_staged(daemon, &staged, NULL, NULL) && !strcmp(staged.id, id)) {
		if (staged.deputies) {
			ipc_reply_error(request, EBUSY, "abort: a deputy may have committed");
			return;
		}
		clconfd_store_abort(daemon);
	}
	ipc_reply_result(request, json_object());
}

/* {cluster_id}: move the installed configuration aside. */
static void op_retire(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct conf_binary_head head;
	const char *cluster_id, *reason;
	char own[17];
	int err;

	if (!clconfd_args(request, args, "{s:s}", "cluster_id", &cluster_id))
		return;
	clconfd_store_current(daemon, NULL, &head, &reason);
	base_str_print(own, sizeof(own), "%016llx", (unsigned long long)head.cluster_id);
	if (strcmp(own, cluster_id)) {
		ipc_reply_error(request, EINVAL, "it is in another cluster");
		return;
	}
	if (clconfd_cmcld_runs(daemon)) {
		ipc_reply_error(request, EBUSY, "cmcld runs on it");
		return;
	}
	if (!clconfd_detached_none(daemon, request))
		return;
	err = clconfd_store_retire(daemon);
	if (err)
		ipc_reply_error(request, -err, "%s", strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

/* {offset} -> {generation, size, data in hexadecimal} of the installed configuration */
static void op_get(struct ipc_request *request, json_t *args, void *arg)
{
	struct clconfd *daemon = arg;
	struct conf_binary_head head;
	const char *reason;
	json_int_t offset;
	char *data, *hex;
	size_t bytes;
	ssize_t size;

	if (!clconfd_args(request, args, "{s:I}", "offset", &offset))
		return;
	size = clconfd_store_current(daemon, &data, &head, &reason);
	if (size < 0 || offset < 0 || offset > size) {
		if (size >= 0)
			free(data);
		ipc_reply_error(request, size < 0 ? (int)-size : EINVAL, "%s: %s",
				clconfd_etc(daemon, "cmclconfig"),
				size == -ENOENT ? "no cluster is configured" : reason);
		return;
	}
	bytes = (size_t)(size - offset) < CLCONFD_CHUNK ? (size_t)(size - offset) : CLCONFD_CHUNK;
	hex = malloc(2 * bytes + 1);
	if (hex) {
		base_hex_write(hex, data + offset, bytes);
		ipc_reply_result(request, utf8_pack("{s:I,s:I,s:s}", "generation",
						    (json_int_t)head.generation, "size",
						    (json_int_t)size, "data", hex));
	} else {
		ipc_reply_error(request, ENOMEM, "out of memory");
	}
	free(hex);
	free(data);
}

/* ---- other daemons of this node ---- */

static void forward_progress(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		ipc_job_progress(arg, "%s", json_string_value(progress));
}

/* @suffix: of the name of the daemon's socket */
static void relay(struct ipc_job *job, const char *daemon, const char *suffix, struct ipc_call call)
{
	json_t *reply = NULL;
	char name[40];
	int err;

	call.timeout_ns = 120 * BASE_NS_PER_S;
	call.progress = forward_progress;
	call.arg = job;
	base_str_print(name, sizeof(name), "%s.sock%s", daemon, suffix);
	err = ipc_call_path(clconfd_run(clconfd_of(job), name), &call, &reply);
	if (!err) {
		job->result = reply;
		return;
	}
	if (json_is_string(reply))
		ipc_job_fail(job, err, "%s", json_string_value(reply));
	else if (err == -ENOENT || err == -ECONNREFUSED)
		ipc_job_fail(job, err, "%s does not run on %s", daemon,
			     clconfd_of(job)->options.node);
	else
		ipc_job_fail(job, err, "%s on %s: %s", daemon, clconfd_of(job)->options.node,
			     strerror(-err));
	json_decref(reply);
}

static void run_relay(struct ipc_job *job, const char *daemon)
{
	relay(job, daemon, "", (struct ipc_call){
		.op = json_string_value(json_object_get(job->args, "op")),
		.args = json_object_get(job->args, "args"),
		.as = json_object_get(job->args, "as"),
	});
}

static void run_restart_service(struct ipc_job *job)
{
	relay(job, "cmsrvassistd", ASSIST_CONTROL_SUFFIX,
	      (struct ipc_call){ .op = "restart-service", .args = job->args });
}

static void run_service_state(struct ipc_job *job)
{
	relay(job, "cmsrvassistd", ASSIST_CONTROL_SUFFIX,
	      (struct ipc_call){ .op = "service-state", .args = job->args });
}

static void op_restart_service(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){
		.arg = arg, .request = request, .args = args, .run = run_restart_service });
}

static void op_service_state(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){
		.arg = arg, .request = request, .args = args, .run = run_service_state });
}

static void run_cmcld(struct ipc_job *job)
{
	run_relay(job, "cmcld");
}

static void run_cmlvmd(struct ipc_job *job)
{
	run_relay(job, "cmlvmd");
}

static void run_cmtaped(struct ipc_job *job)
{
	run_relay(job, "cmtaped");
}

/* {op, args, as?} -> cmcld's answer. Likewise "cmlvmd" (status, witness), "cmtaped" (status). */
static void op_cmcld(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = run_cmcld,
	};
	const char *op;

	if (clconfd_args(request, args, "{s:s}", "op", &op))
		clconfd_job_start(&job);
}

/* Other nodes need only their state, and cmlvmd's view of reservations. Both change nothing. */
static void status_of(struct ipc_request *request, json_t *args, void *arg,
		      void (*run)(struct ipc_job *job))
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run };
	const char *op;

	if (!clconfd_args(request, args, "{s:s}", "op", &op))
		return;
	if (strcmp(op, "status") && (run != run_cmlvmd || strcmp(op, "witness")))
		ipc_reply_error(request, EACCES, "\"%s\" may not be asked from elsewhere", op);
	else
		clconfd_job_start(&job);
}

static void op_cmlvmd(struct ipc_request *request, json_t *args, void *arg)
{
	status_of(request, args, arg, run_cmlvmd);
}

static void op_cmtaped(struct ipc_request *request, json_t *args, void *arg)
{
	status_of(request, args, arg, run_cmtaped);
}

const struct ipc_op clconfd_node_ops[] = {
	{ "ping", IPC_ROLE_MONITOR, op_ping },
	{ "gather", IPC_ROLE_MONITOR, op_gather },
	{ "host", IPC_ROLE_FULL_ADMIN, clconfd_host },
	{ "production", IPC_ROLE_FULL_ADMIN, clconfd_production },
	{ "clock", IPC_ROLE_FULL_ADMIN, clconfd_clock },
	{ "probe", IPC_ROLE_FULL_ADMIN, clconfd_probe },
	{ "events", IPC_ROLE_MONITOR, clconfd_events },
	{ "output", IPC_ROLE_FULL_ADMIN, clconfd_output },
	{ "facts", IPC_ROLE_FULL_ADMIN, clconfd_incidents_facts },
	{ "drill", IPC_ROLE_FULL_ADMIN, clconfd_drill },
	{ "log-level", IPC_ROLE_FULL_ADMIN, clconfd_level },
	{ "crash", IPC_ROLE_FULL_ADMIN, clconfd_crash },
	{ "alert-state", IPC_ROLE_FULL_ADMIN, clconfd_alert_state },
	{ "alert-get", IPC_ROLE_FULL_ADMIN, clconfd_alert_get },
	{ "alert-put", IPC_ROLE_FULL_ADMIN, clconfd_alert_put },
	{ "alert-deliver", IPC_ROLE_FULL_ADMIN, clconfd_alert_deliver },
	{ "alert-relay", IPC_ROLE_FULL_ADMIN, clconfd_alert_relay },
	{ "standby", IPC_ROLE_FULL_ADMIN, clconfd_standby },
	{ "stage", IPC_ROLE_FULL_ADMIN, clconfd_upload_take },
	{ "verify", IPC_ROLE_FULL_ADMIN, op_verify },
	{ "verify-package", IPC_ROLE_FULL_ADMIN, clconfd_target },
	{ "guest-job", IPC_ROLE_FULL_ADMIN, clconfd_guest_job },
	{ "lock-lun", IPC_ROLE_FULL_ADMIN, clconfd_lun },
	{ "prepare", IPC_ROLE_FULL_ADMIN, op_prepare },
	{ "commit", IPC_ROLE_FULL_ADMIN, op_commit },
	{ "abort", IPC_ROLE_FULL_ADMIN, op_abort },
	{ "retire", IPC_ROLE_FULL_ADMIN, op_retire },
	{ "key", IPC_ROLE_FULL_ADMIN, clconfd_key },
	{ "outcome", IPC_ROLE_FULL_ADMIN, clconfd_resolve_outcome },
	{ "deputy", IPC_ROLE_FULL_ADMIN, clconfd_resolve_deputy },
	{ "get", IPC_ROLE_FULL_ADMIN, op_get },
	{ "history-list", IPC_ROLE_FULL_ADMIN, clconfd_history_list },
	{ "history-get", IPC_ROLE_FULL_ADMIN, clconfd_history_get },
	{ "catch-up", IPC_ROLE_FULL_ADMIN, clconfd_catchup },
	{ "member-get", IPC_ROLE_FULL_ADMIN, clconfd_vote_get },
	{ "member-put", IPC_ROLE_FULL_ADMIN, clconfd_vote_put },
	{ "era", IPC_ROLE_FULL_ADMIN, clconfd_vote_era_get },
	{ "alive", IPC_ROLE_FULL_ADMIN, clconfd_life },
	{ "fence", IPC_ROLE_FULL_ADMIN, clconfd_fence },
	{ "drop-staged", IPC_ROLE_FULL_ADMIN, clconfd_override_drop },
	{ "kept-get", IPC_ROLE_FULL_ADMIN, clconfd_kept_get },
	{ "kept-put", IPC_ROLE_FULL_ADMIN, clconfd_kept_put },
	{ "tokens", IPC_ROLE_FULL_ADMIN, clconfd_tokens },
	{ "start-cmcld", IPC_ROLE_FULL_ADMIN, clconfd_unit_start },
	{ "stop-cmcld", IPC_ROLE_FULL_ADMIN, clconfd_unit_stop },
	{ "cmcld", IPC_ROLE_FULL_ADMIN, op_cmcld },
	{ "cmexecd", IPC_ROLE_FULL_ADMIN, clconfd_remote_take },
	{ "guest-ask", IPC_ROLE_FULL_ADMIN, clconfd_guest_ask },
	{ "guest-get", IPC_ROLE_FULL_ADMIN, clconfd_guest_get },
	{ "restart-service", IPC_ROLE_FULL_ADMIN, op_restart_service },
	{ "service-state", IPC_ROLE_FULL_ADMIN, op_service_state },
	{ "cmlvmd", IPC_ROLE_FULL_ADMIN, op_cmlvmd },
	{ "cmtaped", IPC_ROLE_FULL_ADMIN, op_cmtaped },
	{ NULL, IPC_ROLE_NONE, NULL },
};
