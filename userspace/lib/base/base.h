/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * base: what every daemon and command needs: the cluster's clock, random
 * numbers, hexadecimal text, bounded strings, files written all or nothing, the
 * first line of scripts, the limit of open files.
 * core_assert_failed() (kmod/core/core_env.h) also lives in this library: it
 * prints place and condition on stderr and aborts.
 */
#ifndef TOCSIN_BASE_H
#define TOCSIN_BASE_H

#include "core_env.h"

#include <sys/types.h>

/* Longest file name taken, with its NUL. */
#define BASE_PATH_MAX	4096

#define BASE_NS_PER_US	1000ULL
#define BASE_NS_PER_MS	1000000ULL
#define BASE_NS_PER_S	1000000000ULL

/**
 * base_clock_ns - the clock of leases, ages and waits, in nanoseconds
 * CLOCK_MONOTONIC_RAW + (CLOCK_BOOTTIME - CLOCK_MONOTONIC): the raw clock, not
 * slewed by NTP, plus the time suspended.  This is what the kernel module
 * computes, to within a few microseconds.  sd-event timers run on
 * CLOCK_BOOTTIME, which NTP slews: set them with a relative delay, and compare
 * with this clock when they fire.
 * Context: any thread; does not block; never goes backwards in one thread.
 */
u64 base_clock_ns(void);

/* Fill @out with @size random bytes from the kernel; aborts if it cannot. */
void base_random(void *out, size_t size);

/* 64 random bits, never 0. */
u64 base_random_u64(void);

/* Write 2 * @size lower-case digits and a NUL to @out. */
void base_hex_write(char *out, const void *in, size_t size);

/**
 * base_hex_read - read exactly @size bytes from exactly 2 * @size digits
 * Return: 0; -EINVAL when @text is shorter, longer or not hexadecimal.
 */
int base_hex_read(const char *text, void *out, size_t size);

/* Copy a string with its NUL. Return: 0, or -ENAMETOOLONG with @out empty. */
int base_str_copy(char *out, size_t size, const char *text);

/* Print into @out; a text that does not fit is cut and still ends with NUL. */
void base_str_print(char *out, size_t size, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/**
 * base_str_u64 - read a whole decimal number
 * Return: 0; -EINVAL: not a number, sign or trailing text; -ERANGE: not within
 * @min..@max.
 */
int base_str_u64(const char *text, u64 min, u64 max, u64 *out);

/* Cut white space at both ends, in place; returns the first character kept. */
char *base_str_trim(char *text);

/**
 * base_file_read - read a whole file
 * @max: largest size taken, bytes
 * @out: set to an allocated buffer, one NUL beyond the end; the caller frees it
 * A pipe or a terminal is read to its end, however long that takes; a pipe without
 * a writer is refused after 2 s.
 * Return: size; -EFBIG when larger than @max; -ENXIO: a pipe that nobody writes
 * to; -errno of open or read. base_file_error() has the words.
 */
ssize_t base_file_read(const char *path, size_t max, char **out);

/* The same for who must not hang: a pipe that gives no end within @wait_ns (0: no
 * limit) is refused with -ETIMEDOUT. */
ssize_t base_file_read_within(const char *path, size_t max, u64 wait_ns, char **out);

/* An error of the two in words, with a next step where strerror() has none. */
const char *base_file_error(int error);

/**
 * base_file_write - replace a file, all or nothing, durably
 * Writes <path>.new, syncs it, renames it, syncs the directory: after a crash at
 * any point the old or the new content is there.  Blocks on the disk.
 * Return: 0 or -errno; on error the old content is there, or (the directory could
 * not be synced) the new one.
 */
int base_file_write(const char *path, const void *data, size_t size, mode_t mode);

/* The same for a file that is overwritten in place from then on: btrfs is asked not to
 * copy on write. */
int base_file_reserve(const char *path, const void *data, size_t size, mode_t mode);

/* Has an upgrade replaced or removed the file from which this process was started? */
bool base_program_is_replaced(void);

/**
 * base_script_check - does its first line keep a script from running?
 * Finds Windows line ends, byte-order marks, an interpreter that is not there: the
 * kernel's word for them, "No such file or directory", names the script itself.
 * @why: set to what is wrong and the remedy, unless 0 is returned
 * Return: 0: nothing is wrong, or it is no script, or cannot be read; 1: it will
 * hardly do what it is meant to; -ENOENT: it cannot be executed.
 */
int base_script_check(const char *path, char *why, size_t size);

/**
 * base_script_argument - the script that a command line gives to a well-known interpreter
 * @path: for "/usr/bin/python3 -u /opt/app.py 80" set to "/opt/app.py"
 * Return: false if there is none, or if the shell would have to expand its name.
 */
bool base_script_argument(const char *command, char *path, size_t size);

/**
 * base_files_raise - allow this process as many open files as it may have
 * The usual limit of 1024 is for programs that use select(); the hard limit is
 * the real one.  Called once, first of all, in main().
 */
void base_files_raise(void);

/* Give a child, before it runs a stranger's program (0: this process is the child), the
 * limit that this process was started with. */
void base_files_restore(pid_t pid);

#endif
