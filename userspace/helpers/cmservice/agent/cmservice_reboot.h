/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An agent's work can outlast a reboot, as a link in /etc does. So the agent's note has a copy on
 * the disk. A survivor is such work from before the boot, until it is seen to be gone.
 */
#ifndef CMSERVICE_REBOOT_H
#define CMSERVICE_REBOOT_H

#include "cmservice.h"

/* Before the agent's start, and after its stop. A disk that cannot be written prevents neither. */
void service_reboot_remember(const struct service *service);
void service_reboot_forget(const struct service *service);

/* Find and stop the survivors of all packages. Return: an exit code. */
int service_reboot_clean(void);
/* Try again for @package, which must not run on this node. This replaces the environment. */
void service_reboot_retry(const char *package);
bool service_reboot_survived(const struct service *service);

#endif
