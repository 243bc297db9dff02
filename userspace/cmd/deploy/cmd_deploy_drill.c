// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_deploy_drill.h"
#include "cmd.h"

#include <base/base_option.h>
#include <unistd.h>

/* Return: the first node that is not this host, or NULL. */
static const char *other_node(const struct cmd_hosts *hosts)
{
	for (unsigned int i = 0; i < hosts->count; i++)
		if (!cmd_host_is_local(&hosts->node[i]))
			return hosts->node[i].name;
	return NULL;
}

static bool drills_wanted(void)
{
	puts("A fence device is used only after its drill, in which its node boots twice. This\n"
	     "host comes last. Power strips need the flag --outlet, so drill those by hand.");
	return isatty(STDIN_FILENO) && cmd_confirm("Run the drills now?");
}

/* The drill of this host ends this command, so another node runs it in a unit. */
static int drill_run(const struct cmd_host *host, const char *other, deploy_run_fn *run)
{
	const char *const here[] = { "cmdrill", "-f", "--fence", host->name, NULL };
	const char *const there[] = {
		"cmexec", other, "systemd-run", "--collect", "--unit", "tocsin-drill-fence",
		"cmdrill", "-f", "--fence", host->name, NULL
	};

	if (!cmd_host_is_local(host))
		return run(here);
	printf("%s shuts down now; for the result, run journalctl -u tocsin-drill-fence on %s\n",
	       host->name, other);
	return run(there);
}

int deploy_drills_offer(const struct cmd_hosts *hosts, deploy_run_fn *run)
{
	const struct cmd_host *host[CONF_NODES_MAX];
	const char *other = other_node(hosts);
	unsigned int count = 0, done = 0;
	bool wanted;

	for (int local = 0; other && local <= 1; local++)
		for (unsigned int i = 0; i < hosts->count; i++)
			if (hosts->node[i].fence->agent &&
			    cmd_host_is_local(&hosts->node[i]) == local)
				host[count++] = &hosts->node[i];
	wanted = count && drills_wanted();
	while (wanted && done < count && !drill_run(host[done], other, run))
		done++;
	for (unsigned int i = done; i < count; i++)
		printf("on %s, run tocsin drill --fence %s\n",
		       cmd_host_is_local(host[i]) ? other : base_host_name(), host[i]->name);
	return wanted && done < count ? CMD_FAILED : CMD_OK;
}
