// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_tokens.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_store.h"
#include "cmclconfd_watch.h"

#include <stdlib.h>
#include <base/base_json.h>
#include <ipc/ipc_bytes.h>
#include <ipc/token.h>
#include <unistd.h>

#define LOOK_S		5
#define PUSH_NS		(10 * BASE_NS_PER_S)

/* The other nodes of the configuration. */
struct peers {
	unsigned int count;
	struct clconfd_call call[CONF_NODES_MAX];
};

/* ---- this node's files ---- */

static int take(const struct clconfd *daemon, const json_t *message, char error[TOKEN_ERROR_MAX])
{
	char *theirs = ipc_bytes_read(json_object_get(message, "shared"), NULL);
	char *own = token_shared(clconfd_etc(daemon, TOKEN_FILE), error);
	int err = own && theirs ? 0 : -EINVAL;

	if (!theirs)
		base_str_copy(error, TOKEN_ERROR_MAX, "a message about tokens is malformed");
	if (!err && strcmp(own, theirs))
		err = token_merge(clconfd_etc(daemon, TOKEN_FILE), "another node's " TOKEN_FILE
				  TOKEN_SHARED, theirs, error);
	free(own);
	free(theirs);
	return err;
}

static void run_take(struct ipc_job *job)
{
	char error[TOKEN_ERROR_MAX];

	if (take(clconfd_of(job), job->args, error))
		ipc_job_fail(job, EINVAL, "%.700s", error);
	else
		job->result = json_object();
}

static void tell(const struct clconfd *daemon, struct ipc_request *request)
{
	const char *path = clconfd_etc(daemon, TOKEN_FILE);
	struct token_entry *entries;
	char error[TOKEN_ERROR_MAX];
	int count = token_read(path, &entries, error);
	char *shared = count < 0 ? NULL : token_shared(path, error);
	json_auto_t *users = json_array();

	for (int i = 0; i < count; i++)
		json_array_append_new(users, ipc_bytes_of_text(entries[i].user));
	if (shared)
		ipc_reply_result(request, utf8_pack("{s:o,s:O}", "shared",
						    ipc_bytes_of_text(shared), "users", users));
	else
		ipc_reply_error(request, EINVAL, "%.700s", error);
	free(shared);
	free(entries);
}

void clconfd_tokens(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_take };

	if (json_object_get(args, "shared"))
		clconfd_job_start(&job);
	else
		tell(arg, request);
}

/* ---- the exchange ---- */

static void peers_load(const struct clconfd *daemon, struct peers *peers)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(daemon);

	peers->count = 0;
	for (u16 i = 0; conf && i < conf->cluster.node_count; i++)
		if (strcmp(conf->cluster.node[i].name, daemon->options.node))
			clconfd_call_init(&peers->call[peers->count++], conf,
					  &conf->cluster.node[i]);
}

/* @call keeps the result of the question, and gets the error. */
static void push(const struct clconfd *daemon, struct clconfd_call *call, json_t *shared)
{
	struct clconfd_call put = *call;

	put.args = utf8_pack("{s:O}", "shared", shared);
	put.result = NULL;
	put.address_count = 1;
	put.timeout_ns = PUSH_NS;
	clconfd_call_run(daemon, &put);
	call->error = put.error;
	memcpy(call->text, put.text, sizeof(call->text));
	clconfd_call_clear(&put);
}

/**
 * exchange - afterwards each node whose call has no error knows what this one does
 * @asked: cleared calls
 * Return: 0, or -errno with @error if this node could not take in what another knows.
 */
static int exchange(const struct clconfd *daemon, struct clconfd_call **asked, unsigned int count,
		    char error[TOKEN_ERROR_MAX])
{
	json_auto_t *shared = NULL;
	char *own, later[TOKEN_ERROR_MAX] = "";
	int err = 0;

	for (unsigned int i = 0; i < count; i++)
		asked[i]->op = "tokens";
	clconfd_call_poll(daemon, asked, count);
	for (unsigned int i = 0; i < count; i++) {
		int failed = asked[i]->error ? 0 :
			     take(daemon, asked[i]->result, err ? later : error);

		err = err ?: failed;
	}
	own = token_shared(clconfd_etc(daemon, TOKEN_FILE), err ? later : error);
	shared = own ? ipc_bytes_of_text(own) : NULL;
	free(own);
	if (!shared)
		return err ?: -EINVAL;
	for (unsigned int i = 0; i < count; i++)
		if (!asked[i]->error &&
		    !json_equal(shared, json_object_get(asked[i]->result, "shared")))
			push(daemon, asked[i], shared);
	return err;
}

