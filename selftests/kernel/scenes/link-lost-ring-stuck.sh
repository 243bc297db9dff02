#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Adapters of badnet.ko lose their link with a frame in the ring. Those that keep the frame are
# named while the node is healthy, and the gates do not count as shut.
# panic: quorum lease ran out before the gates were shut: keeps: the adapter has no link
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

DEAD_LINK=11

unplug() { ip link set "$1" up && deed direct "$1" last; }

echo 1 >/proc/sys/net/ipv6/conf/default/disable_ipv6
insmod /test/badnet.ko
form ""
unplug drops
for port in keeps counts discards defers; do
	unplug $port
	t "$port: is an obstacle" "$K" "isolated state=none obstacle=$DEAD_LINK doubtful=$port"
	[ $port != keeps ] || {
		echo 1 >/sys/class/net/$port/carrier
		t "$port: stays doubtful with a link" "$K" "isolated state=none doubtful=$port"
	}
	ip link set $port down
	t "$port: is harmless when it is down" "$K" "isolated state=none doubtful=none"
done
outage
back
unplug keeps
t "the obstacle returns" "$K" "isolated state=none obstacle=$DEAD_LINK"
note armed
kill -STOP "$FAKE"
sleep 60
