// SPDX-License-Identifier: GPL-2.0-or-later
#include "lvm_mirror.h"
#include "lvm_old.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define OUTPUT_MAX	(8 * 1024 * 1024)
#define CONFIG_MAX	512

/* Beyond the names of these disks a command looks at all of them. */
#define DEVICES_MAX	16384

extern char **environ;

/* The caller's environment, with English messages and no word on inherited files. */
static const char **environment(void)
{
	static const char *const own[] = { "LC_ALL=C", "LVM_SUPPRESS_FD_WARNINGS=1" };
	unsigned int count = 0, used = 0;
	const char **env;

	while (environ[count])
		count++;
	env = calloc(count + 3, sizeof(*env));
	if (!env)
		return NULL;
	env[used++] = own[0];
	env[used++] = own[1];
	for (unsigned int i = 0; i < count; i++)
		if (strncmp(environ[i], "LC_ALL=", 7) && strncmp(environ[i], "LANG", 4))
			env[used++] = environ[i];
	return env;
}

int lvm_exec(struct lvm *lvm, const char *what, const char *const *argv, char **output)
{
	char name[CHILD_WHAT_MAX];
	struct child_run child = {
		.what = name,
		.timeout_ns = lvm->timeout_ns,
		.output_max = OUTPUT_MAX,
	};
	const char **env = environment();
	int code;

	if (!env)
		return -ENOMEM;
	base_str_print(name, sizeof(name), "%s %s", argv[0], what);
	code = child_exec(&child, argv, env);
	free(env);
	base_str_print(lvm->said, sizeof(lvm->said), "%s", child.said);
	if (code == -ETIMEDOUT)
		base_str_print(lvm->said, sizeof(lvm->said), "%s %s has not answered for %llu s "
			       "and was abandoned: a disk hangs", argv[0], argv[1],
			       (unsigned long long)(lvm->timeout_ns / BASE_NS_PER_S));
	else if (code == -EBUSY)
		base_str_print(lvm->said, sizeof(lvm->said), "an earlier %s still hangs in the "
			       "kernel, waiting for a disk", argv[0]);
	else if (code < 0)
		base_str_print(lvm->said, sizeof(lvm->said), "%s: %s", argv[0],
			       strerror(-code));
	if (output && code >= 0)
		*output = child.output ? child.output : strdup("");
	else
		free(child.output);
	if (code == CHILD_CANNOT)
		return -ENOPKG;
	return code > 0 ? -EIO : code;
}

/* The group's disks for --devices; false: one is missing, or there are too many. */
static bool devices(const struct lvm_vg *vg, char out[DEVICES_MAX])
{
	size_t used = 0;

	for (unsigned int i = 0; i < vg->pv_count; i++) {
		size_t length = strlen(vg->pv[i].name);

		if (vg->pv[i].missing || strchr(vg->pv[i].name, ',') ||
		    used + length + 2 > DEVICES_MAX)
			return false;
		out[used++] = ',';
		memcpy(out + used, vg->pv[i].name, length);
		used += length;
	}
	out[used] = '\0';
	return used;
}

#define OPTIONS_MAX	(LVM_WORDS_MAX + 2)

/* Options ended by NULL. @named: the group is the operand. */
struct order {
	const char *name;
	const struct lvm_vg *vg;
	bool named;
	const char *options[OPTIONS_MAX + 1];
};

/* It comes first in a list of fields. */
#define NEW_FIELD	"vg_autoactivation,"

static int run_as(struct lvm *lvm, const struct order *order, bool old, char **output)
{
	const char *argv[OPTIONS_MAX + 9] = { "lvm", order->name }, *settings = "";
	char list[DEVICES_MAX], *config = NULL;
	bool limited = order->vg && devices(order->vg, list);
	unsigned int used = 2;
	int err;

	if (limited && !old) {
		argv[used++] = "--devices";
		argv[used++] = list + 1;
	} else if (lvm->unlisted) {
		argv[used++] = "--devicesfile";
		argv[used++] = "";
	}
	/* LVM's list of where to look does not know what other hosts have done. */
	if (!old)
		argv[used++] = "--nohints";
	if (lvm->looks_only)
		argv[used++] = "--nolocking";
	for (const char *const *option = order->options; *option; option++)
		if (old && !strcmp(*option, "--config"))
			settings = *++option;
		else if (old && !strncmp(*option, NEW_FIELD, strlen(NEW_FIELD)))
			argv[used++] = *option + strlen(NEW_FIELD);
		else
			argv[used++] = *option;
	if (old) {
		config = lvm_old_config(limited ? list : NULL, settings);
		if (!config)
			return -ENOMEM;
		argv[used++] = "--config";
		argv[used++] = config;
	}
	if (order->named)
		argv[used++] = order->vg->name;
	/* A scan that hangs on some disk must not bar "systemid", which each activation needs. */
	err = lvm_exec(lvm, order->vg ? order->vg->name : order->name, argv, output);
	free(config);
	return err;
}

