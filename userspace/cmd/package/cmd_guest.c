// SPDX-License-Identifier: GPL-2.0-or-later
/* The agent's action "parts" reads the definition; see guest-check.sh. */
#include "cmd_guest.h"
#include "cmd.h"
#include "cmd_conf.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/child.h>
#include <conf/conf_agent.h>
#include <conf/conf_dirs.h>
#include <conf/conf_out.h>

#define PARTS_MAX	32768
#define REASON_PREFIX	"ocf-exit-reason:"

const char *guest_name(const struct recipe *recipe)
{
	for (unsigned int i = 0; i < recipe->count; i++)
		if (recipe->part[i].kind == RECIPE_GUEST)
			return recipe->part[i].text;
	return NULL;
}

static void line(struct conf_out *out, const char *keyword, const char *value)
{
	char head[32];

	base_str_print(head, sizeof(head), "%-23s ", keyword);
	conf_out_text(out, head);
	conf_out_quoted(out, value, strlen(value), false);
	conf_out_text(out, "\n");
}

/* cmcheckconf refuses a weight without a capacity. */
static void weight_print(struct conf_out *out, const char *mebibytes)
{
	struct conf *conf = NULL;
	bool known = false;

	if (!access(cmd_path(CMD_ETC, "cmclconfig"), R_OK) && !cmd_conf_installed(&conf))
		for (u8 i = 0; i < conf->cluster.placement.capacities.count; i++)
			known |= !strcmp(conf->cluster.placement.capacities.entry[i].name,
					 "memory");
	free(conf);
	if (!known)
		conf_out_text(out, "# For nodes that have CAPACITY_NAME memory, in MiB:\n");
	line(out, known ? "weight_name" : "#weight_name", "memory");
	line(out, known ? "weight_value" : "#weight_value", mebibytes);
}

static const char *cold_warn(const char *why)
{
	cmd_error("warning: a move will shut the guest down, because %s", why);
	return why;
}

/* @cold: why it cannot migrate, or NULL */
static void parts_print(struct conf_out *out, char *parts, const char *cold)
{
	if (cold)
		cold_warn(cold);
	for (char *value; (value = strsep(&parts, "\n")); ) {
		const char *key = strsep(&value, " ");

		if (!value)
			continue;
		if (!strcmp(key, "memory"))
			weight_print(out, value);
		else if (!strcmp(key, "cold"))
			cold = cold_warn(value);
		else if (!strcmp(key, "warning"))
			cmd_error("warning: %s", value);
		else
			line(out, key, value);
	}
	line(out, "live_migration", cold ? "no" : "yes");
}

static int parts_ask(const char *domain, struct conf_out *out, const char *cold)
{
	struct child_run run = { .timeout_ns = 120 * BASE_NS_PER_S, .output_max = PARTS_MAX };
	char agent[BASE_PATH_MAX];
	const char *const argv[] = { agent, "parts", NULL }, *reason;
	int code;

	base_str_print(agent, sizeof(agent), "%s/resource.d/tocsin/guest",
		       getenv("OCF_ROOT") ?: "/usr/lib/ocf");
	code = setenv("OCF_RESKEY_domain", domain, 1) ||
	       setenv("TOCSIN_HELPER", CONF_DIR_LIBEXEC "/cmservice", 0) ? -errno :
	       child_exec(&run, argv, NULL);
	if (!code)
		parts_print(out, run.output, cold);
	free(run.output);
	reason = strstr(run.said, REASON_PREFIX);
	if (code)
		return cmd_error("--guest %.60s: %s", domain, code < 0 ? strerror(-code) :
				 reason ? reason + strlen(REASON_PREFIX) : run.said);
	return out->cut ? cmd_error("the package is too large") : CMD_OK;
}

int guest_expand(struct recipe *recipe, const char **lines)
{
	static char text[PARTS_MAX], parameter[CONF_TEXT_MAX];
	struct conf_out out = conf_out_start(text, sizeof(text));
	const char *domain = guest_name(recipe), *cold = NULL;

	if (!domain)
		return CMD_OK;
	for (unsigned int i = 0; i < recipe->count; i++) {
		struct recipe_part *part = &recipe->part[i];

		if (part->kind == RECIPE_GUEST && part->text == domain)
			*part = (struct recipe_part){ RECIPE_AGENT, CONF_GUEST_AGENT };
		else if (part->kind >= RECIPE_VOLUME && part->kind <= RECIPE_FS_TYPE)
			cold = "its package mounts a file system";
		else if (part->kind != RECIPE_PARAM && part->kind != RECIPE_PROBE &&
			 part->kind != RECIPE_NODE)
			return cmd_usage_error("a guest needs a package of its own; --guest goes "
					       "with --node, --param, --probe and --volume");
	}
	base_str_print(parameter, sizeof(parameter), "domain=%s", domain);
	*lines = text;
	return recipe_add(recipe, RECIPE_PARAM, parameter) ?: parts_ask(domain, &out, cold);
}
