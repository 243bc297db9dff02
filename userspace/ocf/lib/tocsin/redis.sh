# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# Asks the server of ocf:heartbeat:redis for its position; cmservice_current.c has the verbs.
# Redis cannot make writes wait for a replica, so "hold" and "release" change nothing.

config=/etc/redis/redis.conf
[ ! -f /etc/redis.conf ] || config=/etc/redis.conf
socket=${OCF_RESKEY_rundir:-/var/run/redis}/${OCF_RESKEY_socket_name:-redis.sock}

# Sets history, which names a stream of writes, and offset, the place in that stream.
position_read() {
	password=$(sed -n 's/^\s*requirepass\s*//p' "${OCF_RESKEY_config:-$config}" | tail -n 1)
	[ -z "$password" ] || export REDISCLI_AUTH="$password"
	info=$("${OCF_RESKEY_client_bin:-/usr/bin/redis-cli}" -s "$socket" info replication)
	history=$(echo "$info" | sed -n 's/^master_replid:\(.\{16\}\).*/\1/p')
	offset=$(echo "$info" | sed -n 's/^master_repl_offset:\([0-9]*\).*/\1/p')
	[ -n "$history" ] && [ -n "$offset" ]
}

case $1 in
position | hold) position_read && echo "$history:$offset" ;;
reached) position_read && [ "$history" = "${2%:*}" ] && [ "$offset" -ge "${2#*:}" ] ;;
release) ;;
*) exit 2 ;;
esac
