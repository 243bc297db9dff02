#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Slow disks keep requests beyond the end of the lease: writes on virtio, and reads on NVMe.
# qemu: -device virtio-scsi-pci
# qemu: -drive if=none,id=d0,file=@/d0,format=raw -device virtio-blk-pci,drive=d0
# qemu: -drive if=none,id=d1,file=@/d1,format=raw -device scsi-hd,drive=d1
# qemu: -drive if=none,id=d2,file=@/d2,format=raw -device nvme,serial=1,drive=d2
# modules: virtio_blk virtio_scsi sd_mod nvme
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

DISKS="vda sda nvme0n1"
for disk in $DISKS; do await "/dev/$disk" || exit 1; done
form address=10.0.0.1
t "virtio-blk is known" gate_is vda virtio
t "virtio-scsi is known" gate_is sda virtio
t "writes on NVMe would have to end" gate_is nvme0n1 waits
echo 600000 >/sys/block/nvme0n1/queue/io_timeout
for drive in d0 d1 d2; do throttle $drive 1; done
sleep 1
# Each CPU has its own tags, and those of two would take all writes before the gates shut.
(taskset 1 deed batch /dev/vda 400 && touch /tmp/vda) &
(taskset 1 deed batch /dev/sda 400 && touch /tmp/sda) &
(deed reads /dev/nvme0n1 400 && touch /tmp/nvme0n1) &
for disk in $DISKS; do until_so busy "$disk" || exit 1; done
outage
for disk in $DISKS; do t "$disk still has requests" busy "$disk"; done

for drive in d0 d1 d2; do throttle $drive 0; done
for disk in vda sda; do
	t "$disk ends the writes that it had" until_so fails busy $disk
	t "and gets no others" [ ! -e /tmp/$disk ]
done
back
for disk in $DISKS; do t "no request of $disk has failed" await "/tmp/$disk"; done
finish
