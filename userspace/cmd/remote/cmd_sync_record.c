// SPDX-License-Identifier: GPL-2.0-or-later
/* A node's list of the paths that cmsync has copied, which its cmclconfd keeps comparing. */
#include "cmd_sync.h"

#include <stdlib.h>
#include <installed/installed_tree.h>

/* Return: the list, which is empty if the node has none; NULL after a message. */
static char *record_read(struct remote_node *node, const char *path)
{
	struct remote_tree tree = { .node = node };
	json_auto_t *answer = NULL;
	char *text;
	bool exists;

	base_str_copy(tree.path, sizeof(tree.path), path);
	if (remote_list(&tree, 0))
		return NULL;
	exists = json_array_size(tree.entries);
	json_decref(tree.entries);
	if (exists)
		answer = remote_call(node, "get", utf8_pack(
			"{s:o,s:i,s:i}", "path", ipc_bytes_of_text(path), "offset", 0,
			"size", INSTALLED_SYNCED_MAX), REMOTE_PIECE_S);
	if (exists && !answer) {
		remote_complain(node);
		return NULL;
	}
	text = calloc(1, INSTALLED_SYNCED_MAX + 1);
	if (text && exists)
		ipc_bytes_text(json_object_get(answer, "data"), text, INSTALLED_SYNCED_MAX + 1);
	return text;
}

/* Prints the lines of @old that are not @path or below it. Return: does one of them cover @path? */
static bool others_print(FILE *out, const char *old, const char *path)
{
	char line[BASE_PATH_MAX];
	bool covered = false;

	for (size_t length; *old; old += length + !!old[length]) {
		length = strcspn(old, "\n");
		base_str_print(line, sizeof(line), "%.*s", (int)length, old);
		if (!length || installed_is_below(line, path))
			continue;
		covered |= installed_is_below(path, line);
		fprintf(out, "%s\n", line);
	}
	return covered;
}

int sync_record_change(struct remote_node *node, const char *path, bool add)
{
	char file[BASE_PATH_MAX], *old, *new = NULL;
	int code = CMD_OK;
	bool covered;
	size_t size;
	FILE *out;

	if (strchr(path, '\n'))
		return CMD_OK;
	base_str_copy(file, sizeof(file), cmd_path(CMD_ETC, INSTALLED_SYNCED));
	old = record_read(node, file);
	out = old ? open_memstream(&new, &size) : NULL;
	if (!out) {
		free(old);
		return CMD_FAILED;
	}
	covered = others_print(out, old, path);
	if (add && !covered)
		fprintf(out, "%s\n", path);
	if (fclose(out) || size > INSTALLED_SYNCED_MAX)
		code = cmd_error("node %s: %s is full; shorten it with tocsin copy --forget",
				 node->name, file);
	/* The lines are never repeated, so a list of the same length has the same ones. */
	else if (size != strlen(old))
		code = remote_write(node, file, new, 0600);
	if (!code && !add && covered)
		code = cmd_error("node %s: %s stays compared with a directory above it; see %s",
				 node->name, path, file);
	free(old);
	free(new);
	return code;
}
