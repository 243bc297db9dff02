// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_catalog.h"
#include "cmservice.h"
#include "ocf.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <conf/conf_agent.h>

#define COLUMNS	79

int service_catalog_list(void)
{
	char pattern[BASE_PATH_MAX];
	glob_t found = { 0 };
	size_t others = 0;

	base_str_print(pattern, sizeof(pattern), "%s/resource.d/*/*",
		       getenv("OCF_ROOT") ?: OCF_ROOT);
	glob(pattern, GLOB_MARK, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char *path = found.gl_pathv[i], *slash = strrchr(path, '/');

		if (!slash[1] || access(path, X_OK))
			continue;
		*slash = 0;
		printf("ocf:%s:%s\n", basename(path), slash + 1);
		others += strcmp(basename(path), "tocsin") != 0;
	}
	globfree(&found);
	if (!others)
		fputs("For the common agents, install the package resource-agents.\n", stderr);
	return fflush(stdout) != 0;
}

static void paragraph_print(int indent, const char *text)
{
	while (*text) {
		size_t length = strcspn(text, " ");

		while (text[length]) {
			size_t longer = length + 1 + strcspn(text + length + 1, " ");

			if (longer > (size_t)(COLUMNS - indent))
				break;
			length = longer;
		}
		printf("%*s%.*s\n", indent, "", (int)length, text);
		text += length + (text[length] != 0);
	}
}

/* As for cmcheckconf, a parameter with a default is not required. */
static void parameters_print(const char *xml, bool required)
{
	struct ocf_description about;
	struct ocf_parameter parameter;

	while (ocf_parameter_next(&xml, &parameter)) {
		if ((parameter.required && !parameter.has_default) != required)
			continue;
		ocf_description_read(xml, &about);
		printf("\n  %s (%s%s%s%s)\n", parameter.name, *about.type ? about.type : "string",
		       required ? ", required" : "", *about.preset ? ", default: " : "",
		       about.preset);
		paragraph_print(6, *about.text ? about.text : about.summary);
	}
}

static void agent_print(const char *agent, const char *xml)
{
	struct ocf_description about;
	struct ocf_parameter first;
	const char *at = xml;

	ocf_description_read(xml, &about);
	printf("%s%s%s\n\n", agent, *about.summary ? " - " : "", about.summary);
	paragraph_print(0, about.text);
	if (conf_agent_has(agent, CONF_AGENT_NEEDS_PACEMAKER))
		puts("\nThis agent works only with Pacemaker.");
	else if (conf_agent_has(agent, CONF_AGENT_NEEDS_ROLES))
		puts("\nThis agent works only with tocsin make --replicas.");
	puts(ocf_parameter_next(&at, &first) ?
	     "\nParameters, for tocsin make --param NAME=VALUE or a line ocf_param NAME=VALUE:" :
	     "\nThe agent has no parameters.");
	parameters_print(xml, true);
	parameters_print(xml, false);
}

int service_catalog_describe(const char *agent)
{
	struct service service = { .name = "meta-data", .agent = agent };
	char path[BASE_PATH_MAX], *xml = NULL;
	int err = service_agent_path(&service, path), code = 1;

	if (err)
		fprintf(stderr, "%s is not %s; tocsin make --agents lists the agents\n", agent,
			err == -EINVAL ? "of the form ocf:PROVIDER:TYPE" : "installed");
	else if (service_agent_describe(&service, &xml))
		fprintf(stderr, "%s\n", service.why);
	else if (!xml || !strstr(xml, "<resource-agent"))
		fprintf(stderr, "%s meta-data does not describe an agent\n", agent);
	else
		code = 0;
	if (!code)
		agent_print(agent, xml);
	free(xml);
	return code || fflush(stdout);
}
