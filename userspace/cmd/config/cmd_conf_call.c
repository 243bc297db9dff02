// SPDX-License-Identifier: GPL-2.0-or-later
/* The way to this node's cmclconfd, and to the installed configuration. */
#include "cmd_conf.h"
#include "cmd.h"
#include "cmd_cluster.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_binary.h>
#include <installed/installed_conf.h>
#include <installed/installed_upload.h>
#include <ipc/ipc.h>

/* Longer than cmclconfd waits for a node that validates its scripts. */
#define SILENCE_NS	(700 * BASE_NS_PER_S)

static void show_progress(void *arg, json_t *progress)
{
	if (json_is_string(progress))
		cmd_progress("%s", json_string_value(progress));
}

int cmd_conf_call_node(const char *node, const char *op, json_t *args, json_t **result)
{
	struct ipc_call call = {
		.op = op,
		.args = args,
		.timeout_ns = SILENCE_NS,
		.progress = show_progress,
	};
	json_t *reply = NULL;
	int err = cluster_request(node, "cmclconfd", &call, &reply);
	int code = CMD_OK;

	cmd_progress_end();
	if (!err) {
		*result = reply;
		return CMD_OK;
	}
	if (json_is_string(reply))
		code = cmd_error("%s", json_string_value(reply));
	else if (err == -ENOENT || err == -ECONNREFUSED)
		code = cmd_error("cmclconfd does not answer at %s; run systemctl start "
				 "tocsin-cmclconfd.socket", cmd_path(CMD_RUN, "cmclconfd.sock"));
	else if (err == -ECONNRESET)
		code = cmd_error("cmclconfd on this node stopped before it answered; repeat the "
				 "command, on another node if this one is shutting down");
	else
		code = cmd_error("cmclconfd: %s: %s", op, strerror(-err));
	json_decref(reply);
	return code;
}

int cmd_conf_call(const char *op, json_t *args, json_t **result)
{
	return cmd_conf_call_node(NULL, op, args, result);
}

int cmd_conf_installed(struct conf **conf)
{
	const char *path = cmd_path(CMD_ETC, "cmclconfig");
	const char *reason;
	int err = installed_conf_load(path, conf, &reason);

	if (!err || err == -ENOENT)
		return 0;
	if (installed_conf_damaged(err))
		return cmd_error("%s: %s; copy the file from another node of the cluster", path,
				 reason);
	return cmd_error("%s: %s", path, err == -EACCES ? "only root may read it" : reason);
}

json_t *cmd_conf_node(const struct conf_node *node)
{
	json_t *addresses = json_array();

	for (u8 i = 0; i < node->interface_count; i++) {
		for (u8 j = 0; j < node->interface[i].address_count; j++) {
			char text[CONF_ADDRESS_TEXT_MAX];

			conf_address_print(&node->interface[i].address[j].address, text);
			json_array_append_new(addresses, utf8_string(text));
		}
	}
	return utf8_pack("{s:s,s:o}", "name", node->name, "addresses", addresses);
}

/* Sends what cmclconfd lacks: nothing after the check, else what differs from the installed one. */
static int upload(const struct cmd_conf *run, const struct installed_bytes *conf)
{
	json_auto_t *state = cluster_answer(NULL, "cmclconfd", "ping",
					    utf8_pack("{s:s}", "upload", run->id), SILENCE_NS);
	struct installed_bytes base;
	size_t offset = 0;
	int code = CMD_OK;
	json_t *args;

	if ((u64)base_json_int(state, "upload") == conf->checksum)
		return CMD_OK;
	base = installed_upload_base(cmd_path(CMD_ETC, "cmclconfig"));
	if ((u64)base_json_int(state, "checksum") != base.checksum)
		base.size = 0;
	while (!code && (args = installed_upload_piece(run->id, conf, &base, &offset))) {
		json_auto_t *result = NULL;

		code = cmd_conf_call("stage", args, &result);
	}
	free((void *)base.data);
	return code;
}

void cmd_conf_id_renew(struct cmd_conf *run)
{
	u8 id[sizeof(run->id) / 2];

	base_random(id, sizeof(id));
	base_hex_write(run->id, id, sizeof(id));
}

int cmd_conf_upload(struct cmd_conf *run)
{
	u8 *data = malloc(CONF_BINARY_MAX);
	int size = data ? conf_encode(run->conf, data, CONF_BINARY_MAX) : -ENOMEM;
	struct conf_binary_head head;
	int code;

	if (size < 0) {
		code = cmd_error("the configuration: %s", strerror(-size));
	} else {
		conf_binary_head(&head, data, (size_t)size, NULL);
		code = upload(run, &(struct installed_bytes){ data, (size_t)size, head.checksum });
	}
	free(data);
	return code;
}
