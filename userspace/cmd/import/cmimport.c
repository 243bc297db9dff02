// SPDX-License-Identifier: GPL-2.0-or-later
/* cmimport: its options, and the files that it reads and writes. */
#include "cmd.h"
#include "import_run.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <base/base_lines.h>
#include <base/base_save.h>
#include <base/base_utf8.h>

#define DIRECTORY	"imported"
#define REPORT		"report.txt"
#define LIST		"packages.list"
#define TEXT_FILE_MAX	(1 << 20)

static const struct cmd_help help = {
	.usage = "[-f|-t] [-C CLUSTER_FILE] [-q HOST] [-o DIRECTORY] CIB_FILE [COROSYNC_FILE]",
	.text =
	"Turns a Pacemaker configuration into a cluster file and package files. CIB_FILE has what\n"
	"cibadmin -Q prints, and may be -, standard input. COROSYNC_FILE is corosync.conf.\n"
	"No node is asked, and no cluster is changed.\n\n"
	"A report lists each resource, constraint and property as carried over, not needed or not\n"
	"possible, with the reason. A package that has lost a restriction gets auto_run no. The\n"
	"files may hold passwords, so only their owner can read them. See from-pacemaker.rst.\n\n"
	"Fence devices and their levels become the nodes' FENCE_AGENT lines.\n\n"
	"If promotable agents have left attributes in the CIB, their replicas start only after\n"
	"the written script " IMPORT_SCRIPT " has set them. It also sets standby and maintenance\n"
	"mode; with a node in standby, all packages wait for it.\n\n"
	"A VirtualDomain with allow-migrate gets live_migration if its config can be read here.\n"
	"It starts after that script has given its definition to libvirt.\n\n"
	"  -C FILE       a cluster file from cmquerycl, for the nodes' networks; without it the\n"
	"                new cluster file is a draft\n"
	"  -q HOST       the quorum server. Without it, a lock LUN from -C or fence devices, two\n"
	"                nodes take over from a silent node only by your command\n"
	"  -o DIRECTORY  where the files go; default: " DIRECTORY "\n"
	"  -f            replace files that exist\n"
	"  -t            only print the report\n\n"
	"Exit status: 0 all was carried over or is not needed, 1 failed; standard error says why,\n"
	"2 wrong options or arguments, 3 the files are written but something was not possible.\n",
	.examples =
	"  cibadmin -Q | cmimport -t -\n"
	"  cmimport -C nodes.ascii cib.xml /etc/corosync/corosync.conf\n",
};

struct command {
	const char *cib, *corosync, *cluster, *directory;
	bool force, report_only;
	struct arena arena;
	struct tree cib_tree, corosync_tree;
	struct import_input input;
	struct import_result result;
};

static int arguments_read(int argc, char **argv, struct command *run)
{
	int option;

	while ((option = cmd_option(argc, argv, "C:q:o:ft", NULL, &help)) != -1) {
		if (option == 'C')
			run->cluster = optarg;
		else if (option == 'q')
			run->input.quorum_server = optarg;
		else if (option == 'o')
			run->directory = optarg;
		else if (option == 'f')
			run->force = true;
		else if (option == 't')
			run->report_only = true;
	}
	if (optind == argc)
		return cmd_usage_error("name a file with what cibadmin -Q prints");
	if (argc - optind > 2)
		return cmd_usage_error("'%s' is not expected", argv[optind + 2]);
	run->cib = argv[optind];
	run->corosync = argv[optind + 1];
	return CMD_OK;
}

/* ---- input ---- */

static int read_error(const char *path, ssize_t error, int max)
{
	if (error == -EFBIG)
		return cmd_error("%s: larger than %d MiB", path, max >> 20);
	return cmd_error("%s: %s", path, base_file_error((int)error));
}

static int tree_error(const char *path, struct tree *tree)
{
	return cmd_error("%s: %s", path,
			 base_utf8_line(arena_print(tree->arena, "%s", tree->fault)));
}

static ssize_t input_read(char **text)
{
	size_t size;

	*text = malloc(TREE_FILE_MAX + 1);
	if (!*text)
		return -ENOMEM;
	size = fread(*text, 1, TREE_FILE_MAX + 1, stdin);
	return ferror(stdin) ? -errno : size > TREE_FILE_MAX ? -EFBIG : (ssize_t)size;
}

static int cib_read(struct command *run)
{
	bool piped = !strcmp(run->cib, "-");
	const char *name = piped ? "standard input" : run->cib;
	char *text = NULL;
	ssize_t size = piped ? input_read(&text) : base_file_read(name, TREE_FILE_MAX, &text);
	int code = size < 0 ? read_error(name, size, TREE_FILE_MAX) : CMD_OK;

	run->input.cib = &run->cib_tree;
	run->cib_tree.arena = &run->arena;
	if (!code && !tree_read_xml(&run->cib_tree, text, (size_t)size))
		code = tree_error(name, &run->cib_tree);
	free(text);
	return code;
}

