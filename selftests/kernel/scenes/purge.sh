#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# An excluded node may open its gates, unless a write waits at one. sda is its own disk.
# qemu: -drive if=virtio,file=@/d0,format=raw -drive if=virtio,file=@/d1,format=raw
# qemu: -drive if=virtio,file=@/d2,format=raw -device virtio-scsi-pci
# qemu: -drive if=none,id=d3,file=@/d3,format=raw -device scsi-hd,drive=d3
# qemu: -drive if=none,id=d4,file=@/d4,format=raw -device scsi-hd,drive=d4
# modules: virtio_blk virtio_scsi sd_mod
# panic: excluded, and its packages did not end in time
# early: own
# shellcheck disable=SC2317  # t calls the functions
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

# The owner sends its next purge-end, and gets the answer that it expects.
ask() {
	asked=$((asked + 1))
	touch /tmp/ask$asked
	await /tmp/answer$asked
}

# exclude ANSWER...: the errors of the owner's requests after the exclusion; "none" for a success.
exclude() {
	rm -f /tmp/formed /tmp/evict /tmp/ask* /tmp/answer*
	answers="EBUSY EBUSY $*" asked=0 n=0
	set --
	for answer in $answers; do
		n=$((n + 1))
		set -- "$@" "pet until=/tmp/ask$n"
		[ "$answer" = none ] || set -- "$@" "expect $answer"
		set -- "$@" purge-end "touch path=/tmp/answer$n"
	done
	[ "$answer" = none ] || set -- "$@" "pet for=600000"
	$K "fake member=$LEASE for=600000 idle=1 evict-if=/tmp/evict" &
	FAKE=$!
	$K "attach node=1 safety=60000 member=$LEASE" key "peer id=2" \
		"gates address=10.0.0.1 disk=sda" "isolation timeout=600000 mode=3" arm \
		"form epoch=1 nodes=1,2" "touch path=/tmp/formed" "$@" "isolated state=none" \
		"status armed=0" &
	OWNER=$!
	await /tmp/formed || exit 1
	t "purge-end is refused for a member" ask
	outage
	t "and for one that is isolated" ask
	touch /tmp/evict
	kill -CONT $FAKE
	t "the excluded node is not reset" "$K" "isolated state=purging"
	kill -9 $FAKE
}

opens() { ask && wait "$OWNER"; }
# The process waits for a disk.
waits() { grep -q '^State:.D' "/proc/$1/status"; }
read_begin() {
	dd if="/dev/$1" of=/dev/null bs=4096 count=1 iflag=direct 2>/dev/null &
	until_so waits $!
}
# The module names the first disk with a write, so the scene goes from the last to the first.
refuses() {
	taskset 1 deed write "/dev/$1" "LATE-$1" 1000 &
	until_so waits $! && ask && dmesg | grep "a write waits at the gate of" | tail -n 1 |
		grep -E "${2:-$1}"
}

for disk in vda vdb vdc sda sdb; do await "/dev/$disk" || exit 1; done
echo none >/sys/block/vda/queue/scheduler
echo mq-deadline >/sys/block/vdb/queue/scheduler
echo none >/sys/block/vdc/queue/scheduler

exclude none
t "it cannot be disarmed by force" "$K" "expect EBUSY" "disarm force=1"
t "with nothing waiting, purge-end disarms" opens
t "and the gates are open" deed write /dev/vda open

exclude none
t "a read waits without a scheduler" read_begin vda
first=$!
t "and one with a scheduler" read_begin vdb
second=$!
t "reads do not keep the gates shut" opens
t "and they end" wait "$first" "$second"

exclude EIO EIO EIO EIO
t "the own disk works" deed write /dev/sda EARLY-own
t "a write that waits to enter its queue keeps them shut" refuses sdb "of (sdb|[0-9]+:)"
taskset 1 deed reads /dev/vdc 600 &
until_so waits $!
t "so does one behind reads that have all tags" refuses vdc
t "and one in a scheduler" refuses vdb
t "and one without a scheduler" refuses vda
note armed
sleep 600
