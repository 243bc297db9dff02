/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command line of cmhealthd, which cmmakepkg writes. */
#ifndef TOCSIN_ASSIST_HEALTH_H
#define TOCSIN_ASSIST_HEALTH_H

#include <base/base.h>

#include <netinet/in.h>

#define ASSIST_LAG_FORM		"--lag takes bytes, or a number with kB, MB, GB or TB, such as 16MB"
#define ASSIST_LISTEN_FORM	"--listen takes PORT, ADDRESS:PORT or [IPV6-ADDRESS]:PORT"

union assist_listen {
	struct sockaddr any;
	struct sockaddr_in four;
	struct sockaddr_in6 six;
};

/* A size as PostgreSQL and Patroni write it.  Return: false, with @bytes unchanged, if not. */
bool assist_lag_read(const char *text, u64 *bytes);
/* A mere port gives IPv6's wildcard. */
bool assist_listen_read(const char *text, union assist_listen *address);

#endif
