// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_resets.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "cmcld_log.h"

#define HEAD		"tocsin-resets 1"
#define BYTES_MAX	4096
#define HOUR_S		3600
/* Once or twice may happen to anybody; the third one waits. */
#define FREE_OF_WAIT	2
#define WAIT_NS		(60 * BASE_NS_PER_S)
#define WAIT_NS_MAX	(15 * WAIT_NS)

static int line_take(struct cmcld_resets *resets, char *line)
{
	char *value = strchr(line, ' ');
	u64 number;

	if (!value)
		return -EINVAL;
	*value++ = '\0';
	if (!strcmp(line, "boot"))
		return base_str_copy(resets->boot, sizeof(resets->boot), value) ? -EINVAL : 0;
	if (base_str_u64(value, 0, UINT64_MAX, &number))
		return -EINVAL;
	if (!strcmp(line, "left"))
		resets->left = number <= CMCLD_LEFT_PURGED ? number : CMCLD_LEFT_IN_ORDER;
	else if (!strcmp(line, "down") && resets->count < CMCLD_RESETS_MAX)
		resets->at_s[resets->count++] = number;
	else
		return -EINVAL;
	return 0;
}

int cmcld_resets_parse(struct cmcld_resets *resets, char *text)
{
	char *line = strsep(&text, "\n");

	memset(resets, 0, sizeof(*resets));
	if (strcmp(line, HEAD))
		return -EINVAL;
	while ((line = strsep(&text, "\n")))
		if (*line && line_take(resets, line))
			return -EINVAL;
	return 0;
}

static void note(struct cmcld_resets *resets, u64 now_s)
{
	if (resets->count == CMCLD_RESETS_MAX)
		memmove(&resets->at_s[0], &resets->at_s[1],
			--resets->count * sizeof(resets->at_s[0]));
	resets->at_s[resets->count++] = now_s;
}

/* A clock that was set back since says nothing: within an hour in either direction. */
static bool recent(u64 at_s, u64 now_s)
{
	return (at_s < now_s ? now_s - at_s : at_s - now_s) < HOUR_S;
}

unsigned int cmcld_resets_begin(struct cmcld_resets *resets, const char *boot, u64 now_s)
{
	bool purged = resets->left == CMCLD_LEFT_PURGED;
	bool again = !purged && !strcmp(resets->boot, boot);
	unsigned int i, count = 0;

	if (purged || (!again && *resets->boot && !resets->left))
		note(resets, now_s);
	base_str_print(resets->boot, sizeof(resets->boot), "%s", boot);
	resets->left = CMCLD_LEFT_NOT;
	for (i = 0; i < resets->count; i++)
		count += recent(resets->at_s[i], now_s);
	return again ? 0 : count;
}

u64 cmcld_resets_wait_ns(unsigned int count)
{
	u64 wait_ns = WAIT_NS;

	if (count <= FREE_OF_WAIT)
		return 0;
	while (--count > FREE_OF_WAIT && wait_ns < WAIT_NS_MAX)
		wait_ns *= 2;
	return wait_ns < WAIT_NS_MAX ? wait_ns : WAIT_NS_MAX;
}

void cmcld_resets_load(struct cmcld_resets *resets, const char *path)
{
	char *text;
	ssize_t size = base_file_read(path, BYTES_MAX, &text);

	memset(resets, 0, sizeof(*resets));
	if (size == -ENOENT)
		return;
	if (size < 0) {
		cmcld_log(LOG_WARNING, "Cannot read %s: %s. The number of recent resets is "
			  "unknown.", path, strerror((int)-size));
		return;
	}
	if (cmcld_resets_parse(resets, text)) {
		cmcld_log(LOG_WARNING, "%s is damaged: the number of recent resets is unknown",
			  path);
		memset(resets, 0, sizeof(*resets));
	}
	free(text);
}

int cmcld_resets_save(const struct cmcld_resets *resets, const char *path)
{
	char text[BYTES_MAX];
	size_t used;
	unsigned int i;

	used = (size_t)snprintf(text, sizeof(text), HEAD "\nboot %s\nleft %d\n", resets->boot,
				resets->left);
	for (i = 0; i < resets->count; i++)
		used += (size_t)snprintf(text + used, sizeof(text) - used, "down %" PRIu64 "\n",
					 resets->at_s[i]);
	return base_file_write(path, text, used, 0600);
}
