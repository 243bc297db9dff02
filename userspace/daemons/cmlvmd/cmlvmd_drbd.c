// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may make a DRBD resource Primary, and who may write to it without its peer. */
#include "cmlvmd_drbd.h"
#include "cmlvmd_layer.h"

#include <unistd.h>

#define PROMOTE_TRIES	3
/* Then cmlvmd_standby.c takes over. */
#define FENCE_PAUSES	20

const char *lvmd_drbd_name(const struct lvmd_work *work)
{
	return work->vg.name + strlen(CONF_DRBD_SCOPE);
}

static bool is_configured(const struct lvmd *daemon, const char *resource)
{
	json_auto_t *names = lvmd_drbd_configured(daemon);
	const json_t *name;
	size_t i;

	json_array_foreach(names, i, name)
		if (!strcmp(json_string_value(name), resource))
			return true;
	return false;
}

int lvmd_drbd_begin(struct lvmd_work *work, struct ipc_job *job, const char *resource, bool claim)
{
	struct lvmd *daemon = job->arg;
	char scope[LVM_NAME_MAX], text[LVMD_TEXT_MAX];
	int err;

	base_str_print(scope, sizeof(scope), CONF_DRBD_SCOPE "%s", resource);
	if (claim) {
		err = lvmd_work_claim(work, job, scope, true);
	} else {
		*work = (struct lvmd_work){
			.daemon = daemon, .job = job, .lvm.timeout_ns = daemon->options.command_ns
		};
		err = lvmd_node_read(daemon, &work->node, text);
		if (err)
			ipc_job_fail(job, err, "%s", text);
	}
	base_str_print(work->vg.name, sizeof(work->vg.name), "%s", scope);
	base_str_print(work->disk_id, sizeof(work->disk_id), LVMD_DRBD_HOLD "%s", resource);
	return err;
}

/* -EBUSY would tell a start to try again. */
static int fail(struct lvmd_work *work, int err)
{
	return ipc_job_fail(work->job, err == -EBUSY ? -ETIMEDOUT : err, "DRBD resource %s: %s",
			    lvmd_drbd_name(work), err == -ENOPKG ? "drbd-utils is not installed" :
			    work->lvm.said);
}

int lvmd_drbd_read(struct lvmd_work *work, struct drbd_state *state)
{
	int err = drbd_state_read(&work->lvm, lvmd_drbd_name(work), state);

	return err ? fail(work, err) : 0;
}

int lvmd_drbd_adm(struct lvmd_work *work, const char *command, const char *option)
{
	int err = drbd_adm(&work->lvm, command, option, lvmd_drbd_name(work));

	return err ? fail(work, err) : 0;
}

/* The rule of pkg_data.c, with the disk's state of this moment. -EBUSY: this node may not. */
static int may_write(struct lvmd_work *work, const struct drbd_state *state,
		     char mark[LVMD_MARK_MAX])
{
	int err = lvmd_mark_get(work, mark);

	if (err)
		return err;
	if (mark[0] && !lvmd_mark_is_own(work, mark))
		return ipc_job_fail(work->job, -EBUSY, "DRBD resource %s: only %.*s has its newest "
				    "data", lvmd_drbd_name(work), (int)strcspn(mark, " "), mark);
	if (state->disk < (mark[0] ? DRBD_CONSISTENT : DRBD_UP_TO_DATE))
		return ipc_job_fail(work->job, -EBUSY, "DRBD resource %s is %s on this node, not "
				    "UpToDate", lvmd_drbd_name(work), drbd_disk_name(state->disk));
	return 0;
}

/* ---- the layer ---- */

static int drbd_identify(struct lvmd_layer *layer, char uuid[LVM_UUID_MAX])
{
	base_str_print(uuid, LVM_UUID_MAX, "%s", lvmd_drbd_name(&layer->work));
	return 0;
}

/* While DRBD cannot be asked, a resource that this node holds may be Primary. */
static void drbd_find(struct lvmd_layer *layer)
{
	struct lvm lvm = { .timeout_ns = layer->work.lvm.timeout_ns };
	struct drbd_state state;
	char module[BASE_PATH_MAX];
	int err = drbd_state_read(&lvm, lvmd_drbd_name(&layer->work), &state);

	base_str_print(module, sizeof(module), "%s/drbd", layer->work.daemon->options.proc);
	if (err ? layer->uuid[0] && !access(module, F_OK) : state.primary)
		base_str_print(layer->block, sizeof(layer->block), "drbd%u", state.minor);
}

static int settings_check(struct lvmd_work *work)
{
	const char *name = lvmd_drbd_name(work);
	struct drbd_settings settings;
	int err = drbd_settings_read(&work->lvm, name, CONF_DRBD_HANDLER, &settings);

	if (!err && !settings.unsafe[0])
		err = drbd_settings_read_running(&work->lvm, name, &settings);
	if (err)
		return fail(work, err);
	if (!settings.unsafe[0])
		return 0;
	return ipc_job_fail(work->job, -EPERM, "DRBD resource %s: its settings could lose writes; "
			    "set these in its file on both nodes, then run drbdadm adjust %s "
			    "there: %s", name, name, settings.unsafe);
}

static int promote(struct lvmd_work *work)
{
	struct drbd_state state;
	char mark[LVMD_MARK_MAX];

	/* DRBD refuses while it finds out that its peer is gone. */
	for (unsigned int try = 0; try < PROMOTE_TRIES; try++) {
		int err;

		if (try > 1)
			lvmd_pause(work);
		err = lvmd_drbd_adm(work, "primary", NULL);
		if (err != -EIO)
			return err;
		err = lvmd_drbd_read(work, &state) ?: may_write(work, &state, mark);
		if (err)
			return err;
	}
	return -EIO;
}

