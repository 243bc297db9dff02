// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Messages between cmcld and cmsrvassistd: bytes to structure.  The other side is
 * trusted to mean well, not to be of the same version: every length and number
 * is checked, an unknown key is an error that names what to do.
 */
#include "assist.h"
#include <base/base.h>
#include <conf/conf_address.h>

struct in {
	struct assist_message *message;
	const char *why;
};

static bool take_text(const char *value, const char **out)
{
	*out = value;
	return value[0] != 0;
}

static bool take_number(const char *value, u64 *out)
{
	return base_str_u64(value, 0, UINT64_MAX, out) == 0;
}

static bool take_ms(const char *value, u32 *out)
{
	u64 ms = 0;
	int err = base_str_u64(value, 0, UINT32_MAX, &ms);

	*out = (u32)ms;
	return !err;
}

static bool take_flag(const char *value, bool *out)
{
	u64 number;

	if (base_str_u64(value, 0, 1, &number))
		return false;
	*out = number == 1;
	return true;
}

static bool take_list(const char *value, const char **list, u16 *count, u16 max)
{
	if (*count == max)
		return false;
	list[(*count)++] = value;
	return value[0] != 0;
}

static bool take_address(struct assist_message *m, const char *value)
{
	struct conf_address address;

	if (conf_address_parse(value, strlen(value), &address) || !address.prefix_len ||
	    m->address_count == ASSIST_ADDRESSES_MAX)
		return false;
	m->address[m->address_count++].address = address;
	return true;
}

