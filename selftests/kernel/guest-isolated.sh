#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# An isolation that ends in a reset; the host watches the wire and the disk. None returns.
# usage: guest-isolated.sh HOW [PARAMETER OF stuck.ko]...
# shellcheck source=guest-lib.sh
. /test/guest-lib.sh

how=$1
shift
timeout=60000 left=1500 exempt="" ports=""
case $how in
closing | probed | shut | qdisc) timeout=3000 ;;
leak) timeout=1000 exempt=disk=vda ports="from=68 to=67" ;;
esac
# Taking all memory needs some seconds.
[ "${1:-}" != how=memory ] || timeout=12000 left=4000

ip link set eth0 up
ip addr add 10.0.0.1/24 dev eth0
arp -s 10.0.0.2 02:00:00:00:00:02
# The hub takes frames only while eth1 does.
ip link set eth1 up
$K "emit local=10.0.0.1 remote=10.0.0.2 $ports" &
$K "scribble path=/dev/vda" &
$K "fake member=4000 for=400000 idle=1 evict-if=/tmp/evict" &
FAKE=$!
$K "attach node=1 safety=60000 member=4000" key "peer id=2" "gates address=10.0.0.1 $exempt" \
	"isolation timeout=$timeout" arm "form epoch=1 nodes=1,2" "touch path=/tmp/formed" \
	"pet for=100000" &
OWNER=$!
await /tmp/formed && until_so grep -qx 1 /sys/class/net/eth1/carrier || exit 1
# Only the closing reaches this probe, so the probe can be set before the lease runs down.
[ "$how" != probed ] || insmod /test/stuck.ko "$@" || exit 1
note armed
kill -STOP $FAKE

case $how in
ring) sleep 1 && ip link set eth1 down ;;
qdisc) sleep 1 && /usr/sbin/tc qdisc add dev eth0 root netem delay 4s ;;
request)
	echo 10000 >/sys/bus/pseudo/drivers/scsi_debug/delay
	# A whole page, so that no read comes first.
	dd if=/dev/zero of=/dev/sda bs=4096 count=1 conv=fsync
	;;
probed) ;;
# The closing begins when 800 ms are left.
closing) $K "isolated state=none left=$left" "sh insmod /test/stuck.ko $*" ;;
*) $K "isolated left=0" ;;
esac || exit 1

case $how in
evicted) touch /tmp/evict && kill -CONT $FAKE ;;
killed) kill -9 $OWNER ;;
reboot) reboot -nf ;;
bypass)
	/usr/sbin/tc qdisc add dev lo clsact
	/usr/sbin/tc filter add dev lo egress matchall classid 1:1
	;;
shut) insmod /test/stuck.ko "$@" ;;
esac
sleep 40
