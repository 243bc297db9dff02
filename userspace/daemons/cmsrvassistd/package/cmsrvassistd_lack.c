// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_lack.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_socket.h"

#include <assist/assist_service.h>
#include <base/base.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define LOG_VARIABLE	"SG_SCRIPT_LOG_FILE="
/* Room for what a start or a halt may print. */
#define LOG_ROOM	(256 * 1024)

bool assistd_lacks_program(struct assistd_package *package, const char *path)
{
	char why[400], text[ASSIST_WHY_MAX];
	struct stat st;

	if (stat(path, &st) || access(path, X_OK))
		base_str_print(why, sizeof(why), "%s", strerror(errno));
	else if (!S_ISREG(st.st_mode))
		base_str_print(why, sizeof(why), "it is not a file");
	else if (base_script_check(path, why, sizeof(why)) >= 0)
		return false;
	/* The record cannot have the quotes of a remedy. */
	assistd_script_look(package, path);
	base_str_print(text, sizeof(text), "%s cannot be executed: %s", path, why);
	assistd_step_send(package, "%s", assist_field_clean(text));
	assistd_record(package, "start-refused", "why=\"%s\"", text);
	assistd_error_set(package, "%s", text);
	package->step[package->at].begun = false;
	package->lacking = true;
	return true;
}

bool assistd_lacks_command(struct assistd_package *package, const char *command)
{
	char path[CONF_TEXT_MAX];

	base_str_print(path, sizeof(path), "%.*s", (int)strcspn(command, " \t"), command);
	return path[0] == '/' && !strpbrk(path, ";&|<>()$`'\"\\*?[{\n") &&
	       assistd_lacks_program(package, path);
}

bool assistd_lacks_helper(struct assistd_package *package)
{
	char path[BASE_PATH_MAX];

	assist_helper_path(path, sizeof(path));
	return assistd_lacks_program(package, path);
}

/* root may have a reserve beyond f_bavail, so a disk that looks full is tried. */
static bool takes_writes(int fd)
{
	struct statvfs room;
	struct stat st;

	if (fstat(fd, &st))
		return false;
	if (!S_ISREG(st.st_mode))
		return st.st_rdev != makedev(1, 3);	/* /dev/null: it could not be opened */
	if (fstatvfs(fd, &room) || !room.f_blocks || room.f_bavail * room.f_frsize >= LOG_ROOM)
		return true;
	return !fallocate(fd, FALLOC_FL_KEEP_SIZE, st.st_size, LOG_ROOM);
}

/* A shell script fails if its echo fails, and skips a command whose redirection fails. */
void assistd_output_secure(char *const *envp)
{
	int fd = takes_writes(STDOUT_FILENO) ? -1 : open("/dev/null", O_WRONLY | O_CLOEXEC);

	if (fd < 0)
		return;
	dup2(fd, STDOUT_FILENO);
	dup2(fd, STDERR_FILENO);
	close(fd);
	for (char **entry = (char **)envp; entry && *entry; entry++)
		if (!strncmp(*entry, LOG_VARIABLE, strlen(LOG_VARIABLE)))
			*entry = (char *)LOG_VARIABLE "/dev/null";
}
