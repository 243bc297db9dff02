/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_RESOURCE_H
#define TOCSIN_IMPORT_RESOURCE_H

#include "import_pass.h"

void import_resources_read(struct import *im);
/* What needs a resource that is not carried over is not carried over, either. */
void import_losses_spread(struct import *im);
struct resource *import_resource_find(const struct import *im, const char *id);
/* Is it a primitive that goes into a package? */
bool import_is_member(const struct resource *resource);
/* Is it one of these agents of the provider heartbeat? */
bool import_is_agent(const struct resource *resource, const char *types);
bool import_is_stopped(const struct import *im, const struct resource *resource);
/* @resource and all in it are not possible. */
void import_lose(struct import *im, struct resource *resource, const char *reason);

#endif
