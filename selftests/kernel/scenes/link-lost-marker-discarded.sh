#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The link goes just before the gates close. The driver frees each marker, and keeps an older frame.
# panic: quorum lease ran out before the gates were shut: defers: packets wait in the adapter
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

insmod /test/badnet.ko
form ""
ip link set defers up
t "the adapter is named beforehand" "$K" "isolated state=none doubtful=defers"
note armed
kill -STOP "$FAKE"
$K "isolated state=none left=$((LEASE / 5 + 2500))" "sh deed direct defers last"
sleep 60
