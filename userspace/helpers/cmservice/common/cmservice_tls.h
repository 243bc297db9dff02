/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The one HTTPS request of a probe's process. */
#ifndef TOCSIN_CMSERVICE_TLS_H
#define TOCSIN_CMSERVICE_TLS_H

#include <stddef.h>

/**
 * service_tls_ask - send @request over the connection @fd, and read up to @size bytes of the answer
 * The certificate is not verified. It rarely names the package's address, and its expiry would fail
 * the package on all nodes, which no restart repairs. The probe sends no secret.
 * Return: NULL, or why no TLS session came about.
 */
const char *service_tls_ask(int fd, const char *host, const char *request, char *answer,
			    size_t size);

#endif
