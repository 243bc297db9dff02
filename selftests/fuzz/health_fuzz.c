// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: helpers/cmhealthd/cmhealthd_answer.c lib/assist/assist_health.c lib/base/base_text.c
/* Any bytes as the path and the parameters of a health check, and as the value of --listen. */
#include "cmhealthd.h"
#include "must.h"

#include <stdlib.h>

#include <assist/assist_health.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const struct health replica = {
		.role = CONF_REPLICA_REPLICA, .live = true, .readable = true, .streaming = true,
	};
	char *text = strndup((const char *)data, size);
	const struct health_query query = { .lag = text, .state = text };
	union assist_listen address;

	must(!assist_listen_read(text, &address) || address.four.sin_port);
	must(!strstr(text, "primary") || !health_passes(&replica, text, &query));
	health_passes(&replica, "/replica", &query);
	free(text);
	return 0;
}
