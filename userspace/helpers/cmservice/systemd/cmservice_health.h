/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Watches the members of a family, whose head stays active whatever happens to them. The service
 * fails if a member has failed, has lost its daemon or is in a crash loop, or if none of the head's
 * daemons runs. Jobs do not count.
 */
#ifndef CMSERVICE_HEALTH_H
#define CMSERVICE_HEALTH_H

#include "cmservice_family.h"

/* From worst to best. Only a single member can be HEALTH_DOWN; a family has then failed. */
enum health_verdict { HEALTH_FAILED, HEALTH_DOWN, HEALTH_COMING, HEALTH_UP };

/* Choose the members to watch. False: after service_fail(). */
bool service_health_begin(struct service *service, const struct family *family);
/*
 * HEALTH_COMING: no daemon runs, but systemd works on one, and for no longer than @patience_ns.
 * HEALTH_FAILED comes after service_fail(). A unit without members is HEALTH_UP.
 */
enum health_verdict service_health_look(struct service *service, u64 patience_ns);
/* The head has not started. Return: a member has failed, and service_fail() has named it. */
bool service_health_blame(struct service *service);
/* Log the last output of the members that are still starting. */
void service_health_late_log(const struct service *service);

#endif
