#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Inside of the micro VM: what the tests of cmsrvassistd need, then the tests.
mkdir -p /sys/fs/cgroup
mount -t cgroup2 none /sys/fs/cgroup || exit 1
PATH=/usr/sbin:$PATH		# iproute2, before busybox's ip
export PATH CMOCKA_MESSAGE_OUTPUT=TAP
status=0
for test in /test/*_test; do
	"$test" || status=1
done
exit $status
