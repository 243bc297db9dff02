/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmsrvassistd runs the monitor of a generic resource as a package with one service.  The name of
 * that package begins with "@", as no configured one does.
 */
#ifndef TOCSIN_ASSIST_MONITOR_H
#define TOCSIN_ASSIST_MONITOR_H

#include "assist.h"

/* The longest that a start takes, and a halt beyond GENERIC_RESOURCE_HALT_TIMEOUT. */
#define ASSIST_MONITOR_SLACK_NS	(10 * CORE_NS_PER_S)

/* Memory for the texts of one struct assist_package. */
struct assist_monitor_texts {
	char name[CONF_NAME_MAX + 1];
	char log[sizeof(ASSIST_LOG_DIR "/.log") + CONF_NAME_MAX];
	char word[3][ASSIST_WORD_MAX];
};

/* Is this the name of a monitor's package? @package may be NULL. */
bool assist_monitor_is(const char *package);
void assist_monitor_name(const char *resource, char out[CONF_NAME_MAX + 1]);

/**
 * assist_monitor_fill - all of the package but for the names of node and cluster
 * @cmd: NULL for a HALT, which goes by what the START had
 */
void assist_monitor_fill(struct assist_package *out, struct assist_monitor_texts *texts,
			 const char *resource, const char *cmd, u64 halt_timeout_ns);

#endif
