// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_console.h"
#include "cmclconfd.h"
#include "cmclconfd_read.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <termios.h>
#include <unistd.h>

#define PROGRAM_NS	(10 * BASE_NS_PER_S)
#define IGNORE_LEVEL	"/sys/module/printk/parameters/ignore_loglevel"
#define SPEED(baud)	{ B##baud, baud }

/* The port is asked, because the firmware or a getty may have set another speed than console=. */
static json_t *baud_of(const char *root, const char *name)
{
	static const struct {
		speed_t code;
		int baud;
	} speeds[] = {
		SPEED(1200), SPEED(2400), SPEED(4800), SPEED(9600), SPEED(19200), SPEED(38400),
		SPEED(57600), SPEED(115200), SPEED(230400), SPEED(460800), SPEED(921600),
		SPEED(1500000),
	};
	char path[BASE_PATH_MAX];
	struct termios port;
	int fd, err;

	base_str_print(path, sizeof(path), "%s/dev/%s", root, name);
	fd = open(path, O_RDONLY | O_NOCTTY | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return NULL;
	err = tcgetattr(fd, &port);
	close(fd);
	for (size_t i = 0; !err && i < sizeof(speeds) / sizeof(speeds[0]); i++)
		if (cfgetospeed(&port) == speeds[i].code)
			return json_integer(speeds[i].baud);
	return NULL;
}

/* ttyS0 and ttyAMA0 are; the screen tty0, ttynull0, hvc0 and netcon0 are not. */
static bool is_serial(const char *name)
{
	return !strncmp(name, "tty", 3) && isalpha((u8)name[3]) && strncmp(name, "ttynull", 7);
}

static bool file_has(const char *root, const char *path, const char *word)
{
	char *text = clconfd_slurp("%s%s", root, path);
	bool has = text && strstr(text, word);

	free(text);
	return has;
}

/* A thread writes to a console with the flag N, and with PREEMPT_RT to every console. */
static json_t *ports_of(const char *root, char *table)
{
	bool realtime = file_has(root, "/proc/sys/kernel/version", "PREEMPT_RT");
	json_t *ports = json_array();
	char *line, name[32], flags[16];

	while ((line = strsep(&table, "\n")))
		if (sscanf(line, "%31s %*s (%15[^)]", name, flags) == 2 && is_serial(name))
			json_array_append_new(ports, utf8_pack("{s:s,s:o*,s:b}", "name", name,
					      "baud", baud_of(root, name),
					      "threaded", realtime || strchr(flags, 'N')));
	return ports;
}

static json_t *hypervisor(void)
{
	static const char *const argv[] = { "systemd-detect-virt", "--vm", NULL };
	char said[CLCONFD_SAID_MAX];

	return clconfd_exec(argv, NULL, PROGRAM_NS, said) ? NULL : utf8_string(said);
}

json_t *clconfd_console(const char *root)
{
	char *table = clconfd_slurp("%s/proc/consoles", root);
	json_t *ports;

	if (!table)
		return NULL;
	ports = ports_of(root, table);
	free(table);
	return utf8_pack("{s:o*,s:o*,s:b,s:o}",
		"hypervisor", json_array_size(ports) ? hypervisor() : NULL,
		"level", clconfd_number_of(clconfd_slurp("%s/proc/sys/kernel/printk", root)),
		"ignore_level", file_has(root, IGNORE_LEVEL, "Y"),
		"ports", ports);
}
