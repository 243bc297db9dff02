// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_running.h"

#include <unistd.h>

#include <conf/conf_address.h>

#define PATIENCE_NS	(15 * BASE_NS_PER_S)
#define PAUSE_US	300000

int clconfd_running_ask(struct ipc_job *job, struct clconfd_call *call, const char *op,
			json_t *args)
{
	u64 until_ns = base_clock_ns() + PATIENCE_NS;

	for (;;) {
		clconfd_call_clear(call);
		call->op = "cmcld";
		call->args = utf8_pack("{s:s,s:O}", "op", op, "args", args);
		clconfd_call_run(clconfd_of(job), call);
		if (call->error != -EAGAIN || base_clock_ns() > until_ns)
			break;
		ipc_job_progress(job, "waiting for node %s: %s", call->node, call->text);
		usleep(PAUSE_US);
	}
	json_decref(args);
	return call->error;
}

bool clconfd_running_member(struct ipc_job *job, struct clconfd_call *call)
{
	clconfd_running_ask(job, call, "status", utf8_pack("{s:[]}", "packages"));
	return json_integer_value(json_object_get(json_object_get(call->result, "cluster"),
						  "epoch"));
}

static int check(struct ipc_job *job, struct clconfd_call *call, json_t *only)
{
	return clconfd_running_ask(job, call, "reload", utf8_pack(
		"{s:b,s:b,s:O*}", "check", 1, "staged", 1, "only", only));
}

int clconfd_running_check(struct ipc_job *job, struct clconfd_call *call, json_t *only)
{
	/* The leader of the change before may have died before it told this cmcld. */
	if (check(job, call, only) == -ESTALE &&
	    !clconfd_running_ask(job, call, "reload", json_object()))
		check(job, call, only);
	return call->error;
}

static int qs_try(struct net_call_config *config, const struct conf_address *address, u16 port)
{
	char text[CONF_ADDRESS_TEXT_MAX], error[NET_CALL_TEXT_MAX];
	struct net_call *connection;
	int err;

	conf_address_print(address, text);
	err = net_address_parse(text, port, &config->to);
	if (!err)
		err = net_call_open(config, &connection, error);
	if (!err)
		net_call_close(connection);
	return err;
}

int clconfd_running_qs(const struct clconfd *daemon, const struct conf *conf,
		       char why[CLCONFD_TEXT_MAX])
{
	const struct conf_qs *qs = &conf->cluster.qs;
	struct net_call_config config = { .identity.cluster_id = conf->cluster.id };
	struct base_key key;
	int err;

	if (!qs->host)
		return 0;
	err = base_key_read(clconfd_etc(daemon, "key"), &key, why, CLCONFD_TEXT_MAX);
	if (err)
		return err;
	base_key_derive(&key, BASE_KEY_QUORUM_SERVER, config.key);
	base_key_wipe(&key, sizeof(key));
	base_str_print(config.identity.node, NET_NAME_MAX, "%s", daemon->options.node);
	base_str_print(config.identity.cluster, NET_NAME_MAX, "%s", conf->cluster.name);
	err = qs_try(&config, &qs->host_address, qs->port);
	if (err && err != -EACCES && qs->addr)
		err = qs_try(&config, &qs->addr_address, qs->port);
	base_key_wipe(config.key, sizeof(config.key));
	if (err == -EACCES)
		base_str_print(why, CLCONFD_TEXT_MAX, "quorum server %s does not accept the key; "
			       "put the output of qs -key into the line of cluster %s in its "
			       "qs_authfile, and run systemctl reload tocsin-qs there",
			       conf_text(conf, qs->host), conf->cluster.name);
	else if (err)
		base_str_print(why, CLCONFD_TEXT_MAX, "quorum server %s does not answer on port "
			       "%u: %s", conf_text(conf, qs->host), qs->port, strerror(-err));
	return err;
}
