// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdrill: the options, the question, and the process that does the work. */
#include "cmd_drill_evidence.h"
#include "cmd_drill_fence.h"
#include "cmd_drill_plan.h"
#include "cmd_drill_record.h"
#include "cmd_drill_report.h"
#include "cmd_drill_restore.h"
#include "cmd_drill_step.h"
#include "cmd_drill_survey.h"

#include <base/base_shell.h>
#include <base/child_start.h>
#include <conf/conf_address.h>
#include <conf/conf_item.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define SETTLE_S	10
#define COMMAND_MAX	1000

static const struct cmd_help help = {
	.usage = "[-ft] [OPTION]... [CLIENT] [DATA] PACKAGE\n"
		 "--restore [-f] [--json] PACKAGE\n"
		 "--fence NODE [-ft] [--outlet] [--json]",
	.text =
	"Tests that a running package survives. The drill moves it to each of its nodes and\n"
	"kills each of its services. After each step the package must stay up, serve the\n"
	"client, and leave nothing behind. The drill stops at the first failure, and looks for\n"
	"the cause. It also fails if the services change files outside of the package's storage.\n"
	"It puts the package back, also after Ctrl-C. Only root may use it.\n\n"
	"With --fence it proves that each fence device of another node switches that machine\n"
	"off, and at once. The node's packages move away and back, and it boots several times.\n\n"
	"  -f                do not ask\n"
	"  -t                only list the steps\n"
	"  --reset           also reset a node while it runs the package, but never this node.\n"
	"                    A service with fail-fast is killed only with this option\n"
	"  --json            print the result as JSON\n"
	"  --settle SECONDS  watch the package so long after each step (default: 10)\n"
	"  --accept WHAT     allow changes at or below this path; do not warn of this port\n"
	"                    (53/udp) or service\n"
	"  --restore         only put back what the last drill could not\n"
	"  --fence NODE      test this node's fence devices, and no package\n"
	"  --outlet          one of them is a power strip, which cannot see a shutdown: switch\n"
	"                    it off without the proof that it feeds this machine\n\n"
	"CLIENT is one of these. It runs on another node, and measures each outage. The\n"
	"default is a service_probe at the package's address, if there is one.\n\n"
	"  --port PORT       connect to this TCP port of the package's first address\n"
	"  --url URL         get this URL; https needs curl\n"
	"  --client COMMAND  repeat this shell command; exit status 0 means served\n\n"
	"DATA is both of these shell commands. They run on this node after each step, with a\n"
	"value as $1. Without them the verdict says \"data not tested\".\n\n"
	"  --write COMMAND   store $1 through the service\n"
	"  --read COMMAND    print $1 if the service has it\n\n"
	"Exit status: 0 passed, also with warnings or untested data; 1 failed, refused or\n"
	"interrupted; 2 wrong options.\n",
	.examples =
	"  cmdrill -t web        what would be interrupted?\n"
	"  cmdrill --url http://192.168.10.80/ web\n"
	"  cmdrill --reset --client 'pg_isready -h 192.168.10.81' db-primary\n"
	"  cmdrill --write 'redis-cli -h db set $1 $1' --read 'redis-cli -h db get $1' cache\n"
	"  cmdrill --fence n2    on n1\n",
};

enum { RESET = 300, JSON, SETTLE, RESTORE, ACCEPT, FENCE, OUTLET, WRITE, READ, PORT, URL, CLIENT };

/* @fence: has a drill only with --fence */
struct wish {
	bool force, preview, restore, settles;
	u64 port;
	pid_t parent;
	struct drill *drill;
	struct drill_fence *fence;
};

/* ---- options ---- */

static int client_read(struct wish *wish, int option)
{
	char *probe = wish->drill->probe, word[CONF_TEXT_MAX];
	struct conf_probe parsed;

	if (*probe || wish->port)
		return cmd_usage_error("give only one of --port, --url and --client");
	if (option == PORT)
		return !base_str_u64(optarg, 1, UINT16_MAX, &wish->port) ? CMD_OK :
		       cmd_usage_error("--port %.40s: from 1 to 65535", optarg);
	if (!*optarg || strlen(optarg) > COMMAND_MAX)
		return cmd_usage_error("a URL or a command has 1 to %d bytes", COMMAND_MAX);
	base_shell_word(optarg, word, sizeof(word));
	if (option == CLIENT)
		base_str_print(probe, CONF_TEXT_MAX, "/bin/sh -c %s", word);
	else if (!strncmp(optarg, "https://", strlen("https://")))
		base_str_print(probe, CONF_TEXT_MAX,
			       "/usr/bin/env curl -fgsS --connect-timeout 2 %s", word);
	else if (!conf_probe_parse(optarg, strlen(optarg), &parsed) && parsed.port)
		base_str_print(probe, CONF_TEXT_MAX, "%s", optarg);
	else
		return cmd_usage_error("--url %.80s: expected http://HOST[:PORT][/PATH], the same "
				       "with https, or tcp://HOST:PORT", optarg);
	return CMD_OK;
}

