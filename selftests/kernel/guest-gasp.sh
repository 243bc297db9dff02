#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Two virtual machines with a cable between them.  $1: what this one does; $2: node
# id; $3: the other's; $4: MEMBER_TIMEOUT in ms; $5: its wiring, if it is not plain.
. /test/guest-lib.sh

# The cable is the last adapter. The bond's first port has a link, but leads nowhere.
# The bridge adds the tag 7, removes 9 and passes 11 on.
stack() {
	/usr/sbin/ip -batch - <<-END
		link add bond9 up type bond mode active-backup
		link set eth0 master bond9
		link set eth1 master bond9
		link set bond9 type bond active_slave eth1
		link add four up type bridge vlan_filtering 1 vlan_default_pvid 7
		link set bond9 master four
		link add link four name six up type vlan id 9
		link add link four name third up type vlan id 11
	END
	/usr/sbin/bridge -batch - <<-END
		vlan add dev four vid 9 self
		vlan add dev four vid 11 self
		vlan add dev bond9 vid 7
		vlan add dev bond9 vid 9 pvid untagged
		vlan add dev bond9 vid 11
	END
}

tags() {
	/usr/sbin/ip -batch - <<-END
		link set eth1 up name six
		link add link six name four up type vlan id 7
		link add link six name third up type vlan id 11
	END
}

echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad
for name in /proc/sys/net/ipv6/conf/eth*; do echo 0 >"$name/accept_dad"; done
four=eth0 six=eth0 third=
if [ -n "$5" ]; then
	$5 && ip addr add "10.0.11.$2/24" dev third || exit 1
	four=four six=six third="local2=10.0.11.$2 remote2=10.0.11.$3"
fi
ip addr add 10.0.0.$2/24 dev $four
ip -6 addr add fd00::$2/64 dev $six
ip link set $four up
# The other machine may take its time to boot.
tries=0
until ping -c 1 -W 1 10.0.0.$3 >/dev/null 2>&1; do
	tries=$((tries + 1))
	[ $tries -lt 100 ] || exit 1
done
# With this margin a reset waits longest for a CPU that a busy host does not run.
begin="attach node=$2 safety=120000 member=$4 interval=50 margin=800"
peer="peer id=$3 local=10.0.0.$2 remote=10.0.0.$3 local1=fd00::$2 remote1=fd00::$3 $third"

# Formed and armed, with a promise in the kernel; killed with no grace, or not.
dies() {
	on=3
	[ "$1" != hung ] || on=1
	taskset $on $K "$begin" key "$peer" "sleep 500" arm "form epoch=1 nodes=1,2" \
		"promise epoch=2 counter=7" "pet for=2500" "note armed" "touch path=/tmp/armed" \
		"pet for=120000" &
	await /tmp/armed || exit 1
	dmesg | grep -E "tocsin: (no )?last words at a panic" || exit 1
	[ "$1" != deaf ] || insmod /test/stuck.ko how=probe symbol=kdump_nmi_callback || exit 1
	# Time for the other to find out how far apart the clocks are.
	sleep 2
	case $1 in dump | dumped | driver) $K kdump || exit 1 ;; esac
	[ "$1" != driver ] || insmod /test/stuck.ko how=probe symbol=tocsin_frame_send || exit 1
	[ "$1" != mute ] || echo N >/sys/class/tty/ttyS0/console || exit 1
	if [ "$1" = limited ]; then
		# Each frame now stops the queue until its completion, which a TOC never handles.
		limit=/sys/class/net/eth0/queues/tx-0/byte_queue_limits/limit
		echo 0 >"${limit}_max" && echo 0 >"$limit" && grep -qx 0 "$limit" || exit 1
	fi
	if [ "$1" = hung ]; then
		# The kernel must first free the module's init section: that waits for all CPUs.
		taskset -p 1 $$ && insmod /test/stuck.ko mask=2 after_ms=3000 && sleep 4
	fi
	case $1 in
	kill | hung | limited | dumped | driver) kill -9 $! ;;
	*) $K crash ;;
	esac
	sleep 60
}

# When the other has ended, this one must not take itself down for want of it.
# A client that fails exits armed; the grace lets the machine report the failure.
hears() {
	t "$2" $K "$begin detach=60000" key "$peer" "sleep 500" arm "form epoch=1 nodes=1,2" \
		"gasp $1" "disarm force=1"
	grep -E "last words|of its clock" /tmp/out | sed 's/^/# /'
}

case $1 in
sysrq | mute | kill | hung | limited | dump | dumped | driver | deaf) dies "$1" ;;
hears) hears "said=1 sync=$3" "a panic is told, with what was promised" ;;
all) hears "said=1 all=$3" "a reset is told on each path" ;;
either) hears any=1 "the machine ends" ;;
silence) hears said=0 "nothing is told, only silence is noticed" ;;
esac
