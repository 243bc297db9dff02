/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs whose packages were changed after their start. The node of such a run keeps its outline
 * until the run is halted, saves it for the next cmcld, which may find the run detached, and
 * sends it to the other nodes, which show it.
 */
#ifndef CMCLD_RUNS_H
#define CMCLD_RUNS_H

#include "cmcld.h"
#include "cmcld_book.h"

/* CMCLD_RUNS_MAGIC, then this node's entries. */
#define CMCLD_RUNS_FILE		"/run/tocsin/runs"
#define CMCLD_RUNS_MAGIC	"TRN1"

/* After the package manager, before the resources. @path NULL: nothing is saved. */
int cmcld_runs_create(struct cmcld *cmcld, const char *path);
void cmcld_runs_destroy(struct cmcld *cmcld);

/**
 * cmcld_runs_check - may @next replace the configuration?
 * @barred: set for each package that must not start before that
 * Return: 0, or -EBUSY with @why.
 */
int cmcld_runs_check(struct cmcld *cmcld, const struct conf *next, bool barred[CONF_PACKAGES_MAX],
		     char why[CMCLD_CONFIG_TEXT_MAX]);
/* cmcld->conf has replaced @old; the package manager still has @old. */
void cmcld_runs_configure(struct cmcld *cmcld, const struct conf *old);

/* Before each event of the package manager, and after it. */
void cmcld_runs_before(struct cmcld *cmcld, const struct pkg_event *event);
void cmcld_runs_after(struct cmcld *cmcld);

/* The outline of the package's run, if that is starting or up here and differs; else size 0. */
struct conf_outline cmcld_runs_outline(const struct cmcld *cmcld, u16 package);
/* conf_outline_digest() of the package @name in @conf, on this node. */
u32 cmcld_runs_digest(const struct cmcld *cmcld, const struct conf *conf, const char *name);
/* The run has the configured definition now. The other nodes are told. */
void cmcld_runs_retract(struct cmcld *cmcld, u16 package);
/* This node's entries. */
const struct cmcld_book *cmcld_runs_own(const struct cmcld *cmcld);
/* The name of a service of the package's run on this node. */
const char *cmcld_runs_service(const struct cmcld *cmcld, u16 package, u16 service);

/* A new session needs all entries. */
void cmcld_runs_greet(struct cmcld *cmcld);
void cmcld_runs_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);
void cmcld_runs_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);

#endif
