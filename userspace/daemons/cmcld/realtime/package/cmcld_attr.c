// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_attr.h"

#include <stdlib.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_saver.h"

/* Between two looks at a write of the file. */
#define SAVER_LOOK_NS	(2 * BASE_NS_PER_MS)
/* A write of the file that takes longer is a problem. */
#define SAVER_LATE_NS	(10 * BASE_NS_PER_S)

static_assert(ATTR_RECORD_MAX <= MEMBER_VALUE_BYTES_MAX, "a record is a value");

/* Carrying out an action can bring the next event, as with holds (cmcld_hold.c). */
struct cmcld_attrs {
	struct attr *attr;
	struct cmcld_saver *saver;
	struct cmcld_saver_file file;
	struct base_spare spare;
	u64 late_ns;
	int error;
	int timer;
	bool acting;
	bool saving;
	bool was_open;
};

static void reply_send(struct cmcld *cmcld, u64 id, int code, const char *text)
{
	struct cmcld_reply reply = { .id = id, .final = true, .code = code };

	base_str_print(reply.text, sizeof(reply.text), "%s", text);
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}

static void do_result(struct cmcld *cmcld, const struct attr_action *action)
{
	static const struct {
		int code;
		const char *text;
	} results[ATTR_RESULTS] = {
		[ATTR_DONE] = { 0, "done" },
		[ATTR_E_DIFFERS] = { ECANCELED, "the attribute does not have the expected value" },
		[ATTR_E_FULL] = { ENOSPC, "the table of attributes is full; cmattr lists them" },
		[ATTR_E_CLOSED] = { EAGAIN, "the attributes are not known yet; cmattr says why" },
		[ATTR_E_UNUSED] = { EOPNOTSUPP, "no package of the cluster uses attributes" },
	};

	/* The writer's next read sees the write. */
	cmcld_publish_now(cmcld);
	reply_send(cmcld, action->id, results[action->result].code, results[action->result].text);
}

static void do_progress(struct cmcld *cmcld, const struct attr_action *action)
{
	struct cmcld_reply reply = { .id = action->id };

	base_str_print(reply.text, sizeof(reply.text), "waiting until node %s has written "
		       ATTR_FILE, cmcld_node_name(cmcld, action->node));
	cmcld_log(LOG_WARNING, "An attribute is %s", reply.text);
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
}

static void do_changed(struct cmcld *cmcld)
{
	struct cmcld_attrs *attrs = cmcld->attrs;

	if (attr_is_open(attrs->attr) && !attrs->was_open)
		cmcld_log(LOG_INFO, "The attributes of the cluster are known");
	attrs->was_open = attr_is_open(attrs->attr);
	cmcld_publish_mark(cmcld);
	pkg_attributes_take(cmcld_pkg_library(cmcld), attrs->attr);
	cmcld_pkg_event(cmcld, &(const struct pkg_event){ .type = PKG_TIMER });
}

static void carry_out(struct cmcld *cmcld, const struct attr_action *action)
{
	struct cmcld_attrs *attrs = cmcld->attrs;

	switch (action->type) {
	case ATTR_PROPOSE:
		cmcld_member_propose(cmcld, action->key, action->data, action->length);
		break;
	case ATTR_SEND:
		cmcld_session_send(cmcld->session, action->node, NET_SESSION_ATTRIBUTE,
				   action->data, action->length);
		break;
	case ATTR_SAVE:
		attrs->file.data = action->file;
		attrs->file.size = action->size;
		attrs->saving = true;
		attrs->late_ns = base_clock_ns() + SAVER_LATE_NS;
		cmcld_saver_write(attrs->saver, &attrs->file, attrs->file.path ? 1 : 0);
		break;
	case ATTR_CHANGED:
		do_changed(cmcld);
		break;
	case ATTR_PROGRESS:
		do_progress(cmcld, action);
		break;
	case ATTR_RESULT:
		do_result(cmcld, action);
		break;
	}
}

static void give(struct cmcld *cmcld, const struct attr_event *event)
{
	struct cmcld_attrs *attrs = cmcld->attrs;
	struct attr_action action;
	u64 next_ns;

	attr_step(attrs->attr, base_clock_ns(), event);
	if (attrs->acting)
		return;
	attrs->acting = true;
	while (attr_next(attrs->attr, &action))
		carry_out(cmcld, &action);
	attrs->acting = false;
	next_ns = attr_deadline_ns(attrs->attr);
	if (attrs->saving && next_ns > base_clock_ns() + SAVER_LOOK_NS)
		next_ns = base_clock_ns() + SAVER_LOOK_NS;
	cmcld_loop_timer_set(cmcld->loop, attrs->timer, next_ns);
}

static const char *error_text(int error)
{
	return error == ETIME ? "the disk does not answer" : error ? strerror(error) : "";
}

