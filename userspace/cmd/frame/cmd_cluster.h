/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Cluster calls: what the run, halt and view commands ask of the daemons.
 * Requests to this node's cmcld go to its local socket; requests to another
 * node go through this node's cmclconfd, which holds the cluster's key.
 */
#ifndef TOCSIN_CMD_CLUSTER_H
#define TOCSIN_CMD_CLUSTER_H

#include <base/base.h>
#include <base/jsontext.h>

struct ipc_call;

/* ipc_call_node() for a command. It takes over the args of @call, and prints nothing. */
int cluster_request(const char *node, const char *daemon, const struct ipc_call *call,
		    json_t **reply);

/* The same where the kind of failure does not matter.  Return: the answer, or NULL. */
json_t *cluster_answer(const char *node, const char *daemon, const char *op, json_t *args,
		       u64 timeout_ns);

/* Return: @node, or NULL for this node, which the two functions above then ask directly. */
const char *cluster_other(const char *node);

/**
 * cluster_call - ask this node's cmcld; progress goes to the terminal
 * @args: taken over; may be NULL
 * @result: set to the answer (caller drops it); may be NULL
 * Return: CMD_OK, or CMD_FAILED after a message that says what to do.
 */
int cluster_call(const char *op, json_t *args, json_t **result);

/* The same, but EALREADY counts as success, without @result, if @needless(@arg) holds then. */
int cluster_call_unless(bool (*needless)(const void *arg), const void *arg, const char *op,
			json_t *args, json_t **result);

/* Ask this node's cmclconfd, cmlvmd or cmtaped, in the same manner. */
int cluster_conf_call(const char *op, json_t *args, json_t **result);
int cluster_lvm_call(const char *op, json_t *args, json_t **result);
int cluster_tape_call(const char *op, json_t *args, json_t **result);

/**
 * cluster_node_call - ask the cmclconfd of a node (this one included)
 * Arguments and result as cluster_call().
 */
int cluster_node_call(const char *node, const char *op, json_t *args,
		      json_t **result);

/* Does the cmclconfd of @node answer?  Return: CMD_OK, or CMD_FAILED after a message. */
int cluster_node_answers(const char *node, bool *answers);

/**
 * cluster_silent - for commands that ask node after node, and must not wait for each dead one
 * The first call tries all nodes at once; later ones use its result.
 * Return: why @node accepts no connection; NULL: it is worth asking.
 */
const char *cluster_silent(const char *node);
/* The same as CMD_OK, or CMD_FAILED after a message. */
int cluster_silent_check(const char *node);

/* Ask the cmcld of a node, by way of its cmclconfd. */
int cluster_remote_call(const char *node, const char *op, json_t *args,
			json_t **result);

/* The same without any message.  Return: the answer; NULL if it refuses, or is silent for 5 s. */
json_t *cluster_ask(const char *node, const char *op, json_t *args);

/**
 * cluster_preview - print what a request to a node's cmcld would do; nothing is done
 * Arguments and result as cluster_remote_call().
 */
int cluster_preview(const char *node, const char *op, json_t *args);
/* Print the result of a request "preview". */
void cluster_preview_print(const json_t *result);

/* Does the cmcld of @node answer, and as a member?  Prints nothing. */
bool cluster_is_member(const char *node);
/* A node whose cmcld is a member, this one first; NULL: none answers. */
const char *cluster_member(void);

/* Warn if a package that runs has AUTO_RUN disabled, or an address with a fault. */
void cluster_warn_started(const char *package);

/**
 * cluster_status - ask this node's cmcld for the status
 * @status: set to it (caller drops it); to NULL when cmcld does not run, or is just ending
 * Return: CMD_OK, also when it does not run, or CMD_FAILED after a message.
 */
int cluster_status(json_t **status);

/*
 * Return: the arguments for a status that need list only these packages, and those that are tied to
 * them. Its cost does not grow with the other packages.
 */
json_t *cluster_only_these(char *const *packages, int count);
json_t *cluster_only(const char *package);

/**
 * cluster_nodes - names of the configured nodes, from /etc/tocsin/cmclconfig
 * Return: a JSON array of strings, or NULL after a message.
 */
json_t *cluster_nodes(void);

/* Name of this node: the host name up to its first dot. */
const char *cluster_self(void);

/**
 * cluster_start_node - start cmcld on a node and wait until it answers
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cluster_start_node(const char *node);

/**
 * cluster_wait_member - wait until a node is a running member
 * @seconds: give up after this; progress is printed meanwhile
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cluster_wait_member(const char *node, unsigned int seconds);

#endif
