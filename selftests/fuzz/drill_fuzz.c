// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: cmd/drill/*_cause.c cmd/drill/*_text.c lib/base/*_text.c lib/base/*ell.c lib/base/*json*.c
// libs: -ljansson
/* Any output of the nodes gives a failed step a cause and a remedy. "~" separates the outputs. */
#include <stdlib.h>

#include "../../userspace/cmd/drill/cmd_drill_cause.h"
#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size), *rest = text, *line = strsep(&rest, "~");
	json_auto_t *step = utf8_pack("{s:s,s:s}", "fault", "client", "seen", line);
	json_auto_t *seen = drill_facts_parse(strsep(&rest, "~"));
	json_auto_t *needs = drill_facts_parse(strsep(&rest, "~"));
	json_auto_t *bad = drill_facts_parse(strsep(&rest, "~"));
	json_auto_t *good = drill_facts_parse(rest);
	struct drill_case c = { step, "p", "n2", "n1", needs, seen, bad, good };
	struct drill_tally tally = { 0 };

	while (line)
		drill_tally_add(&tally, strsep(&line, "\n"));
	must(tally.errors <= tally.attempts);
	drill_usual_drop(seen, good);
	drill_suspects_add(&c);
	drill_cause_find(&c);
	must(json_object_get(step, "cause") && *base_json_text(step, "remedy"));
	free(text);
	return 0;
}
