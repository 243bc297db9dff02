// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_remote_file.h"

#include <ctype.h>
#include <gnutls/crypto.h>
#include <time.h>
#include <unistd.h>

/* A list reads every file, and the last piece of a copy syncs all of it. */
#define DISK_S	600

int remote_path(const char *given, char path[BASE_PATH_MAX])
{
	char here[BASE_PATH_MAX] = "";
	size_t length;

	if (!*given)
		return cmd_error("a path is empty");
	if (*given != '/' && !getcwd(here, sizeof(here)))
		return cmd_error("the current directory: %s", strerror(errno));
	if (strlen(here) + strlen(given) + 2 > BASE_PATH_MAX)
		return cmd_error("%.60s...: %s", given, strerror(ENAMETOOLONG));
	while (!strncmp(given, "./", 2))
		given += 2;
	base_str_print(path, BASE_PATH_MAX, "%s%s%s", here, here[0] && here[1] ? "/" : "", given);
	for (length = strlen(path); length > 1 && path[length - 1] == '/'; )
		path[--length] = '\0';
	return CMD_OK;
}

int remote_list(struct remote_tree *tree, unsigned int flags)
{
	json_auto_t *answer = remote_call(tree->node, "list", utf8_pack(
		"{s:o,s:b,s:b,s:b,s:b}", "path", ipc_bytes_of_text(tree->path),
		"recursive", flags & REMOTE_RECURSIVE, "follow", flags & REMOTE_FOLLOW,
		"for_all", flags & REMOTE_FOR_ALL,
		"digests", flags & REMOTE_DIGESTS),
		flags & REMOTE_DIGESTS ? DISK_S : REMOTE_PIECE_S);

	tree->entries = json_incref(json_object_get(answer, "entries"));
	if (!answer)
		return remote_complain(tree->node);
	ipc_bytes_text(json_object_get(answer, "path"), tree->path, sizeof(tree->path));
	return CMD_OK;
}

const char *remote_entry_path(const struct remote_tree *tree, const json_t *entry)
{
	static char path[2 * BASE_PATH_MAX];
	char name[BASE_PATH_MAX];

	ipc_bytes_text(json_object_get(entry, "name"), name, sizeof(name));
	base_str_print(path, sizeof(path), "%s%s", tree->path, name);
	for (char *c = path; *c; c++)
		if (iscntrl((unsigned char)*c))
			*c = '?';
	return path;
}

bool remote_entry_within(const json_t *entry, const json_t *directory)
{
	const char *name = base_json_text(entry, "name"), *top = base_json_text(directory, "name");
	size_t length = strlen(top);

	/* The names are hexadecimal: 2f is the slash. */
	return directory && !strncmp(name, top, length) &&
	       (!name[length] || !strncmp(name + length, "2f", 2));
}

/* Return: the next piece, which is not empty; NULL after a message. */
static json_t *piece_get(const struct remote_tree *from, const json_t *entry, json_int_t offset)
{
	json_auto_t *answer = remote_call(from->node, "get", utf8_pack(
		"{s:o,s:O,s:I,s:I}", "path", ipc_bytes_of_text(from->path),
		"name", json_object_get(entry, "name"), "offset", offset,
		"size", base_json_int(entry, "size") - offset), REMOTE_PIECE_S);
	json_t *data = json_object_get(answer, "data");

	if (json_string_length(data))
		return json_incref(data);
	if (answer)
		cmd_error("node %s: %s changed during the copy; run the command again",
			  from->node->name, remote_entry_path(from, entry));
	else
		remote_complain(from->node);
	return NULL;
}

int remote_copy(const struct remote_tree *from, const json_t *entry, const struct remote_tree *to)
{
	json_int_t offset = 0, size = base_json_int(entry, "size");
	char id[REMOTE_ID_SIZE];

	remote_id(id);
	do {
		json_t *data = size ? piece_get(from, entry, offset) : utf8_string("");
		json_t *args, *answer;

		if (!data)
			return CMD_FAILED;
		args = utf8_pack("{s:s,s:o,s:b,s:I,s:o}", "id", id,
				 "path", ipc_bytes_of_text(to->path),
				 "same_path", !strcmp(from->path, to->path),
				 "offset", offset, "data", json_incref(data));
		offset += (json_int_t)json_string_length(data) / 2;
		json_decref(data);
		json_object_update_missing(args, (json_t *)entry);
		answer = remote_call(to->node, "put", args,
				     offset < size || size <= IPC_BYTES_PIECE ?
				     REMOTE_PIECE_S : DISK_S);
		if (!answer)
			return remote_complain(to->node);
		json_decref(answer);
		if (offset < size)
			cmd_progress("%s:%s: %lld of %lld MiB", to->node->name,
				     remote_entry_path(to, entry), offset >> 20, size >> 20);
	} while (offset < size);
	cmd_progress_end();
	return CMD_OK;
}

int remote_write(struct remote_node *node, const char *path, const char *text, mode_t mode)
{
	char id[REMOTE_ID_SIZE], digest[65];
	size_t size = strlen(text);
	json_auto_t *answer = NULL;
	u8 sum[32] = { 0 };

	remote_id(id);
	gnutls_hash_fast(GNUTLS_DIG_SHA256, text, size, sum);
	base_hex_write(digest, sum, sizeof(sum));
	answer = remote_call(node, "put", utf8_pack(
		"{s:s,s:o,s:s,s:s,s:s,s:i,s:I,s:I,s:s,s:i,s:o}", "id", id,
		"path", ipc_bytes_of_text(path), "type", "file", "user", "0", "group", "0",
		"mode", (int)mode, "time", (json_int_t)time(NULL), "size", (json_int_t)size,
		"sha256", digest, "offset", 0, "data", ipc_bytes(text, size)), REMOTE_PIECE_S);
	return answer ? CMD_OK : remote_complain(node);
}
