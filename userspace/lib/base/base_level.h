/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How much each daemon logs, changed while they run: a file of lines
 *
 *	<program> <level> <until: seconds since 1970, 0: no end>
 *
 * in /run, so that it is gone after a boot.  base_log() looks once a second whether it has
 * changed; cmlogd does it for cmcld, whose real-time thread reads no files.
 */
#ifndef TOCSIN_BASE_LEVEL_H
#define TOCSIN_BASE_LEVEL_H

#define BASE_LEVEL_FILE		"/run/tocsin/log-levels"
#define BASE_LEVEL_PROGRAMS	16

struct base_level {
	char program[24];
	int level;			/* of syslog(3): this and what is more urgent */
	long long until;
};

/* Those that are in force at @now (seconds since 1970). Return: how many. */
int base_level_read(const char *path, long long now, struct base_level level[BASE_LEVEL_PROGRAMS]);

/**
 * base_level_set - change that of one program
 * @level: @level->level below 0: back to the default
 * Return: 0 or -errno; -ENOSPC: too many programs.
 */
int base_level_set(const char *path, long long now, const struct base_level *level);

/* That of @program, looked up at most once a second; -1: nobody has set it. Any thread. */
int base_level_now(const char *program);

/* Words: critical, error, warning, notice, info, debug; or 2 to 7. -1: something else. */
int base_level_parse(const char *text);
const char *base_level_name(int level);

#endif
