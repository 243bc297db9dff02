// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd.h"

#include <stdlib.h>
#include <base/base_lines.h>

/* netSnmpPlaypen, for who has no number of his own; the last one is ours. */
#define ROOT_DEFAULT	"1.3.6.1.4.1.8072.9999.9999.5300"
/* Room for the longest index: two names. */
#define ROOT_MAX	32
#define RETRY_S		5
#define FILE_MAX	65536

void snmpd_options_init(struct snmpd_options *options)
{
	*options = (struct snmpd_options){
		.etc = "/etc/tocsin", .run = "/run/tocsin", .node = "", .retry_s = RETRY_S,
	};
	snmpd_oid_parse(ROOT_DEFAULT, &options->root);
}

/* ---- one option each: 0 or -EINVAL ---- */

static int root_set(struct snmpd_options *options, const char *value)
{
	struct snmpd_oid root;

	if (snmpd_oid_parse(value, &root) || root.length < 7 || root.length > ROOT_MAX)
		return -EINVAL;
	options->root = root;
	return 0;
}

static int socket_set(struct snmpd_options *options, const char *value)
{
	return *value ? base_str_copy(options->agentx, sizeof(options->agentx), value) : -EINVAL;
}

static int traps_set(struct snmpd_options *options, const char *value)
{
	static const char *const words[] = {
		[SNMPD_TRAPS_COORDINATOR] = "coordinator", [SNMPD_TRAPS_ALL] = "all",
		[SNMPD_TRAPS_NONE] = "none",
	};

	for (unsigned int i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (!strcmp(value, words[i])) {
			options->traps = (enum snmpd_traps)i;
			return 0;
		}
	return -EINVAL;
}

static int retry_set(struct snmpd_options *options, const char *value)
{
	u64 number;

	if (base_str_u64(value, 1, 3600, &number))
		return -EINVAL;
	options->retry_s = (u32)number;
	return 0;
}

static const struct {
	const char *name;
	int (*set)(struct snmpd_options *options, const char *value);
	const char *takes;
} known[] = {
	{ "MIB_ROOT", root_set, "numbers with dots, 7 to 32 of them, such as " ROOT_DEFAULT },
	{ "AGENTX_SOCKET", socket_set, "agentXSocket of snmpd.conf, such as /var/agentx/master" },
	{ "TRAPS", traps_set, "coordinator, all or none" },
	{ "SNMPD_RETRY_S", retry_set, "1 to 3600 seconds" },
};

/* ---- lines ---- */

static int line_take(struct snmpd_options *options, char *line, const char *place,
		     char error[SNMPD_ERROR_MAX])
{
	char *name, *value;
	int err = base_lines_setting(line, &name, &value);

	if (err == -ENODATA)
		return 0;
	if (err) {
		base_str_print(error, SNMPD_ERROR_MAX, "%s: '%s': NAME=value is expected", place,
			       name);
		return -EINVAL;
	}
	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		if (strcmp(name, known[i].name))
			continue;
		if (!known[i].set(options, value))
			return 0;
		base_str_print(error, SNMPD_ERROR_MAX, "%s: %s=%s: it takes %s", place, name,
			       value, known[i].takes);
		return -EINVAL;
	}
	base_str_print(error, SNMPD_ERROR_MAX, "%s: '%s' is not an option; the options are "
		       "MIB_ROOT, AGENTX_SOCKET, TRAPS and SNMPD_RETRY_S", place, name);
	return -EINVAL;
}

int snmpd_options_parse(struct snmpd_options *options, const char *file, char *text,
			char error[SNMPD_ERROR_MAX])
{
	char place[300];
	char *line;
	int number = 0, err = 0;

	while (!err && (line = base_lines_next(&text))) {
		base_str_print(place, sizeof(place), "%s:%d", file, ++number);
		err = line_take(options, line, place, error);
	}
	return err;
}

int snmpd_options_load(struct snmpd_options *options, char error[SNMPD_ERROR_MAX])
{
	char path[BASE_PATH_MAX];
	char *text = NULL;
	ssize_t size;
	int err;

	base_str_print(path, sizeof(path), "%s/" SNMPD_OPTIONS_FILE, options->etc);
	size = base_lines_read(path, FILE_MAX, 0, &text);
	if (size == -ENOENT)
		return 0;
	if (size < 0) {
		base_str_print(error, SNMPD_ERROR_MAX, "%s: %s", path, base_file_error((int)size));
		return (int)size;
	}
	err = snmpd_options_parse(options, path, text, error);
	free(text);
	return err;
}
