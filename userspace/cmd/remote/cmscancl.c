// SPDX-License-Identifier: GPL-2.0-or-later
/* cmscancl: one archive for a bug report, from all nodes. */
#include "cmd_remote_run.h"

#include <ftw.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <base/child.h>
#include <base/base_save.h>
#include <conf/conf_print.h>
#include <log/event_redact.h>

#define ITEM_S		60
#define ITEM_MAX	(8 << 20)
#define PACK_NS		(600 * BASE_NS_PER_S)
#define JOURNAL		"journalctl -q --no-pager -o short-iso-precise --since -14d "

static const struct cmd_help help = {
	.usage = "[-n NODE]... [--private] [-s | -o FILE]",
	.text =
	"Collects what a bug report needs from all nodes into one archive: versions, status,\n"
	"configuration, networks, disks and events. The key and the tokens are not collected.\n"
	"It changes nothing. Only root may use it.\n\n"
	"  -n NODE    only from this node; may be repeated\n"
	"  -o FILE    the archive, tar with gzip; default: tocsin-CLUSTER-TIME.tar.gz\n"
	"  -s         print the same as text instead\n"
	"  --private  also what may hold passwords: the values of variables and parameters,\n"
	"             the arguments of commands, the packages' logs, the daemons' whole\n"
	"             journal, and the findings of cmcheckconf\n\n"
	"Exit status: 0 complete; 1 failed, or the archive lacks a node; 2 wrong options.\n",
	.examples =
	"  cmscancl -o /tmp/report.tar.gz\n",
};

/* Nothing here prints a file of /etc/tocsin by a pattern, or the arguments of processes. */
static const struct item {
	const char *file;
	const char *command;
	enum { ALWAYS, REDACTED, PRIVATE } when;
} items[] = {
	{ "system", "cmversion; uname -a; date; uptime; "
	  "cat /etc/os-release /proc/cmdline; free -m", ALWAYS },
	{ "status", "cmviewcl -v --redact", REDACTED },
	{ "status", "cmviewcl -v", PRIVATE },
	{ "status-lines", "cmviewcl -v -f line --redact", REDACTED },
	{ "status-lines", "cmviewcl -v -f line", PRIVATE },
	{ "why", "cmwhy --redact", REDACTED },
	{ "why", "cmwhy", PRIVATE },
	{ "options", "cat /etc/tocsin/tocsin.conf; ls -l /etc/tocsin /var/lib/tocsin /var/crash",
	  ALWAYS },
	{ "units", "systemctl --no-pager --all list-units 'tocsin*'; "
	  "systemctl --no-pager --failed", ALWAYS },
	{ "processes", "ps -eo pid,ppid,user,stat,cls,pri,rss,time,wchan:24,comm", ALWAYS },
	{ "network", "ip -s -d address; ip route; ip -6 route; cat /etc/hosts", ALWAYS },
	{ "storage", "lsblk; findmnt -lo TARGET,SOURCE,FSTYPE,VFS-OPTIONS; df -l; cmvgchange -l; "
	  "cmtape list", ALWAYS },
	{ "journal", JOURNAL "-n 20000 -t cmcld -t cmsrvassistd | grep -a ': " EVENT_PREFIX "'",
	  REDACTED },
	{ "journal", JOURNAL "-n 20000 -u 'tocsin*'", PRIVATE },
	{ "kernel", JOURNAL "-n 5000 _TRANSPORT=kernel", ALWAYS },
	{ "package-logs", "find /var/log/tocsin -name '*.log' ! -name cmomd.log "
	  "-exec tail -v -n 500 {} +", PRIVATE },
};

static const struct item check = { "cmcheckconf", "cmcheckconf -v", PRIVATE };

/* @top: a private directory; @name: the one in it that is packed */
struct scan {
	struct remote remote;
	bool private;
	bool text;
	bool failed;
	char top[BASE_PATH_MAX];
	char name[100];
};

/* ---- files ---- */

static int file_write(const struct scan *scan, const char *path, const char *text)
{
	FILE *out = scan->text ? stdout : fopen(path, "we");
	int err;

	if (!out)
		return -errno;
	flockfile(out);
	if (scan->text)
		printf("\n==== %s\n", path + strlen(scan->top) + strlen(scan->name) + 2);
	err = fputs(text, out) < 0 || fflush(out) ? -errno : 0;
	funlockfile(out);
	return !scan->text && fclose(out) && !err ? -errno : err;
}