/* @word: key and value; kept when it is none of the package's own. */
static bool take_word(struct in *in, const char *word, const char *key, const char *value)
{
	struct assist_message *m = in->message;
	struct assist_package *p = &m->package;
	struct {
		const char *key;
		const char **text;
	} texts[] = {
		{ "package", &p->name }, { "node", &p->node }, { "cluster", &p->cluster },
		{ "log", &p->log_file }, { "text", &m->text },
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		if (!strcmp(key, texts[i].key))
			return take_text(value, texts[i].text);
	if (!strcmp(key, "run_timeout"))
		return take_number(value, &p->run_timeout_ns);
	if (!strcmp(key, "halt_timeout"))
		return take_number(value, &p->halt_timeout_ns);
	if (!strcmp(key, "fail_fast"))
		return take_flag(value, &p->fail_fast);
	if (!strcmp(key, "variable"))
		return take_list(value, p->variable, &p->variable_count,
				 ASSIST_VARIABLES_MAX);
	if (m->head.type == ASSIST_START || m->head.type == ASSIST_HALT ||
	    m->head.type == ASSIST_PREPARE || m->head.type == ASSIST_PROBE ||
	    m->head.type == ASSIST_CHECK || m->head.type == ASSIST_AMEND ||
	    m->head.type == ASSIST_MIGRATE)
		return take_list(word, p->word, &p->word_count, ASSIST_STEP_WORDS_MAX);
	if (m->head.type == ASSIST_STORAGE && !strcmp(key, "up"))
		return !base_hex_read(value, m->storage.up, sizeof(m->storage.up));
	if (m->head.type == ASSIST_STORAGE && !strcmp(key, "why")) {
		base_str_print(m->storage.why, sizeof(m->storage.why), "%s", value);
		assist_storage_clean(&m->storage);
		return true;
	}
	if (m->head.type == ASSIST_STORAGE && !strcmp(key, "reserved")) {
		m->writes.reserved = !strcmp(value, "yes");
		return true;
	}
	if (m->head.type == ASSIST_STORAGE && !strcmp(key, "latency_ms"))
		return take_ms(value, &m->writes.latency_ms);
	if (m->head.type == ASSIST_STORAGE && !strcmp(key, "gate_ms"))
		return take_ms(value, &m->writes.gate_ms);
	if (!strcmp(key, "address"))
		return take_address(m, value);
	in->why = "unknown word: cmcld and cmsrvassistd are of different versions";
	return false;
}

static bool body_take(struct in *in, const char *at, const char *end)
{
	char key[64];

	while (at < end) {
		const char *stop = memchr(at, 0, (size_t)(end - at));
		const char *equal = memchr(at, '=', (size_t)(end - at));

		if (!stop || !equal || equal > stop || equal - at >= (long)sizeof(key)) {
			in->why = "body is not a list of key=value words";
			return false;
		}
		memcpy(key, at, (size_t)(equal - at));
		key[equal - at] = 0;
		in->why = "bad or too many values";
		if (!take_word(in, at, key, equal + 1))
			return false;
		at = stop + 1;
	}
	return true;
}

/* Names become file and directory names: nothing that leads elsewhere. */
static bool name_sound(const char *name)
{
	size_t length = name ? strlen(name) : 0;

	if (!length || length > CONF_NAME_MAX || name[0] == '.')
		return false;
	for (size_t i = 0; i < length; i++)
		if (name[i] == '/' || (unsigned char)name[i] <= ' ')
			return false;
	return true;
}

static bool package_sound(const struct assist_package *p)
{
	if (!name_sound(p->name) || !p->node || !p->cluster)
		return false;
	return p->log_file && p->log_file[0] == '/' && strlen(p->log_file) <= ASSIST_PATH_MAX;
}

static const char *sound(const struct assist_message *m)
{
	const struct assist_head *head = &m->head;

	switch ((enum assist_type)head->type) {
	case ASSIST_HELLO:
		return head->incarnation && head->node && m->package.node && m->package.cluster ?
		       NULL : "HELLO without node, cluster or incarnation";
	case ASSIST_AMEND:
	case ASSIST_MIGRATE:
	case ASSIST_PROBE:
	case ASSIST_CHECK:
	case ASSIST_PREPARE:
	case ASSIST_START:
	case ASSIST_HALT:
		if (head->type == ASSIST_HALT && (u32)head->number > PKG_HALT_AUTOMATIC)
			return "unknown halt reason";
		if (head->type == ASSIST_MIGRATE && head->service >= PKG_TASKS)
			return "unknown task of a migration";
		return package_sound(&m->package) ? NULL : "invalid package or log";
	case ASSIST_SERVICE_START:
		if (m->package.name && !name_sound(m->package.name))
			return "invalid package name";
		return head->service < CONF_SERVICES_MAX ? NULL : "no such service";
	case ASSIST_SERVICE_EXIT:
		if (!name_sound(m->package.name))
			return "no package name";
		return head->service < CONF_SERVICES_MAX ? NULL : "no such service";
	case ASSIST_STARTED:
	case ASSIST_HALTED:
		if (!name_sound(m->package.name))
			return "no package name";
		return (u32)head->number <= PKG_UNABLE ? NULL : "unknown outcome";
	case ASSIST_GUARD:
	case ASSIST_UNGUARD:
	case ASSIST_PROBED:
	case ASSIST_AMENDED:
	case ASSIST_MIGRATED:
	case ASSIST_UNPREPARE:
	case ASSIST_FOUND:
	case ASSIST_STEP:
	case ASSIST_STALL:
	case ASSIST_COMING:
	case ASSIST_SYNC:
	case ASSIST_SYNCED:
	case ASSIST_OUTPUT:
		return name_sound(m->package.name) ? NULL : "no package name";
	case ASSIST_ADDRESS:
		if (!name_sound(m->package.name) || m->address_count != 1)
			return "no package name, or not one address";
		return (u32)head->number < ASSIST_ADDRESS_STATES ? NULL :
		       "unknown state of an address";
	case ASSIST_STORAGE:
		if (!name_sound(m->package.name))
			return "no package name";
		return (u32)head->number <= PKG_STORAGE_SILENT ? NULL : "unknown state of storage";
	case ASSIST_READY:
		return NULL;
	}
	return "unknown type of message";
}

int assist_decode(struct assist_message *message, const void *buffer, size_t length,
		  const char **why)
{
	struct in in = { .message = message };

	memset(message, 0, sizeof(*message));
	*why = "shorter than a header";
	if (length < sizeof(message->head))
		return -EPROTO;
	memcpy(&message->head, buffer, sizeof(message->head));
	*why = "another version: restart both cmcld and cmsrvassistd";
	if (message->head.version != ASSIST_VERSION)
		return -EPROTO;
	if (!body_take(&in, (const char *)buffer + sizeof(message->head),
		       (const char *)buffer + length)) {
		*why = in.why;
		return -EPROTO;
	}
	*why = sound(message);
	return *why ? -EPROTO : 0;
}
