// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reports of LVM: {"report": [{"<kind>": [{"<field>": "<text>", ...}, ...]}, ...]}.  All
 * values are texts; a field that is set says "1" or a word, one that is not "0" or "".
 */
#include "lvm_mirror.h"

#include <base/base_json.h>
#include <stdlib.h>

static bool is_set(const json_t *row, const char *field)
{
	const char *text = base_json_text(row, field);

	return *text && strcmp(text, "0") && strcmp(text, "-1") && strcmp(text, "unknown");
}

/* Return: a number, 0 for anything else. */
static unsigned int number_of(const json_t *row, const char *field)
{
	u64 value;

	return base_str_u64(base_json_text(row, field), 0, UINT32_MAX, &value) ? 0 :
	       (unsigned int)value;
}

/* A name that was cut would be another's. */
static int take(const json_t *row, const char *field, char *out, size_t size)
{
	return base_str_copy(out, size, base_json_text(row, field)) ? -EPROTO : 0;
}

/* Calls @each for the rows of a kind. */
static int rows(const char *text, size_t size, const char *kind,
		int (*each)(void *arg, const json_t *row), void *arg)
{
	json_t *root = utf8_loadb(text, size, JSON_DISABLE_EOF_CHECK);
	const json_t *reports = json_object_get(root, "report"), *report, *row;
	int err = json_is_array(reports) ? 0 : -EPROTO;
	size_t i, j;

	json_array_foreach(reports, i, report)
		json_array_foreach(json_object_get(report, kind), j, row)
			if (!err)
				err = json_is_object(row) ? each(arg, row) : -EPROTO;
	json_decref(root);
	return err;
}

/* One entry more, all zero. */
static void *grow(void *list, unsigned int *count, size_t size)
{
	char *more = realloc(*(void **)list, (*count + 1) * size);

	if (!more)
		return NULL;
	*(void **)list = more;
	return memset(more + size * (*count)++, 0, size);
}

/* ---- volume groups: a row for each disk ---- */

static struct lvm_vg *vg_of(struct lvm_vgs *vgs, const char *uuid)
{
	for (unsigned int i = 0; i < vgs->count; i++)
		if (!strcmp(vgs->vg[i].uuid, uuid))
			return &vgs->vg[i];
	return grow(&vgs->vg, &vgs->count, sizeof(*vgs->vg));
}

static int pv_add(struct lvm_vg *vg, const json_t *row)
{
	struct lvm_pv *pv = grow(&vg->pv, &vg->pv_count, sizeof(*pv));

	if (!pv)
		return -ENOMEM;
	pv->major = number_of(row, "pv_major");
	pv->minor = number_of(row, "pv_minor");
	pv->first_extent = strtoull(base_json_text(row, "pe_start"), NULL, 10);
	pv->missing = is_set(row, "pv_missing") || base_json_text(row, "pv_name")[0] != '/';
	vg->missing += pv->missing;
	base_str_copy(pv->uuid, sizeof(pv->uuid), base_json_text(row, "pv_uuid"));
	return take(row, "pv_name", pv->name, sizeof(pv->name));
}

static int vg_row(void *arg, const json_t *row)
{
	struct lvm_vgs *vgs = arg;
	struct lvm_vg *vg;
	int err;

	/* A disk that is in no group. */
	if (!*base_json_text(row, "vg_name"))
		return 0;
	vg = vg_of(vgs, base_json_text(row, "vg_uuid"));
	if (!vg)
		return -ENOMEM;
	err = take(row, "vg_name", vg->name, sizeof(vg->name));
	err = err ? err : take(row, "vg_uuid", vg->uuid, sizeof(vg->uuid));
	err = err ? err : take(row, "vg_systemid", vg->system_id, sizeof(vg->system_id));
	err = err ? err : take(row, "vg_tags", vg->tags, sizeof(vg->tags));
	/* "1073741824B" */
	vg->bytes = strtoull(base_json_text(row, "vg_size"), NULL, 10);
	vg->autoactivation = is_set(row, "vg_autoactivation");
	vg->exported = is_set(row, "vg_exported");
	return err ? err : pv_add(vg, row);
}

int lvm_vgs_parse(const char *text, size_t size, struct lvm_vgs *out)
{
	*out = (struct lvm_vgs){ 0 };
	return rows(text, size, "pv", vg_row, out);
}

