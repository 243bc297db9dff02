// SPDX-License-Identifier: GPL-2.0-or-later
#include "base.h"
#include "base_utf8.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

/* The kernel looks at as much of a file for its "#!" line (BINPRM_BUF_SIZE). */
#define HEAD_SIZE	256

#define LINE_ENDS	"run sed -i 's/\\r$//' on it"

static bool begins(const char *head, const char *mark)
{
	return !strncmp(head, mark, strlen(mark));
}

/*
 * Finds what editors put in front of a text; "#!" is not seen behind it.  A program has NUL bytes
 * too, but begins with ASCII.
 */
static bool mark_found(const char *head, size_t length, char *why, size_t size)
{
	if (strlen(head) < length && !base_utf8_valid(head, strcspn(head, "\n")))
		base_str_print(why, size, "%s", base_file_error(EILSEQ));
	else if (begins(head, "\xef\xbb\xbf"))
		base_str_print(why, size, "a byte-order mark hides its first line; save it "
			       "without one, or run sed -i '1s/^\\xEF\\xBB\\xBF//' on it");
	else
		return false;
	return true;
}

/* Those of a package's PATH. */
static bool is_in_path(const char *name)
{
	static const char *const places[] = {
		"/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin",
	};
	char path[HEAD_SIZE + 32];

	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++) {
		base_str_print(path, sizeof(path), "%s/%s", places[i], name);
		if (!access(path, X_OK))
			return true;
	}
	return false;
}

/* @argument: what follows "#!/usr/bin/env". Only a plain name is judged. */
static bool env_lacks(const char *argument, char *why, size_t size)
{
	if (!*argument || *argument == '-' || strpbrk(argument, " \t\r/=") || is_in_path(argument))
		return false;
	base_str_print(why, size, "its interpreter, \"%s\", is not in PATH; install it, or correct "
		       "the first line", argument);
	return true;
}

/* @line: behind "#!", without its line feed. */
static bool interpreter_missing(char *line, char *why, size_t size)
{
	char *name = line + strspn(line, " \t");
	size_t length = strcspn(name, " \t");
	const char *argument = name + length + strspn(name + length, " \t");

	name[length] = 0;
	if (!strcmp(name, "/usr/bin/env") && env_lacks(argument, why, size))
		return true;
	if (*name != '/' || !access(name, X_OK) || (errno != ENOENT && errno != EACCES))
		return false;
	if (errno == EACCES)
		base_str_print(why, size, "its interpreter, \"%s\", cannot be executed; run "
			       "chmod +x on that", name);
	else if (name[length - 1] == '\r')
		base_str_print(why, size, "its interpreter, \"%.*s\" with a carriage return at the "
			       "end, does not exist: the file has Windows line ends; "
			       LINE_ENDS, (int)length - 1, name);
	else
		base_str_print(why, size, "its interpreter, \"%s\", does not exist; install it, or "
			       "correct the first line", name);
	return true;
}

int base_script_check(const char *path, char *why, size_t size)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
	char head[HEAD_SIZE + 1];
	ssize_t length = fd < 0 ? 0 : read(fd, head, HEAD_SIZE);
	char *end;
	bool returns;

	if (fd >= 0)
		close(fd);
	if (length <= 0)
		return 0;
	head[length] = 0;
	if (mark_found(head, (size_t)length, why, size))
		return 1;
	end = memchr(head, '\n', (size_t)length);
	if (!end || memchr(head, 0, (size_t)(end - head)))
		return 0;	/* a program, or no line that can be judged */
	returns = end > head && end[-1] == '\r';
	*end = 0;
	if (begins(head, "#!") && interpreter_missing(head + 2, why, size))
		return -ENOENT;
	if (!returns)
		return 0;
	base_str_print(why, size, "it has Windows line ends: its interpreter takes the carriage "
		       "return for a part of each line; " LINE_ENDS);
	return 1;
}

static bool is_interpreter(const char *program)
{
	static const char *const patterns[] = {
		"sh", "bash", "dash", "ksh", "zsh", "python", "python[0-9]*", "perl", "ruby",
		"node", "php", "php[0-9]*", "env", NULL,
	};
	const char *slash = strrchr(program, '/');

	for (const char *const *pattern = patterns; *pattern; pattern++)
		if (!fnmatch(*pattern, slash ? slash + 1 : program, 0))
			return true;
	return false;
}

bool base_script_argument(const char *command, char *path, size_t size)
{
	bool interpreted = false;

	for (;;) {
		size_t length;

		command += strspn(command, " \t");
		length = strcspn(command, " \t;&|<>");
		if (!length || length >= size)
			return false;
		base_str_print(path, size, "%.*s", (int)length, command);
		command += length;
		if (is_interpreter(path))
			interpreted = true;
		else if (!interpreted || (*path != '-' && !strchr(path, '=')))
			return interpreted && *path == '/' && !strpbrk(path, "$`*?\\\"'()");
	}
}
