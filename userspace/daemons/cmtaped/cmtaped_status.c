// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmtaped_table.h"

#include <base/base_json.h>
#include <base/child.h>

#include <stdlib.h>

static const char *guarded_text(enum taped_guarded guarded)
{
	static const char *const texts[] = {
		[TAPED_GUARD_NONE] = "none",
		[TAPED_GUARD_HELD] = "held",
		[TAPED_GUARD_HELD_6] = "held",
		[TAPED_GUARD_UNABLE] = "unsupported",
		[TAPED_GUARD_LOST] = "lost",
		[TAPED_GUARD_FAULT] = "fault",
	};

	return texts[guarded];
}

static json_t *show(const struct taped *daemon, const struct conf_tape *tape,
		    const struct scsi_tape *device, const json_t *holds)
{
	const struct holder holder = {
		.kind = "tape", .id = tape->serial, .node = daemon->options.node
	};
	enum holder_who who;
	struct taped_entry entry;
	char path[BASE_PATH_MAX];
	const json_t *hold;
	json_t *out;

	who = holder_find(holds, &holder, &hold);
	taped_table_get(daemon->table, tape->serial, &entry);
	if (device)
		scsi_tape_path(device, daemon->options.dev, path);
	out = utf8_pack("{s:s,s:s,s:s,s:s?,s:s?,s:o,s:o,s:b,s:s}", "name", tape->name, "serial",
			tape->serial, "type", tape->library ? "library" : "drive", "device",
			device ? path : NULL, "product", device ? device->product : NULL, "holder",
			base_json_text_copy(who == HOLDER_NONE ? NULL : hold, "node"), "for",
			base_json_text_copy(who == HOLDER_NONE ? NULL : hold, "for"), "claimed",
			entry.what_for[0] != '\0', "reservation", guarded_text(entry.guarded));
	if (entry.note[0])
		json_object_set_new(out, "note", utf8_string(entry.note));
	return out;
}

void taped_status(struct ipc_job *job)
{
	const struct taped *daemon = job->arg;
	struct scsi_tapes *tapes = scsi_tapes_read(daemon->options.sys);
	json_t *holds = holder_list(daemon->options.run), *list = json_array();
	char text[TAPED_TEXT_MAX];
	struct conf *conf;

	/* A node without configuration has none. */
	taped_conf_read(daemon, &conf, NULL, text);
	for (u16 i = 0; conf && i < conf->tape_count; i++)
		json_array_append_new(list, show(daemon, &conf->tape[i],
						 scsi_tapes_find(tapes, conf->tape[i].serial),
						 holds));
	free(conf);
	job->result = utf8_pack("{s:o,s:b,s:i}", "drives", list, "cmcld", holds != NULL,
				"hanging", (int)child_left());
	json_decref(holds);
	free(tapes);
}