/* From any thread. */
static void save(struct scan *scan, const char *directory, const char *file, const char *text)
{
	char path[BASE_PATH_MAX];
	int err;

	base_str_print(path, sizeof(path), "%s/%s/%s", scan->top, scan->name, directory);
	if (!scan->text)
		mkdir(path, 0700);
	base_str_print(path + strlen(path), sizeof(path) - strlen(path), "/%s", file);
	err = file_write(scan, path, text);
	if (err && !__atomic_exchange_n(&scan->failed, true, __ATOMIC_RELAXED))
		cmd_error("%s: %s", scan->text ? "standard output" : path, strerror(-err));
}

static void conf_save(struct scan *scan)
{
	const struct conf *conf = scan->remote.conf;
	typeof(conf_print_package) *print = scan->private ? conf_print_package :
					    conf_print_package_hidden;
	char *text = malloc(ITEM_MAX), file[CONF_NAME_MAX + 8];

	if (!text) {
		scan->failed = cmd_error("out of memory");
		return;
	}
	(scan->private ? conf_print_cluster : conf_print_cluster_hidden)(conf, text, ITEM_MAX);
	save(scan, "configuration", "cluster.ascii", text);
	if (conf_print_tapes(conf, text, ITEM_MAX) > 0)
		save(scan, "configuration", "tapes.ascii", text);
	for (u16 i = 0; i < conf->package_count; i++) {
		print(conf, &conf->package[i], text, ITEM_MAX);
		base_str_print(file, sizeof(file), "%s.pkg", conf->package[i].name);
		save(scan, "configuration", file, text);
	}
	free(text);
}

/* ---- nodes ---- */

static int take(void *arg, int fd, const char *data, size_t size)
{
	if (ftell(arg) + (long)size > ITEM_MAX)
		return -EFBIG;
	return fwrite(data, 1, size, arg) < size ? -ENOMEM : 0;
}

/* Copies the output of a command. STORED: up to 0.6 the journal's events have quotations. */
static void events_redact(FILE *out, char *text)
{
	char shown[EVENT_TEXT_MAX], *line;

	while ((line = strsep(&text, "\n")) && (text || *line)) {
		const char *event = strstr(line, EVENT_PREFIX);

		if (event && event_redact(event, shown))
			fprintf(out, "%.*s%s\n", (int)(event - line), line, shown);
		else
			fprintf(out, "%s\n", line);
	}
}

static void save_redacted(struct scan *scan, const char *directory, const char *file, char *text)
{
	char *shown = NULL;
	size_t size;
	FILE *out = open_memstream(&shown, &size);

	if (out)
		events_redact(out, text);
	if (out && !fclose(out))
		save(scan, directory, file, shown);
	else
		__atomic_store_n(&scan->failed, cmd_error("out of memory"), __ATOMIC_RELAXED);
	free(shown);
}

static void item_save(struct scan *scan, struct remote_node *node, const struct item *item)
{
	char *argv[] = { (char *)item->command, NULL }, *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);
	const struct remote_run run = { argv, ITEM_S, take, out };
	int code;

	if (!out) {
		__atomic_store_n(&scan->failed, cmd_error("out of memory"), __ATOMIC_RELAXED);
		return;
	}
	fprintf(out, "%s# %s\n", node->name, item->command);
	code = remote_run(node, &run);
	if (code < 0)
		fprintf(out, "\n[%s]\n", node->error);
	else if (code)
		fprintf(out, "[exit status %d]\n", code);
	fclose(out);
	for (char *zero = text; (zero = memchr(zero, 0, size - (size_t)(zero - text)));)
		*zero = '?';
	if (item->when == REDACTED)
		save_redacted(scan, node->name, item->file, text);
	else
		save(scan, node->name, item->file, text);
	free(text);
}

static void node_save(struct remote_node *node, void *arg)
{
	struct scan *scan = arg;

	for (size_t i = 0; i < sizeof(items) / sizeof(items[0]) && !node->away; i++)
		if (items[i].when != (scan->private ? REDACTED : PRIVATE))
			item_save(scan, node, &items[i]);
}

