// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The stop of IPsrcaddr gives the routes "the" primary address of the interface as their source. It
 * fails if there are several, and each ip_address is a primary address, because it is a /32.
 */
#include "cmservice_srcaddr.h"

#include <conf/conf_address.h>
#include <ip/route_source.h>

#include <stdlib.h>

int service_srcaddr_exec(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	const char *text = getenv("OCF_RESKEY_ipaddress") ?: "";
	int code = service_child_exec(argv, timeout_ns);
	struct conf_address address;

	if (code <= 0 || strcmp(argv[1], "stop") ||
	    conf_address_parse(text, strlen(text), &address) || route_source_release(&address) <= 0)
		return code;
	service_log(service, "the agent could not take source address %s out of the routes; the "
		    "cluster has done so, and repeats the stop", text);
	return service_child_exec(argv, timeout_ns);
}
