// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Layers, which cmlvmd activates as it does volume groups. They have two places in the order of a
 * start: after the groups if the source is one of their volumes, otherwise before them.
 */
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

static json_t *sources_of(const struct assist_package *def, u16 word)
{
	json_t *sources = json_array();

	for (u16 at = word + 1; at < assist_step_next(def, word); at++) {
		const char *source = assist_step_source(def, word, at);

		if (source)
			json_array_append_new(sources, utf8_string(source));
	}
	return sources;
}

static const struct conf_storage_kind *kind_at(const struct assistd_package *package, u16 word)
{
	return assist_step_storage(&package->def, word, CONF_STORAGE_LAYER);
}

static int run(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const struct assist_package *def = &package->def;
	const char *op = job->batch->up ? "activate" : "deactivate";
	const struct conf_storage_kind *kind = kind_at(package, job->word);
	const char *key = kind->key ? assist_step_detail(def, job->word, kind->key) : NULL;
	char device[ASSISTD_PATH_MAX];
	u64 retries = job->batch->up ? 0 : assistd_setting(package, "deactivation_retry_count", 0);
	json_t *args = job->batch->up ?
		utf8_pack("{s:s+,s:s,s:s*}", "for", "package ", def->name, "mode", "exclusive",
			  "key_file", key) :
		utf8_pack("{s:b}", "force", 1);

	base_str_print(device, sizeof(device), "%s%s", kind->prefix ?: "",
		       assist_step_value(def, job->word, kind->keyword));
	json_object_set_new(args, "vg", utf8_string(device));
	json_object_set_new(args, "sources", sources_of(def, job->word));
	for (u64 tried = 0; ; tried++) {
		int code;

		assistd_work_say(fd, "%s %s", op, device);
		code = assistd_work_ask(package->assistd->lvm_socket, op, args, device, fd);
		if (!code || tried == retries)
			return code;
		assistd_work_pause();
	}
}

static enum assistd_turn turn(const struct assistd_job *job, bool above)
{
	const struct assist_package *def = &job->batch->package->def;
	const struct conf_storage_kind *kind = kind_at(job->batch->package, job->word);
	bool on_group = kind->flags & CONF_STORAGE_ON_GROUPS &&
			assist_maker(def, CONF_STORAGE_GROUP,
				     assist_step_detail(def, job->word, kind->source) ?: "");

	if (on_group != above)
		return ASSISTD_TURN_SKIP;
	return kind->flags & CONF_STORAGE_SERIAL && assistd_batch_running(job->batch, 0) ?
	       ASSISTD_TURN_WAIT : ASSISTD_TURN_GO;
}

static enum assistd_turn below_turn(const struct assistd_job *job)
{
	return turn(job, false);
}

static enum assistd_turn above_turn(const struct assistd_job *job)
{
	return turn(job, true);
}

const struct assistd_module assistd_module_below = {
	.storage = CONF_STORAGE_LAYER, .lasting = true, .whole = true,
	.work = &(const struct assistd_work){ .stages = 1, .turn = below_turn, .run = run },
	.up = assistd_batch_up, .down = assistd_batch_down,
};

const struct assistd_module assistd_module_above = {
	.storage = CONF_STORAGE_ON_GROUPS, .lasting = true, .whole = true,
	.work = &(const struct assistd_work){ .stages = 1, .turn = above_turn, .run = run },
	.up = assistd_batch_up, .down = assistd_batch_down,
};
