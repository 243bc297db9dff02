/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Services and modules that cmservice runs, and services that control scripts start. */
#ifndef CMSRVASSISTD_HELPER_H
#define CMSRVASSISTD_HELPER_H

#include "cmsrvassistd.h"

#include <assist/assist_service.h>

/* Notes are named by stage and index, so that they sort in the order of a start. */
#define ASSISTD_NOTE	"%d-%02u"

enum assistd_stage {
	ASSISTD_STAGE_EARLY,
	ASSISTD_STAGE_MODULE,
	ASSISTD_STAGE_SERVICE,
};

/* Start the service's first process in @cgroup; @cmd is NULL for a unit or an agent. */
int assistd_helper_spawn(struct assistd_package *package, u16 service, const char *cgroup,
			 const char *cmd);
/* Start that process ahead, for a unit. It reads the unit, and changes nothing until its step. */
void assistd_helper_park(struct assistd_package *package, u16 service, const char *cgroup);
/* Tell cmcld which services were restarted, and are not up yet. */
void assistd_helper_coming_tell(struct assistd_package *package);
void assistd_helper_coming_set(struct assistd_package *package, u16 service, bool coming);
/* Stop a unit or an agent, as a step down. */
enum pkg_outcome assistd_helper_stop(struct assistd_package *package, u16 service);
/* Record why cmservice gave the service up. Return: its cause as a status, else @status. */
int assistd_helper_status(struct assistd_package *package, u16 service, int status);
/* Do the processes of a service that ended with @status stay until its agent has stopped them? */
bool assistd_helper_spares(int status);
/* Does the next start or halt call an agent's stop, and then end the last run's cgroup? */
bool assistd_helper_stops_first(const struct assistd_package *package, u16 service);

#endif
