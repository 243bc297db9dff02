#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# guest-queue.sh DISK WRITES gates|reset: the lease ends while a slow disk has writes; for
# measure-queue, which ends the machine.
# shellcheck source=guest-scene.sh
. /test/guest-scene.sh

await "/dev/$1" || exit 1
# After the restart, the first write is on the disk.
head -c 512 "/dev/$1" | grep -q "$2" && sleep 600
# An exempt disk on the network is an obstacle, so the node is reset.
if [ "$3" = reset ]; then form disk=nbd0; else form; fi
echo reserved >"/sys/block/$1/tocsin_gate"
deed batch "/dev/$1" "$2" &
until_so busy "$1" || exit 1
outage
sleep 600
