// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/alert/*[kl].c lib/alert/*[gs]s.c lib/base/base*.c lib/base/json*.c pure/conf kmod/core
// libs: -lsystemd -lgnutls -ljansson
/* Any text as the addresses, the subject and the body of a mail. */
#include <stdlib.h>

#include <alert/alert.h>
#include <conf/base/conf_pool.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	static struct conf conf;
	json_auto_t *text = utf8_stringn((const char *)data, size), *settings = NULL;
	json_auto_t *message = utf8_pack("{s:O, s:O, s:O}", "subject", text, "text", text, "id",
					 text);
	char *mail, *rest, *line;
	unsigned int headers = 0;
	bool body = false;
	json_t *to;

	conf_init(&conf);
	conf.cluster.alert_mail = conf_pool_add(&conf, (const char *)data, size % CONF_TEXT_MAX);
	settings = alert_settings(&conf);
	to = json_object_get(settings, "mail");
	json_array_append_new(to, json_string("root"));
	rest = mail = alert_mail(message, to);
	while ((line = strsep(&rest, "\n"))) {
		body |= !*line;
		headers += !body && *line != ' ';
		if (strlen(line) > 998 || *line == '.')
			abort();
		for (; *line; line++)
			if (*line < ' ' || *line > '~')
				abort();
	}
	if (headers != 7)
		abort();
	free(mail);
	return 0;
}
