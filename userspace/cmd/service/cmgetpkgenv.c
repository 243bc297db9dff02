// SPDX-License-Identifier: GPL-2.0-or-later
/* cmgetpkgenv: the variables that a package's scripts get. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#include <ctype.h>
#include <stdlib.h>
#include <assist/assist.h>
#include <base/base_shell.h>
#include <conf/conf_storage_kind.h>

#define SCRATCH_SIZE	(2 << 20)

static const struct cmd_help help = {
	.usage = "PACKAGE",
	.text =
	"Prints the variables that the scripts of an installed package get on this node, as\n"
	"assignments for a shell. PATH and the variables of a single run are left out.\n"
	"PKG_PR_MODE is pr_enabled if the package has storage and FORCED_PR_DISABLE is not set,\n"
	"else pr_disabled. It needs root, and no running cluster.\n",
	.examples = "  eval \"$(cmgetpkgenv web)\"; tail \"$SG_SCRIPT_LOG_FILE\"\n",
};

static void assignment_print(const char *entry)
{
	const char *value = strchr(entry, '=') + 1;
	char word[BASE_SHELL_SIZE(value)];

	for (const char *c = entry; c < value - 1; c++) {
		if (isalnum((unsigned char)*c) || *c == '_')
			continue;
		cmd_error("warning: %.*s is left out: a shell has no such names",
			  (int)(value - 1 - entry), entry);
		return;
	}
	printf("%.*s%s\n", (int)(value - entry), entry,
	       *value ? base_shell_word(value, word, sizeof(word)) : "");
}

static int environment_print(const struct conf *conf, const struct conf_package *package)
{
	static struct assist_package filled;
	char *scratch = malloc(SCRATCH_SIZE), **environment = NULL;
	bool reserves = conf_storage_has(conf, package, CONF_STORAGE_RESERVED) &&
			!conf->cluster.forced_pr_disable;

	if (scratch && !assist_package_fill(&filled, conf, (u16)(package - conf->package),
					    cluster_self(), scratch, SCRATCH_SIZE))
		environment = assist_environment_make(&filled, &(struct assist_run){ 0 });
	free(scratch);
	if (!environment)
		return cmd_error("out of memory");
	for (char **entry = environment; *entry; entry++)
		if (strncmp(*entry, "PATH=", strlen("PATH=")))
			assignment_print(*entry);
	printf("PKG_PR_MODE=%s\n", reserves ? "pr_enabled" : "pr_disabled");
	assist_environment_free(environment);
	return CMD_OK;
}

int cmgetpkgenv_main(int argc, char **argv)
{
	const struct conf_package *package;
	struct conf *conf;
	int code;

	cmd_option(argc, argv, "", NULL, &help);
	if (argc - optind != 1)
		return cmd_usage_error("name one package");
	conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	if (!conf)
		return CMD_FAILED;
	package = conf_package_by_name(conf, argv[optind]);
	code = package ? environment_print(conf, package) :
	       cmd_error("package %s is not configured; tocsin status lists the packages",
			 argv[optind]);
	free(conf);
	return code;
}
