// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: helpers/cmservice/crm/cmservice_crm.c lib/base/base_text.c
/* Any words, one on each line, as the command line of one of Pacemaker's tools. */
#include "cmservice_crm.h"
#include "cmservice_crm_attribute.h"
#include "cmservice_crm_cluster.h"
#include "cmservice_tools.h"
#include "must.h"

#include <getopt.h>
#include <stdlib.h>

#define WORDS_MAX	64
#define TOOL(name)	int crm_##name##_run(void) { return 0; }

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

TOOL(attribute)
TOOL(master)
TOOL(updater)
TOOL(node)
TOOL(resource)
TOOL(mon)
TOOL(cibadmin)

static bool listed;

/* The record has one line, and no value of an option. */
void service_tools_call_save(const char *call)
{
	must(!strpbrk(call, "=\n"));
	listed = true;
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size), *rest = text;
	char *argv[WORDS_MAX + 1] = { NULL };
	int argc = 0, code;

	while (rest && argc < WORDS_MAX)
		argv[argc++] = strsep(&rest, "\n");
	setenv(TOOLS_SOCKET_VARIABLE, "", 0);
	memset(crm_given, 0, sizeof(crm_given));
	optind = opterr = 0;
	listed = false;
	code = crm_tool_run(argc, argv);
	must(listed == (code == CRM_EX_USAGE));
	free(text);
	return 0;
}
