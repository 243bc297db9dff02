/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_AGAIN_H
#define CMSRVASSISTD_AGAIN_H

#include "cmsrvassistd.h"

/* Another start, once nothing is left of the last one. */
void assistd_service_again(struct assistd *assistd, const struct assist_message *message);
void assistd_again_end(struct assistd_process *process);
/* The timeout of a start that waits, or NULL. */
sd_event_source *assistd_again_timer(const struct assistd_process *process);
/* Start the service when its former processes are gone. */
void assistd_again_begin(struct assistd_process *process, u32 restarts);

#endif
