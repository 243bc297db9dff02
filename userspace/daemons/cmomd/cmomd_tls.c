// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_tls.h"

#include <base/base_key.h>

#include <gnutls/x509.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#define PEM_MAX	(256 * 1024)
#define DAY_S	(24 * 3600)
/* A tool that renews the files may write the key a moment after the certificate. */
#define QUIET_S	5

static gnutls_x509_crt_t in_use;
static time_t read_at;

/* Return: nobody but its owner may read it. */
static bool is_private(const char *path)
{
	struct stat file;

	if (stat(path, &file) || !(file.st_mode & 077))
		return true;
	omd_log(BASE_LOG_ERROR, "%s: others than its owner may use it (mode %04o): chmod 600 it, "
		"and make a new key if somebody might have read it; then run: "
		"systemctl stop tocsin-cmomd", path, file.st_mode & 07777U);
	return false;
}

static int read_pem(const char *path, char **out)
{
	ssize_t size = base_file_read(path, PEM_MAX, out);

	if (size >= 0)
		return 0;
	omd_log(BASE_LOG_ERROR, "%s: %s; HTTPS needs it; run cmom setup",
		path, base_file_error((int)size));
	return (int)size;
}

/* Its names; whether it is any good, the server finds out. */
static void names_take(const char *pem)
{
	const gnutls_datum_t text = { (u8 *)pem, (unsigned int)strlen(pem) };

	if (gnutls_x509_crt_init(&in_use))
		in_use = NULL;
	else if (gnutls_x509_crt_import(in_use, &text, GNUTLS_X509_FMT_PEM))
		omd_log(BASE_LOG_WARNING, OMD_CERTIFICATE ": its first part is not a certificate");
}

bool omd_tls_covers(const char *host)
{
	return in_use && gnutls_x509_crt_check_hostname(in_use, host);
}

bool omd_tls_outdated(const struct omd *omd)
{
	char path[BASE_PATH_MAX];
	time_t now = time(NULL);
	struct stat file;

	if (!in_use || gnutls_x509_crt_get_expiration_time(in_use) - now > DAY_S)
		return false;
	base_str_print(path, sizeof(path), "%s/" OMD_CERTIFICATE, omd->options.etc);
	return !stat(path, &file) && file.st_ctime > read_at && now - file.st_ctime >= QUIET_S;
}

int omd_tls_read(const struct omd *omd, struct omd_tls *tls)
{
	char certificate[BASE_PATH_MAX], key[BASE_PATH_MAX];
	int err;

	memset(tls, 0, sizeof(*tls));
	base_str_print(certificate, sizeof(certificate), "%s/" OMD_CERTIFICATE, omd->options.etc);
	base_str_print(key, sizeof(key), "%s/" OMD_KEY, omd->options.etc);
	if (!is_private(key))
		return -EPERM;
	read_at = time(NULL);
	err = read_pem(certificate, &tls->certificate);
	if (!err)
		err = read_pem(key, &tls->key);
	if (err)
		omd_tls_free(tls);
	else
		names_take(tls->certificate);
	return err;
}

void omd_tls_free(struct omd_tls *tls)
{
	if (tls->key)
		base_key_wipe(tls->key, strlen(tls->key));
	free(tls->key);
	free(tls->certificate);
	memset(tls, 0, sizeof(*tls));
}
