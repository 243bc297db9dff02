/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inside pure/conf: values and checks of services. */
#ifndef TOCSIN_CONF_SERVICE_VALUE_H
#define TOCSIN_CONF_SERVICE_VALUE_H

#include "conf_value.h"
#include <conf/conf_service.h>

/* For CONF_KIND_SERVICE: is the value, which is not empty, well formed? What is allowed? */
bool conf_service_value(const struct conf_keyword *keyword, const struct conf_value *value);
const char *conf_service_allowed(const struct conf_keyword *keyword);

/* Do the lines of each service fit together? */
void conf_check_services(const struct conf *conf, const struct conf_package *package,
			 struct conf_report *report);

#endif
