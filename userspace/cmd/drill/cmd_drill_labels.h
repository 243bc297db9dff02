/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Volumes without SELinux labels. No I/O. The fact "unlabelled" of drill-node names such a
 * fs_directory, and its value is the first file there that has no label.
 */
#ifndef TOCSIN_CMD_DRILL_LABELS_H
#define TOCSIN_CMD_DRILL_LABELS_H

#include "cmd_drill_usage.h"
#include "cmd_drill_rule.h"

/* Sets remedy and command in @finding, which is a warning, a failed step or NULL. */
static inline void drill_labels_advise(json_t *finding, const char *node, const char *directory)
{
	drill_set(finding, "remedy", "Label the volume on the node that has it mounted. If %s is "
		  "not the server's usual directory, first give it a type with semanage fcontext "
		  "on all nodes.", directory);
	drill_set(finding, "command", "cmexec %s restorecon -R %s", node, quoted(directory));
}

/* @node: the one to which the drill returns the package */
void drill_labels_judge(const struct drill_usage *usage, const char *node);

#endif
