// SPDX-License-Identifier: GPL-2.0-or-later
/* GnuTLS is loaded only here, or it would cost time and memory in the helper of every service. */
#include "cmservice_tls.h"

#include <dlfcn.h>
#include <gnutls/gnutls.h>
#include <string.h>
#include <conf/conf_address.h>

#define LIBRARY		"libgnutls.so.30"
#define TLS(name)	((typeof(&gnutls_##name))dlsym(library, "gnutls_" #name))

static void *library;

static bool is_passing(ssize_t result)
{
	return result < 0 && !TLS(error_is_fatal)((int)result);
}

/* Frees nothing, because the process ends. Return: 0, or an error of GnuTLS. */
static int session_open(gnutls_session_t *session, int fd, const char *host)
{
	gnutls_certificate_credentials_t credentials;
	struct conf_address address;
	int err = TLS(init)(session, GNUTLS_CLIENT) ?: TLS(set_default_priority)(*session) ?:
		  TLS(certificate_allocate_credentials)(&credentials) ?:
		  TLS(credentials_set)(*session, GNUTLS_CRD_CERTIFICATE, credentials);

	/* RFC 6066 allows no address as the server's name. */
	if (!err && conf_address_parse(host, strlen(host), &address))
		err = TLS(server_name_set)(*session, GNUTLS_NAME_DNS, host, strlen(host));
	if (err)
		return err;
	TLS(transport_set_int2)(*session, fd, fd);
	do {
		err = TLS(handshake)(*session);
	} while (is_passing(err));
	return err;
}

const char *service_tls_ask(int fd, const char *host, const char *request, char *answer,
			    size_t size)
{
	gnutls_session_t session;
	ssize_t got;

	library = dlopen(LIBRARY, RTLD_LAZY);
	if (!library)
		return dlerror();
	got = session_open(&session, fd, host) ?:
	      TLS(record_send)(session, request, strlen(request));
	if (got < 0) {
		const char *(*explain)(int error) = TLS(strerror);

		return explain((int)got);
	}
	for (size_t used = 0; used < size && (got > 0 || is_passing(got)); ) {
		got = TLS(record_recv)(session, answer + used, size - used);
		used += got > 0 ? (size_t)got : 0;
	}
	return NULL;
}
