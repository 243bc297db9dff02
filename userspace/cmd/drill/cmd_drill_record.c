// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_record.h"
#include "cmd_plain.h"

#include <fcntl.h>
#include <time.h>

#define CALL_S		30
/* A longer mark would be ignored. */
#define MARK_MAX_S	86400

/* A leader locks a file, and then asks all nodes for their locks. So one of two sees the other. */
static int lock(void)
{
	const char *path = cmd_path(CMD_RUN, "drill.lock");
	struct flock whole = { .l_type = F_WRLCK };
	static int fd;

	fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return cmd_error("%s: %s", path, strerror(errno));
	if (fcntl(fd, F_OFD_SETLK, &whole))
		return cmd_error("another drill is under way on this node; wait for its end");
	return CMD_OK;
}

static int node_ask(struct drill *drill, struct remote_node *node, bool lead)
{
	json_auto_t *rolling = NULL, *answer = drill_call(drill, node->name, "drill",
		utf8_pack("{s:s}", "package", drill->name));
	json_t *last = json_object_get(answer, "last");
	bool self = node == drill->remote.self;

	if (!answer)
		return cmd_error("node %s: %s", node->name, drill->error);
	if (base_json_flag(answer, "leads") && !(lead && self))
		return cmd_error("another drill is under way on %s; wait for its end", node->name);
	rolling = remote_call(node, "rolling", json_object(), CALL_S);
	if (!rolling)
		return remote_complain(node);
	if (base_json_flag(rolling, "leads"))
		return cmd_error("a rolling run is under way on %s; see tocsin patch --status",
				 node->name);
	if (self)
		drill->digest = base_json_text_copy(answer, "digest");
	if (base_json_int(last, "serial") > base_json_int(drill->last, "serial")) {
		json_decref(drill->last);
		drill->last = json_incref(last);
	}
	return CMD_OK;
}

int drill_record_open(struct drill *drill, bool lead)
{
	if (lead && lock())
		return CMD_FAILED;
	drill->last = json_object();
	remote_each_chosen(&drill->remote, node)
		if (drill_is_member(drill, node->name) && node_ask(drill, node, lead))
			return CMD_FAILED;
	return CMD_OK;
}

/* A node that misses this fetches it later. Return: a member has written its file. */
static bool members_tell(struct drill *drill, json_t *args)
{
	bool saved = false;

	remote_each_chosen(&drill->remote, node) {
		json_auto_t *answer = NULL;

		if (node == drill->remote.self || drill_is_member(drill, node->name))
			answer = drill_call(drill, node->name, "drill", json_incref(args));
		saved |= base_json_flag(answer, "saved");
	}
	json_decref(args);
	return saved;
}

void drill_mark(struct drill *drill, const char *action, const char *node, const char *service,
		unsigned int limit_s)
{
	json_t *packages = json_array(), *was;
	char id[REMOTE_ID_SIZE];
	const char *name;

	json_object_foreach(drill->before, name, was)
		if (limit_s)
			json_array_append_new(packages, utf8_string(name));
	remote_id(id);
	members_tell(drill, utf8_pack("{s:{s:s,s:s,s:s,s:s*,s:o,s:i}}", "mark", "id", id,
				      "action", action, "node", node, "service", service,
				      "packages", packages, "limit_s",
				      (int)(limit_s < MARK_MAX_S ? limit_s : MARK_MAX_S)));
}

void drill_mark_end(struct drill *drill)
{
	drill_mark(drill, "end", "", NULL, 0);
}

static json_t *passed_json(const struct drill *drill, json_int_t now_us)
{
	json_t *skipped = json_array(), *warnings = json_array(), *passed;
	const json_t *item;
	size_t at;

	json_array_foreach(drill->steps, at,
			   item) if (base_json_is(item, "result", "skipped"))
		json_array_append_new(
			skipped, utf8_sprintf("%s: %s", view_text(item, "text"),
					      view_text(item, "note")));
	json_array_foreach(drill->warnings, at, item)
		json_array_append_new(warnings, base_json_text_copy(item, "text"));
	passed = utf8_pack("{s:I,s:O,s:b,s:b,s:i,s:o,s:o,s:O*}", "time_us", now_us, "digest",
			   drill->digest, "client", *drill->probe, "reset", drill->reset, "skipped",
			   (int)json_array_size(skipped), "skipped_steps", skipped, "warnings",
			   warnings, "checked", drill->checked);
	json_object_set_new(passed, "data_tested", json_boolean(drill->write));
	cmd_plain_json(passed);
	return passed;
}

void drill_record_save(struct drill *drill, const char *result, bool restored)
{
	json_int_t now_us = (json_int_t)time(NULL) * 1000000;
	json_t *last = drill->last;

	json_object_set_new(last, "serial", json_integer(base_json_int(last, "serial") + 1));
	if (result)
		json_object_update_new(last, utf8_pack("{s:s,s:I}", "result", result,
						       "time_us", now_us));
	if (result && drill_has_passed(result))
		json_object_set_new(last, "passed", passed_json(drill, now_us));
	json_object_del(last, "undo");
	if (!restored)
		json_object_set_new(last, "undo", utf8_pack("{s:O,s:O}", "before", drill->before,
							    "barred", drill->barred));
	if (!members_tell(drill, utf8_pack("{s:{s:O}}", "drills", drill->name, last)))
		cmd_error("warning: no node has saved the state of this drill");
}
