/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Network interfaces, and what systemd-networkd or NetworkManager does with them. */
#ifndef CMCLCONFD_LINKS_H
#define CMCLCONFD_LINKS_H

#include <base/jsontext.h>

/* "links" of the request "host".  @root: "" except in tests. */
json_t *clconfd_links(const char *root);

/* @config: the output of NetworkManager --print-config */
bool clconfd_links_ignores_carrier(const char *config, const char *interface);

#endif
