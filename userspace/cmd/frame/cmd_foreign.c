// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_foreign.h"

#include <string.h>

#define NO_LABELS	"commands have no labels; give the program and its arguments"

static const struct {
	const char *command, *options, *reason;
} foreign[] = {
	{ "cmquerycl", "l", "the networks are always listed; -k leaves out the volume groups" },
	{ "cmdeploycl", "s", "sites are set in the cluster file; add SITE_NAME and SITE to the "
			     "file of cmgetconf afterwards" },
	{ "cmrunpkg", "a", "cmrunpkg starts a failover package on this node, or on that of -n; "
			   "cmmodpkg -e lets the cluster choose" },
	{ "cmhaltpkg", "af", "there is one kind of halt: on all nodes unless -n names some, and "
			     "with the packages that depend on it; leave the option out" },
	{ "cmexec", "k", NO_LABELS },
	{ "cmdo", "k", NO_LABELS },
};

const char *cmd_foreign_reason(const char *command, int option)
{
	for (size_t i = 0; i < sizeof(foreign) / sizeof(foreign[0]); i++)
		if (option && !strcmp(foreign[i].command, command) &&
		    strchr(foreign[i].options, option))
			return foreign[i].reason;
	return NULL;
}
