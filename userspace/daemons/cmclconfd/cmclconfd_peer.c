// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_peer.h"

#include <pthread.h>
#include <stdlib.h>
#include <conf/conf_address.h>

/* Connect and handshake with one address; then it is the next one's turn. */
/* The other end may have to be started first, on a machine that has more to do. */
#define OPEN_TIMEOUT_NS (10 * BASE_NS_PER_S)
#define CALL_TIMEOUT_NS (30 * BASE_NS_PER_S)
/* TCP repeats a lost SYN after a second. */
#define POLL_CONNECT_NS (1200 * BASE_NS_PER_MS)
#define POLL_TIMEOUT_NS (4 * BASE_NS_PER_S)

void clconfd_call_init(struct clconfd_call *call, const struct conf *conf,
		       const struct conf_node *node)
{
	memset(call, 0, sizeof(*call));
	base_str_copy(call->node, sizeof(call->node), node->name);
	for (u8 i = 0; i < node->interface_count; i++) {
		const struct conf_interface *interface = &node->interface[i];

		for (u8 j = 0; j < interface->address_count; j++) {
			if (call->address_count == CLCONFD_ADDRESSES_MAX)
				return;
			conf_address_print(&interface->address[j].address,
					   call->address[call->address_count++]);
		}
	}
}

int clconfd_call_read(struct clconfd_call *call, const json_t *node)
{
	const char *name = json_string_value(json_object_get(node, "name"));
	const json_t *address;
	size_t i;

	memset(call, 0, sizeof(*call));
	if (!name || base_str_copy(call->node, sizeof(call->node), name))
		return -EINVAL;
	json_array_foreach(json_object_get(node, "addresses"), i, address) {
		const char *text = json_string_value(address);

		if (!text || call->address_count == CLCONFD_ADDRESSES_MAX)
			break;
		base_str_copy(call->address[call->address_count++], NET_ADDRESS_TEXT_MAX, text);
	}
	return 0;
}

json_t *clconfd_call_node(const struct clconfd_call *call)
{
	json_t *addresses = json_array();

	for (unsigned int i = 0; i < call->address_count; i++)
		json_array_append_new(addresses, json_string(call->address[i]));
	return json_pack("{s:s,s:o}", "name", call->node, "addresses", addresses);
}

void clconfd_call_clear(struct clconfd_call *call)
{
	json_decref(call->args);
	json_decref(call->result);
	call->args = NULL;
	call->result = NULL;
	call->error = 0;
	call->text[0] = '\0';
}

/* Takes the outcome of a call; @reply is an error's text or the result. */
static void settle(struct clconfd_call *call, int err, json_t *reply)
{
	call->error = err;
	if (!err) {
		call->result = reply;
		return;
	}
	if (json_is_string(reply))
		base_str_print(call->text, sizeof(call->text), "%s", json_string_value(reply));
	else if (err == -ETIMEDOUT)
		base_str_print(call->text, sizeof(call->text), "no answer to \"%s\" in time",
			       call->op);
	else
		base_str_print(call->text, sizeof(call->text), "\"%s\": %s", call->op,
			       strerror(-err));
	json_decref(reply);
}

static struct ipc_call request_of(const struct clconfd_call *call)
{
	return (struct ipc_call){
		.op = call->op,
		.args = call->args,
		.timeout_ns = call->timeout_ns ? call->timeout_ns : CALL_TIMEOUT_NS,
		.progress = call->progress,
		.arg = call->progress_arg,
	};
}

static void run_here(const struct clconfd *daemon, struct clconfd_call *call)
{
	struct ipc_call request = request_of(call);
	json_t *reply = NULL;
	int err = ipc_call_path(clconfd_run(daemon, "cmclconfd.sock"), &request, &reply);

	settle(call, err, reply);
}

/* The key that shows the other nodes who asks. Its faults are this node's, not theirs. */
static int own_key(const struct clconfd *daemon, u8 out[2][BASE_KEY_SIZE], char *text, size_t size)
{
	char error[CLCONFD_TEXT_MAX];
	struct base_key key[2];
	int err = base_key_read_pair(clconfd_etc(daemon, "key"), &key[0], &key[1], error,
				     sizeof(error));

	if (err) {
		base_str_print(text, size, "node %s cannot ask other nodes: %.400s",
			       daemon->options.node, error);
		return err;
	}
	for (int i = 0; i < 2; i++)
		base_key_derive(&key[i], BASE_KEY_CONFIGURATION, out[i]);
	base_key_wipe(key, sizeof(key));
	return 0;
}

bool clconfd_call_possible(struct ipc_job *job, const struct clconfd_call *calls,
			   unsigned int count)
{
	const struct clconfd *daemon = clconfd_of(job);
	char text[CLCONFD_TEXT_MAX];
	u8 key[2][BASE_KEY_SIZE];
	int err = 0;

	for (unsigned int i = 0; i < count; i++) {
		if (!strcmp(calls[i].node, daemon->options.node))
			continue;
		err = own_key(daemon, key, text, sizeof(text));
		base_key_wipe(key, sizeof(key));
		break;
	}
	if (err)
		ipc_job_fail(job, err, "%s", text);
	return !err;
}

