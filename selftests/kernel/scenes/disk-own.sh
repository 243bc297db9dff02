#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The node's own disk shares the tags of a controller with three data disks.
# qemu: -device virtio-scsi-pci
# qemu: -drive if=none,id=d0,file=@/d0,format=raw -device scsi-hd,drive=d0
# qemu: -drive if=none,id=d1,file=@/d1,format=raw -device scsi-hd,drive=d1
# qemu: -drive if=none,id=d2,file=@/d2,format=raw -device scsi-hd,drive=d2
# qemu: -drive if=none,id=d3,file=@/d3,format=raw -device scsi-hd,drive=d3
# modules: virtio_scsi sd_mod
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

DATA="sdb sdc sdd"

# Each CPU has its own tags.
flood() {
	rm -f "/tmp/$1"
	(taskset 1 deed batch "/dev/$1" "$2" && touch "/tmp/$1") &
}
own_works() { flood sda 20 && await /tmp/sda; }
all_end() { for disk in $DATA; do await "/tmp/$disk" || return; done; }

for disk in sda $DATA; do
	await "/dev/$disk" || exit 1
	echo none >"/sys/block/$disk/queue/scheduler"
done
form address=10.0.0.1 disk=sda
outage
for disk in $DATA; do
	flood "$disk" 300
	sleep 2
	t "the own disk works while writes wait for $disk" own_works
	t "and those do wait" [ ! -e "/tmp/$disk" ]
done
back
t "the writes end" all_end

for drive in d0 d1 d2 d3; do throttle $drive 30; done
sleep 1
for disk in $DATA; do flood "$disk" 2000; done
outage
t "the own disk works beside queues that were full at the closing" own_works
for drive in d0 d1 d2 d3; do throttle $drive 0; done
for disk in $DATA; do t "$disk comes to rest" until_so fails busy "$disk"; done
t "the own disk still works" own_works
back
t "these writes end, too" all_end
finish
