// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes the configuration of the demo cluster to standard output, as cmomd reads it. */
#include "../unit/cmcld/cmcld_demo_conf.h"

#include <conf/conf_binary.h>

int main(void)
{
	static const char *const packages[] = {
		"package_name web\nservice_name web-srv\nservice_cmd /bin/true\n"
		"user_name nobody\nuser_host cluster_member_node\nuser_role package_admin\n",
		"package_name db\nservice_name db-srv\nservice_cmd /bin/true\n"
		"service_probe /bin/ask --port 80 --token sesame\n"
		"pev_hook https://example.com/sesame\npev_x sesame\nsecret pev_x\n"
		"package_description \"<img src=x onerror='window.hit=1'>\"\n",
		"package_name mail\nservice_name mail-srv\nservice_cmd /bin/true\n", NULL
	};
	static u8 data[CONF_BINARY_MAX];
	struct conf *conf = demo_conf("QS_HOST 192.0.2.99\n", 0, packages);
	int size = conf ? conf_encode(conf, data, sizeof(data)) : 0;

	free(conf);
	return size > 0 && fwrite(data, (size_t)size, 1, stdout) == 1 ? 0 : 1;
}
