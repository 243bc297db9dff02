// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmpr: persistent reservations of disks.  It asks the disks itself, so that it also works
 * where no daemon runs: after a disaster.
 */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#include <ipc/ipc.h>
#include <storage/scsi_guard.h>

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "show [VG|DEVICE...]\nclear [-f] VG|DEVICE...",
	.text =
	"Shows who has registered with disks and who has reserved them (reservations of SCSI-3\n"
	"and NVMe), or removes all registrations and the reservation.\n\n"
	"Clearing lets every host write. It is for disks whose cluster is gone, or whose\n"
	"nodes cannot release them; a disk that a node uses is refused. Be sure that no\n"
	"host of another cluster uses it.\n\n"
	"  -f     do not ask, and clear also what seems to be in use\n",
	.examples =
	"  cmpr show                   all disks of cluster-aware volume groups\n"
	"  cmpr show /dev/mapper/lun3  one disk\n"
	"  cmpr clear vg_db            its disks, after a question\n",
};

/* @conf: names for keys, or NULL; @status: of cmlvmd, or NULL */
struct view {
	struct conf *conf;
	json_t *status;
	struct scsi_disks disks;
};

static const char *node_of(const struct view *view, u64 key)
{
	for (unsigned int i = 0; view->conf && i < view->conf->cluster.node_count; i++)
		if (scsi_guard_key(view->conf->cluster.id, view->conf->cluster.node[i].id) == key)
			return view->conf->cluster.node[i].name;
	return "(no node of this cluster)";
}

/* ---- which disks ---- */

static int add_device(struct view *view, const char *path)
{
	struct stat st;
	int err = stat(path, &st) ? -errno : S_ISBLK(st.st_mode) ? 0 : -ENOTBLK;

	if (!err)
		err = scsi_disks_add("/sys", major(st.st_rdev), minor(st.st_rdev), &view->disks);
	return err ? cmd_error("%s: %s", path, strerror(-err)) : CMD_OK;
}

/* @name: NULL for all that are cluster-aware */
static int add_groups(struct view *view, const char *name)
{
	const json_t *vg, *device;
	int code = CMD_OK;
	bool found = !name;
	size_t i, j;

	if (!view->status)
		return cmd_error("without cmlvmd only devices can be named: /dev/...");
	json_array_foreach(json_object_get(view->status, "vgs"), i, vg) {
		const char *of = json_string_value(json_object_get(vg, "name"));

		if (name ? !of || strcmp(name, of) : !json_is_true(json_object_get(vg, "aware")))
			continue;
		found = true;
		json_array_foreach(json_object_get(vg, "devices"), j, device)
			if (add_device(view, json_string_value(device)))
				code = CMD_FAILED;
	}
	return found ? code : cmd_error("there is no volume group %s on this node", name);
}

static int add(struct view *view, int count, char **names)
{
	int code = count ? CMD_OK : add_groups(view, NULL);

	for (int i = 0; i < count; i++)
		if (names[i][0] == '/' ? add_device(view, names[i]) : add_groups(view, names[i]))
			code = CMD_FAILED;
	return code;
}

/* ---- show ---- */

static struct scsi_device device_of(const struct scsi_disk *disk, unsigned int path,
				    char name[64])
{
	snprintf(name, 64, "/dev/%s", disk->path[path].name);
	return (struct scsi_device){ &scsi_sg_transport, name };
}

static void show_keys(const struct view *view, const struct scsi_keys *keys)
{
	unsigned int count = keys->count < SCSI_KEYS_MAX ? keys->count : SCSI_KEYS_MAX;

	for (unsigned int i = 0; i < count; i++) {
		unsigned int paths = 0;
		bool first = true;

		for (unsigned int j = 0; j < count; j++) {
			paths += keys->key[j] == keys->key[i];
			first &= j >= i || keys->key[j] != keys->key[i];
		}
		if (first)
			printf("    0x%016llx  %u path%s  %s\n", (unsigned long long)keys->key[i],
			       paths, paths == 1 ? " " : "s", node_of(view, keys->key[i]));
	}
}

static int show(const struct view *view)
{
	const struct scsi_guard guard = { .transport = &scsi_sg_transport, .dev = "/dev" };
	struct scsi_keys *keys = calloc(1, sizeof(*keys));
	struct scsi_reservation reservation;
	int code = keys ? CMD_OK : cmd_error("out of memory");

	for (unsigned int i = 0; keys && i < view->disks.count; i++) {
		const struct scsi_disk *disk = &view->disks.disk[i];
		int err = scsi_guard_read(&guard, disk, keys, &reservation);

		printf("%s%s%s %s\n", disk->name, disk->map[0] ? " " : "", disk->map, disk->id);
		if (err == -EOPNOTSUPP) {
			printf("    does not support persistent reservations\n");
		} else if (err) {
			fflush(stdout);
			code = cmd_error("%s does not answer: %s", disk->name, strerror(-err));
		} else if (reservation.type) {
			printf("    reserved: %s, by %s\n", scsi_pr_type_text(reservation.type),
			       reservation.key ? node_of(view, reservation.key) : "all of them");
		} else {
			printf("    not reserved%s\n", keys->count ? "" : ", nobody is registered");
		}
		if (!err)
			show_keys(view, keys);
	}
	free(keys);
	return code;
}

