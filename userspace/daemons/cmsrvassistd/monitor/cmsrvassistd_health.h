/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health of a package's storage (storage.rst, When storage fails). No function waits. */
#ifndef CMSRVASSISTD_HEALTH_H
#define CMSRVASSISTD_HEALTH_H

#include "cmsrvassistd_mount.h"

#include <storage/diskcheck.h>
#include <storage/latency.h>
#include <storage/mounts.h>

/* From the best to the worst. */
enum assistd_health {
	ASSISTD_HEALTHY,
	ASSISTD_UNKNOWN,	/* it cannot be checked */
	ASSISTD_IMPAIRED,	/* reported, but a move would not help */
	ASSISTD_BROKEN,		/* PKG_STORAGE_BROKEN */
	ASSISTD_LOST,		/* PKG_STORAGE_LOST */
	ASSISTD_PENDING,	/* no result yet: the last one stands */
};

struct assistd_finding {
	enum assistd_health health;
	char why[ASSIST_STORAGE_WHY_MAX];
	bool reserved, unconfirmed;	/* only from assistd_health_reservation() */
};

/* One round of checks for a package.  Keys of checks that touch its mounts begin with @prefix. */
struct assistd_look {
	const struct assistd *assistd;
	const struct assist_package *def;
	const struct mounts *mounts;
	struct diskcheck_round round;
	char prefix[CONF_NAME_MAX + 8];
};

/* What a file system of a run was when it was last seen; its names may change or vanish. */
struct assistd_identity {
	dev_t number;		/* in the mount table */
	dev_t device;		/* 0: it has none */
	struct latency nfs;
};

struct assistd_finding assistd_finding(enum assistd_health health, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* A silent or failed check means ASSISTD_LOST. */
struct assistd_finding assistd_finding_of(struct diskcheck_result result);
struct assistd_finding assistd_health_device(const struct assistd_look *look, const char *path);
/* The disks of a group that is active here. */
struct assistd_finding assistd_health_group(const struct assistd_look *look, const char *group);
/* Of one that this node may have to activate.  @hidden: an array or LUKS may be below it. */
struct assistd_finding assistd_health_standby(const struct assistd_look *look, const char *group,
					      bool hidden);
/* @kind: "vg" or "device".  BROKEN: its reservation is lost. */
struct assistd_finding assistd_health_reservation(const struct assistd_look *look,
						  const char *kind, const char *name);
/* After a failed halt.  HEALTHY: this node still has it. */
struct assistd_finding assistd_health_remains(const struct assistd_look *look, const char *kind,
					      const char *name);

#endif
