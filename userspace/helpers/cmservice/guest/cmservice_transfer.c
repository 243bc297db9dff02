// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_transfer.h"
#include "cmservice.h"

#include <base/base_json.h>
#include <ipc/ipc.h>
#include <ipc/ipc_bytes.h>

#include <stdio.h>
#include <stdlib.h>

#define GET_TIMEOUT_S	8
/* BUNDLE_MAX_MIB of guest-state-store.sh */
#define BUNDLE_MAX	(16 << 20)
/* cmclconfd reports every ten seconds that it is still waiting. */
#define SILENCE_NS	(15 * BASE_NS_PER_S)
#define BUSY_PAUSE_NS	(300 * BASE_NS_PER_MS)

/* Adds the nodes' results to @results. Return: the nodes that were too busy. */
static json_t *round_run(json_t *args, json_t *results)
{
	const struct ipc_call call = { .op = "guest-call", .args = args, .timeout_ns = SILENCE_NS };
	json_auto_t *reply = NULL;
	int err = ipc_call_path(IPC_SOCKET_CMCLCONFD, &call, &reply);
	json_auto_t *failure = utf8_pack("{s:s+}", "error", "cmclconfd cannot ask it: ",
					 json_string_value(reply) ?:
					 err ? strerror(-err) : "it is not configured");
	json_t *busy = json_array(), *node;
	size_t at;

	json_array_foreach(json_object_get(args, "nodes"), at, node) {
		json_t *result = json_object_get(reply, json_string_value(node)) ?: failure;

		utf8_object_set(results, json_string_value(node), result);
		if (err == -EBUSY || base_json_int(result, "code") == EBUSY)
			json_array_append(busy, node);
	}
	return busy;
}

/* @args: taken over. Return: the result of each node, by its name. */
static json_t *nodes_call(json_t *args)
{
	u64 end_ns = base_clock_ns() + (u64)base_json_int(args, "timeout_s") * BASE_NS_PER_S;
	json_t *results = json_object();

	while (!json_object_set_new(args, "nodes", round_run(args, results)) &&
	       json_array_size(json_object_get(args, "nodes")) && base_clock_ns() < end_ns)
		service_wait(-1, base_clock_ns() + BUSY_PAUSE_NS);
	json_decref(args);
	return results;
}

int service_transfer_ask(const char *domain, const char *request, const char *seconds,
			 char *const *nodes)
{
	json_auto_t *names = json_array(), *results = NULL;
	const json_t *result;
	const char *node;
	u64 timeout_s;

	if (base_str_u64(seconds, 1, INT32_MAX, &timeout_s)) {
		fprintf(stderr, "cmservice: --guest-ask: %s is not a number of seconds\n", seconds);
		return 2;
	}
	while (*nodes)
		json_array_append_new(names, utf8_string(*nodes++));
	results = nodes_call(utf8_pack("{s:s, s:s, s:i, s:O}", "domain", domain, "request", request,
				       "timeout_s", (int)timeout_s, "nodes", names));
	json_object_foreach(results, node, result) {
		if (json_object_get(result, "error"))
			printf("%s failed %s\n", node, base_json_text(result, "error"));
		else
			printf("%s %s\n", node, base_json_text(result, "answer"));
	}
	return 0;
}

/* If the bundle is replaced between two pieces, the agent finds its checksum wrong. */
int service_transfer_get(const char *domain, const char *bundle, const char *node)
{
	for (int offset = 0; offset <= BUNDLE_MAX; offset += IPC_BYTES_PIECE) {
		json_auto_t *results = nodes_call(utf8_pack(
			"{s:s, s:s, s:i, s:i, s:[s]}", "domain", domain, "bundle", bundle,
			"offset", offset, "timeout_s", GET_TIMEOUT_S, "nodes", node));
		const json_t *result = json_object_get(results, node);
		size_t size = 0;
		char *piece = ipc_bytes_read(json_object_get(result, "data"), &size);
		bool written = piece && fwrite(piece, 1, size, stdout) == size && !fflush(stdout);

		free(piece);
		if (!written) {
			fprintf(stderr, "the transfer from %s has failed: %s\n", node,
				base_json_text_or(result, "error", strerror(errno)));
			return 1;
		}
		if (size < IPC_BYTES_PIECE)
			return 0;
	}
	fprintf(stderr, "the state on %s is too large\n", node);
	return 1;
}
