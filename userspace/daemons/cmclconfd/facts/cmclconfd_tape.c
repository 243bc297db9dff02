// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_tape.h"

#include <storage/scsi_tape.h>

#include <stdlib.h>

json_t *clconfd_tapes_gather(void)
{
	struct scsi_tapes *tapes = scsi_tapes_read("/sys");
	json_t *list = json_array();

	for (unsigned int i = 0; tapes && i < tapes->count; i++) {
		const struct scsi_tape *tape = &tapes->tape[i];

		json_array_append_new(list, utf8_pack("{s:s,s:o,s:o,s:s}", "type",
						      tape->type == SCSI_TYPE_CHANGER ?
						      "library" : "drive", "serial",
						      utf8_string(tape->serial), "product",
						      utf8_string(tape->product),
						      "file", tape->file));
	}
	free(tapes);
	return list;
}

static void say(json_t *faults, const struct conf_tape *tape, const char *what)
{
	char text[CLCONFD_TEXT_MAX];

	base_str_print(text, sizeof(text), "%s %s (serial number %s) %s",
		       tape->library ? "tape library" : "tape drive", tape->name, tape->serial,
		       what);
	json_array_append_new(faults, utf8_pack("{s:s,s:s}", "severity", "warning", "text",
						text));
}

void clconfd_tapes_verify(const struct conf *conf, json_t *faults)
{
	struct scsi_tapes *tapes = conf->tape_count ? scsi_tapes_read("/sys") : NULL;

	for (u16 i = 0; i < conf->tape_count; i++) {
		const struct conf_tape *tape = &conf->tape[i];
		const struct scsi_tape *found = scsi_tapes_find(tapes, tape->serial);

		if (!found)
			say(faults, tape, "is not seen by this node; see lsscsi");
		else if (tape->library != (found->type == SCSI_TYPE_CHANGER))
			say(faults, tape, tape->library ? "is a drive: write TAPE_DRIVE" :
			    "is a library: write TAPE_LIBRARY");
	}
	free(tapes);
}
