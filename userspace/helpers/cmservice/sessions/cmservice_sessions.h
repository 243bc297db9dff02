/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSERVICE_SESSIONS_H
#define CMSERVICE_SESSIONS_H

/* Keep the processes of all packages from opening sessions of logind. Return: an exit code. */
int service_sessions_deny(void);

#endif
