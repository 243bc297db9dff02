#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# LIO is an array on the slow disk vda. The node reaches it as sda, and its successor as sdb.
# qemu: -drive if=none,id=d0,file=@/d0,format=raw -device virtio-blk-pci,drive=d0
# modules: virtio_blk sd_mod target_core_iblock tcm_loop
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

LIO=/sys/kernel/config/target
UNIT=$LIO/core/iblock_0/disk

connect() {
	port=$LIO/loopback/naa.500140500000000$1/tpgt_1
	mkdir -p "$port/lun/lun_0"
	echo "naa.500140500000001$1" >"$port/nexus"
	ln -s $UNIT "$port/lun/lun_0/unit"
	await "/dev/$2" || exit 1
}
take() { deed register "/dev/$1" "$2" && deed reserve "/dev/$1" "$2" "$3"; }
writes() { awk '{ print $5 }' /sys/block/vda/stat; }

await /dev/vda || exit 1
mount -t configfs configfs /sys/kernel/config
mkdir -p $UNIT /etc/target/pr /var/target/pr
echo udev_path=/dev/vda >$UNIT/control
echo 1 >$UNIT/enable
connect 1 sda
connect 2 sdb
echo 600 >/sys/block/sda/device/timeout
form address=10.0.0.1 disk=vda disk=sdb
t "the node reserves the disk" take sda 1 0
echo reserved >/sys/block/sda/tocsin_gate
t "the gate knows it" gate_is sda reserved

throttle d0 4
sleep 1
# They take 10 s longer than the lease.
deed batch /dev/sda $((4 * (LEASE / 1000 + 10))) &
until_so busy sda || exit 1
outage
t "the array still has writes" busy vda
deed write /dev/sda LATE-reserved 200 &
t "the successor takes the disk" take sdb 2 1
# LIO deadlocks at a PREEMPT AND ABORT through tcm_loop, also with open gates.
t "and aborts the writes that the array has" deed reset /dev/sdb 1
before=$(writes)
sleep 3
t "no write arrives afterwards" [ "$(writes)" = "$before" ]
finish
