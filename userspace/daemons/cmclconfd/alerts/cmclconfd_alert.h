/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Alerts. One member is the sender; every member stores its book (alert/alert.h), so that
 * another one can go on. architecture.rst, Alerts, has the rules.
 */
#ifndef CMCLCONFD_ALERT_H
#define CMCLCONFD_ALERT_H

#include "cmclconfd.h"

/* Starts the thread that becomes the sender when it is this node's turn. 0 or -errno. */
int clconfd_sender_start(struct clconfd *daemon);

/* What that thread is doing; the last two imply that alerts are configured. */
enum clconfd_duty {
	CLCONFD_DUTY_NONE,
	CLCONFD_DUTY_READY,
	CLCONFD_DUTY_SENDER,
};

/* From that thread, after each look. What it has said last expires if it hangs. */
void clconfd_alert_announce(enum clconfd_duty duty, bool member);

/*
 * "alert-state" {} -> {ready, sender, member, cmcld}; "alert-get" adds {book}, and "alert-put"
 * stores it. "alert-deliver" {channel: mail or command, message, to, last} -> {stopped?, through?}:
 * the local mail server that is stopped, and the member that took the mail by "alert-relay".
 */
void clconfd_alert_state(struct ipc_request *request, json_t *args, void *arg);
void clconfd_alert_get(struct ipc_request *request, json_t *args, void *arg);
void clconfd_alert_put(struct ipc_request *request, json_t *args, void *arg);
void clconfd_alert_deliver(struct ipc_request *request, json_t *args, void *arg);
void clconfd_alert_relay(struct ipc_request *request, json_t *args, void *arg);

/* Adds warnings to the faults of clconfd_verify(): why this node could not deliver. */
void clconfd_alert_warn(const struct conf *conf, json_t *faults);

/* cmclconfd --deliver. Return: the exit code. */
int clconfd_deliver_serve(void);

#endif