static void run_share(struct ipc_job *job)
{
	struct peers *peers = calloc(1, sizeof(*peers));
	struct clconfd_call *asked[CONF_NODES_MAX];
	json_auto_t *nodes = json_array();
	char error[TOKEN_ERROR_MAX];

	if (!peers) {
		ipc_job_fail(job, ENOMEM, "out of memory");
		return;
	}
	peers_load(clconfd_of(job), peers);
	for (unsigned int i = 0; i < peers->count; i++)
		asked[i] = &peers->call[i];
	if (exchange(clconfd_of(job), asked, peers->count, error))
		ipc_job_fail(job, EINVAL, "%.700s", error);
	else
		job->result = utf8_pack("{s:O}", "nodes", nodes);
	for (struct clconfd_call *call = peers->call; call < peers->call + peers->count; call++) {
		json_array_append_new(nodes, utf8_pack(
			"{s:s,s:O*,s:o*}", "name", call->node,
			"users", json_object_get(call->result, "users"),
			"error", call->error ? utf8_string(call->text) : NULL));
		clconfd_call_clear(call);
	}
	free(peers);
}

void clconfd_tokens_share(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){ .arg = arg, .request = request, .run = run_share });
}

/* ---- nodes that were away ---- */

/**
 * struct sharer - the thread's own
 * @done: the nodes that have had their exchange since the files had @stamp
 * @said: the last error in the log
 */
struct sharer {
	const struct clconfd *daemon;
	u64 stamp, conf_stamp;
	json_t *done;
	char said[TOKEN_ERROR_MAX];
	struct peers peers;
};

/* A node that is removed and added again has missed what happened meanwhile. */
static void conf_follow(struct sharer *sharer)
{
	u64 stamp = clconfd_watch_stamp(clconfd_etc(sharer->daemon, "cmclconfig"));
	json_t *done;

	if (stamp == sharer->conf_stamp)
		return;
	sharer->conf_stamp = stamp;
	peers_load(sharer->daemon, &sharer->peers);
	done = json_object();
	for (unsigned int i = 0; i < sharer->peers.count; i++)
		if (json_object_get(sharer->done, sharer->peers.call[i].node))
			utf8_object_set_new(done, sharer->peers.call[i].node, json_true());
	json_decref(sharer->done);
	sharer->done = done;
}

static void turn(struct sharer *sharer)
{
	const struct clconfd *daemon = sharer->daemon;
	u64 stamp = clconfd_watch_stamp(clconfd_etc(daemon, TOKEN_FILE TOKEN_SHARED)) * 31 +
		    clconfd_watch_stamp(clconfd_etc(daemon, "cmomd.crt"));
	struct clconfd_call *calls, *asked[CONF_NODES_MAX];
	char error[TOKEN_ERROR_MAX];
	unsigned int count = 0;
	int err;

	/* Without them it has nothing to tell, and nobody can show it a token. */
	if (!stamp)
		return;
	if (stamp != sharer->stamp)
		json_object_clear(sharer->done);
	sharer->stamp = stamp;
	conf_follow(sharer);
	/* Copies, since a poll forgets addresses. */
	calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	for (unsigned int i = 0; calls && i < sharer->peers.count; i++) {
		if (json_object_get(sharer->done, sharer->peers.call[i].node))
			continue;
		calls[count] = sharer->peers.call[i];
		asked[count] = &calls[count];
		count++;
	}
	err = count ? exchange(daemon, asked, count, error) : 0;
	if (err && strcmp(error, sharer->said))
		base_log(BASE_LOG_WARNING, "Tokens are not in step with other nodes: %s", error);
	base_str_copy(sharer->said, sizeof(sharer->said), err ? error : "");
	for (unsigned int i = 0; i < count; i++) {
		if (!err && !calls[i].error)
			utf8_object_set_new(sharer->done, calls[i].node, json_true());
		clconfd_call_clear(&calls[i]);
	}
	free(calls);
}

static void *run(void *arg)
{
	static struct sharer sharer;

	sharer.daemon = arg;
	for (;;) {
		turn(&sharer);
		sleep(LOOK_S);
	}
	return NULL;
}

int clconfd_tokens_start(struct clconfd *daemon)
{
	return clconfd_watch_thread(run, daemon);
}
