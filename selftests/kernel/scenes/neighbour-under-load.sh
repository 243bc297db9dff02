#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The node's switch restarts, and its router in namespace b keeps its ARP table. Clients flood the
# package's address, so nearly all packets that wait for the router's address are the package's.
# qemu: -netdev hubport,id=p0,hubid=0 -device virtio-net-pci,netdev=p0,romfile=,id=cable
# qemu: -netdev hubport,id=p1,hubid=0 -device virtio-net-pci,netdev=p1,romfile=
# modules: virtio_net
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

space b
$IP link set eth1 netns b
at b ip link set eth1 up
at b ip addr add 10.0.0.2/24 dev eth1
ip link set eth0 up
for address in 10.0.0.1/24 10.0.0.100/32; do
	ip addr add $address dev eth0
	at b arp -s "${address%/*}" "$(cat /sys/class/net/eth0/address)"
done
# The router's adapter has a gate too, which the clients must pass.
PEER=b MORE=interval=250 form address=10.0.0.1 address=10.0.0.2 port=5302
at b deed connect 10.0.0.100 1000 &
for round in 1 2 3; do
	qemu set_link cable off
	shut
	qemu set_link cable on
	since=$(now)
	t "round $round: the gates open" "$K" "isolated state=none"
	echo "# after $(($(now) - since)) s"
done
finish
