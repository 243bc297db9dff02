#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# No usual way to the wire or to a disk leads around shut gates, nor does a change of a device.
# qemu: -netdev hubport,id=p0,hubid=0 -device virtio-net-pci,netdev=p0,romfile=
# qemu: -netdev hubport,id=p1,hubid=0 -device virtio-net-pci,netdev=p1,romfile=
# qemu: -netdev hubport,id=p2,hubid=0 -device virtio-net-pci,netdev=p2,romfile=
# qemu: -netdev hubport,id=p3,hubid=0 -device virtio-net-pci,netdev=p3,romfile=
# qemu: -object filter-dump,id=wire,netdev=p0,file=@/wire -device virtio-scsi-pci
# qemu: -drive if=none,id=d0,file=@/d0,format=raw -device virtio-blk-pci,drive=d0
# qemu: -drive if=none,id=d1,file=@/d1,format=raw -device scsi-hd,drive=d1
# qemu: -drive if=none,id=d2,file=@/d2,format=raw -device nvme,serial=1,drive=d2
# qemu: -drive if=none,id=d3,file=@/d3,format=raw
# qemu: -drive if=none,id=d4,file=@/d4,format=raw -device scsi-hd,drive=d4
# modules: virtio_net veth bridge macvlan ipvlan 8021q bonding
# modules: virtio_blk virtio_scsi sd_mod sg nvme dm_mod loop,max_loop=1
# tools: /usr/sbin/dmsetup
# early: packet bypass vlan macvlan veth ipvlan vda dm0 sda nvme0n1 loop
# early: scsisg0 scsisda nvmeng0n1 nvmenvme0n1
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

block=0

send_all() {
	deed frame eth0 "$1-packet"
	deed "$direct" eth0 "$1-bypass"
	deed "$direct" vlan5 "$1-vlan"
	at b deed frame macvlan0 "$1-macvlan"
	at b deed frame inner "$1-veth"
	at b deed udp 10.0.5.255 "$1-ipvlan"
}

# In the background, each to a block of its own.
write_all() {
	writers=""
	for way in write:vda write:dm-0 write:sda write:nvme0n1 scsi:sg0 scsi:sda nvme:ng0n1 \
		nvme:nvme0n1; do
		block=$((block + 1))
		deed "${way%:*}" "/dev/${way#*:}" "$1-$(echo "${way#write}" | tr -d :-)" $block &
		writers="$writers $!"
	done
	block=$((block + 1))
	echo "$1-loop" | dd of=/dev/loop0 bs=4096 seek=$block conv=sync,fsync 2>/dev/null &
	writers="$writers $!"
}

# change WORD FILE: many of these wait for the opening.
change() {
	t "${2#/sys/} can be written" [ -e "$2" ]
	echo "$1" >"$2" &
	usleep 500000
}

for disk in vda sda sdb nvme0n1; do await /dev/$disk || exit 1; done
echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6
form address=10.0.0.1
# On the other kernels such a socket resets the node, which bypass-when-shut.sh shows.
direct=frame
if ! hook_is_bypassed; then
	direct=direct
	deed hold / 0 &
fi
space b
for number in 0 1 2 3; do ip link set eth$number up; done
$IP -batch - <<-END || exit 1
	link add name vlan5 link eth0 up type vlan id 5
	link add name macvlan0 link eth0 netns b type macvlan
	link add name ipvlan0 link eth2 netns b type ipvlan mode l2
	link add name br0 up type bridge
	link add name outer up master br0 type veth peer name inner netns b
	link set eth1 master br0
END
for name in macvlan0 ipvlan0 inner; do at b ip link set $name up; done
$IP -n b addr add 10.0.5.1/24 brd + dev ipvlan0
/usr/sbin/dmsetup --noudevsync create linear --table "0 16000 linear /dev/vda 0"
losetup /dev/loop0 /dev/vda || exit 1
for port in eth1 outer; do until_so grep -x 3 /sys/class/net/$port/brport/state || exit 1; done
write_all EARLY
for writer in $writers; do wait "$writer" || exit 1; done
send_all EARLY

outage
write_all LATE
send_all LATE
t "adapters join a bond and change their namespace" "$IP" -batch - <<-END
	link set eth3 down
	link set eth3 master bond0
	link set bond0 up
	link set eth2 netns b
END
at b ip link set eth2 up
adapter=$(basename "$(readlink /sys/class/net/eth1/device)")
for step in unbind bind; do echo "$adapter" >/sys/bus/virtio/drivers/virtio_net/$step; done
t "an adapter returns" ip link set eth1 up
sleep 2
deed frame bond0 LATE-bond
deed frame eth1 LATE-rebound
at b deed "$direct" eth2 LATE-moved

t "a reset of the LUN is refused" fails deed reset /dev/sg0 1
# This is the controller's third disk. A second one would wait for the requests of the first.
qemu device_add scsi-hd,drive=d3
t "a new disk appears" await /dev/sg2
deed scsi /dev/sg2 LATE-new &
change offline /sys/block/sda/device/state
change running /sys/block/sda/device/state
change 1 /sys/class/nvme/nvme0/reset_controller
change mq-deadline /sys/block/vda/queue/scheduler
change 0 /sys/block/sda/queue/wbt_lat_usec
change 1 /sys/block/sda/device/rescan
change 1 /sys/block/sda/device/delete
change 1 /sys/block/vda/device/../remove
change 1 /sys/class/nvme/nvme0/device/remove
sleep 3
shut
finish