/* ---- clear ---- */

/* "vg_db, by n1" for the group with a disk that somebody has, or NULL. */
static const char *user_of(const struct view *view, const struct scsi_disk *disk)
{
	static char text[256];
	const json_t *vg, *device;
	size_t i, j;

	json_array_foreach(json_object_get(view->status, "disks"), i, device) {
		const char *id, *holder, *what_for, *state;

		if (json_unpack((json_t *)device, "{s:s,s:s,s:s,s:s}", "id", &id, "holder", &holder,
				"for", &what_for, "state", &state) || strcmp(id, disk->id) ||
		    !strcmp(state, "dead"))
			continue;
		snprintf(text, sizeof(text), "%s, by %s", what_for, holder);
		return text;
	}
	json_array_foreach(json_object_get(view->status, "vgs"), i, vg) {
		const char *holder = json_string_value(json_object_get(vg, "holder"));
		const char *name = json_string_value(json_object_get(vg, "name"));
		static struct view other;

		other.disks.count = 0;
		if (holder)
			json_array_foreach(json_object_get(vg, "devices"), j, device)
				add_device(&other, json_string_value(device));
		for (j = 0; j < other.disks.count; j++) {
			if (strcmp(other.disks.disk[j].name, disk->name))
				continue;
			snprintf(text, sizeof(text), "volume group %s, by %s", name, holder);
			return text;
		}
	}
	return NULL;
}

static int clear_disk(const struct scsi_disk *disk, u64 key)
{
	int err = disk->scsi ? -ENODEV : -EOPNOTSUPP;
	char name[64];

	for (unsigned int i = 0; i < disk->path_count; i++) {
		const struct scsi_device device = device_of(disk, i, name);

		/* Only who is registered may clear. */
		err = scsi_pr_register_ignore(&device, key);
		if (!err)
			err = scsi_pr_clear(&device, key);
		if (!err)
			return CMD_OK;
	}
	return cmd_error("%s cannot be cleared: %s", disk->name, err == -EOPNOTSUPP ?
			 "it does not support persistent reservations" : strerror(-err));
}

static int clear(const struct view *view, bool force)
{
	/* Of no node: what a cut leaves behind is nobody's. */
	const u64 key = 0x746f6373696eULL << 16;
	int code = CMD_OK;

	if (!force && !view->status)
		return cmd_error("cmlvmd does not answer: whether a node uses the disks is not "
				 "known; -f clears them anyway");
	for (unsigned int i = 0; i < view->disks.count; i++) {
		const struct scsi_disk *disk = &view->disks.disk[i];
		const char *user = force ? NULL : user_of(view, disk);

		if (user)
			code = cmd_error("%s is in use: %s; halt the package, or "
					 "cmvgchange -a n there", disk->name, user);
		else if (!force && !cmd_confirm("Let every host write to %s%s%s?", disk->name,
						*disk->id ? " " : "", disk->id))
			code = cmd_error("%s stays as it is", disk->name);
		else if (clear_disk(disk, key))
			code = CMD_FAILED;
	}
	return code;
}

static json_t *status_read(bool needed)
{
	struct ipc_call call = { .op = "status", .timeout_ns = 20 * BASE_NS_PER_S };
	json_t *status = NULL;

	if (needed)
		return cluster_lvm_call("status", NULL, &status) ? NULL : status;
	if (!ipc_call_path(cmd_path(CMD_RUN, "cmlvmd.sock"), &call, &status))
		return status;
	json_decref(status);
	return NULL;
}

int cmpr_main(int argc, char **argv)
{
	bool clearing, force = false;
	static struct view view;
	const char *verb;
	int code;

	while (cmd_option(argc, argv, "f", NULL, &help) != -1)
		force = true;
	verb = optind < argc ? argv[optind++] : "";
	clearing = !strcmp(verb, "clear");
	if (!clearing && strcmp(verb, "show"))
		return cmd_usage_error("say show or clear");
	if (force && !clearing)
		return cmd_usage_error("-f is for clear");
	if (clearing && optind >= argc)
		return cmd_usage_error("name at least one volume group or device");
	view.status = status_read(optind >= argc);
	if (!view.status && optind >= argc)
		return CMD_FAILED;
	if (!access(cmd_path(CMD_ETC, "cmclconfig"), R_OK))
		view.conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	code = add(&view, argc - optind, argv + optind);
	if (view.disks.count)
		code |= clearing ? clear(&view, force) : show(&view);
	else if (!code)
		printf("no volume group is cluster-aware\n");
	json_decref(view.status);
	free(view.conf);
	return code;
}
