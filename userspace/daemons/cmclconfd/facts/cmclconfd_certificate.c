// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_certificate.h"

#include <gnutls/x509.h>
#include <string.h>
#include <conf/conf_address.h>
#include <installed/installed_certificate.h>

#define HOST_MAX	256

static bool has_dns_name(gnutls_x509_crt_t crt)
{
	for (unsigned int i = 0; ; i++) {
		char name[HOST_MAX];
		size_t size = sizeof(name);
		int type = gnutls_x509_crt_get_subject_alt_name(crt, i, name, &size, NULL);

		if (type == GNUTLS_SAN_DNSNAME)
			return true;
		if (type >= 0 || type == GNUTLS_E_SHORT_MEMORY_BUFFER)
			continue;
		/* Without alternative names, clients compare the host with the common name. */
		return !i;
	}
}

static json_t *hosts_of(const struct conf_node *node)
{
	char address[CONF_ADDRESS_TEXT_MAX];
	json_t *hosts = json_array();

	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 j = 0; j < node->interface[i].address_count; j++) {
			conf_address_print(&node->interface[i].address[j].address, address);
			json_array_append_new(hosts, utf8_string(address));
		}
	}
	json_array_append_new(hosts, utf8_string(node->name));
	return hosts;
}

/*
 * cmom setup promises a certificate for the node's name and all its addresses. A site's certificate
 * needs only one of them, or any DNS name: clients may use a name that the node does not know.
 */
static json_t *missing_host(gnutls_x509_crt_t crt, const struct conf_node *node, bool made)
{
	json_auto_t *hosts = hosts_of(node);
	json_t *host, *missing = NULL;
	bool usable = has_dns_name(crt);
	size_t at;

	json_array_foreach(hosts, at, host) {
		if (gnutls_x509_crt_check_hostname(crt, json_string_value(host)))
			usable = true;
		else if (!missing)
			missing = host;
	}
	return made || !usable ? json_incref(missing) : NULL;
}

json_t *clconfd_certificate_examine(const char *pem, const struct conf_node *node)
{
	const gnutls_datum_t text = { (u8 *)pem, (unsigned int)strlen(pem) };
	gnutls_x509_crt_t crt;
	json_t *facts = NULL;

	if (gnutls_x509_crt_init(&crt) < 0)
		return NULL;
	if (gnutls_x509_crt_import(crt, &text, GNUTLS_X509_FMT_PEM) >= 0) {
		bool made = !strncmp(pem, CERTIFICATE_MARK, strlen(CERTIFICATE_MARK)) &&
			    gnutls_x509_crt_check_issuer(crt, crt);

		facts = utf8_pack("{s:I, s:b, s:o*}",
				  "until", (json_int_t)gnutls_x509_crt_get_expiration_time(crt),
				  "made", made, "lacks", missing_host(crt, node, made));
	}
	gnutls_x509_crt_deinit(crt);
	return facts;
}
