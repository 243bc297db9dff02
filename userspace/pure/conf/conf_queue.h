/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node that is cut off writes until its lease ends, and a hypervisor, an array or an NFS server
 * may have those writes in a queue.  Without a reservation, only time protects the next node.
 */
#ifndef TOCSIN_CONF_QUEUE_H
#define TOCSIN_CONF_QUEUE_H

#include "conf.h"

/* Does @package name storage that another of its nodes uses after a takeover? */
bool conf_queue_matters(const struct conf *conf, const struct conf_package *package);

/**
 * conf_queue_wait_ns - what @package adds to the takeover wait unless its storage is reserved
 * @latency_ns: the highest mean that was measured of late; 0: none
 */
u64 conf_queue_wait_ns(const struct conf *conf, const struct conf_package *package, u64 latency_ns);

#endif
