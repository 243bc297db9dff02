// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_health.h"

#include <arpa/inet.h>
#include <stdlib.h>

bool assist_lag_read(const char *text, u64 *bytes)
{
	static const char *const units[] = { "B", "kB", "MB", "GB", "TB" };
	char *unit;
	double number = strtod(text, &unit);

	if (*text < '0' || *text > '9')
		return false;
	unit += strspn(unit, " ");
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++, number *= 1024) {
		if ((!*unit || !strcmp(unit, units[i])) && number < 0x1p63) {
			*bytes = (u64)number;
			return true;
		}
	}
	return false;
}

bool assist_listen_read(const char *text, union assist_listen *address)
{
	const char *colon = strrchr(text, ':');
	char host[2 * INET6_ADDRSTRLEN];
	u64 port;

	if (base_str_u64(colon ? colon + 1 : text, 1, UINT16_MAX, &port))
		return false;
	address->six = (struct sockaddr_in6){
		.sin6_family = AF_INET6, .sin6_port = htons((u16)port),
	};
	if (!colon)
		return true;
	if (*text == '[' && colon[-1] == ']') {
		base_str_print(host, sizeof(host), "%.*s", (int)(colon - text - 2), text + 1);
		return inet_pton(AF_INET6, host, &address->six.sin6_addr) == 1;
	}
	base_str_print(host, sizeof(host), "%.*s", (int)(colon - text), text);
	address->four.sin_family = AF_INET;
	return inet_pton(AF_INET, host, &address->four.sin_addr) == 1;
}
