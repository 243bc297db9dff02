#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A late PREEMPT would take the disk back from the successor, so a reservation does not excuse it.
# modules: sd_mod sg scsi_debug
# panic: quorum lease ran out before the gates were shut: sda: requests have not ended
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

await /dev/sda || exit 1
form address=10.0.0.1
echo reserved >/sys/block/sda/tocsin_gate
# The disk ignores REGISTER and PREEMPT. Linux 6.1 can stage only TEST UNIT READY and STOP UNIT.
mount -t debugfs debugfs /sys/kernel/debug 2>/dev/null
errors=/sys/kernel/debug/scsi_debug/0:0:0:0/error
if [ -e $errors ]; then
	echo "0 1 0x5f" >$errors
	harmless=0x5f00 harmful=0x5f04
else
	echo 4 >/sys/bus/pseudo/drivers/scsi_debug/opts
	echo 1 >/sys/bus/pseudo/drivers/scsi_debug/every_nth
	harmless=0x0000 harmful=0x1b00
fi
deed command /dev/sg0 $harmless &
outage
t "the harmless command is still under way" grep -x 1 /sys/block/sda/device/device_busy
back
deed command /dev/sg0 $harmful &
note armed
outage
