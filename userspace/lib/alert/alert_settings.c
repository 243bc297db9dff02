// SPDX-License-Identifier: GPL-2.0-or-later
/* Who gets the alerts. */
#include "alert_private.h"

#include <conf/conf_item.h>


#define ATTRIBUTE	"/ALERT_MAIL_ID="

static void add_once(json_t *list, const char *address)
{
	if (!base_json_has(list, address))
		json_array_append_new(list, utf8_string(address));
}

/* "Jane Doe <jane@example.org>" names one address: if a part has <>, the rest is a name. */
static void add_addresses(json_t *list, json_t *invalid, const char *where, const char *text)
{
	char copy[CONF_TEXT_MAX], *rest = copy, *part, *word;

	base_str_print(copy, sizeof(copy), "%s", text);
	while ((part = strsep(&rest, ",;"))) {
		bool named = strchr(part, '<');

		while ((word = strsep(&part, " \t"))) {
			if (!*word || (named && !strpbrk(word, "<@")))
				continue;
			if (strchr(word, '<') && word[strlen(word) - 1] == '>') {
				word[strlen(word) - 1] = '\0';
				word = strchr(word, '<') + 1;
			}
			if (alert_is_address(word))
				add_once(list, word);
			else
				json_array_append_new(invalid, utf8_sprintf(
					"%s: \"%.80s\" is no mail address, and gets no alerts",
					where, word));
		}
	}
}

static json_t *package_addresses(const struct conf *conf, const struct conf_package *package,
				 json_t *invalid)
{
	const struct conf_item *item = NULL;
	char where[CONF_NAME_MAX + 32];
	json_t *list = json_array();

	base_str_print(where, sizeof(where), "package %s: email_id", package->name);
	add_addresses(list, invalid, where, conf_text(conf, package->email));
	base_str_print(where, sizeof(where), "package %s: ALERT_MAIL_ID", package->name);
	while ((item = conf_item_next(conf, package, item, "module_attribute"))) {
		const char *text = conf_text(conf, item->value), *name = strstr(text, ATTRIBUTE);

		if (name && strchr(name, '=') == strchr(text, '='))
			add_addresses(list, invalid, where, name + strlen(ATTRIBUTE));
	}
	return list;
}

json_t *alert_settings(const struct conf *conf)
{
	json_t *mail = json_array(), *packages = json_object(), *invalid = json_array();
	char id[17];

	add_addresses(mail, invalid, "ALERT_MAIL_ID", conf_text(conf, conf->cluster.alert_mail));
	for (u16 i = 0; i < conf->package_count; i++) {
		json_auto_t *list = package_addresses(conf, &conf->package[i], invalid);

		if (json_array_size(list))
			utf8_object_set(packages, conf->package[i].name, list);
	}
	base_str_print(id, sizeof(id), "%016llx", (unsigned long long)conf->cluster.id);
	return utf8_pack("{s:s, s:s, s:s, s:o, s:o, s:o}", "cluster", conf->cluster.name, "id", id,
			 "command", conf_text(conf, conf->cluster.alert_command), "mail", mail,
			 "packages", packages, "invalid", invalid);
}

bool alert_has_mail(const json_t *settings)
{
	return json_array_size(json_object_get(settings, "mail")) ||
	       json_object_size(json_object_get(settings, "packages"));
}

bool alert_is_wanted(const json_t *settings)
{
	return *base_json_text(settings, "command") || alert_has_mail(settings);
}

static void add_those_of(json_t *to, const json_t *settings, const char *package)
{
	const json_t *packages = json_object_get(settings, "packages"), *address;
	size_t at;

	json_array_foreach(json_object_get(packages, package), at, address)
		add_once(to, json_string_value(address));
}

json_t *alert_recipients(const json_t *settings, const json_t *news)
{
	json_t *to = json_deep_copy(json_object_get(settings, "mail"));
	const json_t *item, *outage;
	size_t i, k;

	for (const char *const *list = alert_lists; *list; list++)
		json_array_foreach(json_object_get(news, *list), i, item)
			add_those_of(to, settings, alert_package_of(item) ?: "");
	json_array_foreach(json_object_get(news, "incidents"), i, item)
		json_array_foreach(json_object_get(item, "packages"), k, outage)
			add_those_of(to, settings, base_json_text(outage, "name"));
	return to;
}
