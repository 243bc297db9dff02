// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_peer.h"
#include "cmclconfd_reach.h"

#include <pthread.h>
#include <stdlib.h>
#include <base/base_json.h>
#include <base/base_pool.h>
#include <base/version.h>
#include <conf/conf_address.h>

/* The other end may have to be started first, on a machine that has more to do. */
#define OPEN_TIMEOUT_NS (10 * BASE_NS_PER_S)
#define CALL_TIMEOUT_NS (30 * BASE_NS_PER_S)
#define POLL_TIMEOUT_NS (4 * BASE_NS_PER_S)
/* A kept connection that does not answer so soon is replaced. */
#define PROMPT_NS	(200 * BASE_NS_PER_MS)
#define KEPT_NS		(5 * BASE_NS_PER_S)

/* The connection of a change to one node, between two calls. */
struct kept {
	struct kept *next;
	struct net_call *connection;
	u64 since_ns;
	char change[CLCONFD_ID_MAX], node[CONF_NAME_MAX + 1];
	char address[CLCONFD_ADDRESSES_MAX][NET_ADDRESS_TEXT_MAX];
};

static pthread_mutex_t kept_lock = PTHREAD_MUTEX_INITIALIZER;
static struct kept *kept_list;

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
		json_array_append_new(addresses, utf8_string(call->address[i]));
	return utf8_pack("{s:s,s:o}", "name", call->node, "addresses", addresses);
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
static void settle(struct clconfd_call *call, const char *op, int err, json_t *reply)
{
	call->error = err;
	if (!err) {
		call->result = reply;
		return;
	}
	if (json_is_string(reply))
		base_str_print(call->text, sizeof(call->text), "%s", json_string_value(reply));
	else if (err == -ETIMEDOUT)
		base_str_print(call->text, sizeof(call->text), "no answer to \"%s\" in time", op);
	else
		base_str_print(call->text, sizeof(call->text), "\"%s\": %s", op, strerror(-err));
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

	settle(call, call->op, err, reply);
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

/* Ask a connection for the node's release. Return: 0; -EPROTONOSUPPORT: it is too old. */
static int release_check(struct clconfd_call *call, struct net_call *connection, u64 timeout_ns)
{
	json_auto_t *args = utf8_pack("{s:b}", "version_only", 1);
	const struct ipc_call ping = { .op = "ping", .args = args, .timeout_ns = timeout_ns };
	char who[CONF_NAME_MAX + 8];
	json_t *reply = NULL;
	int err = net_call(connection, &ping, &reply);

	if (err) {
		settle(call, "ping", err, reply);
		return err;
	}
	base_str_print(who, sizeof(who), "node %s", call->node);
	if (base_version_refusal(who, base_json_text(reply, "version"), call->text))
		err = -EPROTONOSUPPORT;
	json_decref(reply);
	return err;
}

/* @fd: from clconfd_reach(), for @address */
static int open_at(const struct clconfd *daemon, struct clconfd_call *call, const char *address,
		   int fd, u8 key[2][BASE_KEY_SIZE], struct net_call **connection)
{
	struct net_call_config config = { .timeout_ns = call->open_timeout_ns ?: OPEN_TIMEOUT_NS };
	int err;

	base_str_copy(config.identity.node, sizeof(config.identity.node), daemon->options.node);
	net_address_parse(address, daemon->options.port, &config.to);
	memcpy(config.key, key[0], BASE_KEY_SIZE);
	err = net_call_open_on(&config, fd, connection, call->text);
	/* During a change of the key that node may be a step ahead or behind. */
	if (err == -EACCES && memcmp(key[0], key[1], BASE_KEY_SIZE)) {
		memcpy(config.key, key[1], BASE_KEY_SIZE);
		err = net_call_open(&config, connection, call->text);
	}
	base_key_wipe(config.key, sizeof(config.key));
	call->reached = err ? NULL : address;
	err = err ?: release_check(call, *connection, config.timeout_ns);
	if (err) {
		net_call_close(*connection);
		*connection = NULL;
	}
	return err;
}

int clconfd_call_open(const struct clconfd *daemon, struct clconfd_call *call,
		      struct net_call **connection)
{
	u64 connect_ns = call->connect_ns ?: call->open_timeout_ns ?: OPEN_TIMEOUT_NS;
	u8 key[2][BASE_KEY_SIZE];
	int err = own_key(daemon, key, call->text, sizeof(call->text));
	u32 tried = 0;

	if (err)
		return err;
	err = -EHOSTUNREACH;
	base_str_print(call->text, sizeof(call->text), "no address of it is known");
	for (unsigned int which, timeouts = 0; err && err != -EACCES && err != -EPROTONOSUPPORT; ) {
		int fd = clconfd_reach(daemon, call, connect_ns, &tried, &which);

		call->silent = !tried;
		if (fd == -ENODATA || (fd < 0 && tried))
			break;
		err = open_at(daemon, call, call->address[which], fd, key, connection);
		if (fd < 0)
			break;
		/* A daemon that hangs does so at all its addresses. */
		if (err == -ETIMEDOUT &&
		    (timeouts++ || call->connect_ns ||
		     clconfd_reach_presence(daemon, call->node) == CLCONFD_ABSENT))
			break;
	}
	base_key_wipe(key, sizeof(key));
	return err;
}

/* ---- one connection for a change ---- */

/*
 * Return: the connection that @call's change has to its node, or NULL.  Closes those that are old,
 * and that of another change to the node.  @call may be NULL.
 */
static struct net_call *kept_take(const struct clconfd_call *call)
{
	struct net_call *found = NULL;

	pthread_mutex_lock(&kept_lock);
	for (struct kept **at = &kept_list, *each; (each = *at); ) {
		bool meant = call && !strcmp(each->node, call->node);

		if (!meant && base_clock_ns() - each->since_ns < KEPT_NS) {
			at = &each->next;
			continue;
		}
		if (meant && !found && !strcmp(each->change, call->change) &&
		    !memcmp(each->address, call->address, sizeof(each->address)))
			found = each->connection;
		else
			net_call_close(each->connection);
		*at = each->next;
		free(each);
	}
	pthread_mutex_unlock(&kept_lock);
	return found;
}

static void keep(const struct clconfd_call *call, struct net_call *connection)
{
	struct kept *kept = malloc(sizeof(*kept));

	if (!kept)
		return net_call_close(connection);
	*kept = (struct kept){ .connection = connection, .since_ns = base_clock_ns() };
	base_str_copy(kept->change, sizeof(kept->change), call->change);
	memcpy(kept->node, call->node, sizeof(kept->node));
	memcpy(kept->address, call->address, sizeof(kept->address));
	pthread_mutex_lock(&kept_lock);
	kept->next = kept_list;
	kept_list = kept;
	pthread_mutex_unlock(&kept_lock);
}

void clconfd_call_sweep(void)
{
	kept_take(NULL);
}

/*
 * Take up the connection of @call's change, or open one.  The ping comes first, because a request
 * to a node or over a network that has failed meanwhile would wait for its whole timeout.
 */
static int call_connect(const struct clconfd *daemon, struct clconfd_call *call,
			struct net_call **connection)
{
	*connection = call->change ? kept_take(call) : NULL;
	if (*connection && !release_check(call, *connection, PROMPT_NS))
		return 0;
	net_call_close(*connection);
	*connection = NULL;
	return clconfd_call_open(daemon, call, connection);
}

/* ---- calls ---- */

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
	call->error = call_connect(daemon, call, &connection);
	if (call->error)
		return;
	err = net_call(connection, &request, &reply);
	/* Without a reply, the node may still be working on the request. */
	if (call->change && reply)
		keep(call, connection);
	else
		net_call_close(connection);
	settle(call, call->op, err, reply);
}

