/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Guests of libvirt, under ocf:tocsin:guest or VirtualDomain; see recipe-guest.rst. */
#ifndef CMSERVICE_GUEST_H
#define CMSERVICE_GUEST_H

#include "cmservice.h"

/* Run an action with the variables that the scripts for guests need. */
int service_guest_exec(const struct service *service, const char *const *argv, u64 timeout_ns);
/* The same through the script that wraps VirtualDomain, if that script is installed. */
int service_virtual_domain_exec(const struct service *service, const char *const *argv,
				u64 timeout_ns);
/* Print the findings of ocf:tocsin:guest about this node. */
void service_guest_validate(struct service *service);

/* These return an exit code. @conf: as in installed_conf_renew() */
int service_guest_guards_update(struct conf **conf);
/* The other nodes of a package, or of the cluster if it has no such package yet. */
int service_guest_peers_print(const char *name);

#endif
