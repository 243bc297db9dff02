// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdo: run a command on all nodes. */
#include "cmd_rolling.h"
#include "cmd_workdir.h"

#define SETTLE_MAX_S	86400

enum { REBOOT = 300, PREVIEW, SETTLE, VERB };

static const struct cmd_help help = {
	.usage = "[-n NODE]... [-t SECONDS] PROGRAM [ARGUMENT]...\n"
		 "--rolling [--reboot] [--preview] [--settle SECONDS] [-f] [-n NODE]... "
		 "[-t SECONDS] PROGRAM...\n"
		 "--continue [--reboot] [--settle SECONDS] [-f] [-t SECONDS] [PROGRAM...]\n"
		 "--status | --abort",
	.text =
	"Runs a command as root on all nodes, up to 16 at a time, as cmexec does on one. Each\n"
	"line of its output begins with the node's name. Nodes on which it fails, or that do not\n"
	"answer, are named at the end. Only root may use it.\n\n"
	"  -n NODE     only on this node; may be repeated\n"
	"  -t SECONDS  end the command after this time\n"
	"  --rolling   one node at a time, this one last: put it in standby, run the command,\n"
	"              wait until it is ready and its replicas have caught up, and bring its\n"
	"              packages back. The first failure stops the run.\n"
	"  --reboot    reboot each node after the command. For this node's reboot another\n"
	"              node takes the run over, and cmdo exits.\n"
	"  --settle SECONDS  how long packages must stay up after each move; otherwise they go\n"
	"              back. Default: 10, or what their probes and monitors need, up to 300.\n"
	"  --preview   only check, and say what would happen\n"
	"  -f          packages that have no other node are down during their node's turn\n"
	"  --continue  go on after a failure or an interruption, from any node. The step\n"
	"              is repeated. A new PROGRAM also runs on the node at which it stopped.\n"
	"  --status    show how far the run is\n"
	"  --abort     give an unfinished run up; a node in standby stays so\n\n"
	"Exit status: 0 it has succeeded on each node; 1 it has not; 2 wrong options.\n"
	"Of --status: 0 no run is unfinished; 1 one has stopped; 3 one is in progress.\n",
	.examples =
	"  cmdo uname -r\n"
	"  cmdo -n n2 -n n3 'apt-get install -y nginx && mkdir -p /srv/web'\n"
	"  cmdo --rolling --reboot 'apt-get update && apt-get -y --with-new-pkgs upgrade'\n",
};

struct work {
	struct remote remote;
	struct remote_run run;
	int code[CONF_NODES_MAX];
};

static void on_node(struct remote_node *node, void *arg)
{
	struct work *work = arg;

	work->code[node - work->remote.node] = remote_run_lines(node, &work->run);
}

static int execute(struct work *work)
{
	int result = CMD_OK;

	remote_signals_catch();
	remote_in_parallel(&work->remote, on_node, work);
	remote_signals_obey();
	remote_each_chosen(&work->remote, node)
		result |= remote_run_judge(node, work->code[node - work->remote.node]);
	return result;
}

static int option_take(struct rolling_options *options, int option)
{
	enum rolling_verb verb = (enum rolling_verb)(option - VERB);

	if (option == 'n')
		return remote_names_add(&options->names, optarg);
	if (option == 't')
		return remote_timeout_parse(optarg, &options->run.timeout_s);
	if (option == SETTLE && base_str_u64(optarg, 1, SETTLE_MAX_S, &options->settle_s))
		return cmd_usage_error("--settle %.40s: from 1 to %d seconds", optarg,
				       SETTLE_MAX_S);
	options->force |= option == 'f';
	options->reboot |= option == REBOOT;
	options->preview |= option == PREVIEW;
	/* --rolling may stand beside the other three. */
	if (option < VERB || (verb == ROLLING_BEGIN && options->verb))
		return CMD_OK;
	if (options->verb > ROLLING_BEGIN)
		return cmd_usage_error("give only one of --continue, --status and --abort");
	options->verb = verb;
	return CMD_OK;
}

static int options_check(const struct rolling_options *o)
{
	if (o->verb <= ROLLING_BEGIN && !*o->run.argv)
		return cmd_usage_error("name a command");
	if (!o->verb && (o->reboot || o->preview || o->force))
		return cmd_usage_error("--reboot, --preview and -f need --rolling");
	if (o->settle_s && o->verb != ROLLING_BEGIN && o->verb != ROLLING_CONTINUE)
		return cmd_usage_error("--settle needs --rolling or --continue");
	if (o->verb > ROLLING_BEGIN && (o->preview || o->names.count))
		return cmd_usage_error("--preview and -n are only for a new run");
	if (o->verb > ROLLING_CONTINUE &&
	    (*o->run.argv || o->reboot || o->force || o->run.timeout_s))
		return cmd_usage_error("--status and --abort take nothing else");
	return CMD_OK;
}

int cmdo_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "rolling", no_argument, NULL, VERB + ROLLING_BEGIN },
		{ "continue", no_argument, NULL, VERB + ROLLING_CONTINUE },
		{ "status", no_argument, NULL, VERB + ROLLING_STATUS },
		{ "abort", no_argument, NULL, VERB + ROLLING_ABORT },
		{ "reboot", no_argument, NULL, REBOOT },
		{ "preview", no_argument, NULL, PREVIEW },
		{ "settle", required_argument, NULL, SETTLE },
		{ }
	};
	struct rolling_options options = { 0 };
	static struct work work;
	int option, code = CMD_OK;

	while (!code && (option = cmd_option(argc, argv, "+fn:t:", longs, &help)) != -1)
		code = option_take(&options, option);
	options.run.argv = argv + optind;
	if (code || options_check(&options))
		return CMD_USAGE;
	if (options.verb && options.verb != ROLLING_STATUS)
		cmd_workdir_survive();
	if (options.verb)
		return rolling_main(&options);
	work.run = options.run;
	code = remote_open(&work.remote, &options.names) ?: execute(&work);
	remote_close(&work.remote);
	return code;
}
