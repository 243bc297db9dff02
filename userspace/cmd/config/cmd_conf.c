// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf.h"
#include "cmd_conf_lookup.h"
#include "cmd_conf_routes.h"
#include "cmd_limits.h"
#include "cmd.h"
#include "cmd_plain.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <base/base_json.h>
#include <base/base_lines.h>
#include <base/base_sentence.h>
#include <conf/conf_check.h>
#include <conf/conf_hazard.h>
#include <installed/module.h>
#include <ipc/ipc.h>
#include <member/member_handover.h>
#include <unistd.h>

#define FILE_SIZE_MAX	CMD_CONF_FILE_MAX

int cmd_conf_add_package(struct cmd_conf *run, const char *path)
{
	if (run->package_files == CONF_PACKAGES_MAX)
		return cmd_usage_error("more than %d package files", CONF_PACKAGES_MAX);
	run->package_file[run->package_files++] = path;
	return 0;
}

static int complain(const char *path, int error)
{
	if (error == -EFBIG)
		return cmd_error("%s: larger than 4 MiB: not a configuration file", path);
	return cmd_error("%s: %s", path, base_file_error(error));
}

int cmd_conf_add_list(struct cmd_conf *run, const char *path)
{
	char *text, *rest, *line;
	ssize_t size = base_lines_read(path, FILE_SIZE_MAX, 0, &text);
	int code = 0;

	if (size < 0)
		return complain(path, (int)size);
	rest = text;
	while (!code && (line = base_lines_next(&rest))) {
		line = base_str_trim(line);
		if (*line && *line != '#')
			code = cmd_conf_add_package(run, strdup(line));
	}
	free(text);
	return code;
}

void cmd_conf_free(struct cmd_conf *run)
{
	free(run->old);
	free(run->conf);
	free(run->stored);
	free(run->report);
	json_decref(run->checked);
}

/* ---- files ---- */

/* As base_file_read(). A later question is answered at the terminal, if there is one. */
static ssize_t input_read(char **text)
{
	char *buffer = malloc(FILE_SIZE_MAX + 1);
	size_t size = buffer ? fread(buffer, 1, FILE_SIZE_MAX + 1, stdin) : 0;
	int err = !buffer ? -ENOMEM : ferror(stdin) ? -errno : size > FILE_SIZE_MAX ? -EFBIG : 0;
	int terminal;

	if (err || !size) {
		free(buffer);
		return err ?: -ENODATA;
	}
	terminal = open("/dev/tty", O_RDONLY | O_CLOEXEC);
	if (terminal >= 0) {
		dup2(terminal, STDIN_FILENO);
		close(terminal);
	}
	clearerr(stdin);
	buffer[size] = '\0';
	*text = buffer;
	return (ssize_t)size;
}

/* Reads one file and has it parsed; @index is its number in the report. */
static int parse_file(struct cmd_conf *run, const char *path, u16 index)
{
	bool piped = !strcmp(path, "-");
	char *text = NULL;
	ssize_t size;

	run->file[index] = piped ? "standard input" : path;
	if (piped && run->input_taken)
		return cmd_error("standard input holds one file: give - once");
	run->input_taken |= piped;
	size = piped ? input_read(&text) : base_file_read(path, FILE_SIZE_MAX, &text);
	if (piped && size == -ENODATA)
		return cmd_error("standard input is empty: nothing was changed");
	if (size < 0)
		return complain(run->file[index], (int)size);
	if (path == run->tape_file)
		conf_parse_tapes(run->conf, text, (size_t)size, index, run->report);
	else if (index)
		conf_parse_modular(run->conf, text, (size_t)size, index, run->report, module_find);
	else
		conf_parse_cluster(run->conf, text, (size_t)size, index, run->report);
	free(text);
	return CMD_OK;
}

static void print_unlisted(const struct conf_report *report)
{
	u32 errors = conf_report_unlisted(report, CONF_ERROR);
	u32 warnings = conf_report_unlisted(report, CONF_WARNING);

	if (errors)
		fprintf(stderr, "... and %u more error%s\n", errors, errors == 1 ? "" : "s");
	if (warnings)
		fprintf(stderr, "... and %u more warning%s\n", warnings, warnings == 1 ? "" : "s");
}

static int print_report(struct cmd_conf *run)
{
	char text[CONF_ERROR_TEXT_MAX];

	for (u16 i = 0; i < run->report->count; i++) {
		struct conf_error *error = &run->report->error[i];

		/* The text of --set is in no file. */
		if (!run->file[error->place.file])
			error->place.line = 0;
		conf_print_error(run->report, error, text, sizeof(text));
		fprintf(stderr, "%s\n", text);
	}
	print_unlisted(run->report);
	if (run->report->errors)
		return cmd_error("%u error%s: nothing was changed", run->report->errors,
				 run->report->errors == 1 ? "" : "s");
	return CMD_OK;
}

