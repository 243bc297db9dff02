#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# An isolation that ends well. eth0 and eth1 share a hub; the peer is behind eth1, in namespace b.
# That adapter has a gate, too, so the peer's addresses count as the node's own.
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=guest-lib.sh
. /test/guest-lib.sh
# shellcheck source=guest-net.sh
. /test/guest-net.sh

OWN="address=10.0.0.1 address=10.0.0.2 address=fd00::1 address=fd00::2 port=5302"
ATTACH="attach node=1 safety=60000 member=4000"
PEER="peer id=2 local=10.0.0.1 remote=10.0.0.2"
SCSI=/sys/bus/pseudo/drivers/scsi_debug
DISKS="vda sda nvme0n1"

echo 0 >/proc/sys/net/ipv6/conf/eth0/accept_dad
space b
FILTER="sh /usr/sbin/tc filter add dev lo egress matchall classid 1:1"
t "an obstacle is known before the gates are installed" $K \
	"sh /usr/sbin/tc qdisc add dev lo clsact" "$FILTER" "isolated state=none obstacle=5" \
	"sh /usr/sbin/tc qdisc del dev lo clsact" "isolated state=none"
# Before eth1 moves, so that its gate must follow it.
t "requests are checked" $K "$ATTACH" "expect ENOENT" isolation "isolation timeout=0" \
	"expect ENOENT" "gates disk=none" "expect EINVAL" "gates address=none" gates \
	"expect EINVAL" "isolation timeout=3600001" "expect ERANGE" "isolation mode=4" \
	"expect EPERM" resign "expect EBUSY" purge-end
t "only the machine has gates" in_b "attach node=1 action=2" "expect EOPNOTSUPP" gates
t "a disk on the network cannot be exempt" $K "$ATTACH" "gates disk=nbd0" \
	"isolated state=none obstacle=6" gates "isolated state=none"
t "a tc filter is reported" $K "$ATTACH" gates "sh /usr/sbin/tc qdisc add dev lo clsact" \
	"$FILTER" "isolated state=none obstacle=5" "sh /usr/sbin/tc qdisc del dev lo clsact" \
	"isolated state=none"
$IP -batch - <<-END
	link set eth1 netns b
	link set eth0 up
	addr add 10.0.0.1/24 dev eth0
	addr add 10.0.0.100/24 dev eth0
	addr add fd00::1/64 dev eth0
END
$IP -n b -batch - <<-END
	link set eth1 up
	addr add 10.0.0.2/24 dev eth1
	addr add fd00::2/64 dev eth1
END
for device in $DISKS sdb; do await "/dev/$device" || exit 1; done
tape_type >$SCSI/ptype
echo 1 >$SCSI/add_host
await /dev/nst0 || exit 1
echo 0 >$SCSI/ptype

peer_start() {
	nsenter --net=$SPACES/b $K \
		"fake local=10.0.0.2 remote=10.0.0.1 member=4000 for=400000 idle=1 evict-if=/tmp/evict" &
	FAKE=$!
}
writes() { awk '{ print $5 }' "/sys/block/$1/stat"; }
datagrams() { awk '/^Udp: [0-9]/ { print $3 }' "/proc/$1/net/snmp"; }
effects() {
	for disk in vda sda nvme0c0n1; do echo "$disk $(writes "$disk")"; done
	echo "out $(datagrams $FAKE)"
	echo "in $(datagrams self)"
	echo "stream $(wc -c </tmp/stream)"
}
all_move() {
	for _ in $(seq 60); do
		effects | grep -Fxf /tmp/before >/tmp/still || return 0
		usleep 500000
	done
	cat /tmp/still
	return 1
}
none_moves() { effects | diff /tmp/before -; }
answers() { at b arping -c 1 -w 1 -I eth1 "$1"; }
session() { [ "$(timeout 10 nc "$1" 5302 </dev/null)" = hello ]; }

peer_start
$K "$ATTACH" key "$PEER" "gates $OWN disk=vdb" isolation arm "form epoch=1 nodes=1,2" \
	"touch path=/tmp/formed" "pet until=/tmp/shut" "expect EAGAIN" "gates disk=vda" \
	"expect EAGAIN" "isolation mode=2" "expect EAGAIN" "isolation timeout=0" \
	"expect EBUSY" resign "expect EBUSY" purge-end "touch path=/tmp/refused" \
	"pet until=/tmp/idle" "isolation mode=2" \
	"touch path=/tmp/is-idle" "pet until=/tmp/evict" "pet for=2000" "expect ESTALE" isolation \
	resign "status armed=0" "recorder kind=isolation-set" &
OWNER=$!
at b nc -ll -p 5302 -e echo hello &
sleep 1000 | at b nc -l -p 7000 >/tmp/stream &
await /tmp/formed || exit 1
effects >/tmp/before
for disk in $DISKS; do $K "scribble path=/dev/$disk" & done
$K "emit local=10.0.0.100 remote=10.0.0.2 to=10" &
in_b "emit local=10.0.0.2 remote=10.0.0.1 to=10" &
while echo row; do usleep 200000; done | nc 10.0.0.2 7000 &
t "open gates stop nothing" all_move

kill -STOP $FAKE
t "the gates shut, and the node outlives its lease" $K "isolated left=0"
effects >/tmp/before
touch /tmp/shut
(mt -f /dev/nst0 rewind; touch /tmp/tape) &
echo 1 >$SCSI/add_host &
t "the owner cannot open them" await /tmp/refused
t "nor can a forced disarm" $K "expect EBUSY" "disarm force=1"
t "nor rmmod" fails rmmod tocsin
t "an exempt disk works" dd if=/dev/zero of=/dev/vdb count=1 conv=fsync
t "ARP answers for the node" answers 10.0.0.1
t "but not for a package" fails answers 10.0.0.100
t "the cluster's port works" session 10.0.0.2
t "also by IPv6, with neighbour discovery" session fd00::2
t "a tape waits" [ ! -e /tmp/tape ]
t "a new disk waits" [ ! -e /dev/sdc ]
(echo 1 >/sys/block/sdb/device/delete; touch /tmp/deleted) &
usleep 500000
t "the removal of a disk waits" [ ! -e /tmp/deleted ]
t "no packet and no write has passed, in either namespace" none_moves

kill -CONT $FAKE
t "a new lease opens the gates" $K "isolated state=none"
t "writers and connections go on" all_move
for file in /tmp/tape /dev/sdc /tmp/deleted; do t "what has waited ends: $file" await $file; done

touch /tmp/idle
await /tmp/is-idle
kill -STOP $FAKE
t "an idle node outlives its lease" $K "isolated state=idle left=0"
effects >/tmp/before
t "and closes no gate" all_move
touch /tmp/evict
kill -CONT $FAKE
t "excluded, it may start nothing, and disarms" wait $OWNER
kill -9 $FAKE
t "the module unloads" until_so rmmod tocsin
killall -9 kctl nc
exit 0
