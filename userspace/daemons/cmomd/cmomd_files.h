/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration for users who may look. Only administrators get its values. */
#ifndef CMOMD_FILES_H
#define CMOMD_FILES_H

struct omd_call;

/* GET /v1/package-file?package=NAME */
void omd_files_package(struct omd_call *call);

/* GET /v1/history */
void omd_files_history(struct omd_call *call);

#endif