static int parse_files(struct cmd_conf *run)
{
	int code = CMD_OK;

	run->report->file = run->file;
	run->conf->saved_earlier = run->saved_earlier;
	if (run->cluster_file && parse_file(run, run->cluster_file, 0)) {
		run->conf->cluster.unread = CONF_UNREAD_ALL;
		code = CMD_FAILED;
	}
	for (unsigned int i = 0; i < run->package_files; i++)
		if (parse_file(run, run->package_file[i], (u16)(i + 1)))
			code = CMD_FAILED;
	if (run->tape_file && parse_file(run, run->tape_file, (u16)(run->package_files + 1)))
		code = CMD_FAILED;
	return code;
}

/* ---- all together ---- */

/* Only root may read what is installed. Any user may check files of his own without it. */
static int begin_installed(struct cmd_conf *run)
{
	const char *path = cmd_path(CMD_ETC, "cmclconfig");

	if (!access(path, R_OK) || errno != EACCES)
		return cmd_conf_installed(&run->old);
	if (!run->files_only || !run->cluster_file)
		return cmd_error("%s can be read by root only; files are checked without it by "
				 "cmcheckconf --files-only -C CLUSTER_FILE [-P PACKAGE_FILE]...",
				 path);
	fprintf(stderr, "%s: %s can be read by root only: these files are checked by "
		"themselves\n", cmd_name, path);
	return CMD_OK;
}

static int begin(struct cmd_conf *run)
{
	int code = begin_installed(run);

	if (code)
		return code;
	run->before = run->old ? run->old->cluster.generation : 0;
	if (run->expected && run->expected != run->before)
		return cmd_error("nothing was changed: the installed generation is %llu, not %llu; "
				 "tocsin undo --list shows the changes",
				 (unsigned long long)run->before,
				 (unsigned long long)run->expected);
	if (!*run->id)
		cmd_conf_id_renew(run);
	run->conf = malloc(sizeof(*run->conf));
	run->report = calloc(1, sizeof(*run->report));
	if (!run->conf || !run->report)
		return cmd_error("out of memory");
	if (run->old)
		conf_copy(run->conf, run->old);
	else if (run->cluster_file)
		conf_init(run->conf);
	else if (run->tape_file || run->deleted_count)
		return cmd_error("no cluster is configured on this node; see tocsin help deploy");
	else
		return cmd_error("no cluster is configured on this node: give its cluster file "
				 "with -C");
	return CMD_OK;
}

/* 0 without an answer. The nodes refuse a generation that is too low. */
static u64 era_ask(void)
{
	static const struct ipc_call call = { .op = "era", .timeout_ns = 10 * BASE_NS_PER_S };
	json_auto_t *reply = NULL;

	ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);
	return (u64)base_json_int(reply, "epoch");
}

/*
 * The number of a new configuration (membership.rst, Nodes that are off).
 * It follows that of @run->old, but leaps over what nodes that are off may have used.
 */
static u64 generation_next(const struct cmd_conf *run)
{
	const struct conf_cluster *cluster = &run->old->cluster;
	u64 known = run->files_only ? 0 : era_ask();
	struct member_ids configured = { 0 };

	if (known < cluster->generation)
		known = cluster->generation;
	if (!run->powered_off_count || !run->conf->cluster.node_count)
		return known + 1;
	for (u16 i = 0; i < cluster->node_count; i++)
		member_ids_add(&configured, cluster->node[i].id);
	return member_era_next(known, run->conf->cluster.node[0].id, &configured) + 1;
}

/* The cluster and its nodes keep their identity for life. */
static void identify(struct cmd_conf *run)
{
	struct conf_cluster *cluster = &run->conf->cluster;

	if (!run->old) {
		cluster->id = base_random_u64();
		cluster->generation = 1;
		return;
	}
	conf_ids_keep(run->conf, run->old);
	cluster->generation = generation_next(run);
}

static int leave_out(struct conf *conf, const char *name)
{
	const struct conf_package *package = conf_package_by_name(conf, name);
	size_t at;

	if (!package)
		return cmd_error("package %s is not configured; tocsin status lists the packages",
				 name);
	at = (size_t)(package - conf->package);
	conf->package_count--;
	memmove(&conf->package[at], package + 1, (conf->package_count - at) * sizeof(*package));
	return CMD_OK;
}

/* The configuration whose hazards are tolerated; see conf_hazard.h. */
static const struct conf *accepted(const struct cmd_conf *run)
{
	return run->returning ? run->conf : run->old;
}

/* Goes on after a fault, so that one run finds them all. */
int cmd_conf_read(struct cmd_conf *run)
{
	int code = begin(run);

	if (code)
		return code;
	code = parse_files(run);
	if (!code && run->compose && run->compose(run))
		return CMD_FAILED;
	for (unsigned int i = 0; i < run->deleted_count; i++)
		if (leave_out(run->conf, run->deleted[i]))
			code = CMD_FAILED;
	identify(run);
	if (cmd_conf_look_up(run))
		code = CMD_FAILED;
	conf_check(run->conf, run->report);
	conf_check_new(run->conf, accepted(run), run->report);
	cmd_limits_check(run->conf, accepted(run), run->report, stderr);
	return print_report(run) ? CMD_FAILED : code;
}

