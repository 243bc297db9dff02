// SPDX-License-Identifier: GPL-2.0-or-later
/* cmquerycl: write a cluster file from what the nodes have. */
#include "cmd_conf.h"
#include "cmd_host_fence.h"
#include "cmd_outdated.h"
#include "cmd_survey.h"

#include <stdlib.h>
#include <base/base.h>
#include <base/base_option.h>
#include <base/base_save.h>

#define PAUSE		1000
/* Has nothing left to do; the manual of 0.6 puts it into the commands for two nodes. */
#define NO_TIE_BREAKER	1001

static const struct cmd_help help = {
	.usage = "[-kv] [-c NAME] [-n NODE]... [-q HOST | -L DEVICE] [-w HOW] [-h FAMILY] "
		 "[--fence-agent NAME] [--pause SECONDS] [-f FORMAT] [-C FILE]",
	.text =
	"Asks the nodes for their interfaces and volume groups, probes which interfaces reach\n"
	"each other, and writes a commented cluster file for cmapplyconf. It changes nothing.\n"
	"Between subnets it tries the routes, with TCP. The nodes need the same key (cmkeygen).\n\n"
	"  -n NODE     a node, or NODE=ADDRESS; default: the configured nodes, else this host\n"
	"  -q HOST     the quorum server, which breaks a tie\n"
	"  -L DEVICE   the lock LUN; repeat it after the -n of a node that has another\n"
	"              name for it\n"
	CMD_FENCE_HELP("              ")
	"              A configured node keeps its devices, unless options follow its -n.\n"
	"  -c NAME     the cluster's name; default: the configured one, else "
	CMD_CLUSTER_DEFAULT "\n"
	"  -w HOW      none, local or full: no probing; ARP and neighbour discovery (default);\n"
	"              also a TCP connection between all addresses of each subnet\n"
	"  -h FAMILY   ipv4 or ipv6: choose heartbeat subnets of this family only\n"
	"  -k          do not look for volume groups\n"
	"  --pause SECONDS\n"
	"              the longest pause of a machine that its node must survive; a failover\n"
	"              takes longer than that. Default: the pause of the cloud, if any\n"
	"  -f FORMAT   line or json: print the findings instead of the file\n"
	"  -C FILE     write the cluster file to FILE instead of standard output\n"
	"  -v          report each step and each subnet on standard error\n",
	.examples =
	"  cmquerycl -n n1 -n n2 -q qshost -C cluster.ascii\n"
	"  cmquerycl -w full -f line\n",
};

struct output {
	enum cmd_format format;
	const char *path;
	int pause_s;
	bool verbose;
};

static int read_probing(const char *text, enum survey_probing *probing)
{
	static const char *const names[] = { "none", "local", "full" };

	for (*probing = SURVEY_NONE; *probing <= SURVEY_FULL; (*probing)++)
		if (!strcmp(text, names[*probing]))
			return 0;
	return cmd_usage_error("-w '%.60s': none, local and full are allowed", text);
}

static int read_family(const char *text, int *family)
{
	*family = !strcasecmp(text, "ipv4") ? 4 : !strcasecmp(text, "ipv6") ? 6 : 0;
	return *family ? 0 : cmd_usage_error("-h '%.60s': ipv4 and ipv6 are allowed", text);
}

static int read_options(int argc, char **argv, struct survey *survey, struct output *output)
{
	static const struct option longs[] = {
		{ "pause", required_argument, NULL, PAUSE },
		{ "no-tie-breaker", no_argument, NULL, NO_TIE_BREAKER }, CMD_FENCE_LONGS, { }
	};
	int option, code = 0;

	while (!code &&
	       (option = cmd_option(argc, argv, "kvc:n:q:L:w:h:f:C:", longs, &help)) != -1) {
		if (option == 'k')
			survey->skip_lvm = true;
		else if (option == 'v')
			output->verbose = cmd_verbose();
		else if (option == 'w')
			code = read_probing(optarg, &survey->probing);
		else if (option == 'h')
			code = read_family(optarg, &survey->heartbeat_family);
		else if (option == 'f')
			code = cmd_format_parse(optarg, &output->format);
		else if (option == PAUSE)
			code = survey_pause_read(optarg, &output->pause_s);
		else if (option == 'C')
			output->path = optarg;
		else if (option != NO_TIE_BREAKER)
			code = cmd_hosts_option(&survey->hosts, option, optarg);
	}
	if (!code && optind < argc)
		return cmd_usage_error("'%s' is not expected; each node needs -n", argv[optind]);
	return code;
}

