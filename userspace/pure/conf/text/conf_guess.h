/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The forms in which passwords appear in commands, options and printed text. */
#ifndef TOCSIN_CONF_GUESS_H
#define TOCSIN_CONF_GUESS_H

#include <conf/conf_secret.h>

/**
 * enum conf_guess - how much is suspect
 * A wrong guess in a printed text may cost the cause of a failure, so fewer forms count there.
 * @CONF_GUESS_PROBE: a setting whose first word, if that is a URL, is the service's own
 */
enum conf_guess {
	CONF_GUESS_PRINTED,
	CONF_GUESS_SETTING,
	CONF_GUESS_PROBE,
};

void conf_guess(const char *text, size_t length, enum conf_guess kind, conf_secret_found_t *found,
		void *arg);

#endif
