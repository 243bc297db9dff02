// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * DRBD resources, MD arrays and LUKS volumes, which cmlvmd activates as it does volume groups.
 * LUKS has two places in the order of a start: after the groups if its source is one of their
 * volumes, otherwise before them.
 */
#include "cmsrvassistd_job.h"

#include <base/base.h>
#include <conf/conf_drbd.h>
#include <conf/conf_item.h>

/* A node that may not be dead yet is waited for. */
#define REQUEST_NS	(3600 * BASE_NS_PER_S)

static u64 timeout_ns(const struct assistd_job *job)
{
	return REQUEST_NS;
}

static json_t *sources_of(const struct assist_package *def, u16 word)
{
	json_t *sources = json_array();

	for (u16 at = word + 1; at < assist_step_next(def, word); at++) {
		const char *source = assist_step_value(def, at, ".raid_member") ?:
				     assist_step_value(def, at, ".luks_source");

		if (source)
			json_array_append_new(sources, json_string(source));
	}
	return sources;
}

/* What cmlvmd calls it. */
static const char *device_of(const struct assist_package *def, u16 word,
			     char scope[CONF_NAME_MAX + 1])
{
	const char *resource = assist_step_value(def, word, "drbd_resource");

	if (!resource)
		return assist_step_value(def, word, "raid_device") ?:
		       assist_step_value(def, word, "luks_device");
	base_str_print(scope, CONF_NAME_MAX + 1, CONF_DRBD_SCOPE "%s", resource);
	return scope;
}

static int run(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const struct assist_package *def = &package->def;
	const char *op = job->batch->up ? "activate" : "deactivate";
	char scope[CONF_NAME_MAX + 1];
	const char *device = device_of(def, job->word, scope);
	u64 retries = job->batch->up ? 0 : assistd_setting(package, "deactivation_retry_count", 0);
	json_t *args = job->batch->up ?
		json_pack("{s:s+,s:s,s:s*}", "for", "package ", def->name, "mode", "exclusive",
			  "key_file", assist_step_detail(def, job->word, "luks_key_file")) :
		json_pack("{s:b}", "force", 1);

	json_object_set_new(args, "vg", json_string(device));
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

static bool is_above(const struct assistd_job *job)
{
	const struct assist_package *def = &job->batch->package->def;
	const char *source = assist_step_detail(def, job->word, "luks_source") ?: "";

	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		const char *group = assist_step_value(def, at, "vg");

		if (group && conf_device_is_of_group(source, group))
			return true;
	}
	return false;
}

/* One at a time: the derivation of a key may take a gigabyte of memory. */
static enum assistd_turn luks_turn(const struct assistd_job *job, bool above)
{
	if (is_above(job) != above)
		return ASSISTD_TURN_SKIP;
	return assistd_batch_running(job->batch, 0) ? ASSISTD_TURN_WAIT : ASSISTD_TURN_GO;
}

static enum assistd_turn below_turn(const struct assistd_job *job)
{
	return luks_turn(job, false);
}

static enum assistd_turn above_turn(const struct assistd_job *job)
{
	return luks_turn(job, true);
}

static enum pkg_outcome start(struct assistd_package *package, const struct assistd_step *step,
			      bool up)
{
	static const struct assistd_work plain = {
		.stages = 1, .run = run, .timeout_ns = timeout_ns,
	}, below = {
		.stages = 1, .turn = below_turn, .run = run, .timeout_ns = timeout_ns,
	}, above = {
		.stages = 1, .turn = above_turn, .run = run, .timeout_ns = timeout_ns,
	};
	const struct assistd_module *module = step->module;

	return assistd_batch_start(package, module->type,
				   module == &assistd_module_luks_below ? &below :
				   module == &assistd_module_luks_above ? &above : &plain, up);
}

static enum pkg_outcome up(struct assistd_package *package, const struct assistd_step *step)
{
	return start(package, step, true);
}

static enum pkg_outcome down(struct assistd_package *package, const struct assistd_step *step)
{
	return package->hopeless ? PKG_TIMEOUT : start(package, step, false);
}

const struct assistd_module assistd_module_drbd = {
	.type = "drbd_resource", .lasting = true, .whole = true, .up = up, .down = down,
};

const struct assistd_module assistd_module_raid = {
	.type = "raid_device", .lasting = true, .whole = true, .up = up, .down = down,
};

const struct assistd_module assistd_module_luks_below = {
	.type = "luks_device", .lasting = true, .whole = true, .up = up, .down = down,
};

const struct assistd_module assistd_module_luks_above = {
	.type = "luks_device", .lasting = true, .whole = true, .up = up, .down = down,
};
