// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: cmd/drill/*_[ust][soe][acx]*.c lib/base/*_text.c lib/base/*ell.c lib/base/*json*.c
// libs: -ljansson
/* Whatever two nodes report, each warning has a remedy. "~" separates the outputs. */
#include <stdlib.h>

#include "../../userspace/cmd/drill/cmd_drill_sockets.h"
#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size), *rest = text;
	json_auto_t *needs = drill_facts_parse(strsep(&rest, "~"));
	json_auto_t *running = json_object();
	json_auto_t *warnings = json_array(), *remarks = json_array();
	const struct drill_usage usage = {
		.package = "p", .running = running, .needs = needs,
		.warnings = warnings, .remarks = remarks,
	};
	const json_t *warning;
	size_t at;

	for (int i = 0; i < 2; i++)
		json_object_set_new(running, i ? "n2" : "n1",
				    drill_facts_parse(strsep(&rest, "~")));
	drill_sockets_judge(&usage);
	json_array_foreach(warnings, at, warning)
		must(*base_json_text(warning, "text") && *base_json_text(warning, "remedy"));
	free(text);
	return 0;
}
