// SPDX-License-Identifier: GPL-2.0-or-later
#include "installed_conf.h"

#include <base/base.h>
#include <conf/conf_binary.h>

#include <stdlib.h>

static int fail(int err, const char *text, const char **reason)
{
	if (reason)
		*reason = text;
	return err;
}

int installed_conf_read(const char *path, bool staged, struct conf *conf, const char **reason)
{
	char *data;
	ssize_t size = base_file_read(path, CONF_BINARY_MAX, &data);
	size_t skip = 0;
	int err;

	if (size < 0)
		return fail((int)size, base_file_error((int)size), reason);
	if (staged && strchr(data, '\n'))
		skip = strcspn(data, "\n") + 1;
	err = size ? conf_decode(conf, data + skip, (size_t)size - skip, reason) :
	      fail(-EINVAL, "it is empty", reason);
	free(data);
	return err;
}

int installed_conf_load(const char *path, struct conf **conf, const char **reason)
{
	int err;

	*conf = malloc(sizeof(**conf));
	if (!*conf)
		return fail(-ENOMEM, "out of memory", reason);
	err = installed_conf_read(path, false, *conf, reason);
	if (err) {
		free(*conf);
		*conf = NULL;
	}
	return err;
}

int installed_conf_renew(const char *path, struct conf **conf, const char **reason)
{
	struct conf_binary_head head;
	char *data = NULL;
	ssize_t size = *conf ? base_file_read(path, CONF_BINARY_MAX, &data) : -ENOENT;
	bool same = size > 0 && !conf_binary_head(&head, data, (size_t)size, NULL) &&
		    head.checksum == (*conf)->checksum;

	free(data);
	if (same)
		return 0;
	free(*conf);
	return installed_conf_load(path, conf, reason);
}

bool installed_conf_damaged(int err)
{
	return err == -EINVAL || err == -ENOTSUP;
}
