#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# pcnet32 counts no bytes. Its spare port is unplugged, and later the switch restarts.
# qemu: -netdev hubport,id=p0,hubid=0 -device pcnet,netdev=p0,romfile=,id=spare
# qemu: -netdev hubport,id=p1,hubid=0 -device pcnet,netdev=p1,romfile=,id=cable
# qemu: -object filter-dump,id=wire,netdev=p1,file=@/wire
# modules: pcnet32
# early: spare cable again
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

link() { until_so grep -x "$2" "/sys/class/net/$1/carrier" || exit 1; }

form ""
for port in eth0 eth1; do ip link set $port up && link $port 1; done
deed direct eth0 EARLY-spare
deed direct eth1 EARLY-cable
t "an untried adapter is named" "$K" "isolated state=none doubtful=eth0"
qemu set_link spare off
t "a lost link settles the doubt" "$K" "isolated state=none doubtful=eth1"
outage
back

qemu set_link cable off
link eth1 0
outage
deed frame eth1 LATE-dark
qemu set_link cable on
link eth1 1
deed frame eth1 LATE-lit
back
deed direct eth1 EARLY-again
t "no doubt is left" "$K" "isolated state=none doubtful=none"
finish
