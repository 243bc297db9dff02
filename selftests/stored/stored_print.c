// SPDX-License-Identifier: GPL-2.0-or-later
/* usage: stored-print PATH.  Each run reads one file, so nothing is freed. */
#include "stored.h"

#include <fnmatch.h>
#include <installed/installed_conf.h>

const struct conf *stored_conf(void)
{
	static struct conf *conf;

	MUST(conf || !installed_conf_load(ETC "/cmclconfig", &conf, NULL));
	return conf;
}

char *stored_bytes(const char *path, size_t *size)
{
	char *bytes;
	ssize_t length = base_file_read(path, 16 << 20, &bytes);

	MUST(length >= 0);
	if (size)
		*size = (size_t)length;
	return bytes;
}

void stored_members_print(const json_t *object, const char *const members[])
{
	const char *blank = "";

	for (const char *const *member = members; *member; member++) {
		const json_t *value = json_object_get(object, *member);

		if (!value || json_is_null(value))
			continue;
		printf("%s%s=%s", blank, *member,
		       json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT | JSON_SORT_KEYS));
		blank = " ";
	}
	putchar('\n');
}

int main(int argc, char **argv)
{
	const struct stored_reader *tables[] = { stored_cmclconfd, stored_cmcld, stored_packages };

	MUST(argc == 2);
	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		for (const struct stored_reader *reader = tables[i]; reader->pattern; reader++) {
			if (fnmatch(reader->pattern, argv[1], FNM_PATHNAME))
				continue;
			reader->print(argv[1]);
			return 0;
		}
	}
	puts("no test reads this file");
	return 1;
}