void lvm_vgs_free(struct lvm_vgs *vgs)
{
	for (unsigned int i = 0; i < vgs->count; i++)
		free(vgs->vg[i].pv);
	free(vgs->vg);
	*vgs = (struct lvm_vgs){ 0 };
}

bool lvm_vg_has_tag(const struct lvm_vg *vg, const char *tag)
{
	size_t length = strlen(tag);

	for (const char *at = vg->tags; at; at = strchr(at, ',')) {
		at += *at == ',';
		if (!strncmp(at, tag, length) && (!at[length] || at[length] == ','))
			return true;
	}
	return false;
}

/* ---- logical volumes: a row for each segment ---- */

static int lv_row(void *arg, const json_t *row)
{
	struct lvm_lvs *lvs = arg;
	struct lvm_lv *lv;
	int err;

	if (lvs->count && !strcmp(lvs->lv[lvs->count - 1].name, base_json_text(row, "lv_name")))
		return 0;
	lv = grow(&lvs->lv, &lvs->count, sizeof(*lv));
	if (!lv)
		return -ENOMEM;
	lv->active = is_set(row, "lv_active");
	/* A cache pool that is listed serves no volume. */
	lv->skipped = is_set(row, "lv_skip_activation") ||
		      !strcmp(base_json_text(row, "segtype"), "cache-pool");
	lv->copies = is_set(row, "origin") || is_set(row, "lv_allocation_locked");
	lv->partial = !strcmp(base_json_text(row, "lv_health_status"), "partial");
	base_str_print(lv->type, sizeof(lv->type), "%s", base_json_text(row, "segtype"));
	err = take(row, "lv_name", lv->name, sizeof(lv->name));
	return err ? err : take(row, "lv_path", lv->path, sizeof(lv->path));
}

int lvm_lvs_parse(const char *text, size_t size, struct lvm_lvs *out)
{
	*out = (struct lvm_lvs){ 0 };
	return rows(text, size, "lv", lv_row, out);
}

void lvm_lvs_free(struct lvm_lvs *lvs)
{
	free(lvs->lv);
	*lvs = (struct lvm_lvs){ 0 };
}

/* ---- RAID volumes: a row for each segment of "[data_rimage_0]" and "[data_rmeta_0]" ---- */

static struct lvm_mirror *mirror_of(struct lvm_mirrors *mirrors, const char *name)
{
	struct lvm_mirror *mirror;

	for (unsigned int i = 0; i < mirrors->count; i++)
		if (!strcmp(mirrors->mirror[i].name, name))
			return &mirrors->mirror[i];
	mirror = grow(&mirrors->mirror, &mirrors->count, sizeof(*mirror));
	if (!mirror)
		return NULL;
	base_str_print(mirror->name, sizeof(mirror->name), "%s", name);
	for (unsigned int i = 0; i < LVM_LEGS_MAX; i++)
		mirror->leg[i].present = true;
	return mirror;
}

/* "/dev/sdb(12)"; the offset is counted from the disk's first extent. */
static int leg_place(struct lvm_leg *leg, const json_t *row)
{
	const char *device = base_json_text(row, "devices"), *extent = strrchr(device, '(');

	if (!extent || extent - device >= LVM_DEVICE_MAX)
		return -EPROTO;
	base_str_print(leg->device, sizeof(leg->device), "%.*s", (int)(extent - device), device);
	leg->offset = strtoull(extent + 1, NULL, 10) *
		      strtoull(base_json_text(row, "vg_extent_size"), NULL, 10);
	return 0;
}

static int leg_row(void *arg, const json_t *row)
{
	const char *whole = base_json_text(row, "lv_name");
	char name[LVM_NAME_MAX], *meta, *part, *end;
	struct lvm_mirror *mirror;
	unsigned long index;

	base_str_print(name, sizeof(name), "%s", whole + (*whole == '['));
	meta = strstr(name, "_rmeta_");
	part = meta ? meta : strstr(name, "_rimage_");
	if (!part)
		return 0;
	index = strtoul(strchr(part + 1, '_') + 1, &end, 10);
	/* What a leg is made of in its turn: "data_rimage_0_imeta". */
	if (*end && *end != ']')
		return 0;
	if (index >= LVM_LEGS_MAX)
		return -EPROTO;
	*part = '\0';
	mirror = mirror_of(arg, name);
	if (!mirror)
		return -ENOMEM;
	if (index >= mirror->count)
		mirror->count = (unsigned int)index + 1;
	/* No device: vgreduce --removemissing has left the leg without a disk. */
	if (!strcmp(base_json_text(row, "lv_health_status"), "partial") ||
	    !*base_json_text(row, "devices"))
		mirror->leg[index].present = false;
	return meta && *base_json_text(row, "devices") && !mirror->leg[index].device[0] ?
	       leg_place(&mirror->leg[index], row) : 0;
}

