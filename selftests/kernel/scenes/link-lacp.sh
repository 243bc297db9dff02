#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Two 802.3ad bonds face each other. They lose all links, and negotiate behind shut gates.
# qemu: -global virtio-net-device.speed=1000 -global virtio-net-device.duplex=full
# qemu: -netdev hubport,id=p0,hubid=0 -device virtio-net-pci,netdev=p0,romfile=,id=port0
# qemu: -netdev hubport,id=p1,hubid=0 -device virtio-net-pci,netdev=p1,romfile=,id=port1
# qemu: -netdev hubport,id=p2,hubid=1 -device virtio-net-pci,netdev=p2,romfile=,id=port2
# qemu: -netdev hubport,id=p3,hubid=1 -device virtio-net-pci,netdev=p3,romfile=,id=port3
# qemu: -object filter-dump,id=w0,netdev=p0,file=@/wire0
# qemu: -object filter-dump,id=w1,netdev=p2,file=@/wire1
# modules: virtio_net bonding,max_bonds=2,mode=802.3ad,miimon=100,lacp_rate=fast
# early: bond
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

links() { for port in 0 1 2 3; do qemu set_link port$port "$1"; done; }
# Both ends of both cables are in sync, collect and distribute. RHEL 9's driver keeps that state
# for a port without a link, and begins to negotiate again only when the link is back.
aggregated() {
	grep -qx 1 /sys/class/net/bond0/carrier &&
		[ "$(grep -c 'port state: 63' /proc/net/bonding/bond0)" = 4 ]
}

for port in 0 1 2 3; do $IP link set eth$port master bond$((port % 2)); done
for bond in bond0 bond1; do ip link set $bond up; done
form ""
t "the bonds aggregate" until_so aggregated
links off
outage
t "the aggregate ends with its links" until_so fails aggregated
links on
t "the bonds aggregate behind the gates" until_so aggregated
sleep 5
t "the aggregate outlasts LACP's timeout" until_so aggregated
deed frame bond0 LATE-bond
shut
back
deed frame bond0 EARLY-bond
finish