/* An old LVM refuses the first command, so a new one need not be asked for its version. */
static int run(struct lvm *lvm, const struct order *order, char **output)
{
	bool old = lvm_old_known();
	int err = run_as(lvm, order, old, output);

	if (err != -EIO || old || !lvm_old_ask(lvm))
		return err;
	if (output) {
		free(*output);
		*output = NULL;
	}
	return run_as(lvm, order, true, output);
}

/* ---- reading ---- */

#define REPORT	"--foreign", "--reportformat", "json", "-o"

int lvm_vgs_read(struct lvm *lvm, const struct lvm_vg *only, struct lvm_vgs *out)
{
	struct order order = { "pvs", only, false, { REPORT,
		NEW_FIELD "vg_name,vg_uuid,vg_size,vg_systemid,vg_tags,vg_exported,"
		"pv_name,pv_uuid,pv_major,pv_minor,pv_missing,pe_start", "--units", "b" } };
	char select[2 * LVM_UUID_MAX];
	char *text = NULL;
	int err, parsed;

	*out = (struct lvm_vgs){ 0 };
	if (only && only->uuid[0]) {
		base_str_print(select, sizeof(select), "vg_uuid=%s", only->uuid);
		order.options[7] = "-S";
		order.options[8] = select;
	}
	err = run(lvm, &order, &text);
	if (!text)
		return err;
	/* Something wrong with one group is no news of the others. */
	parsed = lvm_vgs_parse(text, strlen(text), out);
	free(text);
	return parsed || !out->count ? (err ? err : parsed) : 0;
}

int lvm_lvs_read(struct lvm *lvm, const struct lvm_vg *vg, struct lvm_lvs *out)
{
	const struct order order = { "lvs", vg, true, { REPORT,
		"lv_name,lv_path,lv_active,lv_skip_activation,lv_health_status,segtype,origin,"
		"lv_allocation_locked" } };
	char *text = NULL;
	int err;

	*out = (struct lvm_lvs){ 0 };
	err = run(lvm, &order, &text);
	if (!err)
		err = lvm_lvs_parse(text, strlen(text), out);
	free(text);
	return err;
}

#define BLOCK	4096

/* In the child: past the page cache, which may have what another node has since replaced. */
static int superblock_copy(void *arg, int fd)
{
	static char block[BLOCK] __attribute__((aligned(BLOCK)));
	const struct lvm_leg *leg = arg;
	int device = open(leg->device, O_RDONLY | O_DIRECT);

	if (device < 0 && errno == EINVAL)
		device = open(leg->device, O_RDONLY);
	return device < 0 || pread(device, block, BLOCK, (off_t)leg->offset) != BLOCK ||
	       write(fd, block, LVM_SUPERBLOCK_SIZE) != LVM_SUPERBLOCK_SIZE;
}

static void leg_read(const struct lvm *lvm, const struct lvm_vg *vg, struct lvm_mirror *mirror,
		     struct lvm_leg *leg)
{
	struct child_run child = {
		.what = leg->device, .timeout_ns = lvm->timeout_ns, .output_max = BLOCK
	};
	const struct lvm_pv *pv = vg->pv, *end = pv + vg->pv_count;

	/* raid0 has no superblocks. */
	if (!leg->device[0])
		return;
	while (pv < end && strcmp(pv->name, leg->device))
		pv++;
	leg->present &= pv < end;
	if (!leg->present)
		return;
	leg->offset += pv->first_extent;
	leg->present = !child_call(&child, superblock_copy, leg) &&
		       child.output_size == LVM_SUPERBLOCK_SIZE;
	if (leg->present)
		lvm_superblock_parse((const u8 *)child.output, mirror, leg);
	free(child.output);
}

int lvm_mirrors_read(struct lvm *lvm, const struct lvm_vg *vg, struct lvm_mirrors *out)
{
	const struct order order = { "lvs", vg, true, { REPORT,
		"lv_name,lv_health_status,devices,vg_extent_size", "--units", "b", "-a" } };
	char *text = NULL;
	int err;

	*out = (struct lvm_mirrors){ 0 };
	err = run(lvm, &order, &text);
	if (!err)
		err = lvm_mirrors_parse(text, strlen(text), out);
	free(text);
	for (unsigned int i = 0; !err && i < out->count; i++)
		for (unsigned int j = 0; j < out->mirror[i].count; j++)
			leg_read(lvm, vg, &out->mirror[i], &out->mirror[i].leg[j]);
	return err;
}

int lvm_dms_read(struct lvm *lvm, struct lvm_dms *out)
{
	static const char *const argv[] = {
		"dmsetup", "info", "-c", "--noheadings", "--separator", "/", "-o",
		"uuid,name,vg_name,lv_name,lv_layer,major,minor,open,readonly", NULL
	};
	char *text = NULL;
	int err;

	*out = (struct lvm_dms){ 0 };
	err = lvm_exec(lvm, "info", argv, &text);
	if (!err)
		err = lvm_dms_parse(text, out);
	free(text);
	return err;
}

/* ---- changing ---- */