static int data_command_read(const char **command)
{
	if (*command)
		return cmd_usage_error("give --write and --read only once");
	if (!*optarg || strlen(optarg) > COMMAND_MAX)
		return cmd_usage_error("a command has 1 to %d bytes", COMMAND_MAX);
	*command = optarg;
	return CMD_OK;
}

static int accepted_add(struct drill *drill)
{
	size_t length = strlen(optarg);

	while (length && optarg[length - 1] == '/')
		length--;
	if (!length || length > COMMAND_MAX)
		return cmd_usage_error("--accept needs a path below /, a port or a name");
	json_array_append_new(drill->accepted, utf8_sprintf("%.*s", (int)length, optarg));
	return CMD_OK;
}

static int fence_options_check(const struct wish *wish, int operands)
{
	const struct drill *drill = wish->drill;

	if (!wish->fence->drill)
		return cmd_usage_error("--outlet goes only with --fence");
	if (operands || wish->restore || wish->settles || wish->port || drill->reset ||
	    *drill->probe || drill->write || json_array_size(drill->accepted))
		return cmd_usage_error("--fence goes only with -f, -t, --outlet and --json, and "
				       "with no package");
	return CMD_OK;
}

static int options_read(struct wish *wish, int argc, char **argv)
{
	static const struct option longs[] = {
		{ "reset", no_argument, NULL, RESET },
		{ "json", no_argument, NULL, JSON },
		{ "settle", required_argument, NULL, SETTLE },
		{ "restore", no_argument, NULL, RESTORE },
		{ "accept", required_argument, NULL, ACCEPT },
		{ "fence", required_argument, NULL, FENCE },
		{ "outlet", no_argument, NULL, OUTLET },
		{ "write", required_argument, NULL, WRITE },
		{ "read", required_argument, NULL, READ },
		{ "port", required_argument, NULL, PORT },
		{ "url", required_argument, NULL, URL },
		{ "client", required_argument, NULL, CLIENT },
		{ },
	};
	struct drill *drill = wish->drill;
	u64 seconds = SETTLE_S;
	int option;

	while ((option = cmd_option(argc, argv, "ft", longs, &help)) != -1) {
		wish->force |= option == 'f';
		wish->preview |= option == 't';
		wish->restore |= option == RESTORE;
		drill->reset |= option == RESET;
		drill->json |= option == JSON;
		wish->settles |= option == SETTLE;
		wish->fence->outlet |= option == OUTLET;
		if (option == FENCE && wish->fence->drill)
			return cmd_usage_error("give --fence only once");
		if (option == FENCE) {
			wish->fence->drill = drill;
			drill->name = optarg;
		}
		if (option == SETTLE && base_str_u64(optarg, 1, DRILL_LONG_S, &seconds))
			return cmd_usage_error("--settle %.40s: from 1 to %d seconds", optarg,
					       DRILL_LONG_S);
		if (option == ACCEPT && accepted_add(drill))
			return CMD_USAGE;
		if ((option == WRITE && data_command_read(&drill->write)) ||
		    (option == READ && data_command_read(&drill->read)))
			return CMD_USAGE;
		if (option >= PORT && client_read(wish, option))
			return CMD_USAGE;
	}
	if (!drill->write != !drill->read)
		return cmd_usage_error("give both --write and --read");
	if (wish->fence->drill || wish->fence->outlet)
		return fence_options_check(wish, argc - optind);
	if (wish->restore && (wish->preview || drill->reset || wish->port || *drill->probe ||
			      drill->write || json_array_size(drill->accepted)))
		return cmd_usage_error("--restore goes only with -f and --json");
	drill->settle_s = (unsigned int)seconds;
	drill->name = argv[optind];
	return argc - optind == 1 ? CMD_OK : cmd_usage_error("name one package");
}

