/* SPDX-License-Identifier: GPL-2.0 */
/* The trial of the kernel's egress hook. The functions may sleep, and run one at a time. */
#ifndef TOCSIN_GATE_TRIAL_H
#define TOCSIN_GATE_TRIAL_H

#include "gate.h"

/* Notes an obstacle unless the trial has passed. Each call repeats a trial without a result. */
void tocsin_trial_survey(struct tocsin_obstacle *found);
void tocsin_trial_exit(void);

#endif
