// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_load.h"
#include "cmd.h"

#include <base/base.h>
#include <base/base_option.h>
#include <conf/conf_binary.h>

#include <errno.h>
#include <stdlib.h>

static size_t read_all(const char *path, char **out)
{
	ssize_t size = base_file_read(path, CONF_BINARY_MAX, out);

	if (size > 0)
		return (size_t)size;
	if (size == -ENOENT)
		cmd_error("%s does not exist: this node is in no cluster; cmapplyconf makes one. "
			  "If it was reinstalled, run on another node: cmrunnode %s", path,
			  base_host_name());
	else if (size == -EACCES)
		cmd_error("%s: only root may read it", path);
	else
		cmd_error("%s: %s; copy the file from another node of the cluster", path,
			  size ? base_file_error((int)size) : "it is empty");
	return 0;
}

struct conf *cmd_conf_load(const char *path)
{
	struct conf *conf = malloc(sizeof(*conf));
	char *buf = NULL;
	const char *reason = NULL;
	size_t length;

	if (!conf) {
		cmd_error("out of memory");
		goto err_free;
	}
	length = read_all(path, &buf);
	if (!length)
		goto err_free;
	if (conf_decode(conf, buf, length, &reason)) {
		cmd_error("%s: %s; copy the file from another node of the cluster", path,
			  reason ? reason : "damaged");
		goto err_free;
	}
	free(buf);
	return conf;

err_free:
	free(buf);
	free(conf);
	return NULL;
}