static int client_choose(struct drill *drill, unsigned int port)
{
	const struct conf_package *package = drill->package;
	const struct conf *conf = drill->remote.conf;
	const struct conf_item *item = NULL;
	char address[CONF_ADDRESS_TEXT_MAX];
	struct conf_probe probe;

	if (!package->address_count)
		return !port ? CMD_OK : cmd_error("%s has no ip_address; give --url tcp://HOST:%u",
						  drill->name, port);
	conf_address_print(&package->address[0].address, address);
	if (port)
		base_str_print(drill->probe, sizeof(drill->probe),
			       strchr(address, ':') ? "tcp://[%s]:%u" : "tcp://%s:%u", address,
			       port);
	while (!*drill->probe && (item = conf_item_next(conf, package, item, "service_probe"))) {
		const char *text = conf_text(conf, item->value);

		if (!conf_probe_parse(text, strlen(text), &probe) && !strcmp(probe.host, address))
			base_str_print(drill->probe, sizeof(drill->probe), "%s", text);
	}
	return CMD_OK;
}

static int member_check(struct drill *drill)
{
	if (!drill_look(drill))
		return cmd_error("this node is not in the cluster; give the command on a member");
	return CMD_OK;
}

static int package_find(struct drill *drill)
{
	const struct conf_package *primary;

	drill->package = conf_package_by_name(drill->remote.conf, drill->name);
	if (!drill->package)
		return cmd_error("%s: no package of the cluster has this name", drill->name);
	primary = conf_primary_of(drill->remote.conf, drill->package);
	if (primary)
		return cmd_error("%s has the replicas; name their primary package, %s", drill->name,
				 primary->name);
	if (drill->package->type != CONF_FAILOVER)
		return cmd_error("%s is a multi-node package; only failover packages have a drill",
				 drill->name);
	return member_check(drill);
}

/* ---- the work ---- */

/* Return: the step at which the drill has stopped, or NULL. */
static json_t *steps_run(struct drill *drill)
{
	json_t *step, *stop = NULL;

	for (size_t at = 0; (step = json_array_get(drill->steps, at));) {
		if (stop && !base_json_flag(step, "if_needed"))
			drill_set(step, "result", "not_run");
		if (!stop && !json_object_get(step, "result") && !drill_step(drill, step))
			stop = step;
		if (!json_object_get(step, "result")) {
			json_array_remove(drill->steps, at);
			continue;
		}
		if (!stop || stop == step)
			drill_step_print(drill, step);
		at++;
	}
	return stop;
}

static int work(const void *arg)
{
	const struct wish *wish = arg;
	struct drill *drill = wish->drill;
	json_auto_t *seen = NULL, *unrestored = NULL;
	const char *result;
	json_t *stop;
	bool failed;

	prctl(PR_SET_PDEATHSIG, SIGTERM);
	/* "killall -9 cmdrill" must leave the process that puts the package back. */
	prctl(PR_SET_NAME, "tocsin-drill");
	if (getppid() != wish->parent)
		return CMD_FAILED;
	if (wish->fence->drill)
		return drill_fence_run(wish->fence);
	if (!wish->restore)
		drill_record_save(drill, "unfinished", false);
	stop = steps_run(drill);
	if (view_is(stop, "result", "failed"))
		seen = drill_evidence_secure(drill, stop);
	unrestored = drill_restore(drill);
	if (stop && !json_array_size(unrestored))
		drill_return_check(drill, unrestored);
	if (!wish->restore)
		drill_survey_judge(drill);
	if (seen)
		drill_explain(drill, stop, seen);
	failed = json_array_size(unrestored) || json_object_size(drill->changed);
	result = stop ? view_text(stop, "result") : failed ? "failed" :
		 wish->restore ? "restored" : drill->write ? "passed" : DRILL_UNTESTED;
	drill_record_save(drill, wish->restore ? NULL : result, !json_array_size(unrestored));
	drill_report(drill, result, unrestored);
	return fflush(stdout) || stop || failed ? CMD_FAILED : CMD_OK;
}

