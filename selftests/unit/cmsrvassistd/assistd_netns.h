/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A network namespace made here: n0 is the node's interface, p0 the other end of its wire. */
#ifndef ASSISTD_NETNS_H
#define ASSISTD_NETNS_H

#include "assistd_world_files.h"

#include <net/if.h>
#include <sched.h>
#include <conf/conf_address.h>

WORLD int ip(const char *words)
{
	char copy[256], *argv[32], *save = NULL;
	int count = 1, status = -1;
	pid_t pid;

	snprintf(copy, sizeof(copy), "%s", words);
	argv[0] = (char *)"ip";
	for (char *word = strtok_r(copy, " ", &save); word; word = strtok_r(NULL, " ", &save))
		argv[count++] = word;
	argv[count] = NULL;
	pid = fork();
	if (!pid) {
		execvp("ip", argv);
		_exit(127);
	}
	waitpid(pid, &status, 0);
	return status;
}

/* Many commands of ip, one a line of a file. */
WORLD int ip_batch(const char *path)
{
	char words[128];

	snprintf(words, sizeof(words), "-batch %s", path);
	return ip(words);
}

WORLD int netns_up(void **state)
{
	if (geteuid() || unshare(CLONE_NEWNET)) {
		print_message("# SKIP: cannot make a network namespace\n");
		return -1;
	}
	return ip("link add n0 type veth peer name p0") || ip("link set lo up") ||
	       ip("addr add 10.7.0.1/24 dev n0") || ip("link set n0 up") ||
	       ip("link set p0 up") || ip("addr add fd77::1/64 dev n0 nodad");
}

WORLD struct conf_address address(const char *text)
{
	struct conf_address out;

	assert_int_equal(conf_address_parse(text, strlen(text), &out), 0);
	return out;
}

#endif
