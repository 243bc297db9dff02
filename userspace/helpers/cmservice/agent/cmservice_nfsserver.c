// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_nfsserver.h"

#include "cmservice_bus.h"
#include "ocf.h"

#include <stdlib.h>
#include <unistd.h>

/* With Debian's init script the agent leaves @daemon running, whose database keeps a mount busy. */
static void check_nfs_server(const struct service *service, const char *daemon)
{
	struct unit_state state;
	char unit[32];

	base_str_print(unit, sizeof(unit), "%s.service", daemon);
	if (!getenv(RESKEY "nfs_shared_infodir") || access("/etc/init.d/nfs-kernel-server", X_OK) ||
	    service_bus_state(unit, &state) || strcmp(state.load, "loaded") ||
	    *service_bus_related(unit, "PartOf", "nfs-") ||
	    *service_bus_related(unit, "BindsTo", "nfs-"))
		return;
	service_finding(false, "%s leaves %s running, so its stop fails; with systemctl edit "
			"%s, add PartOf=nfs-server.service under [Unit]", service->agent, daemon,
			daemon);
}

void service_nfsserver_validate(struct service *service)
{
	check_nfs_server(service, "nfsdcld");
	check_nfs_server(service, "fsidd");
}
