#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# An RDMA device is an obstacle only while it is in use, and shut gates refuse its first use.
# The kernel's user is NVMe. Its target has the same address, so the packet gate does not stop it.
# modules: dummy nvme configfs rdma_rxe ib_uverbs nvme_rdma nvmet_rdma
# tools: /usr/bin/rdma
# shellcheck source=../guest-scene.sh
. /test/guest-scene.sh

IN_USE=13
TARGET=/sys/kernel/config/nvmet

device() {
	$IP link add "lan$1" type dummy && ip addr add "10.0.$1.1/24" dev "lan$1" &&
		ip link set "lan$1" up && /usr/bin/rdma link add "rxe$1" type rxe netdev "lan$1"
}

# Each removal destroys a queue pair for management, and a survey may meet that.
restarts() {
	for _ in $(seq 20); do
		/usr/bin/rdma link add rxe1 type rxe netdev lan1 && usleep 200000 &&
			/usr/bin/rdma link delete rxe1 || return
	done
}

target() {
	mount -t configfs none /sys/kernel/config
	mkdir $TARGET/subsystems/store $TARGET/ports/1 && cd $TARGET/ports/1 &&
		echo 1 >$TARGET/subsystems/store/attr_allow_any_host && echo ipv4 >addr_adrfam &&
		echo rdma >addr_trtype && echo 10.0.0.1 >addr_traddr && echo 4420 >addr_trsvcid &&
		ln -s $TARGET/subsystems/store subsystems/store
}

connect() {
	echo transport=rdma,traddr=10.0.0.1,nqn=store,nr_io_queues=1,queue_size=16 \
		>/dev/nvme-fabrics
}

# verbs NUMBER [SECONDS]
verbs() { deed verbs "/dev/infiniband/uverbs$1" "${2:-0}"; }
refused() { "$@" 2>&1 | grep 'Network is unreachable'; }
obstacle() { $K "isolated state=none obstacle=$1"; }
watches() { grep -x "$1" /sys/module/tocsin/parameters/rdma_gate; }
reload() { rmmod tocsin && insmod /lib/modules/*/extra/tocsin.ko; }

t "without a device the module watches none" watches 0
t "a device appears" device 0
t "the module watches it" watches 1
t "a listener of the kernel starts" target
deed verbs /dev/infiniband/uverbs0 600 &
t "a process is an obstacle, also before the gates are installed" obstacle $IN_USE
t "the module can be loaded again" reload
t "it finds the process that was there before" obstacle $IN_USE
kill $!
t "a device without users is no obstacle" obstacle 0

form ""
outage
t "a process is refused" refused verbs 0
t "the kernel is refused" refused connect
t "a device can appear behind shut gates" device 1
t "it gets its queue pair for management" sh -c '/usr/bin/rdma res show qp link rxe1 | grep GSI'
t "its first user is refused" refused verbs 1
t "it can go again" /usr/bin/rdma link delete rxe1
t "it can come and go many times" restarts
shut
back
t "a process can use the device again" verbs 0
t "so can the kernel" connect
t "the kernel's connection is an obstacle" obstacle $IN_USE
echo 1 >/sys/class/nvme/nvme0/delete_controller
t "the obstacle ends with the connection" obstacle 0
finish
