/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Log lines and events of the network manager. */
#ifndef CMCLD_SUBNET_LOG_H
#define CMCLD_SUBNET_LOG_H

#include "cmcld.h"

/* What has changed on this node. @old: NULL: nothing was known. */
void cmcld_subnet_log(const struct cmcld *cmcld, const struct lan_state *old,
		      const struct lan_state *now);
/* A package that runs here lacks @subnets, and goes because node @better has them. */
void cmcld_subnet_log_package(const struct cmcld *cmcld, const char *package, u32 subnets,
			      u16 better);

#endif
