// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmigratepkg: a legacy package with its control script as a modular one. */
#include "cmd.h"
#include "cmd_conf.h"
#include "cmd_migrate.h"
#include "cmd_outdated.h"
#include "cmd_package_file.h"

#include <stdlib.h>
#include <sys/stat.h>

#include <conf/conf_service.h>

static const struct cmd_help help = {
	.usage = "{-p PACKAGE | -P FILE} [-f] [-c SCRIPT] [-x SCRIPT] [-o FILE]",
	.text =
	"Writes a package file in which parameters replace the control script's volume\n"
	"groups, file systems, addresses and services. The script is read, not run, and\n"
	"the cluster is not changed. Edits to the script's code below the customer\n"
	"defined functions are not carried over (from-serviceguard.rst).\n\n"
	"  -p PACKAGE  a package of the installed configuration\n"
	"  -P FILE     a legacy package file instead\n"
	"  -c SCRIPT   read the control script from here, not from its run_script\n"
	"  -x SCRIPT   write the customer defined functions to this absolute path, and\n"
	"              name it as external_script\n"
	"  -o FILE     write the package file here, not to standard output\n"
	"  -f          replace files that exist\n",
	.examples =
	"  cmmigratepkg -p db -x /etc/tocsin/db.sh -o db.pkg   an installed package\n"
	"  cmmigratepkg -P db.conf -c db.cntl                  files of another cluster\n",
};

/* @draft: the new package before it is checked; @text: after. */
struct run {
	const char *name, *file, *control_path, *external, *output;
	bool force;
	struct conf *conf;
	const struct conf_package *package;
	struct control *control;
	char *old, *script, *draft, *text, *external_text;
};

static int package_load(struct run *run)
{
	size_t length;

	if (run->file) {
		run->conf = malloc(sizeof(*run->conf));
		if (!run->conf)
			return cmd_error("out of memory");
		run->package = run->conf->package;
		return package_file_read(run->file, &run->old, &length) ||
		       package_file_parse(run->conf, run->file, run->old, length);
	}
	cmd_outdated_warn();
	if (cmd_conf_installed(&run->conf))
		return CMD_FAILED;
	run->package = run->conf ? conf_package_by_name(run->conf, run->name) : NULL;
	if (!run->package)
		return cmd_error("no package '%s' is installed; -P reads a file", run->name);
	return CMD_OK;
}

static bool same_file(const char *one, const char *other)
{
	struct stat a, b;

	if (!one || !other)
		return false;
	return !strcmp(one, other) ||
	       (!stat(one, &a) && !stat(other, &b) && a.st_dev == b.st_dev && a.st_ino == b.st_ino);
}

static int script_load(struct run *run)
{
	const struct conf_package *package = run->package;
	const char *path = conf_text(run->conf, package->run_script);
	size_t length;

	if (!*path)
		return cmd_error("package %s has no run_script: it is modular", package->name);
	if (!run->control_path && !same_file(path, conf_text(run->conf, package->halt_script)))
		return cmd_error("run_script and halt_script differ; merge them, and name the "
				 "result with -c");
	if (!run->control_path)
		run->control_path = path;
	path = run->control_path;
	if (same_file(path, run->external) || same_file(path, run->output))
		return cmd_error("%s would be overwritten; halting the package needs it", path);
	if (package_file_read(path, &run->script, &length))
		return CMD_FAILED;
	if (strstr(run->script, "\r\n"))
		return cmd_error("%s has CR LF line ends", path);
	if (strchr(run->script, '\r') && !strchr(run->script, '\n'))
		return cmd_error("%s has CR line ends, which no shell reads", path);
	if (control_parse(run->control, run->script, package->name))
		return cmd_error("%s:%u: %s", path, run->control->line, run->control->fault);
	if (run->control->has_code && !run->external)
		return cmd_error("%s has customer defined commands; -x makes an external_script "
				 "of them", path);
	return CMD_OK;
}

static int text_print(struct run *run, const struct conf_package *package)
{
	if (conf_print_package(run->conf, package, run->text, PACKAGE_FILE_MAX) < 0)
		return cmd_error("the package is too large");
	return CMD_OK;
}

/* The draft goes through the parser, which checks every value. */
static int package_make(struct run *run)
{
	struct migration migration = { run->control, run->control_path, false };
	struct conf_package *made = run->conf->package;
	size_t length;
	FILE *out;

	if (text_print(run, run->package))
		return CMD_FAILED;
	out = open_memstream(&run->draft, &length);
	if (!out)
		return cmd_error("out of memory");
	migrate_check(&migration, run->package);
	migrate_package(&migration, run->text, out);
	if (run->external)
		migrate_parameter(out, "external_script", run->external);
	/* As under the control script, unless the package's file has said "unconfined no". */
	if (!conf_item_next(run->conf, run->package, NULL, "unconfined"))
		migrate_parameter(out, "unconfined", "yes");
	if (fclose(out))
		return cmd_error("out of memory");
	if (migration.failed || package_file_parse(run->conf, NULL, run->draft, length))
		return CMD_FAILED;
	for (u8 i = 0; i < made->service_count; i++)
		if (conf_service_is_scripted(run->conf, made, i))
			return cmd_error("the control script has no SERVICE_CMD for service %s",
					 made->service[i].name);
	return text_print(run, made);
}

static int external_write(struct run *run)
{
	size_t length;
	FILE *out = open_memstream(&run->external_text, &length);

	if (out)
		migrate_script(run->control, out);
	if (!out || fclose(out))
		return cmd_error("out of memory");
	return package_file_write(run->external, run->external_text, 0700, run->force);
}

static int migrate(struct run *run)
{
	int code = CMD_FAILED;

	run->control = malloc(sizeof(*run->control));
	run->text = malloc(PACKAGE_FILE_MAX);
	if (!run->control || !run->text)
		cmd_error("out of memory");
	else if (!package_file_writable(run->output, run->force) && !package_load(run) &&
		 !script_load(run) && !package_make(run) && !(run->external && external_write(run)))
		code = package_file_write(run->output, run->text, 0600, run->force);
	free(run->conf);
	free(run->control);
	free(run->old);
	free(run->script);
	free(run->draft);
	free(run->text);
	free(run->external_text);
	return code;
}

int cmmigratepkg_main(int argc, char **argv)
{
	struct run run = { 0 };
	int option;

	while ((option = cmd_option(argc, argv, "p:P:c:x:o:f", NULL, &help)) != -1) {
		if (option == 'p')
			run.name = optarg;
		else if (option == 'P')
			run.file = optarg;
		else if (option == 'c')
			run.control_path = optarg;
		else if (option == 'x')
			run.external = optarg;
		else if (option == 'o')
			run.output = optarg;
		else
			run.force = true;
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected", argv[optind]);
	if (!run.name == !run.file)
		return cmd_usage_error("say either -p or -P");
	if (run.external && (run.external[0] != '/' || strpbrk(run.external, "\r\n")))
		return cmd_usage_error("-x takes an absolute path");
	if (same_file(run.external, run.output))
		return cmd_usage_error("-x and -o name the same file");
	return migrate(&run);
}
