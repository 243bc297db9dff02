// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_secret.h"

#include <base/base.h>
#include <base/base_utf8.h>

/* @word: "KEYWORD=VALUE" */
static void word_add(struct secrets *secrets, struct conf_secret_line line, const char *word)
{
	const char *equal = strchr(word, '=');

	if (!equal)
		return;
	line.keyword = strncmp(word, "cmd=", strlen("cmd=")) ? word : "service_cmd";
	line.keyword_length = strcspn(line.keyword, "=");
	line.value = equal + 1;
	secrets_add_line(secrets, &line);
}

void assistd_secrets_add(struct secrets *secrets, const struct assist_package *def)
{
	const char *marks[CONF_SECRET_MARKS_MAX], *value;
	struct conf_secret_line line = { .marks = marks };

	for (u16 at = 0; at < def->word_count && line.mark_count < CONF_SECRET_MARKS_MAX; at++)
		if ((value = assist_step_value(def, at, ".secret")))
			marks[line.mark_count++] = value;
	for (u16 at = 0; at < def->variable_count; at++)
		word_add(secrets, line, def->variable[at]);
	for (u16 at = 0; at < def->word_count; at++)
		word_add(secrets, line, def->word[at] + (*def->word[at] == '.'));
	for (u16 at = 0; at < def->word_count; at++)
		if ((value = assist_step_value(def, at, "service")))
			secrets_spare(secrets, value);
	secrets_spare(secrets, def->name ?: "");
	secrets_spare(secrets, def->node ?: "");
}

void assistd_secrets_hide(const struct assist_package *def, const char *text, char *out,
			  size_t size)
{
	struct secrets secrets = { 0 };

	assistd_secrets_add(&secrets, def);
	secrets_hide_into(&secrets, text, out, size);
	base_utf8_line(out);
	secrets_free(&secrets);
}
