// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Each node's certificate signs itself, and can sign no other. So there is no authority whose key
 * must be guarded, and a browser that trusts one trusts it for that node only.
 */
#include "cmd_certificate.h"
#include "cmd.h"

#include <arpa/inet.h>
#include <gnutls/x509.h>
#include <stdlib.h>
#include <base/base_key.h>
#include <conf/conf_address.h>
#include <unistd.h>

#define DAY_S		86400
#define VALID_DAYS	3650
#define HOSTS_MAX	(CONF_INTERFACES_MAX * CONF_ADDRESSES_MAX + 4)
#define HOST_LETTERS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_"
#define PEM_END		"-----END CERTIFICATE-----\n"

/* What a node may be called in a URL, the best first. */
struct hosts {
	unsigned int count;
	char host[HOSTS_MAX][CERTIFICATE_HOST_MAX];
};

static void host_add(struct hosts *hosts, const char *host)
{
	for (unsigned int i = 0; i < hosts->count; i++)
		if (!strcasecmp(hosts->host[i], host))
			return;
	if (hosts->count < HOSTS_MAX &&
	    !base_str_copy(hosts->host[hosts->count], CERTIFICATE_HOST_MAX, host))
		hosts->count++;
}

static bool is_host_name(const char *name)
{
	return *name && !name[strspn(name, HOST_LETTERS)];
}

static void hosts_list(struct hosts *hosts, const struct conf_node *node, const char *names)
{
	char copy[3 * CERTIFICATE_HOST_MAX], address[CONF_ADDRESS_TEXT_MAX], *rest = copy, *name;

	hosts->count = 0;
	base_str_print(copy, sizeof(copy), "%s %s", node->name, names);
	while ((name = strsep(&rest, " ")))
		if (is_host_name(name))
			host_add(hosts, name);
	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 j = 0; j < node->interface[i].address_count; j++) {
			conf_address_print(&node->interface[i].address[j].address, address);
			host_add(hosts, address);
		}
	}
}

static gnutls_datum_t datum_of(const char *text)
{
	return (gnutls_datum_t){ (u8 *)text, (unsigned int)strlen(text) };
}

void certificate_free(struct certificate_pair *pair)
{
	if (pair->key)
		base_key_wipe(pair->key, strlen(pair->key));
	free(pair->key);
	free(pair->chain);
	memset(pair, 0, sizeof(*pair));
}

/* Functions of GnuTLS return a negative error; some return more than 0 for success. */
static int failure(int result)
{
	return result < 0 ? result : 0;
}

/* @node: NULL, or the name for the mark */
static int chain_print(gnutls_x509_crt_t *list, unsigned int count, const char *node, char **text)
{
	size_t size;
	FILE *out = open_memstream(text, &size);
	int err = 0;

	if (!out)
		return GNUTLS_E_MEMORY_ERROR;
	if (node)
		fprintf(out, CERTIFICATE_MARK "%s\n", node);
	for (unsigned int i = 0; i < count && !err; i++) {
		gnutls_datum_t pem = { 0 };

		err = failure(gnutls_x509_crt_export2(list[i], GNUTLS_X509_FMT_PEM, &pem));
		if (!err)
			fwrite(pem.data, 1, pem.size, out);
		gnutls_free(pem.data);
	}
	return fclose(out) ? GNUTLS_E_MEMORY_ERROR : err;
}

/* ---- making ---- */

static int host_set(gnutls_x509_crt_t crt, const char *host)
{
	u8 address[16];
	unsigned int size = inet_pton(AF_INET, host, address) == 1 ? 4 :
			    inet_pton(AF_INET6, host, address) == 1 ? 16 : 0;

	if (size)
		return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, address,
							    size, GNUTLS_FSAN_APPEND);
	return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, host,
						    (unsigned int)strlen(host), GNUTLS_FSAN_APPEND);
}

/* Clients look a trusted certificate up by its subject, so no two may have the same. */
static int subject_set(gnutls_x509_crt_t crt, const char *node)
{
	char unit[40];
	u8 serial[16];

	base_random(serial, sizeof(serial));
	serial[0] = (serial[0] & 0x3f) | 0x40;
	base_str_print(unit, sizeof(unit), "Tocsin %016llx", (unsigned long long)base_random_u64());
	return failure(gnutls_x509_crt_set_serial(crt, serial, sizeof(serial))) ?:
	       failure(gnutls_x509_crt_set_dn_by_oid(crt, GNUTLS_OID_X520_ORGANIZATIONAL_UNIT_NAME,
						     0, unit, (unsigned int)strlen(unit))) ?:
	       failure(gnutls_x509_crt_set_dn_by_oid(crt, GNUTLS_OID_X520_COMMON_NAME, 0, node,
						     (unsigned int)strlen(node)));
}