/* Return: NULL after a message. */
static char *text_read(struct command *run, const char *path)
{
	char *text, *copy;
	ssize_t size = base_lines_read(path, TEXT_FILE_MAX, 0, &text);

	if (size < 0) {
		read_error(path, size, TEXT_FILE_MAX);
		return NULL;
	}
	copy = arena_copy(&run->arena, text, (size_t)size);
	free(text);
	return copy;
}

/* The path is from the CIB, so no pipe or device is opened. */
static const char *definition_read(struct arena *arena, const char *path)
{
	char *text, *copy;
	struct stat st;

	if (*path != '/' || stat(path, &st) || !S_ISREG(st.st_mode) || !st.st_size ||
	    base_file_read(path, TEXT_FILE_MAX, &text) < 0)
		return NULL;
	copy = arena_copy(arena, text, strlen(text));
	free(text);
	return copy;
}

static int others_read(struct command *run)
{
	char *text;

	if (run->cluster && !(run->input.cluster = text_read(run, run->cluster)))
		return CMD_FAILED;
	if (!run->corosync)
		return CMD_OK;
	text = text_read(run, run->corosync);
	if (!text)
		return CMD_FAILED;
	run->input.corosync = &run->corosync_tree;
	run->corosync_tree.arena = &run->arena;
	return tree_read_corosync(&run->corosync_tree, text) ? CMD_OK :
	       tree_error(run->corosync, &run->corosync_tree);
}

/* ---- output ---- */

static char *path_of(struct command *run, const char *name)
{
	return arena_print(&run->arena, "%s/%s", run->directory, name);
}

static int file_check(struct command *run, const struct import_file *file)
{
	const char *path = path_of(run, file->name);
	struct stat st;

	if (lstat(path, &st))
		return errno == ENOENT ? CMD_OK : cmd_error("%s: %s", path, strerror(errno));
	if (!S_ISREG(st.st_mode))
		return cmd_error("%s is not a regular file: nothing was written", path);
	if (!run->force)
		return cmd_error("%s exists: nothing was written; -f replaces it", path);
	return CMD_OK;
}

static int file_write(struct command *run, const struct import_file *file)
{
	const char *path = path_of(run, file->name);
	int err = base_file_save(path, file->text, strlen(file->text), 0600, run->force);

	return err ? cmd_error("%s: %s; the files in %s are incomplete", path, strerror(-err),
			       run->directory) : CMD_OK;
}

/* The list of packages goes last: cmapplyconf cannot take an import that was interrupted. */
static int files_write(struct command *run)
{
	unsigned int count = run->result.file_count;
	struct import_file *file = arena_take(&run->arena, (2 * count + 3) * sizeof(*file));
	char *list = arena_take(&run->arena, count * (CONF_NAME_MAX + sizeof(".pkg\n")));
	char *end = list;
	int code = CMD_OK;

	memcpy(file, run->result.file, count * sizeof(*file));
	for (unsigned int i = 1; i < count; i++)
		end = stpcpy(stpcpy(end, file[i].name), "\n");
	for (unsigned int i = 1; i < run->result.file_count; i++)
		if (file[i].definition)
			file[count++] = *file[i].definition;
	if (run->result.script)
		file[count++] = (struct import_file){ IMPORT_SCRIPT, .text = run->result.script };
	file[count++] = (struct import_file){ .name = REPORT, .text = run->result.report };
	file[count++] = (struct import_file){ .name = LIST, .text = list };
	for (unsigned int i = 0; !code && i < count; i++)
		code = file_check(run, &file[i]);
	if (!code && mkdir(run->directory, 0700) && errno != EEXIST)
		code = cmd_error("%s: %s", run->directory, strerror(errno));
	if (!code && run->force) {
		unlink(path_of(run, LIST));
		unlink(path_of(run, IMPORT_SCRIPT));
	}
	for (unsigned int i = 0; !code && i < count; i++)
		code = file_write(run, &file[i]);
	return code;
}

static int import(struct command *run)
{
	if (!import_run(&run->input, arena_take(&run->arena, sizeof(struct conf)), &run->result))
		return cmd_error("%s", run->result.fault);
	if (!run->report_only && files_write(run))
		return CMD_FAILED;
	fputs(run->result.report, stdout);
	if (!run->report_only)
		printf("The files are in %s. There, run: tocsin check " IMPORT_CLUSTER_FILE
		       " $(cat " LIST ")\n", run->directory);
	if (fflush(stdout) || ferror(stdout))
		return cmd_error("writing the report failed: it is incomplete");
	return run->result.complete ? CMD_OK : CMD_DIFFERENT;
}

int main(int argc, char **argv)
{
	struct command run = { .directory = DIRECTORY, .input.file_read = definition_read };
	int code;

	cmd_name = "cmimport";
	code = arguments_read(argc, argv, &run) ?: cib_read(&run) ?: others_read(&run) ?:
	       import(&run);
	arena_free(&run.result.arena);
	arena_free(&run.arena);
	return code;
}
