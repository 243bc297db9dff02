// SPDX-License-Identifier: GPL-2.0-or-later
/* The installed configuration in the form of cmcld's status, with nothing known. */
#include "cmsnmpd.h"

#include <installed/installed_conf.h>
#include <status/status_conf.h>

#include <stdlib.h>

json_t *snmpd_conf_read(const char *etc)
{
	char path[BASE_PATH_MAX];
	json_t *status, *package;
	struct conf *conf;
	size_t i;

	base_str_print(path, sizeof(path), "%s/cmclconfig", etc);
	if (installed_conf_load(path, &conf, NULL))
		return NULL;
	status = status_conf_document(conf, STATUS_CONF_STATES, NULL);
	json_object_set_new(status, "subnets", status_conf_subnets(conf));
	json_array_foreach(json_object_get(status, "packages"), i, package)
		json_object_set_new(package, "why",
				    utf8_string("cmcld does not run on the node that answers"));
	free(conf);
	return status;
}
