// SPDX-License-Identifier: GPL-2.0-or-later
/* It keeps no state of its own: each run looks at the nodes, and does what is missing. */
#include "cmd_setup.h"
#include "cmd_admin_role.h"
#include "cmd_remote_file.h"
#include "cmd_setup_node.h"
#include "cmd_token.h"

#include <stdlib.h>
#include <base/child.h>

#define RENEW		1000
#define CERTIFICATES	1001
#define ADMIN		1002
/* The certificates that were made here, of all nodes, for clients to trust. */
#define BUNDLE		CMD_ETC "/cmomd-nodes.crt"

/* @wanted: it is to be set up; @seen: @state is valid; @pair: to be installed */
struct target {
	bool wanted, seen;
	struct setup_state state;
	struct certificate_pair pair;
};

/* @target: in the order of the configuration, as the nodes of @remote are */
struct setup {
	struct remote_names names;
	const char *directory, *admin;
	bool renew;
	struct remote remote;
	struct target target[CONF_NODES_MAX];
};

#define each_node(setup, i) for (u16 i = 0; i < (setup)->remote.conf->cluster.node_count; i++)

static int read_options(int argc, char **argv, struct setup *setup, const struct cmd_help *help)
{
	static const struct option longs[] = {
		{ "renew", no_argument, NULL, RENEW },
		{ "admin", required_argument, NULL, ADMIN },
		{ "certificates", required_argument, NULL, CERTIFICATES }, { }
	};
	int option;

	while ((option = cmd_option(argc, argv, "n:", longs, help)) != -1) {
		if (option == RENEW)
			setup->renew = true;
		else if (option == CERTIFICATES)
			setup->directory = optarg;
		else if (option == ADMIN)
			setup->admin = optarg;
		else if (remote_names_add(&setup->names, optarg))
			return CMD_USAGE;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; each node needs -n", argv[optind]);
	if (setup->renew && setup->directory)
		return cmd_usage_error("--renew and --certificates exclude each other");
	return setup->admin ? admin_role_check(setup->admin) : CMD_OK;
}

/* ---- one node ---- */

static void look(struct remote_node *node, void *arg)
{
	struct setup *setup = arg;
	struct target *target = &setup->target[node - setup->remote.node];

	target->seen = setup_node_look(node, &target->state);
}

/* Makes a pair if the node needs one. Half of a pair may be the site's work in progress. */
static int pair_choose(const struct setup *setup, const struct conf_node *node,
		       struct target *target)
{
	const struct setup_state *state = &target->state;
	struct certificate_facts facts;
	bool made = state->chain && certificate_examine(state->chain, node, state->names, &facts) &&
		    facts.made;

	if (setup->directory) {
		if (setup_node_has(state, &target->pair))
			certificate_free(&target->pair);
		return CMD_OK;
	}
	if (made ? setup->renew || !state->has_key : !state->chain && !state->has_key)
		return certificate_make(node, state->names, &target->pair);
	if (!state->chain || !state->has_key)
		return cmd_error("node %s: it has %s, but no %s; add that file, or remove the "
				 "other", node->name, state->chain ? SETUP_CERTIFICATE : SETUP_KEY,
				 state->chain ? SETUP_KEY : SETUP_CERTIFICATE);
	if (state->key_open)
		return cmd_error("node %s: others than its owner may use " SETUP_KEY "; chmod 600 "
				 "it, and replace it if somebody might have read it", node->name);
	return CMD_OK;
}

static void node_tell(const char *name, const struct target *target,
		      const struct certificate_facts *facts)
{
	time_t now = time(NULL);
	char day[20] = "?";
	struct tm utc;

	if (gmtime_r(&facts->until, &utc))
		strftime(day, sizeof(day), "%Y-%m-%d", &utc);
	printf("%s: https://%s:%u/ (%s %s, valid until %s)\n", name, facts->host,
	       target->state.port, facts->made ? "certificate" : "the site's certificate",
	       !target->pair.chain ? "kept" : facts->made ? "made" : "installed", day);
	if (facts->made)
		printf("  SHA-256 %s\n", facts->sha256);
	fflush(stdout);
	if (now < facts->from || now > facts->until)
		cmd_error("warning: node %s: its certificate %s; cmom setup %s replaces it", name,
			  now < facts->from ? "is not valid yet" : "has expired",
			  facts->made ? "--renew" : "--certificates DIRECTORY");
	if (!facts->covered)
		cmd_error("warning: node %s: its certificate has none of its names and addresses",
			  name);
}

static int node_set_up(struct setup *setup, u16 at)
{
	const struct conf_node *configured = &setup->remote.conf->cluster.node[at];
	struct remote_node *node = &setup->remote.node[at];
	struct target *target = &setup->target[at];
	struct certificate_facts facts;

	if (!target->seen)
		return remote_complain(node);
	if (pair_choose(setup, configured, target))
		return CMD_FAILED;
	if (target->pair.chain) {
		if (setup_node_give(node, &target->pair))
			return CMD_FAILED;
		look(node, setup);
		if (!target->seen)
			return remote_complain(node);
	}
	if (!certificate_examine(target->state.chain ?: "", configured, target->state.names,
				 &facts))
		return cmd_error("node %s: " SETUP_CERTIFICATE " is no certificate in PEM; replace "
				 "it, or remove it and its key", node->name);
	if (setup_node_listen(node))
		return CMD_FAILED;
	node_tell(node->name, target, &facts);
	return CMD_OK;
}

/* ---- all nodes ---- */

/* A node that does not answer keeps its entry in @old. Return: for free(), or NULL. */
static char *bundle_make(const struct setup *setup, const char *old)
{
	char *text = NULL;
	size_t size, length;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	each_node(setup, i) {
		const struct target *target = &setup->target[i];
		const char *found = certificate_find(target->seen ? target->state.chain : old,
						     setup->remote.node[i].name, &length);

		if (found)
			fwrite(found, 1, length, out);
	}
	fclose(out);
	return text;
}

static int bundle_spread(struct setup *setup)
{
	char *old, *text;
	int code = CMD_OK;

	if (base_file_read(BUNDLE, IPC_BYTES_PIECE, &old) < 0)
		old = NULL;
	text = bundle_make(setup, old);
	each_node(setup, i)
		if (text && (*text || old) && setup->target[i].seen &&
		    remote_write(&setup->remote.node[i], BUNDLE, text, 0644))
			code = CMD_FAILED;
	if (!text)
		code = cmd_error("out of memory");
	else if (*text && !code)
		puts("A browser warns of a self-signed certificate: compare its SHA-256.\n"
		     "Programs can trust " BUNDLE ", which has those of all nodes.");
	free(old);
	free(text);
	return code;
}

static int set_up(struct setup *setup)
{
	unsigned int served = 0, failed = 0;
	int code;

	each_node(setup, i) {
		struct remote_node *node = &setup->remote.node[i];
		struct target *target = &setup->target[i];

		target->wanted = node->chosen;
		node->chosen = true;
		if (target->wanted && setup->directory &&
		    certificate_load(setup->directory, node->name, &target->pair))
			return cmd_error("nothing was changed");
	}
	remote_in_parallel(&setup->remote, look, setup);
	each_node(setup, i)
		if (setup->target[i].wanted)
			*(node_set_up(setup, i) ? &failed : &served) += 1;
	code = bundle_spread(setup);
	if (setup->admin && admin_role_give(setup->admin))
		code = CMD_FAILED;
	if (served && !setup->names.count && token_first(setup->admin))
		code = CMD_FAILED;
	fflush(stdout);
	if (failed)
		code = cmd_error("%u of %u nodes are not set up; correct the cause and repeat the "
				 "command", failed, failed + served);
	return code;
}

int setup_command(int argc, char **argv, const struct cmd_help *help)
{
	static struct setup setup;
	int code = read_options(argc, argv, &setup, help);

	if (code)
		return code;
	if (strcmp(cmd_path(CMD_ETC, "cmomd.crt"), SETUP_CERTIFICATE))
		return cmd_error("TOCSIN_ETC is set, but the nodes are set up in " CMD_ETC);
	code = remote_open(&setup.remote, &setup.names) ?: set_up(&setup);
	for (struct target *at = setup.target; at < setup.target + CONF_NODES_MAX; at++) {
		certificate_free(&at->pair);
		free(at->state.said);
	}
	remote_close(&setup.remote);
	return code;
}

bool setup_is_in_use(void)
{
	const char *const argv[] = { "systemctl", "-q", "is-active", SETUP_SOCKET, NULL };
	struct child_run run = { .timeout_ns = 30 * BASE_NS_PER_S, .output_max = 1024 };
	char *text;
	bool used;

	if (base_file_read(SETUP_CERTIFICATE, CERTIFICATE_FILE_MAX, &text) < 0)
		return false;
	used = !strncmp(text, CERTIFICATE_MARK, strlen(CERTIFICATE_MARK)) &&
	       !child_exec(&run, argv, NULL);
	free(run.output);
	free(text);
	return used;
}
