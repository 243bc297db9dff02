#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The battery clock of an isolated node is set forward.
# shellcheck disable=SC2317  # t calls the function
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

waits() { dmesg | grep "this node is isolated, and goes on waiting"; }

form ""
outage
date -s "@$(($(date +%s) + 3600))" >/dev/null
hwclock -w -u
t "the node notices the step, and waits on" until_so waits
shut
back
finish
