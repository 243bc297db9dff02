/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_SOCKET_H
#define CMSRVASSISTD_SOCKET_H

#include "cmsrvassistd.h"

int assistd_socket_open(struct assistd *assistd);
/* From now on this cmcld is neither told nor obeyed. */
void assistd_socket_disown(struct assistd *assistd);
void assistd_socket_close(struct assistd *assistd);
/* Send to cmcld; without one, or when it does not keep up, the message is lost:
 * after it connects again it is told what there is. */
void assistd_send(struct assistd *assistd, struct assist_message *message);
void assistd_step_send(struct assistd_package *package, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* READY, once nothing is left to be cleared away. */
void assistd_ready_check(struct assistd *assistd);

#endif
