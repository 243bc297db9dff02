// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_level.h"

#include "base.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define FILE_MAX_BYTES	4096
#define LEVEL_MIN	2
#define LEVEL_MAX	7

static const char *const names[] = {
	[2] = "critical", [3] = "error", [4] = "warning", [5] = "notice", [6] = "info",
	[7] = "debug",
};

const char *base_level_name(int level)
{
	return level >= LEVEL_MIN && level <= LEVEL_MAX ? names[level] : "?";
}

int base_level_parse(const char *text)
{
	for (int i = LEVEL_MIN; i <= LEVEL_MAX; i++)
		if (!strcmp(text, names[i]) || (text[0] == '0' + i && !text[1]))
			return i;
	return -1;
}

static bool read_line(const char *line, long long now, struct base_level *level)
{
	return sscanf(line, "%23s %d %lld", level->program, &level->level, &level->until) == 3 &&
	       level->level >= LEVEL_MIN && level->level <= LEVEL_MAX &&
	       (!level->until || level->until > now);
}

int base_level_read(const char *path, long long now, struct base_level level[BASE_LEVEL_PROGRAMS])
{
	char *text, *line, *rest;
	int count = 0;

	if (base_file_read(path, FILE_MAX_BYTES, &text) < 0)
		return 0;
	for (line = strtok_r(text, "\n", &rest); line && count < BASE_LEVEL_PROGRAMS;
	     line = strtok_r(NULL, "\n", &rest))
		count += read_line(line, now, &level[count]);
	free(text);
	return count;
}

int base_level_set(const char *path, long long now, const struct base_level *new)
{
	struct base_level level[BASE_LEVEL_PROGRAMS + 1];
	int count = base_level_read(path, now, level), at = 0;
	char text[FILE_MAX_BYTES];
	size_t used = 0;

	while (at < count && strcmp(level[at].program, new->program))
		at++;
	if (at == BASE_LEVEL_PROGRAMS)
		return -ENOSPC;
	level[at] = *new;
	count += at == count;
	text[0] = '\0';
	for (int i = 0; i < count; i++)
		if (level[i].level >= 0)
			used += (size_t)snprintf(text + used, sizeof(text) - used, "%s %d %lld\n",
						 level[i].program, level[i].level, level[i].until);
	return base_file_write(path, text, used, 0644);
}

int base_level_now(const char *program)
{
	static _Atomic long long looked_s = -1;
	static _Atomic int known = -1;
	struct base_level level[BASE_LEVEL_PROGRAMS];
	struct timespec now;
	int found = -1;

	clock_gettime(CLOCK_REALTIME_COARSE, &now);
	if (atomic_exchange(&looked_s, now.tv_sec) == now.tv_sec)
		return atomic_load(&known);
	for (int i = base_level_read(BASE_LEVEL_FILE, now.tv_sec, level); i-- > 0;)
		if (!strcmp(level[i].program, program))
			found = level[i].level;
	atomic_store(&known, found);
	return found;
}
