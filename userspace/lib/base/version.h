/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_VERSION_H
#define TOCSIN_VERSION_H

#include "release.h"

/* The size of a buffer for a version. */
#define TOCSIN_VERSION_MAX	16

/* What the releases 0.1, 0.2 and 0.3 all say, and their name where nothing tells them apart. */
#define TOCSIN_VERSION_EARLY		"0.1"
#define TOCSIN_VERSION_EARLY_NAME	"0.3 or earlier"

/* The oldest release whose nodes, quorum servers and modules work with this one. */
#define TOCSIN_VERSION_OLDEST		"0.6"
/* What follows the name of an older release in a message. */
#define BASE_VERSION_TOO_OLD \
	", which is too old for release " TOCSIN_VERSION "; upgrade through release " \
	TOCSIN_VERSION_OLDEST
#define BASE_VERSION_REFUSAL_MAX	200

/* Does this release work with a program that calls itself @version? */
bool base_version_is_supported(const char *version);

/**
 * base_version_refusal - the message for a program that is too old
 * @who: its subject, such as "the quorum server"
 * Return: @text, or NULL if @version is supported.
 */
const char *base_version_refusal(const char *who, const char *version,
				 char text[BASE_VERSION_REFUSAL_MAX]);

#endif
