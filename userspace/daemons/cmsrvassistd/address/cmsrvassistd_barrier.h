/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_policy when_ready: clients reach the addresses only while their package is ready. After
 * the restart of a service, the address opens only when the agents that follow it have passed a
 * monitor or were restarted, because a restarted NFS or iSCSI server has forgotten its exports.
 * Without nf_tables the package behaves as with at_once.
 */
#ifndef CMSRVASSISTD_BARRIER_H
#define CMSRVASSISTD_BARRIER_H

#include "cmsrvassistd.h"

/* Takes over the barriers of the previous cmsrvassistd. Call it before the state is loaded. */
void assistd_barrier_inherit(const struct assistd *assistd);
/* At the daemon's end: leaves the barriers to the next one; without any, the keeper ends. */
void assistd_barrier_bequeath(const struct assistd *assistd);

/* Loads the kernel's modules ahead of a start. */
void assistd_barrier_prepare(struct assistd_package *package, const struct assistd_step *step);

/* Call it before the package's address @index is added. */
void assistd_barrier_begin(struct assistd_package *package, u16 index);

/* Adds or removes the barriers, after the phase or the state of a service has changed. */
void assistd_barrier_review(struct assistd_package *package);
/* The same for all packages, when cmcld has had time to answer the end of a service. */
void assistd_barrier_review_later(struct assistd *assistd);

/*
 * Closes the barriers for a halt or an undone start. If a planned halt of a package that @was_up
 * begins with a unit, clients are served until cmservice is ready to stop that unit.
 */
void assistd_barrier_close(struct assistd_package *package, bool was_up);
/*
 * Closes what that has left open: when cmservice asks for it, or has ended without asking.
 * Return: false if nothing was left open.
 */
bool assistd_barrier_close_deferred(struct assistd_package *package);

/* Does the barrier of @address block all other hosts? That of a primary lets the nodes pass. */
bool assistd_barrier_blocks_all(const struct assistd_package *package,
				const struct conf_address *address);

/* Before an address is removed: resets the connections that wait at its barrier. */
void assistd_barrier_wake(const struct conf_address *address);
/* Does nothing for an address without a barrier. */
void assistd_barrier_remove(const struct conf_address *address);

#endif
