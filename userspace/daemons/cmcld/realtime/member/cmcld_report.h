/* SPDX-License-Identifier: GPL-2.0-or-later */
/* MEMBER_ACTION_REPORT as log lines. */
#ifndef CMCLD_REPORT_H
#define CMCLD_REPORT_H

#include <member/member_action.h>

#include "cmcld.h"

void cmcld_report(struct cmcld *cmcld, const struct member_action *action);
/* The event for what cmsrvassistd has told. */
void cmcld_report_outcome(const struct cmcld *cmcld, const struct pkg_event *event);

#endif