/* The work has a session of its own, so it puts the package back however this process ends. */
static int supervise(struct wish *wish)
{
	bool told = false;
	sigset_t signals;
	int status = 0;
	pid_t pid;

	signal(SIGCHLD, SIG_DFL);
	drill_signals_block(&signals);
	sigaddset(&signals, SIGCHLD);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	fflush(stdout);
	wish->parent = getpid();
	pid = child_start(&(struct child_setup){ .flags = CHILD_SESSION }, work, wish);
	if (pid < 0)
		return cmd_error("no process can be started: %s", strerror(-pid));
	while (!waitpid(pid, &status, WNOHANG)) {
		siginfo_t info;
		int number = sigwaitinfo(&signals, &info);

		if (number < 0 || number == SIGCHLD)
			continue;
		/* Only a second Ctrl-C ends the wait: timeout(1) sends each signal twice. */
		if (told && info.si_code == SI_KERNEL)
			return cmd_error("process %d goes on in the background", (int)pid);
		kill(pid, SIGTERM);
		if (!told)
			cmd_error("interrupted; putting %s back", wish->drill->name);
		told = true;
	}
	if (WIFSIGNALED(status) && wish->fence->drill)
		return cmd_error("the drill was ended by signal %d; if %s is off, switch it on. "
				 "Then run tocsin start --bring-back %s", WTERMSIG(status),
				 wish->drill->name, wish->drill->name);
	if (WIFSIGNALED(status))
		return cmd_error("the drill was ended by signal %d; run tocsin drill --restore %s",
				 WTERMSIG(status), wish->drill->name);
	return WEXITSTATUS(status);
}

/* With --json the standard output has only JSON. */
static bool confirmed(const struct drill *drill)
{
	int saved = drill->json ? dup(STDOUT_FILENO) : -1;
	bool yes;

	if (saved >= 0)
		dup2(STDERR_FILENO, STDOUT_FILENO);
	yes = cmd_confirm("Interrupt %s now?", drill->name);
	if (saved >= 0) {
		dup2(saved, STDOUT_FILENO);
		close(saved);
	}
	return yes;
}

static int restore(struct wish *wish, const json_t *undo)
{
	struct drill *drill = wish->drill;
	const json_t *was, *node;
	const char *name;
	size_t at;

	json_object_update(drill->before, json_object_get(undo, "before"));
	json_array_extend(drill->barred, json_object_get(undo, "barred"));
	json_object_foreach(drill->before, name, was)
		json_array_foreach(json_object_get(was, "places"), at, node)
			fprintf(stderr, "%s is to run on %s again.\n", name,
				json_string_value(node) ?: "");
	return !undo || wish->force || confirmed(drill) ? supervise(wish) : CMD_FAILED;
}

static int fence_drill(struct wish *wish)
{
	struct drill *drill = wish->drill;

	if (remote_open(&drill->remote, &(struct remote_names){ 0 }) || member_check(drill) ||
	    drill_record_open(drill, !wish->preview) || drill_fence_plan(wish->fence))
		return CMD_FAILED;
	drill_fence_plan_print(drill);
	if (wish->preview) {
		drill_fence_report(drill, "planned", NULL);
		return CMD_OK;
	}
	/* The cluster may change while the question waits for its answer. */
	if (!wish->force &&
	    (!confirmed(drill) || member_check(drill) || drill_fence_plan(wish->fence)))
		return CMD_FAILED;
	return supervise(wish);
}

int cmdrill_main(int argc, char **argv)
{
	static struct drill drill;
	struct drill_fence fence = { 0 };
	struct wish wish = { .drill = &drill, .fence = &fence };

	drill = (struct drill){
		.party = json_array(), .before = json_object(), .barred = json_array(),
		.steps = json_array(), .notes = json_array(), .marks = json_object(),
		.boot = json_object(), .running = json_object(), .values = json_object(),
		.unseen = json_object(), .accepted = json_array(), .warnings = json_array(),
		.remarks = json_array(), .clientless = json_object(), .changed = json_object(),
		.unwatched = json_object(),
	};
	if (options_read(&wish, argc, argv))
		return CMD_USAGE;
	if (fence.drill)
		return fence_drill(&wish);
	if (remote_open(&drill.remote, &(struct remote_names){ 0 }) || package_find(&drill) ||
	    client_choose(&drill, (unsigned int)wish.port) ||
	    drill_record_open(&drill, !wish.preview))
		return CMD_FAILED;
	if (wish.restore && !json_object_size(drill.last))
		return cmd_error("%s has had no drill", drill.name);
	if (wish.restore)
		return restore(&wish, json_object_get(drill.last, "undo"));
	if (json_object_get(drill.last, "undo"))
		cmd_error("warning: the last drill has not put %s back; tocsin drill --restore %s "
			  "does", drill.name, drill.name);
	if (drill_plan(&drill))
		return CMD_FAILED;
	drill_plan_print(&drill);
	if (wish.preview) {
		drill_report(&drill, "planned", NULL);
		return CMD_OK;
	}
	if (!wish.force && (!confirmed(&drill) || drill_plan_confirm(&drill)))
		return CMD_FAILED;
	return supervise(&wish);
}
