// SPDX-License-Identifier: GPL-2.0-or-later
/* The requests of the socket. Unless noted, they take {vg} and answer {message}. */
#include "cmlvmd_check.h"
#include "cmlvmd_device.h"
#include "cmlvmd_drbd.h"
#include "cmlvmd_examine.h"
#include "cmlvmd_incoming.h"
#include "cmlvmd_layer.h"
#include "cmlvmd_status.h"
#include "cmlvmd_table.h"
#include "cmlvmd_witness.h"
#include "cmlvmd_work.h"

static const char *argument(const struct ipc_job *job, const char *name)
{
	const char *text = json_string_value(json_object_get(job->args, name));

	return text ? text : "";
}

static bool flag(const struct ipc_job *job, const char *name)
{
	return json_is_true(json_object_get(job->args, name));
}

/* A job may have met failures that it has got over. */
static void finish(struct lvmd_work *work, int err, const char *message)
{
	if (!err) {
		work->job->error = 0;
		work->job->result = utf8_pack("{s:s++}", "message", "volume group ",
					      argument(work->job, "vg"), message);
		lvmd_table_settled_set(work->daemon->table, work->name);
	} else if (work->name[0]) {
		/* Whatever it has left is looked at again. */
		lvmd_table_settled_clear(work->daemon->table, work->name);
	}
	lvmd_work_end(work);
}

static void activate(struct ipc_job *job)
{
	bool read_only = !strcmp(argument(job, "mode"), "read_only");
	struct lvmd_work work;
	int err;

	err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT | LVMD_READ);
	if (!err)
		err = read_only ? lvmd_up_read_only(&work) : lvmd_up(&work, argument(job, "for"));
	finish(&work, err, read_only ? " is active read-only" : " is active exclusively");
}

/* Is there anything to take down? Otherwise 0 for clearing up, or an error. */
static int down_needed(struct lvmd_work *work, bool force, bool *needed)
{
	json_t *holds = lvmd_holds(work->daemon);
	enum holder_who holder = lvmd_holder(holds, work->vg.uuid, work->node.name, NULL);

	json_decref(holds);
	*needed = lvmd_work_active(work) || holder == HOLDER_SELF;
	if (*needed && !lvmd_work_aware(work))
		return ipc_job_fail(work->job, -EPERM, "volume group %s does not belong to this "
				    "cluster; run vgchange -an %s", work->name, work->name);
	if (!*needed && !force)
		return ipc_job_fail(work->job, -EALREADY, "volume group %s is not active on "
				    "this node", work->name);
	return 0;
}

static void deactivate(struct ipc_job *job)
{
	bool force = flag(job, "force"), needed = false;
	struct lvmd_work work;
	int err;

	err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT | LVMD_READ);
	if (!err)
		err = down_needed(&work, force, &needed);
	else if (force && (err == -ENOENT || lvmd_work_is_absent(&work)))
		err = 0;
	if (!err && needed)
		err = lvmd_down(&work);
	finish(&work, err, " is not active");
}

static void receive(struct ipc_job *job)
{
	struct lvmd_work work;
	int err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT | LVMD_READ);

	finish(&work, err ?: lvmd_up_incoming(&work), " is active for a migration");
}

static void discard(struct ipc_job *job)
{
	struct lvmd_work work;
	int err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT);

	finish(&work, err == -ENOENT || err == -ENOPKG ? 0 : err ?: lvmd_incoming_discard(&work),
	       " is not active for a migration");
}

static void aware(struct ipc_job *job)
{
	bool set = flag(job, "aware");
	struct lvmd_work work;
	int err;

	err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT | LVMD_READ);
	if (!err)
		err = set ? lvmd_aware_set(&work) : lvmd_aware_clear(&work);
	finish(&work, err, set ? " is cluster-aware" : " is an ordinary volume group of this host");
}

static void repair(struct ipc_job *job)
{
	struct lvmd_work work;
	int err;

	err = lvmd_work_begin(&work, job, argument(job, "vg"), LVMD_WAIT | LVMD_READ);
	if (!err)
		err = lvmd_repair(&work, json_object_get(job->args, "disks"));
	finish(&work, err, LVMD_REPAIRED);
}

/* ---- into threads ---- */

static void start(struct ipc_request *request, json_t *args, void *arg,
		  void (*run)(struct ipc_job *job))
{
	struct lvmd *daemon = arg;

	ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
		.request = request, .args = args, .arg = daemon, .run = run });
}

static bool is_text(const json_t *args, const char *name)
{
	return json_is_string(json_object_get(args, name));
}

/* An optional list of paths. */
static bool are_disks(const json_t *args, const char *name)
{
	const json_t *list = json_object_get(args, name), *disk;
	size_t i;

	json_array_foreach(list, i, disk)
		if (!json_is_string(disk) || json_string_value(disk)[0] != '/')
			return false;
	return !list || (json_array_size(list) && json_array_size(list) <= LVMD_DISKS_MAX);
}

static bool is_layer(const json_t *args)
{
	return lvmd_layer_kind_of(json_string_value(json_object_get(args, "vg")));
}

static bool refuse(struct ipc_request *request, bool good, const char *expected)
{
	if (!good)
		ipc_reply_error(request, EINVAL, "expected arguments: %s", expected);
	return !good;
}

/*
 * {vg, for, mode: exclusive or read_only, accept_stale?, discard?: [disk]}. @vg may be drbd:NAME,
 * or the path of an array or LUKS volume with {sources?, key_file?}. EBUSY: another node holds it;
 * EPERM: not cluster-aware; ENODEV: no disk answers; ESTALE: a mirror's legs may be stale.
 */
