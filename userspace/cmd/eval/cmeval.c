// SPDX-License-Identifier: GPL-2.0-or-later
/* cmeval: what if a node failed? */
#include "cmd.h"
#include "cmd_eval.h"

#include <stdlib.h>
#include <base/base.h>

#define STATE_MB	128

static const struct cmd_help help = {
	.usage = "[-v] [-n NODE]... [-o FILE] STATE_FILE",
	.text =
	"Says what the cluster would do in a saved state: the output of\n"
	"tocsin status -v -f line, which you may edit. It uses the code that decides in the\n"
	"cluster, needs no cluster itself, and assumes that all starts and halts succeed.\n"
	"It takes all scores of replicas for equal, so the cluster may choose another primary.\n\n"
	"You may edit a node's status, standby, subnets, capacities and resources, and a\n"
	"package's owner, autorun, switching, priority, policies, weights and dependencies.\n\n"
	"  -n NODE  this node fails; may be repeated\n"
	"  -o FILE  write the answer there\n"
	"  -v       list the packages that stay as they are, too\n",
	.examples =
	"  tocsin status -v -f line >state\n"
	"  cmeval -n n2 state            what if n2 failed?\n",
};

static json_t *state_load(const char *path)
{
	char *text;
	ssize_t size = base_file_read(path, STATE_MB << 20, &text);
	json_t *tree;

	if (size == -EFBIG)
		cmd_error("%s is larger than %d MiB", path, STATE_MB);
	else if (size < 0)
		cmd_error("%s: %s", path, base_file_error((int)size));
	if (size < 0)
		return NULL;
	tree = eval_lines_read(text, (size_t)size);
	free(text);
	return tree;
}

int cmeval_main(int argc, char **argv)
{
	const char *failing[CONF_NODES_MAX], *output = NULL;
	json_auto_t *tree = NULL;
	int option, count = 0;
	bool verbose = false;

	while ((option = cmd_option(argc, argv, "vn:o:", NULL, &help)) != -1) {
		if (option == 'n' && count == CONF_NODES_MAX)
			return cmd_usage_error("too many -n");
		if (option == 'n')
			failing[count++] = optarg;
		else if (option == 'o')
			output = optarg;
		else
			verbose = true;
	}
	if (argc - optind != 1)
		return cmd_usage_error("name one file with the output of tocsin status -v -f line");
	tree = state_load(argv[optind]);
	if (!tree)
		return CMD_FAILED;
	while (count--)
		if (json_object_set_new(eval_part(tree, "node:", failing[count]), "status",
					utf8_string("down")))
			return cmd_error("%s has no node %s", argv[optind], failing[count]);
	if (output && !freopen(output, "w", stdout))
		return cmd_error("%s: %s", output, strerror(errno));
	return eval_print(stdout, tree, verbose);
}
