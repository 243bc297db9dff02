#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A write on hardware whose reservation was withdrawn must end, or the node is reset.
# qemu: -drive if=none,id=d0,file=@/d0,format=raw -device nvme,serial=1,drive=d0
# modules: nvme
# panic: quorum lease ran out before the gates were shut: nvme0n1: requests have not ended
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

await /dev/nvme0n1 || exit 1
form address=10.0.0.1
echo reserved >/sys/block/nvme0n1/tocsin_gate
echo unreserved >/sys/block/nvme0n1/tocsin_gate
t "other words are refused" fails sh -c 'echo exempt >/sys/block/nvme0n1/tocsin_gate'
t "the wait is known beforehand" gate_is nvme0n1 waits
throttle d0 1
sleep 1
deed batch /dev/nvme0n1 100 &
until_so busy nvme0n1 || exit 1
note armed
outage
