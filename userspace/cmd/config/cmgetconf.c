// SPDX-License-Identifier: GPL-2.0-or-later
/* cmgetconf: give the installed configuration back as text. */
#include "cmd.h"
#include "cmd_conf_files.h"
#include "cmd_conf_history.h"
#include "cmd_conf_save.h"
#include "cmd_outdated.h"

#include <stdlib.h>
#include <base/base.h>

enum { HISTORY = 1000, GENERATION, SAVE };

static const struct cmd_help help = {
	.usage = "[--generation GENERATION] [-p PACKAGE | -P DIRECTORY | -t] [FILE]\n"
		 "--history [-f FORMAT | GENERATION [GENERATION]]\n"
		 "--save DIRECTORY",
	.text =
	"Writes the installed cluster's file, or that of a package, to FILE or to standard\n"
	"output. Applied again, it changes nothing.\n\n"
	"  -p PACKAGE     the file of this package instead\n"
	"  -P DIRECTORY   the files of all packages, DIRECTORY/PACKAGE.conf each\n"
	"  -t             the file of tape drives\n"
	"  --history      list the last 50 configurations and the changes of cmpgconf, with\n"
	"                 time, user and node; or show what one GENERATION has changed, or\n"
	"                 the difference between two\n"
	"  -f FORMAT      of that list: text or json\n"
	"  --generation GENERATION\n"
	"                 take this configuration of the history instead of the installed one\n"
	"  --save DIRECTORY\n"
	"                 all files, the packages' scripts and the settings of cmpgconf, into\n"
	"                 a directory; for cmdeploycl --restore and cmapplyconf --restore\n"
	"  -c CLUSTER     fail unless the cluster has this name\n"
	"  -v [LEVEL]     print notes also without a terminal; LEVEL is a number, and ignored\n"
	"  -K             accepted for compatibility\n",
	.examples =
	"  cmgetconf                     print the cluster file\n"
	"  cmgetconf -p web web.conf     write that of package web\n"
	"  cmgetconf -P /root/packages   all packages\n"
	"  cmgetconf --history 7         what has generation 7 changed?\n",
};

struct options {
	const char *cluster;
	const char *package;
	const char *directory;
	bool tapes;
	const char *file;
	const char *save;
	bool history;
	const char *format;
	u64 from, generation;
};

/* "cmgetconf web" and "cmgetconf web.conf" look like questions about a package. */
static void mistake_warn(const struct conf *conf, const char *file)
{
	const char *dot = strrchr(file, '.');
	const struct conf_package *package;
	char stem[BASE_PATH_MAX];

	base_str_print(stem, sizeof(stem), "%.*s", dot ? (int)(dot - file) : 0, file);
	package = conf_package_by_name(conf, file) ?: conf_package_by_name(conf, stem);
	if (package)
		cmd_note("warning: the cluster file was written to ./%s; for the package, run "
			 "cmgetconf -p %s", file, package->name);
	else if (!strpbrk(file, "./"))
		cmd_note("the cluster file was written to ./%s", file);
}

static int write_wanted(const struct conf *conf, const struct options *options)
{
	if (options->save)
		return cmd_conf_save(conf, options->save);
	if (options->directory)
		return cmd_conf_write_packages(conf, options->directory);
	if (options->tapes)
		return cmd_conf_write_tapes(conf, options->file);
	if (cmd_conf_write(conf, options->package, options->file))
		return CMD_FAILED;
	if (options->file && !options->package)
		mistake_warn(conf, options->file);
	return CMD_OK;
}

static int get(const struct options *options)
{
	struct conf *conf, *earlier = NULL;
	int code;

	cmd_outdated_warn();
	code = cmd_conf_installed(&conf);
	if (code)
		return code;
	if (!conf)
		return cmd_error("no cluster is configured on this node; see tocsin help deploy");
	if (options->cluster && strcmp(options->cluster, conf->cluster.name))
		code = cmd_error("this node is in cluster %s, not in %s", conf->cluster.name,
				 options->cluster);
	else if (options->history && options->generation)
		code = cmd_history_show(options->from, options->generation);
	else if (options->history)
		code = cmd_history_list(conf, options->format && !strcmp(options->format, "json"));
	else if (options->generation && cmd_history_load(options->generation, &earlier))
		code = CMD_FAILED;
	else
		code = write_wanted(earlier ?: conf, options);
	free(earlier);
	free(conf);
	return code;
}

static int read_options(int argc, char **argv, struct options *options)
{
	static const struct option longs[] = {
		{ "history", no_argument, NULL, HISTORY },
		{ "generation", required_argument, NULL, GENERATION },
		{ "save", required_argument, NULL, SAVE }, { }
	};
	int option;
	u64 level;

	/* The level of -v is optional. The digits are options for the sake of "-v2". */
	while ((option = cmd_option(argc, argv, "c:f:p:P:tvK0123456789", longs, &help)) != -1) {
		if (option == 'v')
			cmd_notes_want();
		if (option == 'v' && optind < argc && !base_str_u64(argv[optind], 0, ~0ULL, &level))
			optind++;
		else if (option == 'c')
			options->cluster = optarg;
		else if (option == 'p')
			options->package = optarg;
		else if (option == 'P')
			options->directory = optarg;
		else if (option == 't')
			options->tapes = true;
		else if (option == 'f')
			options->format = optarg;
		else if (option == HISTORY)
			options->history = true;
		else if (option == SAVE)
			options->save = optarg;
		else if (option == GENERATION && cmd_history_number(optarg, &options->generation))
			return CMD_USAGE;
	}
	for (; options->history && !options->from && optind < argc; optind++) {
		options->from = options->generation;
		if (cmd_history_number(argv[optind], &options->generation))
			return CMD_USAGE;
	}
	if (!options->history && !options->save && optind < argc)
		options->file = argv[optind++];
	return optind < argc ? cmd_usage_error("'%s' is not expected", argv[optind]) : CMD_OK;
}

int cmgetconf_main(int argc, char **argv)
{
	struct options options = { .file = NULL };

	if (read_options(argc, argv, &options))
		return CMD_USAGE;
	if (options.directory && (options.package || options.file))
		return cmd_usage_error("-P writes files of its own; leave -p and FILE out");
	if (options.tapes && (options.package || options.directory))
		return cmd_usage_error("say one of -t, -p and -P");
	if (options.history + !!options.save +
	    (options.tapes || options.package || options.directory) > 1)
		return cmd_usage_error("say one of --history, --save, -t, -p and -P");
	if (options.format && (!options.history || options.generation ||
			       (strcmp(options.format, "text") && strcmp(options.format, "json"))))
		return cmd_usage_error("-f takes text or json, for the list of --history");
	return get(&options);
}
