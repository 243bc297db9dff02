#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# guest-stream.sh OPTIONS...: a stream from eth0 to eth1 for each; then the same with open gates.
set -e
# shellcheck source=guest-net.sh
. /test/guest-net.sh

streams() {
	for options; do kctl "stream space=$SPACES/b remote=10.0.0.2 $options"; done
}

space b
$IP link set eth1 netns b
$IP addr add 10.0.0.1/24 dev eth0
$IP -n b addr add 10.0.0.2/24 dev eth1
$IP link set eth0 up
$IP -n b link set eth1 up
sleep 5
streams "$@"
kctl "attach node=1" "gates address=10.0.0.1" "isolated state=none"
streams "$@"
