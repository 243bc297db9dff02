#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# With badnet.ko the kernel lets PACKET_QDISC_BYPASS skip the egress hook.
# panic: quorum lease ran out before the gates were shut: PACKET_QDISC_BYPASS: the kernel lacks
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

KERNEL=1
UNTRIED=12

insmod /test/badnet.ko bypass=1
ip link set lo down
t "an untried gate is an obstacle" "$K" "attach node=1" gates "isolated state=none obstacle=$UNTRIED"
ip link set lo up
t "the trial is repeated, and finds the bypass" "$K" "isolated state=none obstacle=$KERNEL"
form ""
note armed
kill -STOP "$FAKE"
sleep 60
