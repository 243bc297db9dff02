/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Client of cmsrvassistd, in the real-time thread: a packet socket that never
 * blocks.  When cmsrvassistd goes away this tries again every 100 ms.
 */
#ifndef CMCLD_ASSIST_H
#define CMCLD_ASSIST_H

#include <assist/assist.h>
#include <pkg/pkg.h>

#include "cmcld_loop.h"

struct cmcld_assist;

/**
 * struct cmcld_assist_config
 * @path: socket of cmsrvassistd
 * @event: what happened there, for the package manager; the texts of @step are
 *	valid during the call only
 * @step: a script or service is being run: for progress
 * @address: the state of an address of a package here has changed
 * @storage: ASSIST_STORAGE
 * @output: ASSIST_OUTPUT; may be NULL
 * @amended: ASSIST_AMENDED; may be NULL
 * @monitor: all messages about monitors of generic resources, and READY; may be NULL
 */
struct cmcld_assist_config {
	struct cmcld_loop *loop;
	const char *path;
	const struct conf *conf;
	const struct conf_node *self;
	u64 incarnation;
	void (*event)(void *arg, const struct pkg_event *event);
	void (*step)(void *arg, u16 package, const char *text);
	void (*address)(void *arg, u16 package, const struct assist_message *news);
	void (*storage)(void *arg, u16 package, const struct assist_message *news);
	void (*output)(void *arg, const struct assist_message *news);
	void (*amended)(void *arg, const struct assist_message *news);
	void (*monitor)(void *arg, const struct assist_message *news);
	void *arg;
};

/* Start to connect. NULL: out of memory or timers. */
struct cmcld_assist *cmcld_assist_create(const struct cmcld_assist_config *config);
/* A newer configuration, used from now on. */
void cmcld_assist_configure(struct cmcld_assist *assist, const struct conf *conf);
void cmcld_assist_destroy(struct cmcld_assist *assist);

/* Carry out the actions of the package manager of the same names. What cannot
 * be sent counts as a lost cmsrvassistd: it is connected to anew, and tells
 * what it runs. */
void cmcld_assist_prepare(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_unprepare(struct cmcld_assist *assist, const char *name);
void cmcld_assist_start(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_halt(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_service(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_sync(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_probe(struct cmcld_assist *assist, const struct pkg_action *action);
/* PKG_GUARD and PKG_UNGUARD */
void cmcld_assist_guard(struct cmcld_assist *assist, const struct pkg_action *action);
void cmcld_assist_check(struct cmcld_assist *assist, u16 package);
/* @action has the number of known services. Return: NULL, or why nothing was sent. */
const char *cmcld_assist_amend(struct cmcld_assist *assist, const struct pkg_action *action,
			       u16 serial, bool cancel);
/* Start the monitor of a generic resource, or halt it if @cmd is NULL. */
void cmcld_assist_monitor(struct cmcld_assist *assist, const char *resource, u32 run,
			  const char *cmd, u64 halt_timeout_ns);

bool cmcld_assist_connected(const struct cmcld_assist *assist);

/* Refuse to start these packages until a change is decided; NULL: none. */
void cmcld_assist_bar(struct cmcld_assist *assist, const bool barred[CONF_PACKAGES_MAX]);

/* @variables: "NAME=value" for the agent, then NULL.  Without them the task fails. */
void cmcld_assist_migrate(struct cmcld_assist *assist, const struct pkg_action *action,
			  const char *const *variables);

#endif
