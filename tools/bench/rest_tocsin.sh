# SPDX-License-Identifier: GPL-2.0-or-later
# Tocsin, for rest_guest.sh.
# shellcheck shell=sh
PERIOD_US=100000	# of the traffic at rest
QUIET_US=800000		# no polling for so long after a failure
POLL_US=300000
SETTLE_S=0.5
# Members repeat their reports for four intervals after a view.
case $SETTINGS in *HEARTBEAT_INTERVAL*) SETTLE_S=2 ;; esac
LIB=/usr/lib/tocsin

cluster_file() {
	echo "CLUSTER_NAME bench"
	echo "$SETTINGS"
	case $SETTINGS in *MEMBER_TIMEOUT*) ;; *) echo MEMBER_TIMEOUT 1s ;; esac
	[ "$NODES" != 2 ] || echo "QS_HOST 10.0.0.100"
	for node in $ALL; do
		printf 'NODE_NAME n%s\nNETWORK_INTERFACE eth0\n' "$node"
		echo "HEARTBEAT_IP 10.0.0.$node/24"
	done
}

start_quorum_server() {
	ip addr add 10.0.0.100/24 dev switch
	mkdir -p /var/lib/tocsin/qs
	(umask 077 && echo "bench $($LIB/qs -key)" >/etc/tocsin/qs_authfile)
	$LIB/qs >/tmp/qs.log 2>&1 &
}

product_configure() {
	ln -s tocsin /usr/sbin/cmkeygen
	mkdir -p /etc/tocsin
	cmkeygen
	[ "$NODES" != 2 ] || start_quorum_server
	cluster_file | /test/config >/etc/tocsin/cmclconfig
	echo AUTOSTART_CMCLD=1 >/etc/tocsin/tocsin.conf
}

product_start() {
	read -r holder <"/node/$1/holder"
	root=/proc/$holder/root
	[ ! -d "/cgroup/$1" ] || rm -r "$root/var/lib/tocsin/resets" "$root/run/tocsin"
	mkdir -p "$root/run/tocsin" "/cgroup/$1"
	spawn "$1" $LIB/cmlogd --stdout
	spawn "$1" $LIB/cmsrvassistd --cgroup "/cgroup/$1"
	spawn "$1" env LD_PRELOAD="$PRELOAD" $LIB/cmcld
}

# product_has_view LOG MEMBERS
product_has_view() {
	line=$(grep -F view-installed "$1") || return
	wanted=$2
	IFS=,
	# shellcheck disable=SC2086
	set -- ${line##*members=}
	unset IFS
	[ $# = "$wanted" ]
}

product_events() { grep -HF -e view-installed -e peer-silent "$@"; }

# The module alone.  The daemons stop for less than any of their timeouts.
product_detail() {
	for node in $ALL; do signal STOP "$node"; done
	usleep 100000
	/test/probe window module 500
	for node in $ALL; do signal CONT "$node"; done
	usleep 200000
}