/* It begins a day ago, for clients whose clock is behind. */
static int fill(gnutls_x509_crt_t crt, gnutls_x509_privkey_t key, const struct conf_node *node,
		const char *names)
{
	time_t now = time(NULL);
	struct hosts hosts;
	int err = 0;

	hosts_list(&hosts, node, names);
	for (unsigned int i = 0; i < hosts.count && !err; i++)
		err = failure(host_set(crt, hosts.host[i]));
	return err ?: failure(gnutls_x509_crt_set_version(crt, 3)) ?:
	       subject_set(crt, node->name) ?: failure(gnutls_x509_crt_set_key(crt, key)) ?:
	       failure(gnutls_x509_crt_set_activation_time(crt, now - DAY_S)) ?:
	       failure(gnutls_x509_crt_set_expiration_time(crt, now + VALID_DAYS * DAY_S)) ?:
	       failure(gnutls_x509_crt_set_basic_constraints(crt, 0, -1)) ?:
	       failure(gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE)) ?:
	       failure(gnutls_x509_crt_set_key_purpose_oid(crt, GNUTLS_KP_TLS_WWW_SERVER, 0)) ?:
	       failure(gnutls_x509_crt_sign2(crt, crt, key, GNUTLS_DIG_SHA256, 0));
}

static int key_print(gnutls_x509_privkey_t key, char **text)
{
	gnutls_datum_t pem = { 0 };
	int err = failure(gnutls_x509_privkey_export2_pkcs8(key, GNUTLS_X509_FMT_PEM, NULL,
							    GNUTLS_PKCS_PLAIN, &pem));

	if (err)
		return err;
	*text = strndup((char *)pem.data, pem.size);
	base_key_wipe(pem.data, pem.size);
	gnutls_free(pem.data);
	return *text ? 0 : GNUTLS_E_MEMORY_ERROR;
}

int certificate_make(const struct conf_node *node, const char *names,
		     struct certificate_pair *pair)
{
	const unsigned int curve = GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1);
	gnutls_x509_privkey_t key = NULL;
	gnutls_x509_crt_t crt = NULL;
	int err = failure(gnutls_x509_privkey_init(&key)) ?: failure(gnutls_x509_crt_init(&crt)) ?:
		  failure(gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA, curve, 0)) ?:
		  fill(crt, key, node, names) ?: chain_print(&crt, 1, node->name, &pair->chain) ?:
		  key_print(key, &pair->key);

	gnutls_x509_crt_deinit(crt);
	gnutls_x509_privkey_deinit(key);
	return err ? cmd_error("no certificate can be made for node %s: %s", node->name,
			       gnutls_strerror(err)) : CMD_OK;
}

/* ---- the site's own ---- */

static int pem_read(const char *path, char **text)
{
	ssize_t size = base_file_read(path, CERTIFICATE_FILE_MAX, text);

	if (size >= 0)
		return CMD_OK;
	*text = NULL;
	return cmd_error("%s: %s", path, base_file_error((int)size));
}

/* The file may hold the key, too; only its certificates are taken. */
static int chain_read(const char *path, char **chain)
{
	gnutls_x509_crt_t *list = NULL;
	unsigned int count = 0;
	gnutls_datum_t pem;
	char *text;
	int err;

	if (pem_read(path, &text))
		return CMD_FAILED;
	pem = datum_of(text);
	err = failure(gnutls_x509_crt_list_import2(&list, &count, &pem, GNUTLS_X509_FMT_PEM, 0));
	if (!err) {
		err = chain_print(list, count, NULL, chain);
		while (count)
			gnutls_x509_crt_deinit(list[--count]);
		gnutls_free(list);
	}
	base_key_wipe(text, pem.size);
	free(text);
	return err ? cmd_error("%s: a certificate in PEM is expected: %s", path,
			       gnutls_strerror(err)) : CMD_OK;
}

