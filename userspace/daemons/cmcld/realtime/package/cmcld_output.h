/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a failed start or halt has printed and left.  Every member logs it, because the package's
 * node may be about to reset itself.  A line that is lost is not repeated.
 */
#ifndef CMCLD_OUTPUT_H
#define CMCLD_OUTPUT_H

#include "cmcld_pkg.h"
#include "cmcld_snapshot.h"

void cmcld_output_news(void *cmcld, const struct assist_message *news);
void cmcld_output_message(struct cmcld *cmcld, u16 from, const void *data, size_t size);
/* These two keep the errors of cmcld_errors.h. */
void cmcld_output_changed(const char *package, const struct pkg_status *status);
void cmcld_output_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot);
/* The answer to a request that has failed, with what a failed halt was seen to have left. */
void cmcld_output_result(const struct cmcld *cmcld, const struct pkg_action *result,
			 char text[CMCLD_REPLY_TEXT_MAX]);
/* The newest such line that @node has sent; or NULL. */
const char *cmcld_output_line(enum assist_output kind, const char *package, u16 node, u32 run);

#endif