/* What the options leave out comes from the installed configuration. */
static void take_installed(struct cmd_hosts *hosts, const struct conf *conf)
{
	bool keeps_arbiter = !hosts->server.name[0] && !hosts->lock_lun;

	if (!hosts->cluster)
		hosts->cluster = conf->cluster.name;
	if (keeps_arbiter)
		base_str_copy(hosts->server.name, sizeof(hosts->server.name),
			      conf_text(conf, conf->cluster.qs.host));
	if (!hosts->count)
		for (; hosts->count < conf->cluster.node_count; hosts->count++)
			base_str_copy(hosts->node[hosts->count].name, CMD_HOST_MAX,
				      conf->cluster.node[hosts->count].name);
	for (unsigned int i = 0; i < hosts->count; i++) {
		struct cmd_host *host = &hosts->node[i];
		const struct conf_node *node = conf_node_by_name(conf, host->name);

		if (keeps_arbiter && node && node->lock_lun)
			hosts->lock_lun = host->lock_lun = conf_text(conf, node->lock_lun);
		for (u8 k = 0; node && !host->address[0] && k < node->interface_count; k++)
			if (node->interface[k].address_count)
				conf_address_print(&node->interface[k].address[0].address,
						   host->address);
	}
}

static int find_hosts(struct survey *survey, bool for_file)
{
	struct cmd_hosts *hosts = &survey->hosts;

	if (for_file)
		cmd_outdated_warn();
	if (cmd_conf_installed(&survey->installed))
		return CMD_FAILED;
	if (survey->installed)
		take_installed(hosts, survey->installed);
	if (!hosts->cluster)
		hosts->cluster = CMD_CLUSTER_DEFAULT;
	if (!hosts->count && cmd_hosts_option(hosts, 'n', base_host_name()))
		return CMD_USAGE;
	if (cmd_fence_settle(hosts, survey->installed) || (for_file && cmd_hosts_check(hosts)))
		return CMD_USAGE;
	return cmd_hosts_resolve(hosts);
}

/* Return: whether heartbeats reach all nodes. */
static bool report_subnets(const struct survey *survey, bool verbose)
{
	bool connected = survey->hosts.count == 1;
	const json_t *subnet;
	size_t i;

	survey_each(survey->report, "subnets", i, subnet)
		connected |= view_is(subnet, "use", "heartbeat");
	survey_each(survey->report, "subnets", i, subnet) {
		const char *why = json_string_value(json_object_get(subnet, "why"));

		if (json_object_get(subnet, "fault"))
			cmd_error("warning: subnet %s: %s", view_text(subnet, "name"),
				  view_text(subnet, "fault"));
		else if (verbose || !connected)
			fprintf(stderr, "subnet %s: %s%s%s\n", view_text(subnet, "name"),
				view_text(subnet, "use"), why ? "; " : "", why ? why : "");
		if ((verbose || !connected) && json_object_get(subnet, "route_fault"))
			fprintf(stderr, "    %s\n", view_text(subnet, "route_fault"));
	}
	return connected;
}

static int write_file(const struct survey *survey, const struct output *output)
{
	const char *path = output->path;
	struct survey_times times;
	char *text = NULL;
	size_t size = 0;
	FILE *out = path ? open_memstream(&text, &size) : stdout;
	int err;

	if (!out)
		return cmd_error("%s: %s", path, strerror(errno));
	survey_times_choose(survey->report, output->pause_s, &times);
	if (output->format == CMD_FORMAT_TABLE)
		fputs(times.why, stderr);
	survey_file_print(out, survey, &times);
	err = fflush(out) || ferror(out) ? -(errno ?: EIO) : 0;
	if (path) {
		fclose(out);
		err = err ?: base_file_save(path, text, size, 0600, true);
		free(text);
	}
	return err ? cmd_error("%s: %s", path ?: "standard output", strerror(-err)) : CMD_OK;
}

static int query(struct survey *survey, const struct output *output)
{
	bool for_file = output->path || output->format == CMD_FORMAT_TABLE, connected;
	int code = find_hosts(survey, for_file);

	if (code)
		return code;
	if (survey_facts_gather(survey) || survey_subnets_find(survey) || survey_probe(survey))
		return CMD_FAILED;
	survey_subnets_choose(survey);
	if (survey_routes_choose(survey))
		return CMD_FAILED;
	connected = report_subnets(survey, output->verbose);
	if (output->format == CMD_FORMAT_LINE)
		survey_lines_print(stdout, "", survey->report);
	if (output->format == CMD_FORMAT_JSON) {
		json_dumpf(survey->report, stdout, JSON_INDENT(2));
		putchar('\n');
	}
	if (!for_file)
		return CMD_OK;
	if (!connected && survey->heartbeat_family)
		return cmd_error("no IPv%d subnet connects all nodes, nor do routes, so no file "
				 "was written", survey->heartbeat_family);
	if (!connected)
		return cmd_error("no subnet connects all nodes, nor do routes, so no file was "
				 "written. Check cables, addresses and routes, and TCP port 5302 "
				 "in firewalls; -w none does not probe");
	return write_file(survey, output);
}

int cmquerycl_main(int argc, char **argv)
{
	struct survey survey = { .probing = SURVEY_LOCAL };
	struct output output = { .format = CMD_FORMAT_TABLE, .pause_s = -1 };
	int code = read_options(argc, argv, &survey, &output);

	if (!code)
		code = query(&survey, &output);
	json_decref(survey.report);
	cmd_fence_free(&survey.hosts);
	free(survey.address);
	free(survey.installed);
	return code;
}
