/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A clone of ocf:pacemaker:ping becomes a generic resource, whose monitor runs on every node and
 * counts the hosts that answer. Like a fence device it has @fence, and goes into no package.
 */
#ifndef TOCSIN_IMPORT_PING_H
#define TOCSIN_IMPORT_PING_H

#include "import_pass.h"

/* Each of these returns true if the thing is about a ping, and has got its verdict. */
bool import_ping_take(struct import *im, struct resource *resource);
bool import_ping_relation(struct import *im, const struct relation *relation);
/* @source: a location or one of its rules. @plain: it has no lifetime or the like */
bool import_ping_location(struct import *im, struct resource *target, struct element *source,
			  struct entry *entry, bool plain);

/* Does what shares a package with the leader @one need more hosts than that of @other? */
bool import_ping_needs_more(const struct import *im, const struct resource *one,
			    const struct resource *other);

void import_ping_cluster_write(struct import *im, struct import_file *file);
void import_ping_package_write(struct import *im, struct import_file *file,
			       const struct package *package);

#endif
