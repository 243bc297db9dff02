/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status of a package shows what its run has, also if the package was changed since. */
#ifndef CMCLD_JSON_RUN_H
#define CMCLD_JSON_RUN_H

#include <base/jsontext.h>

#include "cmcld_snapshot.h"

/* The outline of the package's run, if that differs from the configuration; else size 0. */
struct conf_outline cmcld_json_run_outline(const struct cmcld_snapshot *snapshot, int index);

/* Marks the package in @out, and replaces its storage and scripts. */
void cmcld_json_run(json_t *out, struct conf_outline outline, bool is_up);

#endif
