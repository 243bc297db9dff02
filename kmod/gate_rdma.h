/* SPDX-License-Identifier: GPL-2.0 */
/* The gate of RDMA devices that nothing uses (gates.rst). All functions may sleep. */
#ifndef TOCSIN_GATE_RDMA_H
#define TOCSIN_GATE_RDMA_H

#include "gate.h"

#if IS_ENABLED(CONFIG_INFINIBAND) && defined(CONFIG_MODULES) && defined(CONFIG_SYSFS) && \
	defined(CONFIG_BLOCK)
void tocsin_rdma_init(void);
void tocsin_rdma_exit(void);
/* Notes a device that is in use. It may run beside any other call. */
void tocsin_rdma_survey(struct tocsin_obstacle *found);
/* The gate is shut once a survey after the closing has found nothing. */
void tocsin_rdma_set(bool close);
#else
static inline void tocsin_rdma_init(void) { }
static inline void tocsin_rdma_exit(void) { }
static inline void tocsin_rdma_survey(struct tocsin_obstacle *found) { }
static inline void tocsin_rdma_set(bool close) { }
#endif

#endif
