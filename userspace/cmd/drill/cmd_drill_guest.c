// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_guest.h"
#include "cmd_wait.h"

#include <conf/conf_migration.h>

/* Until an event is in the journal. */
#define EVENT_NS	(3 * BASE_NS_PER_S)

bool drill_migrates(const struct drill *drill)
{
	return drill->package && conf_migrates(drill->remote.conf, drill->package);
}

unsigned int drill_copy_s(const struct drill *drill)
{
	return !drill_migrates(drill) ? 0 :
	       conf_migration_timeout_ms(drill->remote.conf, drill->package) / 1000;
}

static bool pause_find(struct drill *drill, time_t since, u64 *pause_ms)
{
	json_auto_t *answer = drill_call(drill, drill->remote.self->name, "events",
					 utf8_pack("{s:I}", "since", (json_int_t)since));
	u64 run = (u64)base_json_int(drill_package(drill, drill->name), "run");
	const json_t *event;
	size_t at;

	json_array_foreach(json_object_get(answer, "events"), at, event) {
		const json_t *fields = json_object_get(event, "fields");

		if (view_is(event, "what", "migration-end") &&
		    view_is(fields, "package", drill->name) &&
		    !base_str_u64(view_text(fields, "run"), run, run, &(u64){ 0 }))
			return !base_str_u64(view_text(fields, "pause_ms"), 0, INT32_MAX, pause_ms);
	}
	return false;
}

bool drill_migration_check(struct drill *drill, const char *node, time_t since)
{
	const struct cmd_wait wait = cmd_wait_begin(EVENT_NS);
	u64 pause_ms;

	if (!drill_migrates(drill))
		return true;
	if (!view_is(drill_package(drill, drill->name), "migration", "done"))
		return drill_fail(drill, "migration", node,
				  "the guest has booted on %s instead of migrating", node);
	drill_set(drill->step, "note", "migrated; the journal lacks its pause");
	while (!pause_find(drill, since, &pause_ms))
		if (!cmd_wait_more(&wait, "waiting for the journal"))
			return true;
	json_object_set_new(drill->step, "pause_us", json_integer((json_int_t)pause_ms * 1000));
	drill_set(drill->step, "note", "migrated; paused for %u ms", (unsigned int)pause_ms);
	return true;
}
