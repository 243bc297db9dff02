// SPDX-License-Identifier: GPL-2.0-or-later
#include "alert.h"

#include <ctype.h>

#define ADDRESS_MAX	254

bool alert_is_address(const char *word)
{
	const char *at = strchr(word, '@');

	if (!(isalnum((unsigned char)word[0]) || word[0] == '_') || strlen(word) > ADDRESS_MAX ||
	    (at && (!at[1] || strchr(at + 1, '@'))))
		return false;
	for (; *word; word++)
		if (!isalnum((unsigned char)*word) && !strchr("@._+-='", *word))
			return false;
	return true;
}
