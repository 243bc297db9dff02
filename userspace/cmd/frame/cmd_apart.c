// SPDX-License-Identifier: GPL-2.0-or-later
/* Commands that are programs of their own, so that the others do not need their libraries. */
#include "cmd.h"

#include <sys/stat.h>
#include <unistd.h>

#include <base/child_start.h>

/* The program lies beside this one. A link there would lead back here. */
static int become(char **argv)
{
	char own[BASE_PATH_MAX] = "", path[BASE_PATH_MAX];
	const char *slash = readlink("/proc/self/exe", own, sizeof(own) - 1) > 0 ?
			    strrchr(own, '/') : NULL;
	struct stat st;

	if (!slash)
		return cmd_error("/proc is not mounted; call %s by its own name", cmd_name);
	base_str_print(path, sizeof(path), "%.*s/%s", (int)(slash - own), own, cmd_name);
	if (lstat(path, &st) || !S_ISREG(st.st_mode))
		return cmd_error("the program %s is not installed", path);
	return cmd_error("%s: %s", path,
			 strerror(-child_become(path, (const char *const *)argv, NULL)));
}

int cmimport_main(int argc, char **argv)
{
	return become(argv);
}
