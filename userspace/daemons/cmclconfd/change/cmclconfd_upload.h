/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Configurations that are being sent here piece by piece; from the loop only. */
#ifndef CMCLCONFD_UPLOAD_H
#define CMCLCONFD_UPLOAD_H

#include "cmclconfd.h"

/* A whole upload, or NULL after an error reply to @request. */
struct clconfd_upload *clconfd_upload_find(struct clconfd *daemon, struct ipc_request *request,
					   const char *id);
/* Adds the checksums of the whole upload @id, or else of the installed configuration, to @state. */
void clconfd_upload_tell(struct clconfd *daemon, const char *id, json_t *state);
void clconfd_upload_drop(struct clconfd_upload *upload);
void clconfd_upload_forget(struct clconfd *daemon, const char *id);

/* Copies the bytes of an upload to a job; false after an error reply. */
bool clconfd_upload_take_copy(struct ipc_job *job, const char *id);

/* Operation "stage": {id, size, offset, data in hexadecimal, copy?} -> {got}. */
void clconfd_upload_take(struct ipc_request *request, json_t *args, void *arg);

#endif
