// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/conf kmod/core
/* Any text as a setting. It adds at most one line, and a second time it changes nothing. */
#include <conf/conf_set.h>

#include "must.h"

static const char *const files[] = {
	"CLUSTER_NAME c\n\nNODE_NAME a\n  NETWORK_INTERFACE e\n    HEARTBEAT_IP 10.1.0.1/24\n\n"
	"NODE_NAME b\n  NETWORK_INTERFACE e\n    HEARTBEAT_IP 10.1.0.2/24\n\nMEMBER_TIMEOUT 1s\n",
	"package_name p\nnode_name a\nnode_name b\nvg v\nm/X 1\n\nservice_name a\n  ocf_param x=1\n"
	"\nservice_name b\n  service_cmd \"/b 1\"\n\npev_a 1\n",
};

static size_t lines_of(const char *text)
{
	size_t count = 0;

	while (*text)
		count += *text++ == '\n';
	return count;
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = strndup((const char *)data, size), once[2000], twice[2000], reason[200];

	for (int how = 0; how < 8; how++) {
		const struct conf_setting setting = { text, .unset = how & 2, .again = how & 4 };
		struct conf_out why = conf_out_start(reason, sizeof(reason));
		struct conf_out out = conf_out_start(once, sizeof(once));

		if (conf_set(files[how & 1], how & 1, &setting, &out, &why)) {
			must(why.used);
			continue;
		}
		must(lines_of(once) <= lines_of(files[how & 1]) + !setting.unset);
		out = conf_out_start(twice, sizeof(twice));
		must(conf_set(once, how & 1, &setting, &out, &why) || !strcmp(once, twice));
	}
	free(text);
	return 0;
}