/* A check of what is installed: the same generation on all nodes? */
static int compare_generation(struct cmd_conf *run, const json_t *answer)
{
	long long theirs = json_integer_value(json_object_get(answer, "generation"));
	long long ours = run->old ? (long long)run->old->cluster.generation : 0;
	const char *name = json_string_value(json_object_get(answer, "name"));
	size_t used = strlen(run->lacking);

	if (theirs > ours && name)
		base_str_copy(run->newer, sizeof(run->newer), name);
	if (theirs < ours)
		base_str_print(run->lacking + used, sizeof(run->lacking) - used, "%s%s",
			       used ? ", " : "", name);
	if (run->cluster_file || run->package_files || run->tape_file || run->deleted_count ||
	    run->applying || theirs == ours)
		return CMD_OK;
	fprintf(stderr, "node %s: error: generation %lld is installed there, %lld here; run "
		"cmapplyconf -f\n", name, theirs, ours);
	return CMD_FAILED;
}

static int print_node_faults(struct cmd_conf *run, const json_t *answer)
{
	const char *name = json_string_value(json_object_get(answer, "name"));
	const char *error = json_string_value(json_object_get(answer, "error"));
	const json_t *fault;
	int code;
	size_t i;

	if (error) {
		/* This node could read it, and TLS lets no damage through. */
		if (base_sentence_is(answer, "fault", "unreadable"))
			error = "it runs an earlier release, which does not know a keyword of this "
				"configuration, or its value; upgrade it, or leave the keyword out";
		fprintf(stderr, "node %s: error: %s\n", name, error);
		return CMD_FAILED;
	}
	code = compare_generation(run, answer);
	json_array_foreach(json_object_get(answer, "faults"), i, fault) {
		const char *severity = json_string_value(json_object_get(fault, "severity"));
		const char *owner = base_json_text(fault, "hazard");

		if (*owner && conf_hazard_severity(run->conf, accepted(run), owner) == CONF_ERROR)
			severity = "error";
		fprintf(stderr, "node %s: %s: %s\n", name, severity,
			json_string_value(json_object_get(fault, "text")));
		if (!strcmp(severity, "error"))
			code = CMD_FAILED;
	}
	return code;
}

/* A lock LUN that is not shared does not keep packages from being changed. */
static int print_lun_faults(const struct cmd_conf *run, const json_t *lun)
{
	const char *fault = json_string_value(json_object_get(lun, "fault")), *node;
	bool fails = run->cluster_file || !(run->applying || run->package_files || run->tape_file);
	json_t *item;

	json_object_foreach(json_object_get(lun, "failed"), node, item)
		fprintf(stderr, "node %s: warning: its lock LUN was not compared with the others: "
			"%s\n", node, json_string_value(item));
	if (!fault || !*fault)
		return CMD_OK;
	fprintf(stderr, "%s: %s: lock LUN %s\n", cmd_name, fails ? "error" : "warning", fault);
	return fails ? CMD_FAILED : CMD_OK;
}

/*
 * The packages that were named or read from files. The nodes check these, and what the change
 * affects. Return: NULL if they are to check all.
 */
static json_t *named(const struct cmd_conf *run)
{
	const struct conf *conf = run->conf;
	json_t *names;

	if (!run->applying && (run->cluster_file || (!run->package_files && !run->checked)))
		return NULL;
	names = json_copy(run->checked) ?: json_array();
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf->package[i].place.line)
			json_array_append_new(names, utf8_string(conf->package[i].name));
	return names;
}

static void print_absent(struct cmd_conf *run, const json_t *result)
{
	const char *obstacle = json_string_value(json_object_get(result, "obstacle")), *node;
	json_t *reason;

	json_object_foreach(json_object_get(result, "away"), node, reason) {
		fprintf(stderr, "node %s: warning: not checked, because the node is away: %s\n",
			node, json_string_value(reason));
		run->away = true;
	}
	if (obstacle && *obstacle)
		cmd_error("%s", obstacle);
}

int cmd_conf_check_nodes(struct cmd_conf *run)
{
	json_t *result = NULL, *answer;
	bool failed = false;
	size_t i;
	int code = cmd_conf_upload(run);

	if (!code)
		code = cmd_conf_call("check", utf8_pack(
			"{s:s,s:b,s:b,s:b,s:o*}", "id", run->id, "returning", run->returning,
			"applying", run->applying,
			"members_suffice", !run->all_nodes,
			"changed_and", named(run)), &result);
	if (code)
		return code;
	cmd_plain_json(result);
	/* No fault of a node justifies keeping a change that has failed. */
	json_array_foreach(json_object_get(result, "nodes"), i, answer)
		failed |= !run->taking_back && print_node_faults(run, answer) != CMD_OK;
	failed |= print_lun_faults(run, json_object_get(result, "lock_lun")) != CMD_OK;
	print_absent(run, result);
	run->running = json_is_true(json_object_get(result, "running"));
	json_decref(result);
	failed |= cmd_conf_routes_check(run) != CMD_OK;
	if (!failed)
		return CMD_OK;
	return cmd_error("not all nodes can work with this configuration: nothing was changed");
}
