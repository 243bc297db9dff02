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
# The disk ignores each command from now on.
echo 4 >/sys/bus/pseudo/drivers/scsi_debug/opts
echo 1 >/sys/bus/pseudo/drivers/scsi_debug/every_nth
for command in 0x5f00 0x5f04; do
	deed command /dev/sg0 $command &
	[ $command = 0x5f00 ] || note armed
	outage
	back
done
