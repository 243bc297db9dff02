#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# No reset reaches a shared device, whether a program or the kernel's error handler asks for it.
# sda is the node's own disk. sdb has the same target, and the tape drive another host.
# modules: sd_mod sg scsi_debug,max_luns=2
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

SCSI=/sys/bus/pseudo/drivers/scsi_debug

# reaches DEVICE KIND: the driver logs each reset, in words that depend on the kernel.
logged() { dmesg | grep -E '(scsi_debug_|doing )(device|target|bus|host)[_ ]reset'; }
reaches() {
	dmesg -c >/dev/null
	deed reset "/dev/$1" "$2"
	logged
}

await /dev/sda && await /dev/sdb || exit 1
form address=10.0.0.1 disk=sda
tape_type >$SCSI/ptype
echo 1 >$SCSI/add_host
await /dev/sg3 || exit 1
# In Linux 6.12 the type also decides how the existing devices write.
echo 0 >$SCSI/ptype
echo 0x2000 >$SCSI/opts
t "open gates pass a reset" reaches sg2 1

outage
for kind in 1 2 3 4; do
	t "reset $kind does not reach the tape drive" fails reaches sg2 $kind
	t "nor the shared disk" fails reaches sdb $kind
done
for kind in 2 3 4; do t "reset $kind of the own disk is too wide" fails reaches sda $kind; done
t "the own disk alone can be reset" reaches sda 1
t "and works" deed write /dev/sda own
back
for kind in 1 2 3 4; do t "reset $kind passes again" reaches sg2 $kind; done

# The disk ignores a read and its abort. Linux 6.1 cannot stage that.
mount -t debugfs debugfs /sys/kernel/debug 2>/dev/null
errors=/sys/kernel/debug/scsi_debug/$(basename "$(readlink /sys/block/sdb/device)")/error
if [ -e "$errors" ]; then
	echo $((LEASE / 1000 + 5)) >/sys/block/sdb/device/timeout
	echo "0 -1 0x28" >"$errors"
	echo "3 -1 0x28" >"$errors"
	dmesg -c >/dev/null
	(deed reads /dev/sdb 1 && touch /tmp/read) &
	outage
	t "the error handler begins" until_so grep recovery /sys/class/scsi_host/host0/state
	sleep 2
	t "and resets nothing" fails logged
	back
	t "then the read succeeds" await /tmp/read
	t "after a reset" logged
fi
finish
