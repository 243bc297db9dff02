/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The jobs that the timers and paths of a family start, and the reloads of its unit. One that fails
 * is no failure of the service, so it is only noted for the list of problems.
 */
#ifndef CMSERVICE_JOBS_H
#define CMSERVICE_JOBS_H

#include "cmservice_family.h"

/* Find the jobs of @family, whose start begins. */
void service_jobs_begin(const struct service *service, const struct family *family);
/* Note those whose last run has failed. */
void service_jobs_look(const struct service *service);
/* Note whether the unit's last reload has failed. @job_ended: one may have ended meanwhile. */
void service_jobs_reload_look(const struct service *service, const struct unit_state *state,
			      bool job_ended);

#endif
