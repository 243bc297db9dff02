/* SPDX-License-Identifier: GPL-2.0 */
/* The thread that closes and opens the gates for the machine's instance (gates.rst). */
#ifndef TOCSIN_ISOLATION_H
#define TOCSIN_ISOLATION_H

#include "gate.h"

/**
 * tocsin_isolation_prepare - set what may pass the gates
 * @exempt: replaces what was set before
 *
 * The first call installs the gates and starts the thread; both stay until the module goes.
 * Context: process, without an instance's mutex: the end of a namespace takes that inside a lock
 * that this call needs.
 * Return: 0; -EAGAIN: the gates are closed; -ENOENT: no such disk; -ENOMEM.
 */
int tocsin_isolation_prepare(const struct tocsin_exempt *exempt);
void tocsin_isolation_uninit(void);

/* Before the gates are installed: what their thread would find. It may sleep. */
void tocsin_isolation_foresee(struct tocsin_obstacle *found);

/* Would a write reach a disk if the shut gates opened? It may sleep. */
bool tocsin_isolation_holds_writes(void);

/* The core has work for the thread. Context: any but NMI. */
void tocsin_isolation_wake(void);

/* The device and the reason, or "". Context: any. */
void tocsin_obstacle_print(const struct tocsin_obstacle *obstacle, char *text, size_t size);

#endif