/* "  system ID: NAME"; the only report of it that there is. */
int lvm_system_id(struct lvm *lvm, char out[LVM_SYSTEM_ID_MAX])
{
	const struct order order = { .name = "systemid" };
	char *text = NULL;
	const char *colon;
	int err = run(lvm, &order, &text);

	out[0] = '\0';
	colon = err ? NULL : strchr(text, ':');
	if (!err && !colon)
		err = -EPROTO;
	if (!err)
		err = base_str_copy(out, LVM_SYSTEM_ID_MAX, base_str_trim((char *)colon + 1));
	free(text);
	return err;
}

static void as_owner(const struct lvm_vg *vg, char config[CONFIG_MAX])
{
	base_str_print(config, CONFIG_MAX, "global/system_id_source=\"lvmlocal\" "
		       "local/system_id=\"%s\"", vg->system_id);
}

/*
 * A host may change groups that belong to one of its extra IDs.  The former metadata are not
 * archived, because that fails on a full root disk.
 */
int lvm_vg_own(struct lvm *lvm, const struct lvm_vg *vg, const char *system_id)
{
	char owner[CONFIG_MAX] = "", config[CONFIG_MAX];
	const struct order order = { "vgchange", vg, true, { "-y", "--systemid", system_id,
							     "--config", config } };

	if (!strcmp(vg->system_id, system_id))
		return 0;
	if (vg->system_id[0] && lvm->nameless)
		as_owner(vg, owner);
	else if (vg->system_id[0])
		base_str_print(owner, sizeof(owner), "local/extra_system_ids=[\"%s\"]",
			       vg->system_id);
	base_str_print(config, sizeof(config), "backup/archive=0 %s", owner);
	return run(lvm, &order, NULL);
}

int lvm_vg_autoactivation_set(struct lvm *lvm, const struct lvm_vg *vg, bool on)
{
	char owner[CONFIG_MAX] = "", config[CONFIG_MAX];
	const struct order order = { "vgchange", vg, true, { "-y", "--setautoactivation",
							     on ? "y" : "n", "--config", config } };

	if (vg->autoactivation == on || lvm_old_known())
		return 0;
	if (vg->system_id[0])
		as_owner(vg, owner);
	base_str_print(config, sizeof(config), "backup/archive=0 %s", owner);
	return run(lvm, &order, NULL);
}

int lvm_vg_change(struct lvm *lvm, const struct lvm_vg *vg, const char *const *change)
{
	struct order order = { "vgchange", vg, true, { "-y" } };

	for (unsigned int i = 0; i < 4 && change[i]; i++)
		order.options[1 + i] = change[i];
	return run(lvm, &order, NULL);
}

int lvm_vg_run(struct lvm *lvm, const struct lvm_vg *vg, const char *command,
	       const char *const *words)
{
	char config[CONFIG_MAX];
	/* All disks are looked at: the command may name one that the group does not have yet. */
	struct lvm_vg anywhere = *vg;
	struct order order = { command, &anywhere, false, { "--config", config } };

	anywhere.pv_count = 0;
	as_owner(vg, config);
	for (unsigned int i = 0; i < OPTIONS_MAX - 2 && words[i]; i++)
		order.options[2 + i] = words[i];
	return run(lvm, &order, NULL);
}

int lvm_vg_activate(struct lvm *lvm, const struct lvm_vg *vg, enum lvm_mode mode)
{
	char config[CONFIG_MAX];
	struct order order = { "vgchange", vg, true, { "-ay" } };
	unsigned int used = 1;

	if (mode == LVM_DEACTIVATE)
		order.options[0] = "-an";
	if (mode == LVM_REFRESH)
		order.options[0] = "--refresh";
	/* LVM's default would start a mirror whose leg has gone since it was judged. */
	if (mode == LVM_ACTIVATE || mode == LVM_ACTIVATE_DEGRADED) {
		order.options[used++] = "--activationmode";
		order.options[used++] = mode == LVM_ACTIVATE ? "complete" : "degraded";
	}
	if ((mode != LVM_ACTIVATE && mode != LVM_DEACTIVATE) || lvm->nameless) {
		as_owner(vg, config);
		order.options[used++] = "--config";
		order.options[used] = config;
	}
	if (mode == LVM_ACTIVATE_READ_ONLY) {
		size_t length = strlen(config);

		base_str_print(config + length, sizeof(config) - length,
			       " activation/read_only_volume_list=[\"%s\"]", vg->name);
	}
	return run(lvm, &order, NULL);
}

int lvm_dm_remove(struct lvm *lvm, const struct lvm_dm *dm)
{
	const char *const argv[] = { "dmsetup", "remove", dm->name, NULL };

	return lvm_exec(lvm, dm->name, argv, NULL);
}

/* The end of a scrub writes the superblocks, also if it is cut short. */
void lvm_legs_record(struct lvm *lvm, const struct lvm_dm *dm)
{
	const char *argv[] = { "dmsetup", "message", dm->name, "0", "check", NULL };

	if (lvm_exec(lvm, dm->name, argv, NULL))
		return;
	argv[4] = "idle";
	lvm_exec(lvm, dm->name, argv, NULL);
}