static int drbd_open(struct lvmd_layer *layer)
{
	struct lvmd_work *work = &layer->work;
	struct drbd_state state;
	char mark[LVMD_MARK_MAX];
	int err = lvmd_drbd_read(work, &state) ?: may_write(work, &state, mark);

	if (!err)
		err = settings_check(work);
	/* DRBD calls no handler if it remembers that the peer was outdated. */
	if (!err && !drbd_peer_is_current(&state))
		err = lvmd_mark_set(work, mark);
	if (!err && !state.primary) {
		/* The cluster knows that the peer is dead; DRBD would wait for a ping first. */
		if (state.peer_primary && layer->former[0])
			lvmd_drbd_adm(work, "disconnect", "--force");
		ipc_job_progress(work->job, "promoting DRBD resource %s", lvmd_drbd_name(work));
		err = promote(work);
	}
	return err == -EAGAIN ? -EBUSY : err;
}

static void drbd_close(struct lvmd_layer *layer)
{
	drbd_adm(&layer->work.lvm, "secondary", NULL, lvmd_drbd_name(&layer->work));
}

const struct lvmd_layer_kind lvmd_layer_drbd = {
	.prefix = LVMD_DRBD_HOLD, .keyword = "drbd_resource",
	.identify = drbd_identify, .find = drbd_find, .open = drbd_open, .close = drbd_close,
};

/* ---- the requests ---- */

static void end(struct lvmd_work *work, int err)
{
	struct ipc_job *job = work->job;

	if (err) {
		base_log(BASE_LOG_ERROR, "%s", job->text);
	} else {
		job->error = 0;
		job->result = utf8_pack("{s:o}", "message",
					utf8_sprintf("DRBD resource %s: only %s has its data now",
						     lvmd_drbd_name(work), work->node.name));
	}
	lvmd_work_end(work);
}

/* Without the hold, somebody promotes a standby by hand, or this node has been replaced. */
static int fence_once(struct lvmd_work *work)
{
	enum holder_who holder = lvmd_held_by(work);
	struct drbd_state state;
	char mark[LVMD_MARK_MAX];

	if (holder != HOLDER_SELF)
		return ipc_job_fail(work->job, holder == HOLDER_UNKNOWN ? -EAGAIN : -EPERM,
				    "DRBD resource %s cannot go on without its peer: %s",
				    lvmd_drbd_name(work), holder == HOLDER_UNKNOWN ?
				    "cmcld does not answer" : "this node does not hold it");
	return lvmd_drbd_read(work, &state) ?: may_write(work, &state, mark) ?:
	       lvmd_mark_set(work, mark);
}

/* It claims nothing: the job that promotes the resource waits for this one. */
void lvmd_drbd_fence(struct ipc_job *job)
{
	struct lvmd_work work;
	int err = lvmd_drbd_begin(&work, job, lvmd_argument(job, "resource"), false);

	if (!err)
		err = fence_once(&work);
	for (unsigned int try = 0; err == -EAGAIN && try < FENCE_PAUSES; try++) {
		if (try)
			lvmd_pause(&work);
		err = fence_once(&work);
	}
	end(&work, err);
}

static int go_on(struct lvmd_work *work, const struct drbd_state *state)
{
	char mark[LVMD_MARK_MAX];
	int err = lvmd_mark_get(work, mark) ?: lvmd_mark_set(work, mark);

	if (err)
		return err;
	base_log(BASE_LOG_WARNING, "DRBD resource %s: the administrator has declared this node's "
		 "disk (%s) the current one", lvmd_drbd_name(work), drbd_disk_name(state->disk));
	if (state->disk != DRBD_OUTDATED)
		return 0;
	return lvmd_drbd_adm(work, "primary", "--force") ?: lvmd_drbd_adm(work, "secondary", NULL);
}

static int may_go_on(struct lvmd_work *work, struct drbd_state *state)
{
	const char *name = lvmd_drbd_name(work);
	int err;

	if (!is_configured(work->daemon, name))
		return ipc_job_fail(work->job, -ENOENT, "no package of this node has drbd_resource "
				    "%s", name);
	err = lvmd_drbd_read(work, state);
	if (err)
		return err;
	if (state->primary)
		return ipc_job_fail(work->job, -EALREADY, "DRBD resource %s is Primary on this "
				    "node already", name);
	if (state->disk < DRBD_OUTDATED)
		return ipc_job_fail(work->job, -ENODATA, "DRBD resource %s is %s on this node, "
				    "which has no whole copy to go on with", name,
				    drbd_disk_name(state->disk));
	return 0;
}

/* The hold shows that the other node does not use the resource. */
void lvmd_drbd_go_on(struct ipc_job *job)
{
	char former[LVMD_NODE_MAX];
	struct drbd_state state = { 0 };
	struct lvmd_work work;
	int err = lvmd_drbd_begin(&work, job, lvmd_argument(job, "resource"), true);

	if (!err)
		err = may_go_on(&work, &state) ?: lvmd_hold(&work, "cmdrbd", former);
	if (!err) {
		err = go_on(&work, &state);
		if (!drbd_state_read(&work.lvm, lvmd_drbd_name(&work), &state) && !state.primary &&
		    lvmd_release(&work))
			err = job->error;
	}
	end(&work, err);
}
