#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A new init script is registered as disabled.
[ "${2:-}" != defaults ] || set -- "$1" defaults-disabled
exec /usr/sbin/update-rc.d "$@"
