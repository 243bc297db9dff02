/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status of a package shows what its run has, also if the package was changed since. */
#ifndef CMCLD_JSON_RUN_H
#define CMCLD_JSON_RUN_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

/* The outline of the package's run, if that differs from the configuration; else size 0. */
struct conf_outline cmcld_json_run_outline(const struct cmcld_snapshot *snapshot, int index);

/* Replaces the storage and scripts of the package in @out. */
void cmcld_json_run(json_t *out, struct conf_outline outline, bool is_up);

/* Says in @out, a package or an instance, whether it was changed since @run began. */
void cmcld_json_run_mark(json_t *out, const struct cmcld_snapshot *snapshot, int index,
			 const struct pkg_status *run);

#endif
