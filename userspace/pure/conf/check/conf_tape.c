// SPDX-License-Identifier: GPL-2.0-or-later
/* Tape drives and libraries: finding one, and what is wrong between them. */
#include "conf_relation.h"

const struct conf_tape *conf_tape_find(const struct conf *conf, const char *name)
{
	for (u16 i = 0; i < conf->tape_count; i++)
		if (!strcmp(conf->tape[i].name, name))
			return &conf->tape[i];
	for (u16 i = 0; i < conf->tape_count; i++)
		if (!strcmp(conf->tape[i].serial, name))
			return &conf->tape[i];
	return NULL;
}

static struct conf_error start(const struct conf_tape *tape)
{
	struct conf_error error = conf_error_start(CONF_ERROR, tape->place);

	CONF_SAY(error.what, tape->library ? "TAPE_LIBRARY " : "TAPE_DRIVE ", tape->name);
	return error;
}

static void say_missing(const struct conf_tape *tape, struct conf_report *report)
{
	struct conf_error error = start(tape);

	CONF_SAY(error.found, "no SERIAL_NUMBER below it");
	CONF_SAY(error.allowed, "it is required: nodes find the device by it");
	CONF_SAY(error.remedy, "stquerycl shows it");
	conf_report_add(report, &error);
}

/* A request names a device by either. Return: what the two share, or NULL. */
static const char *shared(const struct conf_tape *tape, const struct conf_tape *other)
{
	if (!strcmp(tape->serial, other->serial) || !strcmp(tape->serial, other->name))
		return tape->serial;
	return strcmp(tape->name, other->serial) ? NULL : tape->name;
}

static void compare(const struct conf_tape *tape, const struct conf_tape *other,
		    struct conf_report *report)
{
	const char *text = shared(tape, other);
	struct conf_error error = start(tape);

	if (!other->serial[0] || !text)
		return;
	CONF_SAY(error.found, "\"", text, "\"");
	CONF_SAY(error.allowed, "it stands for ", other->name, " already");
	CONF_SAY(error.remedy, "give each device one block, and a name that is not a serial number "
		 "of another");
	conf_report_add(report, &error);
}

void conf_relation_tapes(const struct conf *conf, const struct conf_places *places,
			 struct conf_report *report)
{
	for (u16 i = 0; i < conf->tape_count; i++) {
		const struct conf_tape *tape = &conf->tape[i];

		if (!tape->serial[0]) {
			if (!places->faulty[CONF_TAG_TAPE_SERIAL])
				say_missing(tape, report);
			continue;
		}
		for (u16 j = 0; j < i; j++)
			compare(tape, &conf->tape[j], report);
	}
}
