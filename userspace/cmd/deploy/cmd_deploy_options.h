/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command line of cmdeploycl, and the state of its run. */
#ifndef TOCSIN_CMD_DEPLOY_OPTIONS_H
#define TOCSIN_CMD_DEPLOY_OPTIONS_H

#include "cmd_ssh.h"

#include <base/base_key.h>

#define KEY_FILE_MAX	4096
#define AGENT_LINE_MAX	(CONF_NAME_MAX + CONF_FENCE_AGENT_MAX + 2)
#define PAIR_MAX	(CMD_HOST_MAX + CONF_ADDRESS_TEXT_MAX + 2)

enum { REPLACE = 1000, ADD, RETIRE, SITE, NO_PAGE, CERTIFICATES, RESTORE, SUDO, ADMIN, PAUSE };

/*
 * @form: REPLACE, ADD, RETIRE, or 0 for a whole cluster; @replace: the node is a configured one
 * @key, @server_key: empty while there is no key
 */
struct deploy {
	struct cmd_hosts hosts;
	struct cmd_sudo sudo;
	const char *probing;
	const char *pause;
	const char *certificates;
	const char *admin;
	const char *site;
	int form;
	bool no_page, inspect_only, force, replace;
	const char *saved;	/* the directory of --restore */
	char *scripts;		/* its archive, in base64 */
	char names[(CONF_NODES_MAX + 1) * PAIR_MAX];
	char agents[CONF_NODES_MAX * CONF_FENCE_DEVICES_MAX * AGENT_LINE_MAX + 1];
	char key[KEY_FILE_MAX + 1];
	char server_key[2 * BASE_KEY_SIZE + 1];
};

/* Return: 0, or CMD_USAGE after a message. */
int deploy_options_read(int argc, char **argv, struct deploy *deploy);

#endif