static void error_set(struct cmcld *cmcld, int error)
{
	struct cmcld_attrs *attrs = cmcld->attrs;

	if (error && !attrs->error)
		cmcld_log(LOG_ERR, "Cannot write %s: %s. No durable attribute can change "
			  "until that is repaired, or this node has left the cluster.",
			  attrs->file.path, error_text(error));
	if (error != attrs->error)
		cmcld_publish_mark(cmcld);
	attrs->error = error;
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_attrs *attrs = cmcld->attrs;
	int err = cmcld_saver_result(attrs->saver);

	if (attrs->saving && err != -EINPROGRESS) {
		error_set(cmcld, -err);
		attrs->saving = false;
		give(cmcld, &(struct attr_event){ .type = ATTR_SAVED, .ok = !err });
	} else if (attrs->saving && now_ns > attrs->late_ns) {
		error_set(cmcld, ETIME);
	}
	give(cmcld, &(struct attr_event){ ATTR_TIMER, .ok = cmcld_member_may_update(cmcld) });
}

void cmcld_attr_committed(struct cmcld *cmcld, const struct member_record *record)
{
	give(cmcld, &(struct attr_event){ .type = ATTR_COMMITTED, .key = record->key,
					  .data = record->value, .length = record->length });
}

void cmcld_attr_failed(struct cmcld *cmcld, u32 key)
{
	give(cmcld, &(struct attr_event){ .type = ATTR_FAILED });
}

void cmcld_attr_view(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left, u16 left_count)
{
	give(cmcld, &(struct attr_event){ .type = ATTR_VIEW, .view = view });
}

void cmcld_attr_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	if (size <= UINT16_MAX)
		give(cmcld, &(struct attr_event){ .type = ATTR_MESSAGE, .from = from,
						  .data = data, .length = (u16)size });
}

void cmcld_attr_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	if (!cmcld_member_view(cmcld))
		reply_send(cmcld, request->id, ENOTCONN, "this node is not in a running cluster; "
			   "start it with tocsin start --cluster or tocsin start NODE");
	else if (!attr_room(cmcld->attrs->attr))
		reply_send(cmcld, request->id, EBUSY, "too many attributes are being written; "
			   "try again");
	else
		give(cmcld, &(struct attr_event){ .type = ATTR_ASK, .id = request->id,
						  .write = &request->write });
}

void cmcld_attr_cancel(struct cmcld *cmcld, u64 id)
{
	give(cmcld, &(struct attr_event){ .type = ATTR_CANCEL, .id = id });
}

void cmcld_attr_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct attr *attr = cmcld->attrs->attr;

	snapshot->attributes_open = attr_is_open(attr) && cmcld_member_view(cmcld);
	snapshot->attributes_awaited = attr_awaited(attr);
	base_str_print(snapshot->attributes_unsaved, sizeof(snapshot->attributes_unsaved), "%s",
		       error_text(cmcld->attrs->error));
	for (u16 n = 0; n < ATTR_SLOTS && snapshot->attributes_open; n++)
		if (attr_at(attr, n))
			snapshot->attribute[snapshot->attribute_count++] = *attr_at(attr, n);
}

void cmcld_attr_configure(struct cmcld *cmcld)
{
	attr_configure(cmcld->attrs->attr, cmcld->conf);
	pkg_attributes_take(cmcld_pkg_library(cmcld), cmcld->attrs->attr);
	cmcld_loop_timer_set(cmcld->loop, cmcld->attrs->timer, base_clock_ns());
}

static void recall(struct attr *attr, const char *path)
{
	char *bytes;
	ssize_t size = base_file_read(path, ATTR_FILE_MAX, &bytes);

	if (size && size != -ENOENT && (size < 0 || !attr_recall(attr, bytes, (size_t)size)))
		cmcld_log(LOG_WARNING, "%s is ignored: %s", path, size < 0 ?
			  strerror((int)-size) : "it is damaged, or belongs to another cluster");
	if (size >= 0)
		free(bytes);
}

int cmcld_attr_create(struct cmcld *cmcld, const char *path)
{
	struct cmcld_attrs *attrs = calloc(1, sizeof(*attrs));

	if (!attrs)
		return -ENOMEM;
	cmcld->attrs = attrs;
	attrs->attr = malloc(attr_size());
	if (!attrs->attr)
		return -ENOMEM;
	attr_init(attrs->attr, cmcld->self, cmcld->incarnation, cmcld->conf->cluster.id);
	attrs->file.path = path;
	attrs->file.spare = &attrs->spare;
	attrs->spare = (struct base_spare){ .path = path, .room = ATTR_FILE_MAX };
	if (path) {
		recall(attrs->attr, path);
		/* If this fails, each write tries again. */
		base_spare_reserve(&attrs->spare);
	}
	attr_configure(attrs->attr, cmcld->conf);
	pkg_attributes_take(cmcld_pkg_library(cmcld), attrs->attr);
	attrs->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return attrs->timer < 0 ? attrs->timer : cmcld_saver_start(&attrs->saver);
}

void cmcld_attr_destroy(struct cmcld *cmcld)
{
	if (!cmcld->attrs)
		return;
	cmcld_saver_stop(cmcld->attrs->saver);
	free(cmcld->attrs->attr);
	free(cmcld->attrs);
	cmcld->attrs = NULL;
}
