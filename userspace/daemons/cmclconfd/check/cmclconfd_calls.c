// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_calls.h"

#include <glob.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#include <assist/assist_agents.h>

/* The service may never run on this node again. */
#define KEEP_S	(24 * 3600)

static json_t *call_read(const char *path)
{
	char name[BASE_PATH_MAX], *rest = name, *text;
	const char *package, *service;
	struct stat st;
	json_t *call;

	if (stat(path, &st) || time(NULL) - st.st_mtime > KEEP_S ||
	    base_file_read(path, ASSIST_AGENTS_CALL_MAX, &text) < 0)
		return NULL;
	base_str_print(name, sizeof(name), "%s", basename(path));
	package = strsep(&rest, ":");
	service = strsep(&rest, ":");
	call = utf8_pack("{s:s, s:s, s:o}", "package", package, "service", service,
			 "call", utf8_string(text));
	free(text);
	return call;
}

json_t *clconfd_calls_list(const struct clconfd *daemon)
{
	json_t *list = json_array();
	glob_t files;

	if (glob(clconfd_run(daemon, ASSIST_AGENTS_CALLS "/*:*:{run,probe,stop}"), GLOB_BRACE, NULL,
		 &files))
		return list;
	for (size_t i = 0; i < files.gl_pathc; i++)
		json_array_append_new(list, call_read(files.gl_pathv[i]));
	globfree(&files);
	return list;
}
