/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The results of cmdrill. */
#ifndef TOCSIN_CMCLCONFD_DRILL_H
#define TOCSIN_CMCLCONFD_DRILL_H

#include "cmclconfd.h"

/* "drill" {package?} -> {last, digest, leads}; {mark} announces a step, {drills} stores results. */
void clconfd_drill(struct ipc_request *request, json_t *args, void *arg);
/* "drills" {} -> {drills}: the field "drill" of the status for each package */
void clconfd_drills(struct ipc_request *request, json_t *args, void *arg);

#endif
