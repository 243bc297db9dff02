// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdisklock: check or reset the lock LUN. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_conf_load.h"

#include <base/base_json.h>
#include <lock/lock.h>

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "check [DEVICE]\n[-f] reset [DEVICE]",
	.text =
	"Checks or resets the cluster's lock LUN, as this node sees it. DEVICE\n"
	"must be this node's CLUSTER_LOCK_LUN, which is the default.\n\n"
	"  check   read it, and see that the nodes read each other's fresh writes; exit with\n"
	"          1 if it is unfit, read-only, empty, damaged, or a copy on some node.\n"
	"          cmviewcl -v shows whether the membership relies on it\n"
	"  reset   give an empty or damaged LUN a new identity. A running cluster takes that\n"
	"          into its membership by itself; until then a tie stops the cluster\n"
	"  -f      also reset a LUN that is intact, or that has other data\n",
	.examples =
	"  cmdisklock check\n"
	"  cmdisklock reset     after the LUN was replaced\n",
};

static bool is_same_device(const char *a, const char *b)
{
	struct stat first, second;

	return !strcmp(a, b) || (!stat(a, &first) && !stat(b, &second) && S_ISBLK(first.st_mode) &&
				 S_ISBLK(second.st_mode) && first.st_rdev == second.st_rdev);
}

static int place_find(struct lock_place *place, const char *given)
{
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	bool found;

	if (!conf)
		return CMD_FAILED;
	found = lock_place_find(place, conf, cluster_self());
	free(conf);
	if (!found)
		return cmd_error("this node has no CLUSTER_LOCK_LUN; see tocsin help "
				 "CLUSTER_LOCK_LUN");
	if (given && !is_same_device(given, place->path))
		return cmd_error("the lock LUN of this node is %s, not %s", place->path, given);
	return CMD_OK;
}

static int complain(const struct lock_place *place, const struct lock_reply *reply)
{
	char advice[2 * LOCK_PATH_MAX];

	lock_advice(place, reply->error, true, advice, sizeof(advice));
	return cmd_error("lock LUN %s: %s; %s", place->path, reply->why, advice);
}

static void sharing_print(const json_t *result, bool votes)
{
	json_t *failed = json_object_get(result, "failed"), *why;
	const char *node;

	json_object_foreach(failed, node, why)
		cmd_error("warning: it was not compared with that of node %s: %s", node,
			  json_string_value(why));
	if (!result)
		cmd_error("warning: it was not compared with that of the other nodes");
	else if (!json_object_size(failed))
		printf("it is shared: all nodes read each other's fresh writes\n");
	if (!votes)
		cmd_error("warning: it breaks no tie for this node until that is a member and sees "
			  "the other members' writes on it; see tocsin help lock_lun_down");
}

static int check(const struct lock_place *place)
{
	struct lock_reply reply;
	json_t *result = NULL;
	int code = CMD_OK;

	if (lock_ask(place, LOCK_EXAMINE, NULL, &reply))
		return complain(place, &reply);
	cmd_conf_call("check-lock-lun", json_object(), &result);
	if (*base_json_text(result, "fault")) {
		code = cmd_error("lock LUN %s", base_json_text(result, "fault"));
	} else {
		printf("lock LUN %s is intact; identity %016llx, read in %.1f ms\n", place->path,
		       (unsigned long long)reply.identity, (double)reply.took_ns / BASE_NS_PER_MS);
		fflush(stdout);
		sharing_print(result, reply.claim.proven);
	}
	json_decref(result);
	return code;
}

static int reset(const struct lock_place *place, bool force)
{
	struct lock_reply reply;
	int err = lock_ask(place, LOCK_EXAMINE, NULL, &reply);

	if (!err && !force) {
		printf("lock LUN %s is intact; nothing was changed\n", place->path);
		return CMD_OK;
	}
	if (err && err != -ENOMEDIUM && err != -EBADMSG && !(err == -EXDEV && force))
		return complain(place, &reply);
	if (lock_ask(place, LOCK_FORMAT, NULL, &reply))
		return complain(place, &reply);
	printf("lock LUN %s is reset; identity %016llx\n", place->path,
	       (unsigned long long)reply.identity);
	return CMD_OK;
}

int cmdisklock_main(int argc, char **argv)
{
	struct lock_place place;
	bool force = false, resets;

	while (cmd_option(argc, argv, "f", NULL, &help) != -1)
		force = true;
	resets = optind < argc && !strcmp(argv[optind], "reset");
	if (optind == argc || (!resets && strcmp(argv[optind], "check")))
		return cmd_usage_error("say check or reset");
	if (argc > optind + 2)
		return cmd_usage_error("'%s' is not expected", argv[optind + 2]);
	if (geteuid())
		return cmd_error("only root may use the lock LUN");
	if (place_find(&place, argv[optind + 1]))
		return CMD_FAILED;
	return resets ? reset(&place, force) : check(&place);
}
