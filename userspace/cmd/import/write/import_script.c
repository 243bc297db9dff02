// SPDX-License-Identifier: GPL-2.0-or-later
/* IMPORT_SCRIPT: it sets what no file can, and then lets the packages start that wait for it. */
#include "import_script.h"
#include "import_maintenance.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_text.h"

#define CIB_ON_DISK	"/var/lib/pacemaker/cib/cib.xml"
#define DONE		"tocsin-imported"
#define TO_DO		"# " IMPORT_SCRIPT " has yet to run: "

static const char head[] =
	"#!/bin/sh\n"
	"# Written by cmimport. It sets the attributes that say which replica may be promoted,\n"
	"# standby and maintenance mode, defines guests, and then lets the packages start.\n"
	"# Run it after tocsin apply $(cat packages.list).\n"
	"# It may be repeated: it never replaces what the agents or you have set since.\n"
	"#\n"
	"# usage: sh " IMPORT_SCRIPT " [--unchecked]\n"
	"set -eu\n"
	"cd \"$(dirname \"$0\")\"\n"
	"option=${1:-}\n"
	"\n"
	"fail() {\n"
	"\techo \"" IMPORT_SCRIPT ": $*\" >&2\n"
	"\texit 1\n"
	"}\n"
	"\n"
	"# Pacemaker may have promoted another node after the export.\n"
	"check_export() {\n"
	"\tcib=" CIB_ON_DISK "\n"
	"\tfound=$(cmdo \"! test -e $cib || grep -m 1 -o ' epoch=.[0-9]*' $cib\") ||\n"
	"\t\tfail \"a node that does not answer may have a newer CIB; start it, or\" \\\n"
	"\t\t\t\"if you know better, run: sh " IMPORT_SCRIPT " --unchecked\"\n"
	"\tnewest=$(echo \"$found\" | sed -n 's/^\\([^: ]*\\).*\"\\(.*\\)/\\2 \\1/p' | sort -n | "
	"tail -n 1)\n"
	"\t[ -z \"$newest\" ] || [ \"${newest% *}\" -le \"$epoch\" ] ||\n"
	"\t\tfail \"${newest#* } has a newer CIB than the one imported; repeat cmimport\" \\\n"
	"\t\t\t\"with its $cib, the same -C, and -f -o '$PWD';\" \\\n"
	"\t\t\t\"then run tocsin apply --no-restart \\$(cat packages.list)\" \\\n"
	"\t\t\t\"and repeat this script\"\n"
	"}\n"
	"\n"
	"# Succeeds if the attributes of this package are still to be set.\n"
	"is_due() {\n"
	"\tknown=$(cmattr -p \"$1\") || exit\n"
	"\tcase $known in *" DONE "*) return 1 ;; esac\n"
	"\tcmviewcl -f line -p \"$1\" | grep -qx status=down ||\n"
	"\t\tfail \"package $1 must be down first: run tocsin stop $1\"\n"
	"\t[ \"$option\" = --unchecked ] || check_export\n"
	"}\n"
	"\n"
	"# Runs a command if this file still asks for it.\n"
	"once() {\n"
	"\tfile=$1\n"
	"\tshift\n"
	"\tgrep -qx \"" TO_DO "$*\" \"$file\" || return 0\n"
	"\t\"$@\"\n"
	"\tsed -i \"/^" TO_DO "$*\\$/d\" \"$file\"\n"
	"}\n"
	"\n"
	"# PACKAGE DOMAIN. A node may have an old definition, which VirtualDomain has ignored.\n"
	"# Each node gets that of the one before, so all have the same UUID and MAC addresses.\n"
	"define() {\n"
	"\tcopy=/run/tocsin-imported.xml virsh='virsh -q -c qemu:///system'\n"
	"\tfor node in $(awk '$1 == \"node_name\" { print $2 }' \"$1.pkg\"); do\n"
	"\t\tcmcp \"$1.xml\" \"$node:$copy\" &&\n"
	"\t\txml=$(cmexec \"$node\" \"$virsh define $copy >/dev/null && rm $copy &&\n"
	"\t\t\t$virsh dumpxml --inactive --security-info $2\") ||\n"
	"\t\t\tfail \"libvirt on $node has not taken $1.xml; repair that, and\" \\\n"
	"\t\t\t\t\"repeat this script\"\n"
	"\t\t(umask 077 && printf '%s\\n' \"$xml\" >\"$1.new\")\n"
	"\t\tmv \"$1.new\" \"$1.xml\"\n"
	"\tdone\n"
	"}\n"
	"\n"
	"# The files change last, so that only an interrupted release is repeated.\n"
	"release() {\n"
	"\tfor package; do\n"
	"\t\tshift\n"
	"\t\tgrep -q '^" IMPORT_WAITS "' \"$package.pkg\" || continue\n"
	"\t\tsed '/^" IMPORT_WAITS "/,+1d' \"$package.pkg\" | cmapplyconf -f -P -\n"
	"\t\tset -- \"$@\" \"$package\"\n"
	"\tdone\n"
	"\t[ $# = 0 ] || cmmodpkg -e \"$@\"\n"
	"\tfor package; do\n"
	"\t\tsed -i '/^" IMPORT_WAITS "/,+1d' \"$package.pkg\"\n"
	"\tdone\n"
	"}\n";

static void once_write(struct import *im, struct import_file *script, struct import_file *file,
		       const char *command, const char *object)
{
	import_text(im, file, NULL, arena_print(im->arena, TO_DO "%s %s", command, object));
	import_text(im, script, NULL,
		    arena_print(im->arena, "once %s %s %s", file->name, command, object));
}

static void states_write(struct import *im, struct import_file *script)
{
	struct import_file *file = im->result->file;

	for (unsigned int i = 0; i < im->node_count; i++)
		if (import_is_standby(&im->node[i]))
			once_write(im, script, file, "cmhaltnode --standby", im->node[i].name);
	each_package(im, package) {
		const char *name = package->name;

		file++;
		if (package->commands.text)
			import_text(im, script, NULL,
				    arena_print(im->arena, "if is_due %s; then\n%s\tcmattr -p %s "
						DONE "=yes\nfi", name, package->commands.text,
						name));
		if (package->guest)
			once_write(im, script, file, "define",
				   arena_print(im->arena, "%s %s", name, package->guest->domain));
		if (package->type == CONF_FAILOVER && import_package_is_unmanaged(im, package))
			once_write(im, script, file, "cmmodpkg -m on", name);
	}
}

void import_script_write(struct import *im)
{
	char *names = arena_take(im->arena, im->package_count * (CONF_NAME_MAX + 1) + 1);
	struct import_file body = { 0 };
	char *end = names;
	u64 epoch = 0;

	if (base_str_u64(element_text(im->input->cib->root, "epoch"), 0, INT32_MAX, &epoch))
		epoch = 0;
	states_write(im, &body);
	each_package(im, package)
		if (import_package_waits(im, package))
			end = stpcpy(stpcpy(end, " "), package->name);
	if (body.text)
		im->result->script = arena_print(im->arena, "%s\nepoch=%u\n\n%srelease%s\n", head,
						 (unsigned int)epoch, body.text, names);
}

bool import_package_waits(const struct import *im, const struct package *package)
{
	return (package->commands.text || package->guest || import_has_standby(im)) &&
	       !package->stopped && !import_package_held(im, package);
}
