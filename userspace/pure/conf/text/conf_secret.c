// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_secret.h"
#include <conf/conf_print.h>
#include <conf/keyword/conf_store.h>

bool conf_secret_word(const char *text, size_t length)
{
	static const char *const words[] = {
		"pass", "pw", "secret", "token", "key", "cred", "auth", "community",
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
		size_t own = strlen(words[i]);

		for (size_t at = 0; at + own <= length; at++)
			if (!strncasecmp(text + at, words[i], own))
				return true;
	}
	return false;
}

/* "80", "8080:80" or "127.0.0.1:53/udp", up to a blank. */
static bool is_port(const char *text, const char *end)
{
	u32 number = 0;

	for (; text < end && !strchr(" /\"'", *text); text++) {
		if (*text == ':' || *text == '.')
			number = 0;
		else if (*text >= '0' && *text <= '9')
			number = 10 * number + (u32)(*text - '0');
		else
			return false;
		if (number > 65535)
			return false;
	}
	return number;
}

/* @text: what follows "-p". A word without a blank before it is the password of mysql. */
static bool names_port(const char *text, const char *end)
{
	if (end - text > 3 && !memcmp(text, "ort", 3))
		text += 3;
	return text < end && (*text == ' ' || *text == '=') && is_port(text + 1, end);
}

/*
 * user:password@host, user/password@database, or one of the options -p and -u.
 * @ports: -p with a port does not count, unless another option may have the password for it
 */
static bool has_login(const char *text, size_t length, bool ports)
{
	bool separated = false, port = false, other = false;

	for (size_t i = 0; i < length; i++) {
		bool dash = text[i] == '-' && (!i || text[i - 1] == ' ') && i + 1 < length;
		char option = dash ? text[i + 1] : ' ';

		if (option == 'p' && ports && names_port(text + i + 2, text + length))
			port = true;
		else if (option == 'p' || option == 'u' || (text[i] == '@' && separated))
			return true;
		other |= option == 'a' || option == 'w' || option == 'P' || option == 'U';
		separated = text[i] == ':' || text[i] == '/' || (separated && text[i] != ' ');
	}
	return port && other;
}

static bool suggests(const struct conf_keyword *keyword, const struct conf_value *value, bool ports)
{
	switch (keyword->tag) {
	case CONF_TAG_ALERT_COMMAND:
		return true;		/* the address of a webhook is its password */
	case CONF_TAG_PEV:
	case CONF_TAG_OCF_PARAM:
	case CONF_TAG_ATTRIBUTE:
	case CONF_TAG_SERVICE_CMD:
	case CONF_TAG_MONITOR_CMD:
	case CONF_TAG_PROBE:
	case CONF_TAG_FS_MOUNT_OPT:
		return conf_secret_word(value->name, value->name_length) ||
		       conf_secret_word(value->text, value->length) ||
		       has_login(value->text, value->length, ports);
	default:
		return false;
	}
}

bool conf_secret_likely(const struct conf_keyword *keyword, const struct conf_value *value)
{
	return suggests(keyword, value, true);
}

bool conf_secret_record(const struct conf_keyword *keyword, const struct conf_value *value,
			struct conf_value *secret)
{
	bool named = keyword->tag == CONF_TAG_OCF_PARAM || keyword->tag == CONF_TAG_ATTRIBUTE;

	*secret = named ? conf_value_split(value) : *value;
	return suggests(keyword, secret, false);
}

struct search {
	void (*visit)(void *arg, const char *text, size_t length);
	void *arg;
};

static int look(void *arg, const struct conf_keyword *keyword, const struct conf_value *value)
{
	const struct search *search = arg;
	struct conf_value secret;

	if (conf_secret_record(keyword, value, &secret))
		search->visit(search->arg, secret.text, secret.length);
	return 0;
}

void conf_secret_each(const struct conf *conf, const struct conf_package *package,
		      void (*visit)(void *arg, const char *text, size_t length), void *arg)
{
	struct search search = { visit, arg };

	if (package)
		conf_walk_package(conf, package, look, &search);
	else
		conf_walk_cluster(conf, look, &search);
}

static void mode_narrow(void *arg, const char *text, size_t length)
{
	if (length)
		*(unsigned int *)arg = 0600;
}

unsigned int conf_file_mode(const struct conf *conf, const struct conf_package *package)
{
	unsigned int mode = 0644;

	conf_secret_each(conf, package, mode_narrow, &mode);
	return mode;
}
