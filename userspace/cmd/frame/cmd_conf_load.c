// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_load.h"
#include "cmd.h"

#include <base/base.h>
#include <base/base_option.h>
#include <installed/installed_conf.h>

#include <errno.h>

struct conf *cmd_conf_load(const char *path)
{
	const char *reason;
	struct conf *conf;
	int err = installed_conf_load(path, &conf, &reason);

	if (err == -ENOENT)
		cmd_error("%s does not exist: this node is not in a cluster; tocsin deploy creates "
			  "one. If it was reinstalled, run on another node: tocsin start %s", path,
			  base_host_name());
	else if (err == -EACCES)
		cmd_error("%s: only root may read it", path);
	else if (err == -ENOMEM)
		cmd_error("out of memory");
	else if (err)
		cmd_error("%s: %s; copy the file from another node of the cluster", path, reason);
	return conf;
}
