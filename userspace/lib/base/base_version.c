// SPDX-License-Identifier: GPL-2.0-or-later
#include "version.h"

#include <stdio.h>
#include <string.h>

#include "base.h"

/* The modules of 0.1 to 0.3 call themselves "1", which has no second number. */
static bool parse(const char *version, unsigned int *major, unsigned int *minor)
{
	return sscanf(version, "%4u.%4u", major, minor) == 2;
}

bool base_version_is_supported(const char *version)
{
	unsigned int major, minor;

	return parse(version, &major, &minor) && strverscmp(version, TOCSIN_VERSION_OLDEST) >= 0;
}

const char *base_version_refusal(const char *who, const char *version,
				 char text[BASE_VERSION_REFUSAL_MAX])
{
	char name[TOCSIN_VERSION_MAX] = TOCSIN_VERSION_EARLY_NAME;
	unsigned int major, minor;

	if (base_version_is_supported(version))
		return NULL;
	if (parse(version, &major, &minor) && strcmp(version, TOCSIN_VERSION_EARLY))
		base_str_print(name, sizeof(name), "%u.%u", major, minor);
	base_str_print(text, BASE_VERSION_REFUSAL_MAX, "%s has release %s" BASE_VERSION_TOO_OLD,
		       who, name);
	return text;
}
