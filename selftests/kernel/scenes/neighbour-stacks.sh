#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Behind shut gates only a package sends to the router in namespace b. The node must find the
# router, and the router must not learn the package's address. That of IPv6 spells a late word.
# qemu: -netdev hubport,id=p0,hubid=0 -device virtio-net-pci,netdev=p0,romfile=
# qemu: -netdev hubport,id=p1,hubid=0 -device virtio-net-pci,netdev=p1,romfile=
# qemu: -object filter-dump,id=wire,netdev=p0,file=@/wire
# modules: virtio_net 8021q bridge bonding,max_bonds=0
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

FOUR=10.0.0.100
SIX=fd00::4c41:5445:2d73:6978

knows() { $IP neigh show "$1" dev "$own" | grep lladdr; }
asks() { ! ping -c 1 -W 1 -I "$1" "$2" && knows "${2%\%*}"; }
learnt() { $IP -n b neigh show dev "$far" | grep -E "^($1) "; }

# stack NAME INTERFACE ROUTER'S-INTERFACE. Neither first address of IPv4 suits the query.
stack() {
	own=$2 far=$3
	$IP -batch - <<-END
		link set $own up
		addr add 10.0.9.1/24 dev $own
		addr add $FOUR/24 dev $own
		addr add 10.0.0.1/24 dev $own
		addr add fd00::1/64 dev $own nodad
		addr add $SIX/128 dev $own nodad
	END
	$IP -n b -batch - <<-END
		link set $far up
		addr add 10.0.0.2/24 dev $far
		addr add fd00::2/64 dev $far nodad
		addr add fe80::2/64 dev $far nodad
	END
	for pair in "$FOUR 10.0.0.2" "$SIX fd00::2" "$SIX fe80::2%$own"; do
		t "$1: the node finds ${pair#* }" until_so asks "${pair% *}" "${pair#* }"
	done
	arping -q -U -c 1 -w 1 -I "$own" $FOUR
	t "$1: the router knows the node" learnt 10.0.0.1
	t "$1: but not the package" fails learnt "$FOUR|$SIX"
	printf '%s flush dev %s\n' addr "$own" neigh "$own" | $IP -batch -
	printf '%s flush dev %s\n' addr "$far" neigh "$far" | $IP -n b -batch -
}

space b
$IP link set eth1 netns b
$IP -n b link add link eth1 name tagged type vlan id 7
# The router accepts announcements, and answers only senders in its subnet.
at b sysctl -qw net.ipv4.conf.all.arp_accept=1 net.ipv4.conf.all.arp_ignore=2
form address=10.0.9.1 address=10.0.0.1 address=10.0.0.2 address=fd00::1 address=fd00::2 \
	address=fe80::2
outage

stack "an adapter" eth0 eth1
$IP link add link eth0 name vlan0 type vlan id 7
stack "a VLAN" vlan0 tagged
$IP -batch - <<-END
	link del vlan0
	link set eth0 down
	link add bond0 type bond mode active-backup miimon 100
	link set eth0 master bond0
END
stack "a bond" bond0 eth1
$IP link add br0 type bridge mcast_snooping 0
$IP link set bond0 master br0
stack "a bridge on a bond" br0 eth1
$IP link add link br0 name vlan0 type vlan id 7
stack "a VLAN on both" vlan0 tagged

# The monitor asks from no address, and then from one that the cluster does not know.
answers() { at b cat /proc/net/dev | awk '$1 == "eth1:" { print $11 }'; }
answered() { [ "$(answers)" -ge "$1" ] && grep -x up /sys/class/net/bond0/bonding/mii_status; }
at b sysctl -qw net.ipv4.conf.all.arp_ignore=0 net.ipv6.conf.all.disable_ipv6=1
at b ip addr add 10.0.0.2/24 dev eth1
$IP link del br0
$IP link set bond0 type bond miimon 0 arp_interval 300 arp_ip_target 10.0.0.2
t "a bond's ARP monitor is answered" until_so answered $(($(answers) + 8))
ip addr add $FOUR/24 dev bond0
t "also with a foreign address" until_so answered $(($(answers) + 8))
far=eth1
t "which the router does not learn" fails learnt $FOUR
finish