/* As cmomd's server will load them. */
static int pair_check(const struct certificate_pair *pair)
{
	const gnutls_datum_t chain = datum_of(pair->chain), key = datum_of(pair->key);
	gnutls_certificate_credentials_t credentials;
	int err = failure(gnutls_certificate_allocate_credentials(&credentials));

	if (err)
		return err;
	err = failure(gnutls_certificate_set_x509_key_mem(credentials, &chain, &key,
							  GNUTLS_X509_FMT_PEM));
	gnutls_certificate_free_credentials(credentials);
	return err;
}

int certificate_load(const char *directory, const char *node, struct certificate_pair *pair)
{
	char chain[BASE_PATH_MAX], key[BASE_PATH_MAX];
	const char *stem = node;
	int err;

	base_str_print(chain, sizeof(chain), "%s/%s.crt", directory, stem);
	if (access(chain, F_OK)) {
		stem = "cmomd";
		base_str_print(chain, sizeof(chain), "%s/%s.crt", directory, stem);
		if (access(chain, F_OK))
			return cmd_error("%s has neither %s.crt nor cmomd.crt", directory, node);
	}
	base_str_print(key, sizeof(key), "%s/%s.key", directory, stem);
	if (chain_read(chain, &pair->chain) || pem_read(key, &pair->key))
		return CMD_FAILED;
	err = pair_check(pair);
	if (err == GNUTLS_E_CERTIFICATE_KEY_MISMATCH)
		return cmd_error("%s is not the key of the first certificate in %s", key, chain);
	return err ? cmd_error("%s: a key in PEM without a passphrase is expected: %s", key,
			       gnutls_strerror(err)) : CMD_OK;
}

/* ---- looking at one ---- */

/* The site may call the node by a name that the node does not know. */
static void own_names_add(gnutls_x509_crt_t crt, struct hosts *hosts)
{
	for (unsigned int i = 0; i < HOSTS_MAX; i++) {
		char name[CERTIFICATE_HOST_MAX] = "";
		size_t size = sizeof(name) - 1;

		if (gnutls_x509_crt_get_subject_alt_name(crt, i, name, &size, NULL) ==
		    GNUTLS_SAN_DNSNAME && is_host_name(name))
			host_add(hosts, name);
	}
}

static void host_choose(gnutls_x509_crt_t crt, const struct conf_node *node, const char *names,
			struct certificate_facts *facts)
{
	const char *host = node->name;
	struct hosts hosts;

	hosts_list(&hosts, node, names);
	own_names_add(crt, &hosts);
	for (unsigned int i = 0; i < hosts.count && !facts->covered; i++) {
		facts->covered = gnutls_x509_crt_check_hostname(crt, hosts.host[i]);
		if (facts->covered)
			host = hosts.host[i];
	}
	base_str_print(facts->host, sizeof(facts->host), strchr(host, ':') ? "[%s]" : "%s", host);
}

bool certificate_examine(const char *text, const struct conf_node *node, const char *names,
			 struct certificate_facts *facts)
{
	const gnutls_datum_t pem = datum_of(text);
	gnutls_x509_crt_t crt = NULL;
	u8 sum[32];
	size_t size = sizeof(sum);
	bool good = gnutls_x509_crt_init(&crt) >= 0 &&
		    gnutls_x509_crt_import(crt, &pem, GNUTLS_X509_FMT_PEM) >= 0 &&
		    gnutls_x509_crt_get_fingerprint(crt, GNUTLS_DIG_SHA256, sum, &size) >= 0;

	memset(facts, 0, sizeof(*facts));
	if (good) {
		base_hex_write(facts->sha256, sum, sizeof(sum));
		facts->from = gnutls_x509_crt_get_activation_time(crt);
		facts->until = gnutls_x509_crt_get_expiration_time(crt);
		facts->made = !strncmp(text, CERTIFICATE_MARK, strlen(CERTIFICATE_MARK)) &&
			      gnutls_x509_crt_check_issuer(crt, crt);
		host_choose(crt, node, names, facts);
	}
	gnutls_x509_crt_deinit(crt);
	return good;
}

const char *certificate_find(const char *text, const char *node, size_t *length)
{
	char mark[sizeof(CERTIFICATE_MARK) + CONF_NAME_MAX + 40];
	const char *begin, *end;

	base_str_print(mark, sizeof(mark), CERTIFICATE_MARK "%s\n-----BEGIN CERTIFICATE-----",
		       node);
	begin = text ? strstr(text, mark) : NULL;
	end = begin ? strstr(begin, PEM_END) : NULL;
	if (!end)
		return NULL;
	*length = (size_t)(end - begin) + strlen(PEM_END);
	return begin;
}
