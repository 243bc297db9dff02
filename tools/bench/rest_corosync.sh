# SPDX-License-Identifier: GPL-2.0-or-later
# corosync with Debian's settings and a list of nodes, for rest_guest.sh.
# shellcheck shell=sh
TOKEN_MS=$((3000 + (NODES - 2) * 650))	# the default, by corosync.conf(5)
PERIOD_US=$((TOKEN_MS * 250))
QUIET_US=$((TOKEN_MS * 2000))
POLL_US=$PERIOD_US
SETTLE_S=$((TOKEN_MS / 2000 + 3))

corosync_file() {
	printf '%s\n' "totem {" "version: 2" "cluster_name: bench" "transport: knet"
	# While a membership forms, all send to all every 50 ms: too much for the emulator.
	# The setting has no effect at rest.
	[ "$ROUNDS" != 0 ] || echo "join: 2000"
	printf '%s\n' "}" "logging {" "to_stderr: yes" "to_syslog: no" "timestamp: hires" "}" \
		"quorum {" "provider: corosync_votequorum" "}" "nodelist {"
	for node in $ALL; do
		printf '%s\n' "node {" "name: n$node" "nodeid: $node" "ring0_addr: 10.0.0.$node" "}"
	done
	echo "}"
}

product_configure() {
	mkdir -p /etc/corosync
	corosync_file >/etc/corosync/corosync.conf
	echo 0 >/tmp/spin
}

product_start() {
	read -r holder <"/node/$1/holder"
	mkdir -p "/proc/$holder/root/var/lib/corosync"
	spawn "$1" env LD_PRELOAD="$PRELOAD" /usr/sbin/corosync -f
}

product_has_view() { grep -qF "] Members[$2]" "$1"; }

product_events() { grep -HF -e '] Members[' -e 'A processor failed' "$@"; }

# With busy waiting, see rest_corosync.c.  It is slow to emulate: only for the target's size.
product_detail() {
	[ "$NODES" = 16 ] || return 0
	echo 1 1<>/tmp/spin
	sleep 1
	/test/probe window spinning 3000
	echo 0 1<>/tmp/spin
}
