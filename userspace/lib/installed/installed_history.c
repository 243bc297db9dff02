// SPDX-License-Identifier: GPL-2.0-or-later
#include "installed_history.h"
#include "installed_conf.h"

#include <base/base.h>

#include <glob.h>
#include <stdlib.h>

void installed_history_secrets(struct secrets *secrets, const char *directory)
{
	struct conf *earlier = malloc(sizeof(*earlier));
	char pattern[BASE_PATH_MAX];
	glob_t files = { 0 };

	secrets->failed |= !earlier;
	base_str_print(pattern, sizeof(pattern), "%s/*", directory);
	if (earlier)
		glob(pattern, 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (!installed_conf_read(files.gl_pathv[i], true, earlier, NULL))
			secrets_add_conf(secrets, earlier);
	globfree(&files);
	free(earlier);
}
