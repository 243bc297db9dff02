#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The first RDMA device and its user come so late that nobody has asked the module about them.
# modules: dummy rdma_rxe ib_uverbs
# tools: /usr/bin/rdma
# panic: quorum lease ran out before the gates were shut: rxe0: RDMA is in use
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

form ""
$IP link add lan type dummy
t "a device appears" /usr/bin/rdma link add rxe0 type rxe netdev lan
deed verbs /dev/infiniband/uverbs0 600 &
t "a process uses it" until_so sh -c '/usr/bin/rdma res show ctx | grep deed'
note armed
kill -STOP "$FAKE"
sleep 600
