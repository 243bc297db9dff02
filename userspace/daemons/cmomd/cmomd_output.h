/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a package has printed, for the users who may administer it. */
#ifndef CMOMD_OUTPUT_H
#define CMOMD_OUTPUT_H

struct omd_call;

/* GET /v1/package-log?package=NAME[&events=1] */
void omd_output(struct omd_call *call);

#endif
