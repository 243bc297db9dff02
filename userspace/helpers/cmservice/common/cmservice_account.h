/* SPDX-License-Identifier: GPL-2.0-or-later */
/* With tells_accounts: print "account ID user|group NAME" for what a service names. */
#ifndef CMSERVICE_ACCOUNT_H
#define CMSERVICE_ACCOUNT_H

#include "cmservice.h"

void service_unit_accounts_print(const struct service *service, const char *unit);
/* @xml: the agent's meta-data */
void service_agent_accounts_print(const struct service *service, const char *xml);

#endif
