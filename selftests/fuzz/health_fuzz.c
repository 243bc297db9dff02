// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: helpers/cmhealthd/cmhealthd_answer.c lib/assist/assist_health.c lib/base/base_text.c
/* Any bytes as the first line of a health check, and as the value of --listen. */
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
	char *line = strndup((const char *)data, size), answer[HEALTH_ANSWER_SIZE];
	bool for_primary = !strncmp(line, "GET /primary", strlen("GET /primary"));
	union assist_listen address;

	must(!assist_listen_read(line, &address) || address.four.sin_port);
	health_answer(&replica, line, answer);
	must(!strncmp(answer, "HTTP/1.0 ", strlen("HTTP/1.0 ")) && strstr(answer, "\r\n\r\n"));
	must(!for_primary || !strstr(answer, "200 OK"));
	free(line);
	return 0;
}
