// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmsrvassistd needs to know of a package, out of the configuration. */
#include "assist.h"
#include <base/base.h>
#include <bytes/previous_release.h>
#include <conf/conf_address.h>
#include <conf/conf_item.h>
#include <conf/conf_service.h>
#include <conf/conf_subnet.h>

#include <ctype.h>

struct scratch {
	char *at;
	size_t room;
};

/* NAME=value, the name in upper case; NULL when it does not fit. */
static const char *variable_make(struct scratch *s, const char *name, const char *value)
{
	size_t name_length = strlen(name), length = name_length + strlen(value) + 2;
	char *out = s->at;

	if (length > s->room)
		return NULL;
	for (size_t i = 0; i < name_length; i++)
		out[i] = (char)toupper((unsigned char)name[i]);
	out[name_length] = '=';
	memcpy(out + name_length + 1, value, strlen(value) + 1);
	s->at += length;
	s->room -= length;
	return out;
}

static const char *log_path(struct scratch *s, const char *name)
{
	size_t length = sizeof(ASSIST_LOG_DIR "/") + strlen(name) + sizeof(".log");
	char *out = s->at;

	if (length > s->room)
		return NULL;
	base_str_print(out, s->room, ASSIST_LOG_DIR "/%s.log", name);
	s->at += length;
	s->room -= length;
	return out;
}

/* ---- steps ---- */

struct steps {
	struct assist_package *out;
	struct scratch *scratch;
	bool full;
};

/* One word: "<before><key>=<value>". */
static void word_add(struct steps *steps, const char *before, const char *key, const char *value)
{
	struct scratch *s = steps->scratch;
	struct assist_package *out = steps->out;
	size_t length = strlen(before) + strlen(key) + strlen(value) + 2;

	if (length > s->room || out->word_count == ASSIST_STEP_WORDS_MAX) {
		steps->full = true;
		return;
	}
	base_str_print(s->at, s->room, "%s%s=%s", before, key, value);
	out->word[out->word_count++] = s->at;
	s->at += length;
	s->room -= length;
}

/* Times are in milliseconds. */
static const char *item_text(const struct conf *conf, const struct conf_item *item,
			     char number[CONF_ITEM_NUMBER_MAX])
{
	if (!conf_item_is_time(item))
		return conf_item_text(conf, item, number);
	base_str_print(number, CONF_ITEM_NUMBER_MAX, "%u", item->value);
	return number;
}

static void items_add(struct steps *steps, const struct conf *conf,
		      const struct conf_package *p, bool of_package)
{
	const struct conf_item *item = NULL;
	char number[CONF_ITEM_NUMBER_MAX];

	while ((item = conf_item_next(conf, p, item, NULL))) {
		enum conf_item_role role = conf_item_role(item);

		if (role == CONF_ITEM_OF_SERVICE || role == CONF_ITEM_OF_SUBNET ||
		    role == CONF_ITEM_OF_CMCLD)
			continue;
		if ((role == CONF_ITEM_OF_PACKAGE) == of_package)
			word_add(steps, role == CONF_ITEM_STEP ? "" : ".", conf_item_step(item),
				 item_text(conf, item, number));
	}
}

static void addresses_add(struct steps *steps, const struct conf *conf,
			  const struct conf_package *p)
{
	char text[CONF_ADDRESS_TEXT_MAX], value[CONF_ADDRESS_TEXT_MAX + 8];

	for (u16 i = 0; i < p->address_count; i++) {
		if (!conf_subnet_applies(conf, p, &p->address[i].subnet, steps->out->node))
			continue;
		conf_address_print(&p->address[i].address, text);
		base_str_print(value, sizeof(value), "%s/%u", text,
			       p->address[i].subnet.prefix_len);
		word_add(steps, "", "address", value);
	}
}

