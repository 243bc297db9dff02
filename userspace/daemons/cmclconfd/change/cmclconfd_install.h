/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The coordinator: a configuration onto all nodes that take part, or onto none. In jobs.
 *
 * A running cmcld is asked three times, operation "reload" on its local socket:
 * {check: true} before anything is prepared: an error refuses the change;
 * {check: true, staged: true} when all nodes have prepared: the same, and binding;
 * {generation: N} when N is installed on the nodes: read it and take it over.
 */
#ifndef CMCLCONFD_INSTALL_H
#define CMCLCONFD_INSTALL_H

#include "cmclconfd.h"

/**
 * clconfd_install_check - does the configuration in job->data fit all its nodes?
 * Arguments: {id, changed_and, members_suffice, applying, returning}
 * Result: {nodes: [{name, error} | {name, faults}], running, away, obstacle}; changes nothing.
 */
void clconfd_install_check(struct ipc_job *job);

/**
 * clconfd_install_run - prepare on all nodes, then commit, here first
 * Arguments: {id, offline, retired, powered_off}: offline: refuse while cmcld runs anywhere;
 * retired: nodes ({name, addresses}) that leave the cluster for good;
 * powered_off: names of those that the administrator states to be off.
 * Result: {generation, pending: [names], notes: [texts]}: nodes in pending did
 * not confirm the commit; they finish it by themselves.  Error: nothing was
 * changed on any node.
 */
void clconfd_install_run(struct ipc_job *job);

/* Try to commit the staged change in job->data as a deputy (membership.rst, rule 28). */
void clconfd_install_complete(struct ipc_job *job);

#endif
