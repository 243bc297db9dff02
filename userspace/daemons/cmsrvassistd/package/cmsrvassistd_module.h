/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Modules: what a package can be made of.  A module is one file, and a row in the table
 * of cmsrvassistd_module.c, whose order is that of a start.
 */
#ifndef CMSRVASSISTD_MODULE_H
#define CMSRVASSISTD_MODULE_H

#include "cmsrvassistd.h"

/**
 * struct assistd_module - one type of steps
 * @type: as cmcld calls them, see assist/assist.h; "": each package has one step of it
 * @storage: instead of @type: the keyword of each kind of storage that has this flag
 * @lasting: what a step brings about outlives the package's processes: it is taken down
 *	for another incarnation of this node, too
 * @whole: all that a package has of this type is one step, see cmsrvassistd_job.h; @take
 *	sees each
 * @work: for assistd_batch_up() and assistd_batch_down()
 * @take: look at a step of a new definition; what of it others need goes into the package.
 *	Return: NULL, or what is wrong with it.  May be NULL
 * @up, @down: take the step; whoever waits for it is told by assistd_step_send() what is
 *	done.  @down is also called for what may never have been up.  Return: PKG_OK: done;
 *	PKG_UNABLE: under way, assistd_package_advance() follows; else how it failed
 * @clear: before a start: undo at once what an earlier run may have left; may be NULL
 * @prepare: do ahead of @up what is harmless while the package runs elsewhere; may be NULL
 * @ended: a step down that was under way is done; may be NULL
 */
struct assistd_module {
	const char *type;
	u16 storage;
	bool lasting;
	bool whole;
	const struct assistd_work *work;
	const char *(*take)(struct assistd_package *package, const struct assistd_step *step);
	enum pkg_outcome (*up)(struct assistd_package *package, const struct assistd_step *step);
	enum pkg_outcome (*down)(struct assistd_package *package,
				 const struct assistd_step *step);
	void (*clear)(struct assistd_package *package, const struct assistd_step *step);
	void (*prepare)(struct assistd_package *package, const struct assistd_step *step);
	void (*ended)(struct assistd_package *package, const struct assistd_step *step);
};

extern const struct assistd_module assistd_module_left;		/* cmsrvassistd_left.c */
extern const struct assistd_module assistd_module_pre;		/* cmsrvassistd_script.c */
extern const struct assistd_module assistd_module_vg;		/* cmsrvassistd_group.c */
extern const struct assistd_module assistd_module_pv;
extern const struct assistd_module assistd_module_below;	/* cmsrvassistd_layer.c */
extern const struct assistd_module assistd_module_above;
extern const struct assistd_module assistd_module_tape;		/* cmsrvassistd_tape.c */
extern const struct assistd_module assistd_module_device;	/* cmsrvassistd_device.c */
extern const struct assistd_module assistd_module_fs;		/* cmsrvassistd_fs.c */
extern const struct assistd_module assistd_module_external;
extern const struct assistd_module assistd_module_halt_script;
extern const struct assistd_module assistd_module_run_script;
extern const struct assistd_module assistd_module_address;	/* cmsrvassistd_relocate.c */
extern const struct assistd_module assistd_module_address_last;
extern const struct assistd_module assistd_module_service;	/* cmsrvassistd_service.c */
extern const struct assistd_module assistd_module_leftover;	/* cmsrvassistd_leftover.c */
extern const struct assistd_module assistd_module_purged;
extern const struct assistd_module assistd_module_early;	/* cmsrvassistd_toolkit.c */
extern const struct assistd_module assistd_module_user;
extern const struct assistd_module assistd_module_primary;	/* cmsrvassistd_primary.c */

enum assistd_begun {
	ASSISTD_BEGUN_NONE,
	ASSISTD_BEGUN_LASTING,		/* what outlives processes */
	ASSISTD_BEGUN_ALL,
};

/* Of a new definition; package->fault says what of it cannot be taken. */
void assistd_steps_build(struct assistd_package *package);
/* Which of the steps are taken for begun: a walk down takes those. */
void assistd_steps_begun(struct assistd_package *package, enum assistd_begun begun);
/* Undo at once what an earlier run may have left. */
void assistd_steps_clear(struct assistd_package *package);
/* A step down has failed; the first one is reported. @name NULL: the step's value. */
void assistd_step_blame(struct assistd_package *package, const char *name);
/* The same for the step at which a start has failed. */
void assistd_start_blame(struct assistd_package *package, const char *name);
/* Its module's type, or the keyword of its kind of storage. */
const char *assistd_step_type(const struct assist_package *def, const struct assistd_step *step);
/* How a step failed that this node could not take. */
enum pkg_outcome assistd_failure(struct assistd_package *package);

#endif
