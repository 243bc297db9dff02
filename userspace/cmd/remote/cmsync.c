// SPDX-License-Identifier: GPL-2.0-or-later
/* cmsync: give the other nodes this node's files. */
#include "cmd_sync.h"

static const struct cmd_help help = {
	.usage = "[-t] [-v] [-n NODE]... [-p PACKAGE]... [FILE]...\n--forget [-n NODE]... FILE...",
	.text =
	"Copies files and directories of this node to the same place on the other nodes, where\n"
	"cmcompare finds them missing or different, and names each. It deletes nothing. Without\n"
	"FILE it takes the packages' scripts, units in /etc and sync_path. The nodes go on\n"
	"comparing each FILE. A file is replaced in one step, when its copy is complete. The\n"
	"cluster need not run. Only root may use it.\n\n"
	"Owner and group are matched by name. ACLs, extended attributes and hard links are not\n"
	"copied. A directory may have 20000 files; mount points, and the files that identify a\n"
	"node, are left out.\n\n"
	"  -n NODE     only to this node; may be repeated\n"
	"  -p PACKAGE  the files of this package; may be repeated\n"
	"  -t          only say what would be copied\n"
	"  -v          also name what is the same, or left out\n"
	"  --forget    copy nothing, and let the nodes stop comparing FILE\n\n"
	"Exit status: 0 done; 1 a node or a file has failed, and the others are done; 2 wrong\n"
	"options; 3 with -t: something would be copied.\n",
	.examples =
	"  cmsync                     the files of all packages\n"
	"  cmsync /etc/nginx /opt/web.sh\n",
};

int cmsync_main(int argc, char **argv)
{
	return sync_main(argc, argv, SYNC_COPY, &help);
}