static void op_activate(struct ipc_request *request, json_t *args, void *arg)
{
	const char *mode = json_string_value(json_object_get(args, "mode"));
	bool good = is_text(args, "vg") && is_text(args, "for") && mode &&
		    (!strcmp(mode, "exclusive") || !strcmp(mode, "read_only"));

	if (!refuse(request, good, "vg, for, and mode: exclusive or read_only") &&
	    !refuse(request, are_disks(args, "discard"), "discard: up to 32 absolute paths"))
		start(request, args, arg, is_layer(args) ? lvmd_layer_activate : activate);
}

/* {vg, force?}. EBUSY: in use; EALREADY: inactive, and no @force. */
static void op_deactivate(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "vg"), "vg, and force: true or false"))
		start(request, args, arg, is_layer(args) ? lvmd_layer_deactivate : deactivate);
}

/* Activate without a hold, for the paused guest of a migration. "discard" undoes it. */
static void op_receive(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "vg"), "vg"))
		start(request, args, arg, receive);
}

static void op_discard(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "vg"), "vg"))
		start(request, args, arg, discard);
}

/* {vg, disks?: new ones}. EPERM: not active here; ENODEV: disks are still missing. */
static void op_repair(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "vg") && are_disks(args, "disks"),
		    "vg, and perhaps disks: up to 32 absolute paths"))
		start(request, args, arg, is_layer(args) ? lvmd_layer_repair : repair);
}

static void op_aware(struct ipc_request *request, json_t *args, void *arg)
{
	bool good = is_text(args, "vg") && json_is_boolean(json_object_get(args, "aware"));

	if (!refuse(request, good, "vg, and aware: true or false"))
		start(request, args, arg, aware);
}

/* "reserve" and "unreserve" {device, for}. EOPNOTSUPP: the disk takes no reservation. */
static void op_reserve(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "device") && is_text(args, "for"), "device, for"))
		start(request, args, arg, lvmd_disk_reserve);
}

static void op_unreserve(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "device"), "device"))
		start(request, args, arg, lvmd_disk_unreserve);
}

static void op_check(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "vg") || is_text(args, "device"), "vg or device"))
		start(request, args, arg, lvmd_check);
}

/* {name: of fs_name, package}. It also reserves the disk, if that qualifies. */
static void op_hold_device(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "name") && is_text(args, "package"), "name, package"))
		start(request, args, arg, lvmd_device_hold);
}

static void op_release_devices(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "package"), "package"))
		start(request, args, arg, lvmd_devices_release);
}

/* {name, package, keep: devices whose disks stay held}; "release-devices" {package}: all. */
static void op_release_device(struct ipc_request *request, json_t *args, void *arg)
{
	bool good = is_text(args, "name") && is_text(args, "package") &&
		    json_is_array(json_object_get(args, "keep"));

	if (!refuse(request, good, "name, package, keep"))
		start(request, args, arg, lvmd_devices_release);
}

static void op_examine(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_text(args, "keyword") && is_text(args, "name"), "keyword, name"))
		start(request, args, arg, lvmd_examine);
}

static bool is_resource(const json_t *args)
{
	const char *name = json_string_value(json_object_get(args, "resource"));

	return name && name[0] && name[0] != '-' && strlen(name) <= CONF_DRBD_NAME_MAX;
}

/* {resource}: record that only this node, its holder, has the newest data. */
static void op_drbd_fence(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_resource(args), "resource: a name of up to 32 characters"))
		start(request, args, arg, lvmd_drbd_fence);
}

/* {resource}: the same against a record for another node. ENODATA: no complete copy here. */
static void op_drbd_go_on(struct ipc_request *request, json_t *args, void *arg)
{
	if (!refuse(request, is_resource(args), "resource: a name of up to 32 characters"))
		start(request, args, arg, lvmd_drbd_go_on);
}

/* {} -> {vgs, disks, layers, mirrors, unshared, hanging}, without access to a disk */
static void op_status(struct ipc_request *request, json_t *args, void *arg)
{
	start(request, args, arg, lvmd_status);
}

const struct ipc_op lvmd_ops[] = {
	{ "activate", IPC_ROLE_FULL_ADMIN, op_activate },
	{ "deactivate", IPC_ROLE_FULL_ADMIN, op_deactivate },
	{ "receive", IPC_ROLE_FULL_ADMIN, op_receive },
	{ "discard", IPC_ROLE_FULL_ADMIN, op_discard },
	{ "repair", IPC_ROLE_FULL_ADMIN, op_repair },
	{ "aware", IPC_ROLE_FULL_ADMIN, op_aware },
	{ "reserve", IPC_ROLE_FULL_ADMIN, op_reserve },
	{ "unreserve", IPC_ROLE_FULL_ADMIN, op_unreserve },
	{ "check", IPC_ROLE_FULL_ADMIN, op_check },
	{ "hold-device", IPC_ROLE_FULL_ADMIN, op_hold_device },
	{ "release-device", IPC_ROLE_FULL_ADMIN, op_release_device },
	{ "release-devices", IPC_ROLE_FULL_ADMIN, op_release_devices },
	{ "examine", IPC_ROLE_FULL_ADMIN, op_examine },
	{ "witness", IPC_ROLE_FULL_ADMIN, lvmd_witness },
	{ "drbd-fence", IPC_ROLE_FULL_ADMIN, op_drbd_fence },
	{ "drbd-go-on", IPC_ROLE_FULL_ADMIN, op_drbd_go_on },
	{ "status", IPC_ROLE_MONITOR, op_status },
	{ }
};
