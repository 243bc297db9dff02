/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_SERVICE_H
#define CMSRVASSISTD_SERVICE_H

#include "cmsrvassistd.h"

int assistd_service_start(struct assistd_package *package, u16 service);
void assistd_service_exit_send(struct assistd_package *package, u16 service, int status);
u32 assistd_services_alive(const struct assistd_package *package);
/* Follow a service that runs already, as process @pid (0: it did not run) that began at
 * @born (0: not known).  Without it the service has failed; what is left is killed. */
void assistd_service_adopt(struct assistd_package *package, u16 service, pid_t pid, u64 born);
/* The cgroup of its last start. */
void assistd_service_path(const struct assistd_package *package, u16 service, char *out,
			  size_t size);
void assistd_service_ended(struct assistd_process *process, int status);
/* Report an end that assistd_monitor_hold() has kept. */
void assistd_service_exit_release(struct assistd_package *package, u16 service, int status);

#endif
