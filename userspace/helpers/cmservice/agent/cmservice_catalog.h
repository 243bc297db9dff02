/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The installed agents and their parameters, for cmmakepkg. */
#ifndef CMSERVICE_CATALOG_H
#define CMSERVICE_CATALOG_H

/* Both print to standard output. Return: an exit status. */
int service_catalog_list(void);
int service_catalog_describe(const char *agent);

#endif