struct round {
	const struct clconfd *daemon;
	struct clconfd_call **calls;
};

static void round_call(void *arg, size_t index)
{
	const struct round *round = arg;

	clconfd_call_run(round->daemon, round->calls[index]);
}

void clconfd_call_run_each(const struct clconfd *daemon, struct clconfd_call **calls,
			   unsigned int count)
{
	base_pool_each(count, CONF_NODES_MAX, round_call, &(struct round){ daemon, calls });
}

void clconfd_call_run_all(const struct clconfd *daemon, struct clconfd_call *calls,
			  unsigned int count)
{
	struct clconfd_call *each[CONF_NODES_MAX] = { NULL };

	core_assert(count <= CONF_NODES_MAX);
	for (unsigned int i = 0; i < count; i++)
		each[i] = &calls[i];
	clconfd_call_run_each(daemon, each, count);
}

void clconfd_call_poll(const struct clconfd *daemon, struct clconfd_call **calls,
		       unsigned int count)
{
	for (unsigned int i = 0; i < count; i++) {
		clconfd_call_clear(calls[i]);
		calls[i]->args = json_object();
		calls[i]->connect_ns = CLCONFD_ABSENT_NS;
		calls[i]->open_timeout_ns = calls[i]->timeout_ns = POLL_TIMEOUT_NS;
	}
	clconfd_call_run_each(daemon, calls, count);
	for (unsigned int i = 0; i < count; i++)
		calls[i]->connect_ns = calls[i]->open_timeout_ns = calls[i]->timeout_ns = 0;
}
