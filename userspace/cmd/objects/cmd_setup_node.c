// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_setup_node.h"
#include "cmd_remote_file.h"
#include "cmd_remote_run.h"

#include <gnutls/crypto.h>
#include <stdlib.h>
#include <base/base_key.h>

#define SCRIPT_S	120
#define SAID_MAX	(512 * 1024)
#define USUAL_PORT	5303
#define SHA256_BYTES	32
/* Certificates, '@' and the key. They arrive as one file, so they always belong together. */
#define NEXT		CMD_ETC "/cmomd.next"

/* A script that has begun runs to its end, and alone. */
#define BEGIN \
	"set -e; trap '' TERM; umask 077; cd " CMD_ETC "\n" \
	"exec 9>" CMD_RUN "/cmom-setup.lock; flock 9\n"

/* The key is in no program's arguments, and stays on the node. */
static const char look_script[] =
	BEGIN
	"absent() { [ ! -e $1 ] && [ ! -L $1 ]; }\n"
	"put() {\n"
	"  rm -f $1.new; printf '%s\\n' \"$3\" >$1.new; chmod $2 $1.new\n"
	"  sync $1.new; mv $1.new $1\n"
	"}\n"
	"if [ -e " NEXT " ]; then\n"
	"  pair=$(cat " NEXT ")\n"
	"  put " SETUP_KEY " 600 \"${pair#*@}\"\n"
	"  put " SETUP_CERTIFICATE " 644 \"${pair%%@*}\"\n"
	"  sync .\n"
	"  systemctl try-restart tocsin-cmomd.service || :\n"
	"  rm " NEXT "; sync .\n"
	"fi\n"
	"echo $(uname -n; timeout 5 hostname -f 2>/dev/null)\n"
	"echo $(systemctl show -P Listen " SETUP_SOCKET ")\n"
	"echo $(absent " SETUP_KEY " || stat -L -c %a " SETUP_KEY " 2>/dev/null || echo 0)\n"
	"echo $(sha256sum " SETUP_KEY " 2>/dev/null | cut -c -64)\n"
	"absent " SETUP_CERTIFICATE " || { echo; sed -n -e '1{/^" CERTIFICATE_MARK "/p}' \\\n"
	"  -e '/BEGIN CERTIFICATE-/,/END CERTIFICATE-/p' " SETUP_CERTIFICATE "; }\n";

/* systemd gives no socket to a service that runs, and a local request would start it again. */
static const char listen_script[] =
	BEGIN
	"systemctl -q is-enabled " SETUP_SOCKET " || systemctl -q enable " SETUP_SOCKET "\n"
	"sync -f /etc/systemd\n"
	"! systemctl -q is-active " SETUP_SOCKET " || exit 0\n"
	"trap 'systemctl start tocsin-cmomd.socket' EXIT\n"
	"systemctl -q stop tocsin-cmomd.socket tocsin-cmomd.service\n"
	"systemctl start " SETUP_SOCKET "\n";

/* Standard output and standard error. */
struct heard {
	char *text[2];
	size_t size[2];
};

static int hear(void *arg, int fd, const char *data, size_t size)
{
	struct heard *heard = arg;
	size_t had = heard->size[fd - 1];
	char *grown = had + size > SAID_MAX ? NULL : realloc(heard->text[fd - 1], had + size + 1);

	if (!grown)
		return -EFBIG;
	memcpy(grown + had, data, size);
	grown[had + size] = '\0';
	heard->text[fd - 1] = grown;
	heard->size[fd - 1] += size;
	return 0;
}

/* Return: its output, for free(); NULL: see @node->error. */
static char *script_run(struct remote_node *node, const char *script)
{
	char *const argv[] = { (char *)script, NULL };
	struct heard heard = { 0 };
	int code = remote_run(node, &(struct remote_run){ argv, SCRIPT_S, hear, &heard });

	if (code > 0 && heard.text[1])
		base_str_print(node->error, sizeof(node->error), "%.*s",
			       (int)strcspn(heard.text[1], "\n"), heard.text[1]);
	else if (code > 0)
		base_str_print(node->error, sizeof(node->error), "the shell ended with status %d",
			       code);
	free(heard.text[1]);
	if (!code)
		return heard.text[0] ?: strdup("");
	free(heard.text[0]);
	return NULL;
}

/* "[::]:5303 (Stream)" or "5303 (Stream)": the site may have chosen another port. */
static unsigned int port_of(char *listen)
{
	char *colon;
	u64 port;

	listen[strcspn(listen, " ")] = '\0';
	colon = strrchr(listen, ':');
	return base_str_u64(colon ? colon + 1 : listen, 1, 65535, &port) ? USUAL_PORT :
	       (unsigned int)port;
}

bool setup_node_look(struct remote_node *node, struct setup_state *state)
{
	char *rest, *listen, *mode;

	free(state->said);
	*state = (struct setup_state){ .said = script_run(node, look_script) };
	if (!state->said)
		return false;
	rest = state->said;
	state->names = strsep(&rest, "\n");
	listen = strsep(&rest, "\n");
	mode = strsep(&rest, "\n");
	state->key_sha256 = strsep(&rest, "\n");
	if (!rest) {
		base_str_copy(node->error, sizeof(node->error), "its answer is malformed");
		return false;
	}
	state->port = port_of(listen);
	state->has_key = *mode;
	state->key_open = strtoul(mode, NULL, 8) & 077;
	state->chain = *rest ? rest + 1 : NULL;
	return true;
}

bool setup_node_has(const struct setup_state *state, const struct certificate_pair *pair)
{
	size_t length = strlen(pair->key);
	char text[2 * SHA256_BYTES + 1];
	gnutls_hash_hd_t hash;
	u8 sum[SHA256_BYTES];

	if (!state->chain || strcmp(state->chain, pair->chain) || state->key_open ||
	    gnutls_hash_init(&hash, GNUTLS_DIG_SHA256) < 0)
		return false;
	/* The script ends each file with exactly one line feed. */
	while (length && pair->key[length - 1] == '\n')
		length--;
	gnutls_hash(hash, pair->key, length);
	gnutls_hash(hash, "\n", 1);
	gnutls_hash_deinit(hash, sum);
	base_hex_write(text, sum, sizeof(sum));
	return !strcmp(text, state->key_sha256);
}

int setup_node_give(struct remote_node *node, const struct certificate_pair *pair)
{
	char *text;
	int code;

	/* The script ends each file with a line feed. */
	if (asprintf(&text, "%.*s@%s", (int)strlen(pair->chain) - 1, pair->chain, pair->key) < 0)
		return cmd_error("out of memory");
	code = remote_write(node, NEXT, text, 0600);
	base_key_wipe(text, strlen(text));
	free(text);
	return code;
}

int setup_node_listen(struct remote_node *node)
{
	char *said = script_run(node, listen_script);
	int code = said ? CMD_OK : remote_complain(node);

	free(said);
	return code;
}