static int open_any(const struct clconfd *daemon, struct clconfd_call *call,
		    struct net_call **connection)
{
	struct net_call_config config = { .timeout_ns = OPEN_TIMEOUT_NS };
	char error[NET_CALL_TEXT_MAX];
	u8 key[2][BASE_KEY_SIZE];
	int err = own_key(daemon, key, call->text, sizeof(call->text));

	if (err)
		return err;
	if (call->open_timeout_ns)
		config.timeout_ns = call->open_timeout_ns;
	config.connect_ns = call->connect_ns;
	base_str_copy(config.identity.node, sizeof(config.identity.node), daemon->options.node);
	err = -EHOSTUNREACH;
	base_str_print(call->text, sizeof(call->text), "no address of it is known");
	for (unsigned int i = 0; i < call->address_count; i++) {
		if (net_address_parse(call->address[i], daemon->options.port, &config.to))
			continue;
		memcpy(config.key, key[0], BASE_KEY_SIZE);
		err = net_call_open(&config, connection, error);
		/* During a change of the key that node may be a step ahead or behind. */
		if (err == -EACCES && memcmp(key[0], key[1], BASE_KEY_SIZE)) {
			memcpy(config.key, key[1], BASE_KEY_SIZE);
			err = net_call_open(&config, connection, error);
		}
		call->reached = err ? NULL : call->address[i];
		if (!err)
			break;
		base_str_print(call->text, sizeof(call->text), "%s", error);
		if (err == -EACCES)
			break;
	}
	base_key_wipe(key, sizeof(key));
	base_key_wipe(config.key, sizeof(config.key));
	return err;
}

void clconfd_call_run(const struct clconfd *daemon, struct clconfd_call *call)
{
	struct ipc_call request = request_of(call);
	struct net_call *connection = NULL;
	json_t *reply = NULL;
	int err;

	if (!strcmp(call->node, daemon->options.node)) {
		run_here(daemon, call);
		return;
	}
	call->error = open_any(daemon, call, &connection);
	if (call->error)
		return;
	err = net_call(connection, &request, &reply);
	settle(call, err, reply);
	net_call_close(connection);
}

struct runner {
	const struct clconfd *daemon;
	struct clconfd_call *call;
	pthread_t id;
	bool started;
};

static void *runner_main(void *arg)
{
	struct runner *runner = arg;

	clconfd_call_run(runner->daemon, runner->call);
	return NULL;
}

void clconfd_call_run_all(const struct clconfd *daemon, struct clconfd_call *calls,
			  unsigned int count)
{
	struct runner runner[CONF_NODES_MAX];

	core_assert(count <= CONF_NODES_MAX);
	for (unsigned int i = 0; i < count; i++) {
		runner[i] = (struct runner){ .daemon = daemon, .call = &calls[i] };
		runner[i].started = !pthread_create(&runner[i].id, NULL, runner_main, &runner[i]);
		if (!runner[i].started)
			clconfd_call_run(daemon, &calls[i]);
	}
	for (unsigned int i = 0; i < count; i++)
		if (runner[i].started)
			pthread_join(runner[i].id, NULL);
}

/* Runs a batch of calls to single addresses, and gives the outcomes to the calls they are of. */
static void poll_batch(const struct clconfd *daemon, struct clconfd_call *batch,
		       struct clconfd_call **of, unsigned int count)
{
	clconfd_call_run_all(daemon, batch, count);
	for (unsigned int i = 0; i < count; i++) {
		struct clconfd_call *call = of[i];

		if (!call->result) {
			call->error = batch[i].error;
			call->result = json_incref(batch[i].result);
			memcpy(call->text, batch[i].text, sizeof(call->text));
			if (call->result)
				memcpy(call->address[0], batch[i].address[0], NET_ADDRESS_TEXT_MAX);
		}
		clconfd_call_clear(&batch[i]);
	}
}

void clconfd_call_poll(const struct clconfd *daemon, struct clconfd_call **calls,
		       unsigned int count)
{
	struct clconfd_call *batch = calloc(CONF_NODES_MAX, sizeof(*batch)), *of[CONF_NODES_MAX];
	unsigned int used = 0;

	for (unsigned int i = 0; i < count; i++) {
		struct clconfd_call *call = calls[i];
		bool here = !strcmp(call->node, daemon->options.node);

		call->error = batch ? -EHOSTUNREACH : -ENOMEM;
		for (unsigned int at = 0; batch && at < (here ? 1 : call->address_count); at++) {
			batch[used] = (struct clconfd_call){
				.address_count = 1, .op = call->op, .args = json_object(),
				.connect_ns = POLL_CONNECT_NS, .open_timeout_ns = POLL_TIMEOUT_NS,
				.timeout_ns = POLL_TIMEOUT_NS,
			};
			memcpy(batch[used].node, call->node, sizeof(call->node));
			memcpy(batch[used].address[0], call->address[at], NET_ADDRESS_TEXT_MAX);
			of[used++] = call;
			if (used < CONF_NODES_MAX)
				continue;
			poll_batch(daemon, batch, of, used);
			used = 0;
		}
	}
	poll_batch(daemon, batch, of, used);
	free(batch);
}
