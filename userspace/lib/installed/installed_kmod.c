// SPDX-License-Identifier: GPL-2.0-or-later
#include "installed_kmod.h"

#include <stdlib.h>
#include <unistd.h>
#include <base/base.h>
#include <base/version.h>

#define FILE_MAX	4096

const char *installed_kmod_error(const char *run, char error[INSTALLED_KMOD_ERROR_MAX])
{
	char path[BASE_PATH_MAX], *text;

	base_str_print(path, sizeof(path), "%s/module-error", run);
	if (!access(INSTALLED_KMOD_DIRECTORY, F_OK) || base_file_read(path, FILE_MAX, &text) < 0)
		return NULL;
	base_str_print(error, INSTALLED_KMOD_ERROR_MAX, "%s", base_str_trim(text));
	free(text);
	return error;
}

const char *installed_kmod_refusal(const char *module, char error[INSTALLED_KMOD_ERROR_MAX])
{
	char path[BASE_PATH_MAX], text[BASE_VERSION_REFUSAL_MAX], *version;
	const char *refusal;

	base_str_print(path, sizeof(path), "%s/version", module);
	if (base_file_read(path, FILE_MAX, &version) < 0)
		return NULL;
	refusal = base_version_refusal("the loaded tocsin.ko", version, text);
	free(version);
	if (!refusal)
		return NULL;
	base_str_print(error, INSTALLED_KMOD_ERROR_MAX, "%s, or reboot to load a newer module",
		       refusal);
	return error;
}
