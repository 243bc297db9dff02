// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_phases.h"

enum phase { NOTICE, HALT, WAIT, START, SERVICES, RESTART, CLIENT, PHASES };

static const struct {
	const char *name, *text;
} phases[PHASES] = {
	[NOTICE] = { "notice", "until the cluster acted" },
	[HALT] = { "halt", "for the halt" },
	[WAIT] = { "wait", "between halt and start" },
	[START] = { "start", "for the start of storage, addresses and scripts" },
	[SERVICES] = { "services", "until the services had started and passed their probes" },
	[RESTART] = { "restart", "from the service's restart until the client was served" },
	[CLIENT] = { "client", "from the end of the start until the client was served" },
};

/* Return: the phase that @event begins, or PHASES. */
static enum phase phase_of(const json_t *event)
{
	static const struct {
		const char *what;
		enum phase phase;
	} begins[] = {
		{ "service-exit", HALT }, { "service-failed", HALT }, { "halt-begin", HALT },
		{ "halt-end", WAIT }, { "start-begin", START }, { "start-end", CLIENT }, { },
	};

	if (base_json_is(event, "what", "service-start"))
		return base_json_is(json_object_get(event, "fields"), "restarts", "0") ? SERVICES :
											 RESTART;
	for (int i = 0; begins[i].what; i++)
		if (base_json_is(event, "what", begins[i].what))
			return begins[i].phase;
	return PHASES;
}

/* Return: the first event after @us that begins a phase, or NULL. */
static const json_t *event_after(const json_t *events, s64 us)
{
	const json_t *event, *next = NULL;
	size_t at;

	json_array_foreach(events, at, event)
		if (phase_of(event) != PHASES && base_json_int(event, "time_us") > us &&
		    (!next || base_json_int(event, "time_us") < base_json_int(next, "time_us")))
			next = event;
	return next;
}

void drill_phases_set(json_t *step, const json_t *events, s64 end_us)
{
	s64 now_us = end_us - base_json_int(step, "outage_us"), took_us[PHASES] = { 0 };
	const json_t *event = event_after(events, 0);
	enum phase phase = NOTICE;
	json_t *list;

	if (!event)
		return;
	while (event && base_json_int(event, "time_us") < end_us) {
		s64 us = base_json_int(event, "time_us");

		if (us > now_us) {
			took_us[phase] += us - now_us;
			now_us = us;
		}
		phase = phase_of(event);
		event = event_after(events, us);
	}
	took_us[phase] += end_us - now_us;
	list = json_array();
	for (phase = 0; phase < PHASES; phase++)
		if (took_us[phase])
			json_array_append_new(list, utf8_pack(
				"{s:s,s:s,s:I}", "name", phases[phase].name, "text",
				phases[phase].text, "time_us", (json_int_t)took_us[phase]));
	json_object_set_new(step, "phases", list);
}