static void details_add(struct steps *steps, const struct conf *conf,
			const struct conf_package *p, u8 service)
{
	const struct conf_item *item = NULL;
	char number[CONF_ITEM_NUMBER_MAX];

	if (conf_service_is_scripted(conf, p, service))
		word_add(steps, ".", "scripted", "yes");
	while ((item = conf_service_next(conf, p, service, item, NULL)))
		word_add(steps, ".", conf_item_step(item), item_text(conf, item, number));
}

static void services_add(struct steps *steps, const struct conf *conf,
			 const struct conf_package *p)
{
	char number[24];

	for (u16 i = 0; i < p->service_count; i++) {
		base_str_print(number, sizeof(number), "%llu",
			       (unsigned long long)p->service[i].halt_timeout_ns);
		word_add(steps, "", "service", p->service[i].name);
		if (p->service[i].cmd)
			word_add(steps, "", "cmd", conf_text(conf, p->service[i].cmd));
		word_add(steps, "", "service_halt", number);
		details_add(steps, conf, p, (u8)i);
	}
}

static bool steps_fill(struct assist_package *out, const struct conf *conf,
		       const struct conf_package *p, struct scratch *scratch)
{
	struct steps steps = { .out = out, .scratch = scratch };

	items_add(&steps, conf, p, true);
	items_add(&steps, conf, p, false);
	if (p->run_script)
		word_add(&steps, "", "run_script", conf_text(conf, p->run_script));
	if (p->halt_script)
		word_add(&steps, "", "halt_script", conf_text(conf, p->halt_script));
	addresses_add(&steps, conf, p);
	services_add(&steps, conf, p);
	return !steps.full;
}

int assist_package_fill(struct assist_package *out, const struct conf *conf, u16 package,
			const char *node_name, char *scratch, size_t size)
{
	const struct conf_package *p = &conf->package[package];
	struct scratch s = { .at = scratch, .room = size };

	memset(out, 0, sizeof(*out));
	out->name = p->name;
	out->node = node_name;
	out->cluster = conf->cluster.name;
	out->log_file = p->script_log_file ? conf_text(conf, p->script_log_file) :
			log_path(&s, p->name);
	out->run_timeout_ns = p->run_script_timeout_ns;
	out->halt_timeout_ns = p->halt_script_timeout_ns;
	out->fail_fast = p->node_fail_fast;
	if (!out->log_file || !steps_fill(out, conf, p, &s))
		return -E2BIG;
	for (u16 i = 0; i < p->pev_count; i++) {
		const char *text = variable_make(&s, p->pev[i].name,
						 conf_text(conf, p->pev[i].value));

		if (!text)
			return -E2BIG;
		out->variable[out->variable_count++] = text;
	}
	return 0;
}

u32 assist_address_count(const struct conf *conf)
{
	u32 count = 0;

	for (u16 i = 0; i < conf->package_count; i++)
		count += conf->package[i].address_count;
	return count;
}

int assist_hello_fill(struct assist_message *hello, const struct conf *conf,
		      u16 node, u64 incarnation, u32 first)
{
	const struct conf_node *self = conf_node_by_id(conf, node);
	u32 at = 0;

	memset(hello, 0, sizeof(*hello));
	if (!self)
		return -ENOENT;
	hello->head.type = ASSIST_HELLO;
	hello->head.node = node;
	hello->head.incarnation = incarnation;
	hello->head.takes = PREVIOUS_TAKES_HELLO;
	hello->package.node = self->name;
	hello->package.cluster = conf->cluster.name;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *p = &conf->package[i];

		for (u16 a = 0; a < p->address_count; a++) {
			struct conf_address *address;

			if (at++ < first)
				continue;
			if (hello->address_count == ASSIST_ADDRESSES_MAX)
				return (int)(at - 1);
			address = &hello->address[hello->address_count++].address;
			*address = p->address[a].address;
			address->prefix_len = p->address[a].subnet.prefix_len;
		}
	}
	return (int)at;
}
