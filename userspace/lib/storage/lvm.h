/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lvm: volume groups through LVM's own commands, each in a process of its own with a
 * deadline (child.h).  What a command says is for people only: what it did is read back
 * from LVM's reports and from device-mapper.
 *
 * A command that is for one volume group looks at that group's disks only, so that a disk
 * that hangs elsewhere delays it not.
 */
#ifndef TOCSIN_LVM_H
#define TOCSIN_LVM_H

#include <base/child.h>

#define LVM_NAME_MAX		128	/* of groups and volumes */
#define LVM_UUID_MAX		40
#define LVM_SYSTEM_ID_MAX	129
#define LVM_TAGS_MAX		1024
/* With the cluster's id after it, this tag marks a cluster-aware group. */
#define LVM_CLUSTER_TAG		"tocsin="
#define LVM_DEVICE_MAX		256
/* For --config: --nohints in a form that every version has. */
#define LVM_NO_HINTS		"devices/hints=\"none\""

/**
 * struct lvm - how commands are run, and what the last one said
 * @timeout_ns: of one command
 * @looks_only: without locks, for who may not write to their directory and changes nothing
 * @nameless: the host acts with the system ID of the group, not with one of its own
 * @unlisted: LVM ignores its devices file
 */
struct lvm {
	u64 timeout_ns;
	bool looks_only;
	bool nameless;
	bool unlisted;
	char said[CHILD_SAID_MAX];
};

/**
 * struct lvm_pv - one disk of a group
 * @first_extent: its offset in bytes
 * @missing: LVM does not find it, and it has no device; or it is back, and still marked so
 */
struct lvm_pv {
	char name[LVM_DEVICE_MAX];
	u64 first_extent;
	unsigned int major;
	unsigned int minor;
	bool missing;
	char uuid[LVM_UUID_MAX];
};

struct lvm_vg {
	char name[LVM_NAME_MAX];
	char uuid[LVM_UUID_MAX];
	char system_id[LVM_SYSTEM_ID_MAX];
	char tags[LVM_TAGS_MAX];	/* separated by commas */
	u64 bytes;
	bool autoactivation;
	bool exported;
	unsigned int missing;		/* disks */
	unsigned int pv_count;
	struct lvm_pv *pv;
};

struct lvm_vgs {
	unsigned int count;
	struct lvm_vg *vg;
};

/* @type: of its first segment: linear, striped, thin, ... */
struct lvm_lv {
	char name[LVM_NAME_MAX];
	char path[LVM_DEVICE_MAX];
	char type[32];
	bool active;
	bool copies;			/* a snapshot, or in a pvmove: both count as linear */
	bool skipped;			/* never activated with its group */
	bool partial;			/* a disk that it is on is missing */
};

struct lvm_lvs {
	unsigned int count;
	struct lvm_lv *lv;
};

/* A device that device-mapper has for a logical volume, or for a part of one. */
struct lvm_dm {
	char name[LVM_DEVICE_MAX];
	char vg[LVM_NAME_MAX];
	char lv[LVM_NAME_MAX];
	char vg_uuid[LVM_UUID_MAX];	/* without hyphens */
	bool part;			/* no volume that people use */
	bool read_only;
	unsigned int major;
	unsigned int minor;
	unsigned int open;
};

struct lvm_dms {
	unsigned int count;
	struct lvm_dm *dm;
};

/* ---- reading; the caller frees what was filled, also after an error ---- */

/**
 * lvm_vgs_read - the groups of all hosts, with their disks
 * @only: read again this one, from its disks; without a UUID: all groups on these disks;
 *	NULL: all disks of this host
 * Return: 0; -ETIMEDOUT, -EBUSY: a disk hangs; -ENOPKG: LVM is not installed; -EIO:
 * lvm->said; -EPROTO: no such report.
 */
int lvm_vgs_read(struct lvm *lvm, const struct lvm_vg *only, struct lvm_vgs *out);
int lvm_lvs_read(struct lvm *lvm, const struct lvm_vg *vg, struct lvm_lvs *out);

