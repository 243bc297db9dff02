// SPDX-License-Identifier: GPL-2.0-or-later
/* cmmakepkg: a package file from options, a template of one, or an old file in today's form. */
#include "cmd.h"
#include "cmd_guest.h"
#include "cmd_legacy.h"
#include "cmd_package_file.h"
#include "cmd_recipe.h"
#include "cmd_toolkit_file.h"

#include <fts.h>
#include <stdlib.h>
#include <unistd.h>

#include <assist/assist_service.h>
#include <base/base.h>
#include <base/child_start.h>
#include <conf/conf_dirs.h>
#include <conf/conf_item.h>
#include <conf/conf_template.h>
#include <installed/module.h>

static const struct cmd_help help = {
	.usage = "[-f] -n NAME --PART VALUE... [FILE]\n"
		 "[-f] [-v LEVEL] [-n NAME] [-m MODULE [-t FILE]]... [FILE]\n"
		 "[-f] [-v LEVEL] {-i|-u} OLD [-m MODULE [-t FILE]]... [FILE]\n"
		 "[-f] [-n NAME] {-p|-s} [FILE]\n-l\n--agents\n--describe AGENT",
	.text =
	"Writes a package file to FILE or to standard output. It needs no cluster.\n\n"
	"With these parts, which may be repeated, the file is ready for cmapplyconf:\n\n"
	"  --unit UNIT         a service that is a systemd unit; also a timer, socket or target.\n"
	"                      Its software's files in /etc become lines sync_path\n"
	"  --command LINE      a service that is a command, with its absolute path\n"
	"  --agent AGENT       a service that is an OCF agent, such as ocf:heartbeat:pgsql\n"
	"  --container IMAGE   a service that is a container; see containers.rst\n"
	"  --engine ENGINE     docker or podman, for the container before it. Default: docker,\n"
	"                      unless this host has only Podman\n"
	"  --guest DOMAIN      a virtual machine of libvirt, with its disks; -n is optional.\n"
	"                      See recipe-guest.rst\n"
	"  --replicas AGENT    a promotable agent, which runs on all nodes of the package\n"
	"  --primary-of PACKAGE\n"
	"                      this package promotes one of that package's replicas\n"
	"  --checks-of PACKAGE\n"
	"                      this package checks those replicas; see postgresql.rst\n"
	"  --listen PORT       it answers load balancers on this port, as Patroni does on 8008\n"
	"  --lag SIZE          it allows a read-only address this lag; default: 16MB\n"
	"  --read-only-of PACKAGE\n"
	"                      this package runs on a current replica, or else on the primary\n"
	"  --param NAME=VALUE  a parameter of the agent or container before it\n"
	"  --probe PROBE       a check of the service before it: a URL or a command\n"
	"  --address ADDRESS   a relocatable address; outside a cluster with its prefix length\n"
	"  --volume DEVICE     a file system, with the volume group that its path names\n"
	"  --directory DIRECTORY\n"
	"                      where the volume before it is mounted\n"
	"  --fs-type TYPE      the type of that volume; needed unless it is active on this node\n"
	"  --node NODE         a node to run on; default: all in the addresses' subnets\n"
	"  --after PACKAGE     it starts after that package, and keeps running when that halts\n"
	"  --needs PACKAGE     it runs only while that package runs, on any node\n"
	"  --needs-local PACKAGE\n"
	"                      the same, but on the same node\n\n"
	"Without them it is a template, with the keywords of the given modules as comments.\n\n"
	"  -n NAME    name of the package\n"
	"  -m MODULE  include this module; may be repeated. Default for a new file: sg/all\n"
	"  -t FILE    take values for the module before it from a toolkit's file of NAME=VALUE\n"
	"  -p         write the file of a legacy package instead\n"
	"  -s         write the control script of a legacy package instead\n"
	"  -l         list the built-in and the installed modules\n"
	"  -i OLD     copy this package file, and append the modules\n"
	"  -u OLD     the same, but rewrite it with today's keywords; its comments are lost\n"
	"  -v LEVEL   0: without explanations; 1 or 2: with them (default)\n"
	"  -f         replace FILE if it exists\n\n"
	"These two write no file:\n\n"
	"  --agents            list the OCF agents that are installed on this host\n"
	"  --describe AGENT    explain an agent and its parameters\n",
	.examples =
	"  cmmakepkg -n web --unit nginx --address 192.0.2.80 | cmapplyconf -P -\n"
	"  cmmakepkg -n shop --container shop:2 --param run_opts=--network=host shop.pkg\n"
	"  cmmakepkg -n web -m sg/package_ip -m sg/service web.pkg   an address and services\n"
	"  cmmakepkg -n shop -m tkit/apache/apache shop.pkg          a toolkit\n"
	"  cmmakepkg --describe ocf:heartbeat:pgsql                  what --param takes\n"
	"  cmmakepkg -u old.conf new.pkg                             upgrade a file\n",
};

