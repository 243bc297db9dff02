/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operations "reload" and "rekey": the files are read here, for the real-time thread. */
#ifndef CMCLD_RELOAD_H
#define CMCLD_RELOAD_H

#include "cmcld_job.h"

/* "reload": see cmclconfd_install.h. {only}: the ids that change it while other nodes are away. */
void cmcld_reload(struct cmcld_job *job, json_t *args);
/* "rekey" {}: use the present key files. */
void cmcld_reload_key(struct cmcld_job *job, json_t *args);

/* Once a second while @config->expecting: take over the outcome, even if the leader has died. */
void cmcld_reload_tick(struct cmcld_jobs *jobs, const struct cmcld_config *config);

#endif
