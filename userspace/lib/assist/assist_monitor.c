// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_monitor.h"

#include <base/base.h>

bool assist_monitor_is(const char *package)
{
	return package && package[0] == '@';
}

/* The longest names leave no room for the mark, so a digest stands for their end. */
void assist_monitor_name(const char *resource, char out[CONF_NAME_MAX + 1])
{
	if (strlen(resource) < CONF_NAME_MAX)
		base_str_print(out, CONF_NAME_MAX + 1, "@%s", resource);
	else
		base_str_print(out, CONF_NAME_MAX + 1, "@%.29s@%08x", resource,
			       pkg_name_digest(resource));
}

void assist_monitor_fill(struct assist_package *out, struct assist_monitor_texts *texts,
			 const char *resource, const char *cmd, u64 halt_timeout_ns)
{
	assist_monitor_name(resource, texts->name);
	base_str_print(texts->log, sizeof(texts->log), ASSIST_LOG_DIR "/%s.log", texts->name);
	memset(out, 0, sizeof(*out));
	out->name = texts->name;
	out->log_file = texts->log;
	out->run_timeout_ns = ASSIST_MONITOR_SLACK_NS;
	out->halt_timeout_ns = halt_timeout_ns + ASSIST_MONITOR_SLACK_NS;
	if (!cmd)
		return;
	base_str_print(texts->word[0], ASSIST_WORD_MAX, "service=%s", resource);
	base_str_print(texts->word[1], ASSIST_WORD_MAX, "cmd=%s", cmd);
	base_str_print(texts->word[2], ASSIST_WORD_MAX, "service_halt=%llu",
		       (unsigned long long)halt_timeout_ns);
	for (; out->word_count < 3; out->word_count++)
		out->word[out->word_count] = texts->word[out->word_count];
}