struct options {
	struct conf_template template;
	struct recipe recipe;
	const char *old;
	const char *file;
	const char *describe;
	unsigned int count;
	int legacy;		/* 'p', 's' or 0 */
	bool chosen, upgrade, force, list, agents;
};

/* ---- modules ---- */

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

static void list_directory(const char *directory)
{
	char *roots[] = { (char *)directory, NULL }, path[BASE_PATH_MAX];
	FTS *tree = fts_open(roots, FTS_LOGICAL, by_name);
	const FTSENT *entry;

	while (tree && (entry = fts_read(tree))) {
		const struct conf_module *module;
		const char *name;

		if (entry->fts_info != FTS_D || !entry->fts_level)
			continue;
		name = entry->fts_path + strlen(directory) + 1;
		/* One of the administrator's hides the shipped one. */
		if (module_path(name, MODULE_DEFINITION, path, sizeof(path)) ||
		    strncmp(path, entry->fts_path, entry->fts_pathlen))
			continue;
		module = module_find(name);
		if (module)
			printf("%-27s %s\n", name,
			       module->fault[0] ? module->fault : module->description);
	}
	if (tree)
		fts_close(tree);
}

static int list(void)
{
	const char *name, *description;

	for (u32 i = 0; (name = conf_template_builtin(i, &description)); i++)
		printf("%-27s %s\n", name, description);
	list_directory(cmd_path(CMD_ETC, "modules"));
	list_directory(CONF_MODULE_DIR_SHIPPED);
	return CMD_OK;
}

static int choose(struct conf_template *template, const char *name)
{
	const struct conf_module *module;

	if (conf_template_choose(template, name))
		return CMD_OK;
	module = module_find(name);
	if (!module)
		return cmd_error("module '%.80s' is not built in, and neither in %s nor in "
				 CONF_MODULE_DIR_SHIPPED "; see tocsin make -l", name,
				 cmd_path(CMD_ETC, "modules"));
	if (module->fault[0])
		return cmd_error("module %s cannot be used: %s", name, module->fault);
	for (u8 i = 0; i < template->module_count; i++)
		if (template->module[i] == module)
			return CMD_OK;
	if (template->module_count == CONF_MODULES_MAX)
		return cmd_error("a package has up to %d installed modules", CONF_MODULES_MAX);
	template->module_name[template->module_count] = name;
	template->module[template->module_count++] = module;
	return CMD_OK;
}

/* ---- agents ---- */

/* cmservice calls the agents. In a build directory it lies beside this program. */
static int agents_ask(const struct options *options)
{
	char path[BASE_PATH_MAX];
	const char *const argv[] = {
		path, options->agents ? "--agents" : "--describe", options->describe, NULL
	};

	if (options->count > 1 || options->file)
		return cmd_usage_error("%s takes no other option and no file", argv[1]);
	assist_helper_path(path, sizeof(path));
	if (access(path, X_OK))
		base_str_copy(path, sizeof(path), CONF_DIR_LIBEXEC "/cmservice");
	return cmd_error("%s: %s", path, strerror(-child_become(path, argv, NULL)));
}

/* ---- the file ---- */

static int old_check(const struct options *options, const struct conf *conf)
{
	const struct conf_template *template = &options->template;
	const struct conf_item *item = NULL;

	if (template->type != CONF_FAILOVER && template->type != conf->package->type)
		return cmd_error("-m does not change the type; edit package_type in %s",
				 options->old);
	while ((item = conf_item_next(conf, conf->package, item, "module_name")))
		for (u8 i = 0; i < template->module_count; i++)
			if (!strcmp(conf_text(conf, item->value), template->module_name[i]))
				return cmd_error("%s has module %s already", options->old,
						 template->module_name[i]);
	if (options->upgrade && conf->package->run_script)
		fprintf(stderr, "%s: the package keeps its control script; cmmigratepkg replaces "
			"it with parameters\n", cmd_name);
	return CMD_OK;
}

static int old_take(const struct options *options, struct conf *conf, char *text)
{
	size_t length;
	char *old;
	int code = package_file_read(options->old, &old, &length);

	if (!code)
		code = package_file_parse(conf, options->old, old, length);
	if (!code)
		code = old_check(options, conf);
	if (!code && !options->upgrade)
		memcpy(text, old, length + 1);
	else if (!code && conf_print_package(conf, conf->package, text, PACKAGE_FILE_MAX) < 0)
		code = cmd_error("the package is too large");
	free(old);
	return code;
}

