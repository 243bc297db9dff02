// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmtaped.h"

#include <installed/installed_conf.h>

#include <stdlib.h>

static int read_file(const char *path, struct conf **conf, char text[TAPED_TEXT_MAX])
{
	const char *reason;
	int err = installed_conf_load(path, conf, &reason);

	if (err == -ENOENT)
		base_str_print(text, TAPED_TEXT_MAX, "this node is not in a cluster; tocsin deploy "
			       "creates one");
	else if (err)
		base_str_print(text, TAPED_TEXT_MAX, "%s: %s; copy the file from another node",
			       path, reason);
	return err;
}

int taped_conf_read(const struct taped *daemon, struct conf **out, u64 *key,
		    char text[TAPED_TEXT_MAX])
{
	struct conf *conf;
	const struct conf_node *self;
	char path[BASE_PATH_MAX];
	int err;

	*out = NULL;
	base_str_print(path, sizeof(path), "%s/cmclconfig", daemon->options.etc);
	err = read_file(path, &conf, text);
	self = err ? NULL : conf_node_by_name(conf, daemon->options.node);
	if (!err && !self) {
		base_str_print(text, TAPED_TEXT_MAX, "%s is not a node of cluster %s; see tocsin "
			       "status", daemon->options.node, conf->cluster.name);
		err = -ENOENT;
	}
	if (err) {
		free(conf);
		return err;
	}
	if (key)
		*key = scsi_guard_key(conf->cluster.id, self->id);
	*out = conf;
	return 0;
}