int lvm_mirrors_parse(const char *text, size_t size, struct lvm_mirrors *out)
{
	*out = (struct lvm_mirrors){ 0 };
	return rows(text, size, "lv", leg_row, out);
}

/* ---- device-mapper ---- */

/* "LVM-", UUID of the group, UUID of the volume, perhaps "-" and which part of it. */
#define UUID_SIZE	32

/*
 * The parts of RAID, mirror and integrity volumes have no suffix in their UUID.  LVM
 * reserves these names for its hidden volumes: lvm(8), VALID NAMES.
 */
static bool is_hidden(const char *lv)
{
	static const char *const reserved[] = {
		"_cdata", "_cmeta", "_corig", "_cpool", "_cvol", "_imeta", "_iorig", "_mimage",
		"_mlog", "_pmspare", "_rimage", "_rmeta", "_tdata", "_tmeta", "_vdata", "_vorigin",
		"_wcorig",
	};

	for (size_t i = 0; i < sizeof(reserved) / sizeof(reserved[0]); i++)
		if (strstr(lv, reserved[i]))
			return true;
	return !strncmp(lv, "pvmove", 6);
}

static int dm_take(struct lvm_dms *dms, char *line)
{
	char *field[9] = { NULL }, *rest = line;
	u64 number[3];
	struct lvm_dm *dm;

	for (unsigned int i = 0; i < 9; i++) {
		field[i] = strsep(&rest, "/");
		if (!field[i])
			return 0;
	}
	if (strncmp(field[0], "LVM-", 4) || strlen(field[0]) < 4 + 2 * UUID_SIZE)
		return 0;
	for (unsigned int i = 0; i < 3; i++)
		if (base_str_u64(base_str_trim(field[5 + i]), 0, UINT32_MAX, &number[i]))
			return -EPROTO;
	dm = grow(&dms->dm, &dms->count, sizeof(*dm));
	if (!dm)
		return -ENOMEM;
	base_str_print(dm->vg_uuid, sizeof(dm->vg_uuid), "%.*s", UUID_SIZE, field[0] + 4);
	dm->part = strlen(field[0]) > 4 + 2 * UUID_SIZE || *field[4] || is_hidden(field[3]);
	dm->major = (unsigned int)number[0];
	dm->minor = (unsigned int)number[1];
	dm->open = (unsigned int)number[2];
	/* "Read-only" or "Writeable". */
	dm->read_only = !strncasecmp(field[8], "read", 4);
	if (base_str_copy(dm->name, sizeof(dm->name), field[1]) ||
	    base_str_copy(dm->vg, sizeof(dm->vg), field[2]) ||
	    base_str_copy(dm->lv, sizeof(dm->lv), field[3]))
		return -EPROTO;
	return 0;
}

int lvm_dms_parse(const char *text, struct lvm_dms *out)
{
	char *copy = strdup(text), *rest = copy, *line;
	int err = copy ? 0 : -ENOMEM;

	*out = (struct lvm_dms){ 0 };
	while (!err && (line = strsep(&rest, "\n")))
		err = dm_take(out, line);
	free(copy);
	return err;
}

void lvm_dms_free(struct lvm_dms *dms)
{
	free(dms->dm);
	*dms = (struct lvm_dms){ 0 };
}

bool lvm_dm_is_of(const struct lvm_dm *dm, const struct lvm_vg *vg)
{
	const char *at = dm->vg_uuid;

	for (const char *of = vg->uuid; *of; of++) {
		if (*of == '-')
			continue;
		if (*at++ != *of)
			return false;
	}
	return at > dm->vg_uuid && !*at;
}

/* The name is vg-lv, with each hyphen of theirs doubled. */
bool lvm_dm_name_is_of(const char *name, const char *group)
{
	for (; *group; group++) {
		if (*name++ != *group || (*group == '-' && *name++ != '-'))
			return false;
	}
	return name[0] == '-' && name[1] != '-';
}
