// SPDX-License-Identifier: GPL-2.0-or-later
/* The status document as far as the configuration can fill it. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"
#include "cmd_view.h"

#include <status/status_conf.h>

#include <stdlib.h>

/* Released versions of -f json print these members of a package last. */
static void states_move_last(json_t *package)
{
	static const char *const members[] = { "status", "state", "node" };

	for (size_t i = 0; i < sizeof(members) / sizeof(members[0]); i++) {
		json_t *value = json_incref(json_object_get(package, members[i]));

		if (!json_object_del(package, members[i]))
			utf8_object_set_new(package, members[i], value);
	}
}

json_t *view_from_configuration(bool down)
{
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	json_t *status, *package;
	size_t at;

	if (!conf)
		return NULL;
	status = status_conf_document(conf, STATUS_CONF_QUORUM | (down ? STATUS_CONF_STATES : 0),
				      cluster_self());
	json_array_foreach(json_object_get(status, "packages"), at, package)
		states_move_last(package);
	free(conf);
	return status;
}
