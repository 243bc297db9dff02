/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The watcher has the node's only connection to systemd (package-manager.rst, The unit watcher).
 * The other cmservice processes are its clients, and talk D-Bus to it as they would to systemd.
 * Clients outlive an upgrade, so this interface must stay compatible.
 */
#ifndef CMSERVICE_WATCHER_H
#define CMSERVICE_WATCHER_H

#define SYSTEMD			"org.freedesktop.systemd1"
#define SYSTEMD_PATH		"/org/freedesktop/systemd1"
#define SYSTEMD_PROPERTIES	"org.freedesktop.DBus.Properties"
/* It needs no D-Bus daemon, which may be absent, or stopped early in a shutdown. */
#define SYSTEMD_SOCKET		"/run/systemd/private"

#define WATCHER_SOCKET		"/run/tocsin/watcher.sock"
#define WATCHER_INTERFACE	"tocsin.Watcher"
/*
 * A signal from a client, with the name of a unit. From then on the client gets the unit's signals
 * JobRemoved and PropertiesChanged, the latter without its arguments.
 */
#define WATCHER_FOLLOW		"Follow"

/* Serve clients until the process is killed. Return: an exit code, on failure. */
int service_watcher_run(void);

#endif
