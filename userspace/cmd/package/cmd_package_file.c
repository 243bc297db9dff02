// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_package_file.h"
#include "cmd.h"

#include <sys/stat.h>

#include <base/base.h>
#include <base/base_save.h>
#include <installed/module.h>

int package_file_read(const char *path, char **text, size_t *length)
{
	ssize_t size = base_file_read(path, PACKAGE_FILE_MAX / 4, text);

	if (size < 0) {
		*text = NULL;
		return cmd_error("%s: %s", path, base_file_error((int)size));
	}
	*length = (size_t)size;
	if (strlen(*text) != *length)
		return cmd_error("%s: %s", path, base_file_error(EILSEQ));
	return CMD_OK;
}

int package_file_parse(struct conf *conf, const char *path, const char *text, size_t length)
{
	struct conf_report report = { .file = &path };
	char line[CONF_ERROR_TEXT_MAX];

	conf_init(conf);
	conf_parse_modular(conf, text, length, 0, &report, module_find);
	for (u16 i = 0; i < report.count; i++) {
		if (!path)
			report.error[i].place.line = 0;
		conf_print_error(&report, &report.error[i], line, sizeof(line));
		fprintf(stderr, "%s\n", line);
	}
	if (!report.errors)
		return CMD_OK;
	return cmd_error("%u error%s: nothing was written", report.errors,
			 report.errors == 1 ? "" : "s");
}

int package_file_writable(const char *path, bool force)
{
	struct stat st;

	if (!path || lstat(path, &st))
		return CMD_OK;
	if (!S_ISREG(st.st_mode))
		return cmd_error("%s is not a regular file", path);
	return force ? CMD_OK : cmd_error("%s exists; -f replaces it", path);
}

int package_file_write(const char *path, const char *text, mode_t mode, bool force)
{
	int err;

	if (package_file_writable(path, force))
		return CMD_FAILED;
	if (path)
		err = base_file_save(path, text, strlen(text), mode, true);
	else
		err = fputs(text, stdout) < 0 || fflush(stdout) ? -errno : 0;
	return err ? cmd_error("%s: %s", path ? path : "standard output", strerror(-err)) : CMD_OK;
}