static int recipe_make(const struct options *options, struct conf *conf, char *text)
{
	const char *name = options->template.name ?: guest_name(&options->recipe);

	if (options->chosen || options->old || options->list)
		return cmd_usage_error("-m, -i, -u and -l do not go with the parts of a package; "
				       "write the file, then add modules with -i FILE -m MODULE");
	if (!name || !conf_template_name_good(name))
		return cmd_usage_error("give the package a name with -n");
	return recipe_print(&options->recipe, name, text, PACKAGE_FILE_MAX) ?:
	       package_file_parse(conf, NULL, text, strlen(text)) ?:
	       package_file_write(options->file, text, 0600, options->force);
}

static int legacy_make(const struct options *options, char *text)
{
	if (options->chosen || options->old || options->recipe.count)
		return cmd_usage_error("a legacy package has no modules or parts: -%c takes only "
				       "-n and -f", options->legacy);
	if (options->legacy == 's')
		return package_file_write(options->file, legacy_control_script, 0700,
					  options->force);
	legacy_package_print(options->template.name, text, PACKAGE_FILE_MAX);
	return package_file_write(options->file, text, 0600, options->force);
}

static int make(const struct options *options, struct conf *conf, char *text)
{
	struct conf_template template = options->template;
	char name[CONF_NAME_MAX + 1];
	size_t used;

	if (options->legacy)
		return legacy_make(options, text);
	if (options->recipe.count)
		return recipe_make(options, conf, text);
	if (options->old) {
		if (old_take(options, conf, text))
			return CMD_FAILED;
		template.name = memcpy(name, conf->package->name, sizeof(name));
	} else {
		template.base = true;
		if (!options->chosen)
			conf_template_choose(&template, "sg/all");
	}
	used = strlen(text);
	if (conf_template_print(&template, conf, text + used, PACKAGE_FILE_MAX - used) < 0)
		return cmd_error("the package is too large");
	return package_file_write(options->file, text, 0600, options->force);
}

static int values_take(struct conf_template *template, const char *path)
{
	int last = template->module_count - 1;

	if (last < 0 || template->values[last])
		return cmd_usage_error("-t belongs behind the -m of a toolkit, once");
	return toolkit_file_read(path, template->module[last], &template->values[last]);
}

static int option_take(struct options *options, int option)
{
	u64 level;

	options->count++;
	switch (option) {
	case RECIPE_DESCRIBE:
		options->describe = optarg;
		return CMD_OK;
	case RECIPE_UNIT ... RECIPE_GUEST:
		return recipe_add(&options->recipe, option, optarg);
	case 'm':
		options->chosen = true;
		return choose(&options->template, optarg);
	case 'n':
		options->template.name = optarg;
		if (conf_template_name_good(optarg))
			return CMD_OK;
		return cmd_usage_error("a name has up to %d letters, digits, . _ and -, and begins "
				       "with a letter or digit", CONF_NAME_MAX);
	case 'i':
	case 'u':
		if (options->old)
			return cmd_usage_error("give -i or -u once");
		options->old = optarg;
		options->upgrade = option == 'u';
		return CMD_OK;
	case 't':
		return values_take(&options->template, optarg);
	case 'p':
	case 's':
		if (options->legacy && options->legacy != option)
			return cmd_usage_error("give -p or -s, not both");
		options->legacy = option;
		return CMD_OK;
	case 'v':
		if (base_str_u64(optarg, 0, 2, &level))
			return cmd_usage_error("-v takes 0, 1 or 2");
		options->template.terse = !level;
		return CMD_OK;
	default:
		options->force |= option == 'f';
		options->list |= option == 'l';
		options->agents |= option == RECIPE_AGENTS;
		return CMD_OK;
	}
}

int cmmakepkg_main(int argc, char **argv)
{
	struct options options = { 0 };
	struct conf *conf;
	int option, code;
	char *text;

	while ((option = cmd_option(argc, argv, "m:n:i:u:v:t:flps", recipe_options, &help)) != -1) {
		code = option_take(&options, option);
		if (code)
			return code;
	}
	if (optind < argc && !options.list)
		options.file = argv[optind++];
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected", argv[optind]);
	if (options.agents || options.describe)
		return agents_ask(&options);
	if (options.old && options.template.name)
		return cmd_usage_error("-n is for new files; edit package_name instead");
	if (options.list && !options.recipe.count)
		return list();
	conf = malloc(sizeof(*conf));
	text = calloc(1, PACKAGE_FILE_MAX);
	code = conf && text ? make(&options, conf, text) : cmd_error("out of memory");
	if (!code && !options.count && options.file && !strpbrk(options.file, "./"))
		cmd_note("warning: a template was written to the file ./%s; to name a package, "
			 "give -n %s", options.file, options.file);
	free(conf);
	free(text);
	return code;
}
