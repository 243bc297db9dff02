// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_logs.h"

#include <base/base_utf8.h>

#include <dirent.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#define ENTRIES_MAX	1000
#define FILES_MAX	3
#define LINES_MAX	15
#define TAIL_BYTES	4096

/* @path: of the file @name in the directory @dir */
struct log_file {
	int dir;
	const char *name;
	char path[BASE_PATH_MAX];
	struct stat st;
};

typedef void (*file_visitor)(const struct log_file *file, void *arg);

struct reading {
	const struct service_logs *logs;
	service_logs_visitor visit;
	const void *arg;
	unsigned int files;
};

/* These logs belong to the system, even if a unit has the same name. */
static const char *const system_logs[] = {
	"", ".*", "audit", "auth", "cron", "daemon", "journal", "kern", "mail", "private", "sudo",
	"tocsin", "user", NULL
};
/* Rotated logs, the requests of clients, and names that could not be quoted. */
static const char *const skipped_files[] = {
	"*.[0-9]", "*.[0-9][0-9]", "*.[gx]z", "*.bz2", "*.zst", "*access*", "*[!-A-Za-z0-9_.@]*",
	NULL
};

static bool matches_any(const char *name, const char *const *patterns)
{
	for (; *patterns; patterns++)
		if (!fnmatch(*patterns, name, 0))
			return true;
	return false;
}

/* The service's user may own the directory, and could link a file that only root may read. */
static bool is_plain(const struct stat *st)
{
	return S_ISREG(st->st_mode) && st->st_nlink == 1;
}

static void file_visit(int dir, const char *dir_path, const char *name, file_visitor visit,
		       void *arg)
{
	struct log_file file = { .dir = dir, .name = name };

	base_str_print(file.path, sizeof(file.path), "%s/%s", dir_path, name);
	if (!matches_any(name, skipped_files) &&
	    !fstatat(dir, name, &file.st, AT_SYMLINK_NOFOLLOW) && is_plain(&file.st))
		visit(&file, arg);
}

/* Return: false if the directory has too many entries. */
static bool directory_visit(const char *root, const char *name, file_visitor visit, void *arg)
{
	const struct dirent *entry;
	char path[BASE_PATH_MAX];
	unsigned int count = 0;
	DIR *dir;
	int fd;

	if (matches_any(name, system_logs))
		return true;
	base_str_print(path, sizeof(path), "%s/%s", root, name);
	fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return true;
	dir = fdopendir(fd);
	if (!dir) {
		close(fd);
		return false;
	}
	while (count++ < ENTRIES_MAX && (entry = readdir(dir)))
		file_visit(fd, path, entry->d_name, visit, arg);
	closedir(dir);
	return count <= ENTRIES_MAX;
}

/* Return: false if files were left out. */
static bool files_visit(const char *root, const char *name, file_visitor visit, void *arg)
{
	int fd = open(root, O_PATH | O_DIRECTORY | O_CLOEXEC);
	char other[NAME_MAX + 1];
	bool all;

	if (fd < 0)
		return false;
	base_str_print(other, sizeof(other), "%s.log", name);
	if (!matches_any(name, system_logs))
		file_visit(fd, root, other, visit, arg);
	close(fd);
	all = directory_visit(root, name, visit, arg);
	base_str_print(other, sizeof(other), "%.*s", (int)strcspn(name, "-"), name);
	return (!strcmp(other, name) || directory_visit(root, other, visit, arg)) && all;
}

static void file_mark(const struct log_file *file, void *arg)
{
	struct service_logs *logs = arg;

	if (logs->count < SERVICE_LOGS_MAX)
		logs->mark[logs->count++] = (struct service_log_mark){
			file->st.st_dev, file->st.st_ino, file->st.st_size };
}

void service_logs_mark(struct service_logs *logs, const char *root, const char *unit)
{
	const char *end = strchr(unit, '@') ?: strrchr(unit, '.') ?: unit;

	*logs = (struct service_logs){ .count = 0 };
	base_str_print(logs->name, sizeof(logs->name), "%.*s", (int)(end - unit), unit);
	logs->complete = files_visit(root, logs->name, file_mark, logs) &&
			 logs->count < SERVICE_LOGS_MAX;
}

/* Where the new lines begin.  A file that has shrunk was written anew. */
static off_t news_offset(const struct service_logs *logs, const struct stat *st)
{
	for (unsigned int i = 0; i < logs->count; i++)
		if (logs->mark[i].device == st->st_dev && logs->mark[i].inode == st->st_ino)
			return logs->mark[i].size <= st->st_size ? logs->mark[i].size : 0;
	return logs->complete ? 0 : st->st_size;
}

/* The name may lead to another file by now.  Return: how many bytes were read. */
static size_t file_read(const struct log_file *file, off_t offset, char text[TAIL_BYTES])
{
	int fd = openat(file->dir, file->name,
			O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	ssize_t got = 0;
	struct stat st;

	if (fd < 0)
		return 0;
	if (!fstat(fd, &st) && is_plain(&st) && st.st_dev == file->st.st_dev &&
	    st.st_ino == file->st.st_ino)
		got = pread(fd, text, TAIL_BYTES, offset);
	close(fd);
	return got > 0 ? (size_t)got : 0;
}

static char *last_lines(char *text, size_t size)
{
	unsigned int lines = 0;

	for (size_t at = size; at > 1; at--)
		if (text[at - 2] == '\n' && ++lines == LINES_MAX)
			return text + at - 1;
	return text;
}

static void file_quote(const struct log_file *file, void *arg)
{
	struct reading *reading = arg;
	off_t offset = news_offset(reading->logs, &file->st);
	bool torn = file->st.st_size - offset > TAIL_BYTES;
	char text[TAIL_BYTES + 1], *rest, *line;
	size_t size;

	if (offset == file->st.st_size || reading->files == FILES_MAX)
		return;
	size = file_read(file, torn ? file->st.st_size - TAIL_BYTES : offset, text);
	if (!size || memchr(text, '\0', size))
		return;
	reading->files++;
	size = base_utf8_clean(text, size);
	text[size] = '\0';
	rest = last_lines(text, size);
	/* A torn line is left out. */
	if (torn && rest == text)
		strsep(&rest, "\n");
	while ((line = strsep(&rest, "\n")))
		if (*line)
			reading->visit(file->path, line, reading->arg);
}

void service_logs_read(const struct service_logs *logs, const char *root,
		       service_logs_visitor visit, const void *arg)
{
	files_visit(root, logs->name, file_quote,
		    &(struct reading){ .logs = logs, .visit = visit, .arg = arg });
}
