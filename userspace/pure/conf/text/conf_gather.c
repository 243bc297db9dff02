// SPDX-License-Identifier: GPL-2.0-or-later
/* Foreign keywords: counted line by line, one message for each topic of a file. */
#include "conf_parser.h"

static bool asks(const struct conf_line *line, const struct conf_foreign *foreign)
{
	size_t length = foreign->idle ? strlen(foreign->idle) : 0;

	if (!foreign->idle)
		return true;
	for (size_t i = 0; i + length <= line->length; i++)
		if (!strncasecmp(line->text + i, foreign->idle, length))
			return false;
	return true;
}

static struct conf_gathered *find(struct conf_parser *parser, const struct conf_topic *topic)
{
	struct conf_gathered *own = parser->gathered;

	while (own < parser->gathered + parser->gathered_count && own->topic != topic)
		own++;
	if (own < parser->gathered + parser->gathered_count)
		return own;
	core_assert(parser->gathered_count < CONF_GATHERED_MAX);
	parser->gathered_count++;
	memset(own, 0, sizeof(*own));
	own->topic = topic;
	return own;
}

static bool is_listed(const char *names, const char *name)
{
	size_t length = strlen(name);

	for (const char *at = names; (at = strstr(at, name)); at++)
		if ((at == names || at[-1] == ' ') && (!at[length] || at[length] == ','))
			return true;
	return false;
}

static void list_name(struct conf_gathered *own, const char *name)
{
	static const char rest[] = ", ...";
	size_t used = strlen(own->names);

	if (is_listed(own->names, name) || (used && own->names[used - 1] == '.'))
		return;
	if (used + strlen(name) + sizeof(rest) + 2 > sizeof(own->names))
		memcpy(own->names + used, rest, sizeof(rest));
	else
		conf_out_join(own->names + used, sizeof(own->names) - used, used ? ", " : "",
			      name, (const char *)NULL);
}

void conf_gather(struct conf_parser *parser, const struct conf_foreign *foreign)
{
	struct conf_error error = conf_complain_start(parser, CONF_ERROR);
	struct conf_gathered *own;

	if (!foreign->topic || !asks(&parser->line, foreign))
		return;
	own = find(parser, foreign->topic);
	if (!own->lines || (!own->asking && !foreign->detail)) {
		own->place = error.place;
		memcpy(own->what, error.what, sizeof(own->what));
	}
	if (own->lines < UINT32_MAX)
		own->lines++;
	if (!foreign->detail) {
		own->asking = 1;
		*parser->unread |= foreign->topic->unread;
	}
	list_name(own, error.what);
}

bool conf_gather_has(const struct conf_parser *parser, const struct conf_topic *topic)
{
	for (u8 i = 0; i < parser->gathered_count; i++)
		if (parser->gathered[i].topic == topic)
			return true;
	return false;
}

void conf_gather_report(struct conf_parser *parser)
{
	for (u8 i = 0; i < parser->gathered_count; i++) {
		const struct conf_gathered *own = &parser->gathered[i];
		const struct conf_topic *topic = own->topic;
		struct conf_error error = conf_error_start(CONF_ERROR, own->place);
		struct conf_out found = conf_out_start(error.found, sizeof(error.found));

		/* These lines only say how to do what the file does not ask for. */
		if (!own->asking)
			continue;
		CONF_SAY(error.what, own->what);
		if (own->lines > 1) {
			conf_out_u64(&found, own->lines);
			conf_out_text(&found, " lines about this: ");
			conf_out_text(&found, own->names);
		}
		CONF_SAY(error.allowed, topic->why);
		CONF_SAY(error.remedy, topic->remedy);
		conf_report_add(parser->report, &error);
	}
}
