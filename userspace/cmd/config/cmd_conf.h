/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What cmcheckconf, cmapplyconf, stcheckconf and stapplyconf share: from files to a
 * configuration that is checked against the installed one, against itself and against
 * all its nodes.
 */
#ifndef TOCSIN_CMD_CONF_H
#define TOCSIN_CMD_CONF_H

#include <base/jsontext.h>
#include <conf/conf_print.h>

#define CMD_CONF_FILE_MAX	(4 << 20)

/**
 * struct cmd_conf - one run
 * @old: the installed configuration; NULL: none
 * @conf: the one to check or install
 * @stored: @conf as the nodes will read it, with its items in their order; only for online changes
 * @deleted: names of installed packages to be left out
 * @checked: names of installed packages to be checked alone, or NULL
 * @powered_off: names of --powered-off
 * @applying: nodes that lack the installed generation are no fault
 * @all_nodes: a node that does not answer is a fault, even if it is no member
 * @away: the check of the nodes had to leave some out
 * @preview: cmapplyconf -t
 * @input_taken: the file "-" has been read
 * @newer: the check of the nodes found one with a newer generation than this node's
 * @lacking: the check of the nodes found such nodes: "n1, n2"
 * @running: the check of the nodes found a cmcld
 * @id: name of this run's upload and change
 * @compose, @arg: see cmd_conf_apply_with()
 * @expected: of --if-generation, or 0; @restart: --restart
 * @now: --now; @named: its operands, up to a NULL; @taking_back: this run undoes one that failed
 * @before: the generation to which an undo of this change returns; with @undo, this one does
 * @returning: @conf was installed before, so its hazards are tolerated
 * @saved_earlier: as in struct conf
 * @declined: the user has said no; @installed: the change is made
 */
struct cmd_conf {
	const char *cluster_file;
	const char *package_file[CONF_PACKAGES_MAX];
	unsigned int package_files;
	const char *tape_file;
	char **deleted;
	unsigned int deleted_count;
	json_t *checked;
	const char *powered_off[CONF_NODES_MAX];
	unsigned int powered_off_count;
	bool applying;
	bool all_nodes, away;
	bool preview;
	bool input_taken;
	char newer[CONF_NAME_MAX + 1];
	char lacking[200];
	bool running;
	bool verbose;
	bool files_only;
	struct conf *old;
	struct conf *conf;
	struct conf *stored;
	struct conf_report *report;
	const char *file[CONF_FILES_MAX];
	char id[33];
	int (*compose)(struct cmd_conf *run);
	void *arg;
	u64 expected, before;
	bool restart, undo, returning, saved_earlier;
	bool now, taking_back;
	char **named;
	bool declined, installed;
};

/* Add a package file of -P, or the files of a list (-p). 0 or CMD_USAGE. */
int cmd_conf_add_package(struct cmd_conf *run, const char *path);
int cmd_conf_add_list(struct cmd_conf *run, const char *path);

/**
 * cmd_conf_read - read the installed configuration and the files, check them
 * Looks at the nodes for what the files leave out, unless files_only.  All
 * faults are printed.
 * Return: CMD_OK or CMD_FAILED.
 */
int cmd_conf_read(struct cmd_conf *run);

/* Check against every node of it. CMD_OK or CMD_FAILED, faults printed. */
int cmd_conf_check_nodes(struct cmd_conf *run);

/**
 * cmd_conf_apply - read, check, show what changes, ask, install
 * @force: do not ask
 * Return: CMD_OK or CMD_FAILED; with @run->preview also CMD_DIFFERENT.
 */
int cmd_conf_apply(struct cmd_conf *run, bool force);

/* The same; @compose changes or refuses @run->conf after the files are read, before any check. */
int cmd_conf_apply_with(struct cmd_conf *run, int (*compose)(struct cmd_conf *run), void *arg,
			bool force);

void cmd_conf_id_renew(struct cmd_conf *run);

/* Send to this node's cmclconfd, for "check" and "install", unless it has the same bytes. */
int cmd_conf_upload(struct cmd_conf *run);

void cmd_conf_free(struct cmd_conf *run);

/**
 * cmd_conf_installed - read the binary configuration
 * Return: 0 with *conf (the caller frees it; NULL when none is installed), or
 * CMD_FAILED after a message.
 */
int cmd_conf_installed(struct conf **conf);

/**
 * cmd_conf_call - ask this node's cmclconfd
 * @args: taken over
 * @result: set on success; the caller drops it
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_conf_call(const char *op, json_t *args, json_t **result);
/* The same for the cmclconfd of @node. */
int cmd_conf_call_node(const char *node, const char *op, json_t *args, json_t **result);

/* {name, addresses} of a node, for requests. */
json_t *cmd_conf_node(const struct conf_node *node);

#endif