/* Return: whether all chosen nodes have answered. */
static bool collect(struct scan *scan)
{
	bool whole = true;

	conf_save(scan);
	cmd_progress("collecting from the nodes");
	remote_in_parallel(&scan->remote, node_save, scan);
	cmd_progress_end();
	remote_each_chosen(&scan->remote, node)
		if (node->away)
			whole = !remote_complain(node);
	/* It waits long for a node that is away, and then checks none. */
	if (whole && scan->private && scan->remote.self->chosen)
		item_save(scan, scan->remote.self, &check);
	return whole;
}

/* ---- the archive ---- */

static int pack(const struct scan *scan, const char *path)
{
	char packed[BASE_PATH_MAX + 8];
	const char *const argv[] = {
		"tar", "--force-local", "-czf", packed, "-C", scan->top, scan->name, NULL
	};
	struct child_run run = { .timeout_ns = PACK_NS, .output_max = 4096 };
	int code;

	base_str_print(packed, sizeof(packed), "%s/packed", scan->top);
	code = child_exec(&run, argv, NULL);
	free(run.output);
	if (code)
		return cmd_error("tar failed: %s", code < 0 ? strerror(-code) : run.said);
	code = base_file_publish(packed, path, 0600, true);
	if (code)
		return cmd_error("%s: %s", path, strerror(-code));
	printf("%s is written; read it before you pass it on\n", path);
	return CMD_OK;
}

static int entry_remove(const char *path, const struct stat *st, int type, struct FTW *walk)
{
	return remove(path);
}

static int archive(struct scan *scan, const char *path)
{
	char directory[BASE_PATH_MAX];
	struct stat st;
	bool whole;

	if (!lstat(path, &st) && !S_ISREG(st.st_mode))
		return cmd_error("%s is not a regular file; -s prints the report", path);
	umask(077);
	base_str_print(scan->top, sizeof(scan->top), "%s.XXXXXX", path);
	if (!mkdtemp(scan->top))
		return cmd_error("%s: %s", path, strerror(errno));
	base_str_print(directory, sizeof(directory), "%s/%s", scan->top, scan->name);
	mkdir(directory, 0700);
	whole = collect(scan);
	if (!scan->failed && !remote_signalled())
		scan->failed = pack(scan, path);
	nftw(scan->top, entry_remove, 8, FTW_DEPTH | FTW_PHYS);
	return whole ? CMD_OK : CMD_FAILED;
}

static int report(struct scan *scan, const char *path)
{
	char stamp[20], usual[sizeof(scan->name) + 8];
	time_t now = time(NULL);
	int code;

	strftime(stamp, sizeof(stamp), "%Y%m%d-%H%M%S", localtime(&now));
	base_str_print(scan->name, sizeof(scan->name), "tocsin-%s-%s",
		       scan->remote.conf->cluster.name, stamp);
	base_str_print(usual, sizeof(usual), "%s.tar.gz", scan->name);
	remote_signals_catch();
	code = scan->text ? !collect(scan) : archive(scan, path ?: usual);
	remote_signals_obey();
	return code || scan->failed ? CMD_FAILED : CMD_OK;
}

int cmscancl_main(int argc, char **argv)
{
	static const struct option longs[] = { { "private", no_argument, NULL, 'p' }, { } };
	static struct scan scan;
	struct remote_names names = { 0 };
	const char *path = NULL;
	int option, code;

	while ((option = cmd_option(argc, argv, "n:o:s", longs, &help)) != -1) {
		if (option == 'n' && remote_names_add(&names, optarg))
			return CMD_USAGE;
		path = option == 'o' ? optarg : path;
		scan.text |= option == 's';
		scan.private |= option == 'p';
	}
	if (optind < argc)
		return cmd_usage_error("'%s' is not expected; the archive needs -o", argv[optind]);
	if (path && !strcmp(path, "-"))
		return cmd_usage_error("-o needs a file; -s prints the report");
	if (path && scan.text)
		return cmd_usage_error("give -s or -o, not both");
	code = remote_open(&scan.remote, &names) ?: report(&scan, path);
	remote_close(&scan.remote);
	return code;
}
