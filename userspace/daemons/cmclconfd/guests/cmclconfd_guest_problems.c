// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_guest_problems.h"

#include <glob.h>
#include <stdlib.h>

#include <conf/conf_agent.h>
#include <conf/conf_item.h>
#include <conf/conf_service.h>

#define FILE_MAX	65536

static void file_read(json_t *list, const char *path)
{
	static const char *const fields[] = { "id", "part", "why", "remedy", "command" };
	const char *name = basename(path);
	char *text;

	if (base_file_read(path, FILE_MAX, &text) < 0)
		return;
	for (char *rest = text; rest && *rest; ) {
		json_t *problem = utf8_pack("{s:o}", "package",
					    utf8_stringn(name, strcspn(name, ":")));
		char *line = strsep(&rest, "\n");

		for (size_t i = 0; line && i < sizeof(fields) / sizeof(fields[0]); i++) {
			const char *value = strsep(&line, "\t");

			utf8_object_set_new(problem, fields[i], utf8_string(value));
		}
		json_array_append_new(list, problem);
	}
	free(text);
}

json_t *clconfd_guest_problems_list(const struct clconfd *daemon)
{
	json_t *list = json_array();
	glob_t files;

	if (glob(clconfd_run(daemon, "guests/problems/*:*"), 0, NULL, &files))
		return list;
	for (size_t i = 0; i < files.gl_pathc; i++)
		file_read(list, files.gl_pathv[i]);
	globfree(&files);
	return list;
}

/* The file of ocf:heartbeat:VirtualDomain is left out, because it may be on a mount that hangs. */
void clconfd_guest_definitions_add(json_t *paths, const struct conf *conf,
				   const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "ocf_agent")))
		if (conf_agent_find(conf_text(conf, item->value)).hooks == CONF_HOOKS_GUEST)
			json_array_append_new(paths, utf8_sprintf("/etc/libvirt/qemu/%s.xml",
				conf_service_param(conf, package, (u8)(item->service - 1),
						   "domain")));
}
