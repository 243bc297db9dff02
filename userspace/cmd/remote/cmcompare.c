// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcompare: do the other nodes have this node's files? */
#include "cmd_sync.h"

static const struct cmd_help help = {
	.usage = "[-v] [-n NODE]... [-p PACKAGE]... [FILE]...",
	.text =
	"Compares files and directories of this node with those of the other nodes: content,\n"
	"mode, owner and group. It prints each difference, and changes nothing. Without\n"
	"FILE it takes the packages' scripts, units in /etc and sync_path.\n"
	"Only root may use it.\n\n"
	"  -n NODE     only with this node; may be repeated\n"
	"  -p PACKAGE  the files of this package; may be repeated\n"
	"  -v          also name what is the same, or left out\n\n"
	"Exit status: 0 all are the same; 1 a node or a file could not be compared; 2 wrong\n"
	"options; 3 there are differences.\n",
	.examples =
	"  cmcompare                  the files of all packages\n"
	"  cmcompare /etc/nginx /etc/hosts\n",
};

int cmcompare_main(int argc, char **argv)
{
	return sync_main(argc, argv, SYNC_COMPARE, &help);
}
