/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Requests to cmclconfd of this and other nodes; from jobs only, they block. */
#ifndef CMCLCONFD_PEER_H
#define CMCLCONFD_PEER_H

#include "cmclconfd.h"

#define CLCONFD_ADDRESSES_MAX	(CORE_PATHS_MAX + 8)

/**
 * struct clconfd_call - a request to one node, and its outcome
 * @address: where the node may be reached, preferred in this order; none is needed
 *	for this node itself
 * @source: the address of this node to connect from; NULL: the kernel chooses
 * @change: the id of a change, whose calls to the node share one connection; NULL: none
 * @open_timeout_ns: for the handshake; 0: the usual
 * @connect_ns: the most for the TCP connection, see clconfd_reach(); 0: as @open_timeout_ns
 * @reached: set to the one of @address that has answered, if any has
 * @silent: set if none has accepted a connection
 * @args: owned; @result: owned, a JSON value on success
 * @error: 0 or negative, then @text says what and why, without the node's name
 */
struct clconfd_call {
	char node[CONF_NAME_MAX + 1];
	unsigned int address_count;
	char address[CLCONFD_ADDRESSES_MAX][NET_ADDRESS_TEXT_MAX];
	const char *source;
	const char *change;
	const char *reached;
	bool silent;
	const char *op;
	json_t *args;
	u64 open_timeout_ns;
	u64 connect_ns;
	u64 timeout_ns;
	void (*progress)(void *arg, json_t *progress);
	void *progress_arg;
	json_t *result;
	int error;
	char text[CLCONFD_TEXT_MAX];
};

/* A call to a node of the configuration, its addresses filled in. */
void clconfd_call_init(struct clconfd_call *call, const struct conf *conf,
		       const struct conf_node *node);

/* The same from {name, addresses: [...]}. 0, or -EINVAL: no good name. */
int clconfd_call_read(struct clconfd_call *call, const json_t *node);

/* Drops args and result; the call can be used again for another op. */
void clconfd_call_clear(struct clconfd_call *call);

/* Has this node a key to ask the others with? Else the job has failed, once for all. */
bool clconfd_call_possible(struct ipc_job *job, const struct clconfd_call *calls,
			   unsigned int count);

void clconfd_call_run(const struct clconfd *daemon, struct clconfd_call *call);

/* Close the connections of changes that have made no call for some seconds. */
void clconfd_call_sweep(void);

/*
 * For several requests to another node; the caller closes @connection.
 * Return: 0 or -errno; -EPROTONOSUPPORT: the node's release is too old.
 */
int clconfd_call_open(const struct clconfd *daemon, struct clconfd_call *call,
		      struct net_call **connection);

/* All at the same time; returns when the last has ended. */
void clconfd_call_run_all(const struct clconfd *daemon, struct clconfd_call *calls,
			  unsigned int count);
void clconfd_call_run_each(const struct clconfd *daemon, struct clconfd_call **calls,
			   unsigned int count);

/*
 * The same for a question that changes nothing and has no arguments, where nodes may be dead:
 * even a member has only about a second to accept. The calls have the usual timeouts afterwards.
 */
void clconfd_call_poll(const struct clconfd *daemon, struct clconfd_call **calls,
		       unsigned int count);

/* {name, addresses} of a call's node, as clconfd_call_read() takes it. */
json_t *clconfd_call_node(const struct clconfd_call *call);

#endif