/**
 * lvm_unlisted_find - a group whose disks may be missing from LVM's devices file
 * @found: points into @all
 * Return: 0; -ENOENT, also without such a file; -ENOTUNIQ: there are copies, see lvm->said.
 */
int lvm_unlisted_find(struct lvm *lvm, const char *name, struct lvm_vgs *all,
		      const struct lvm_vg **found);

/* Adds one of its disks to the file. */
int lvm_unlisted_add(struct lvm *lvm, const struct lvm_pv *pv);

/*
 * LVM is too old to turn autoactivation off, and lvm.conf does not either: with the host's system
 * ID the group would be activated at boot.  Call it after lvm_vgs_read().
 */
bool lvm_old_activates(const struct lvm *lvm, const char *name);

/* Asks the kernel; no disk is read, no lock taken. */
int lvm_dms_read(struct lvm *lvm, struct lvm_dms *out);

void lvm_vgs_free(struct lvm_vgs *vgs);
void lvm_lvs_free(struct lvm_lvs *lvs);
void lvm_dms_free(struct lvm_dms *dms);

/* ---- reports as text; no I/O ---- */

int lvm_vgs_parse(const char *text, size_t size, struct lvm_vgs *out);
int lvm_lvs_parse(const char *text, size_t size, struct lvm_lvs *out);
int lvm_dms_parse(const char *text, struct lvm_dms *out);

/* Return: how many of its disks this host lacks; @text says so. */
unsigned int lvm_vg_absent(const struct lvm_vg *vg, char *text, size_t size);

bool lvm_vg_has_tag(const struct lvm_vg *vg, const char *tag);

/* The group of @dm is @vg; by UUID, for names can be the same. */
bool lvm_dm_is_of(const struct lvm_dm *dm, const struct lvm_vg *vg);
/* Is this name of device-mapper's that of a volume of @group? */
bool lvm_dm_name_is_of(const char *name, const char *group);

/* ---- changing; 0 only says that the command was content: read it back ---- */

/* This host's system ID, "" for none. */
int lvm_system_id(struct lvm *lvm, char out[LVM_SYSTEM_ID_MAX]);

/* Give a group another owner, whoever has it now; "": none. */
int lvm_vg_own(struct lvm *lvm, const struct lvm_vg *vg, const char *system_id);

/* As its present owner.  An old LVM has no such property, and reports it as off. */
int lvm_vg_autoactivation_set(struct lvm *lvm, const struct lvm_vg *vg, bool on);

/* @change: options of vgchange, ended by NULL, at most 4. */
int lvm_vg_change(struct lvm *lvm, const struct lvm_vg *vg, const char *const *change);

enum lvm_mode {
	LVM_ACTIVATE,
	LVM_ACTIVATE_DEGRADED,		/* with disks missing, as the group's present owner */
	LVM_ACTIVATE_READ_ONLY,		/* as its present owner */
	LVM_ACTIVATE_FOREIGN,		/* writable, as its present owner */
	LVM_REFRESH,			/* reload the active volumes, as its present owner */
	LVM_DEACTIVATE,
};

int lvm_vg_activate(struct lvm *lvm, const struct lvm_vg *vg, enum lvm_mode mode);

#define LVM_WORDS_MAX	40

/* Any command of LVM, as the group's present owner. @words: ended by NULL */
int lvm_vg_run(struct lvm *lvm, const struct lvm_vg *vg, const char *command,
	       const char *const *words);

/**
 * lvm_exec - run mdadm, cryptsetup or drbdadm in the same way as LVM's commands
 * @what: a second command for it is refused while the first one hangs
 * @output: may be NULL; else the caller frees it
 * Return: as lvm_vgs_read().
 */
int lvm_exec(struct lvm *lvm, const char *what, const char *const *argv, char **output);

/* Remove one device from the kernel; refused while it is open. Reads no disk. */
int lvm_dm_remove(struct lvm *lvm, const struct lvm_dm *dm);

#endif
