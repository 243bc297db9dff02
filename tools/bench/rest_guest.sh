#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# In a micro VM: form a cluster of namespaces, measure it at rest, then let nodes fail.
#   rest_guest.sh tocsin|corosync NODES WINDOW-MS ROUNDS [LINE OF THE CLUSTER FILE...]
# A single node runs on the machine itself.  rest_PRODUCT.sh supplies the product_ functions.
set -eu
PRODUCT=$1 NODES=$2 WINDOW_MS=$3 ROUNDS=$4
shift 4
SETTINGS=$(printf '%s\n' "$@")
ALL=$(seq "$NODES")
IP=/usr/sbin/ip
PRELOAD=
# shellcheck source=rest_tocsin.sh
. "/test/rest_$PRODUCT.sh"

step() { echo "<1>rest: $*" >/dev/kmsg; }

# await COMMAND...: until it succeeds, 200 times at most.
await() {
	tries=0
	until "$@"; do
		tries=$((tries + 1))
		[ $tries -lt 200 ] || { echo "gave up: $*"; exit 1; }
		usleep "$POLL_US"
	done
}

# spawn NODE COMMAND...: start it in the background, in the node's namespaces.
spawn() {
	home=/node/$1
	shift
	read -r holder <"$home/holder"
	nsenter -t "$holder" -m -u -n -F -- "$@" >>"$home/log" 2>&1 &
	echo $! >>"$home/pids"
}

# signal NAME NODE...: to all that spawn has started there.
signal() {
	name=$1
	shift
	for target; do
		while read -r pid; do kill "-$name" "$pid"; done <"/node/$target/pids"
		[ "$name" != KILL ] || : >"/node/$target/pids"
	done
}

make_node() {
	own_network=-n
	[ "$NODES" -gt 1 ] || own_network=
	mkdir -p "/node/$1"
	unshare -m -u $own_network sh -ec "
		hostname n$1
		mount -t tmpfs none /run
		mount -t tmpfs none /var/lib
		echo \$\$ >/tmp/ready
		exec sleep 100000" &
	read -r holder </tmp/ready
	echo "$holder" >"/node/$1/holder"
	$IP link add "port$1" up master switch type veth peer name eth0 netns "$holder"
	printf '%s\n' "link set lo up" "addr add 10.0.0.$1/24 dev eth0" "link set eth0 up" >/tmp/ip
	nsenter -t "$holder" -n -F -- $IP -batch /tmp/ip
}

make_machine() {
	# These limits are shared by all nodes.
	sysctl -qw net.ipv4.neigh.default.gc_thresh1=8192 net.ipv4.neigh.default.gc_thresh2=16384 \
		net.ipv4.neigh.default.gc_thresh3=16384 net.core.netdev_max_backlog=300000 \
		fs.inotify.max_user_instances=1024 kernel.sched_rt_runtime_us=-1 kernel.printk=4 \
		vm.panic_on_oom=1
	mkdir -p /var/lib /cgroup /dev/shm
	mount -t cgroup2 none /cgroup
	ln -s /run /var/run
	mkfifo /tmp/ready
	$IP link add switch up type bridge mcast_snooping 0
	for node in $ALL; do make_node "$node"; done
	if [ "$NODES" -gt 1 ]; then
		await grep -qx tsc /sys/devices/system/clocksource/*/current_clocksource
		insmod /test/rest_clock.ko
		PRELOAD=/test/$PRODUCT.so
	fi
}

await_view() {
	members=$(echo "$ALL" | wc -l)
	for node in $ALL; do await product_has_view "/node/$node/log" "$members"; done
}

# Each node's timers get a phase of their own.
# shellcheck disable=SC3028 # busybox has it
random_pause() { usleep $((RANDOM * $1 / 32768)); }

clear_logs() { for node in $ALL; do : >"/node/$node/log"; done; }

rest() {
	clear_logs
	/test/probe window rest "$WINDOW_MS"
	product_detail
	[ -z "$(product_events /node/*/log)" ] || { echo "gave up: not at rest"; exit 1; }
	[ "$NODES" = 1 ] || echo 1 >/sys/module/rest_clock/parameters/verify
	echo rested
}

# To the others this is a power failure: the cable goes first.
fail() {
	clear_logs
	random_pause "$PERIOD_US"
	/test/probe cut "port$1"
	signal KILL "$1"
	usleep "$QUIET_US"
	ALL=$(echo "$ALL" | grep -vx "$1")
	await_view
	: >"/node/$1/log"
	product_events /node/*/log
	echo agreed
}

rejoin() {
	ALL=$(seq "$NODES")
	clear_logs
	ip link set "port$1" up
	random_pause 100000
	product_start "$1"
	await_view
	usleep "$POLL_US"
}

trap '[ $? = 0 ] || tail -n 40 /node/*/log' EXIT
make_machine
step idle
sleep 5
/test/probe window idle 20000
step configure
product_configure
step start
for node in $ALL; do
	product_start "$node"
	random_pause $((200000 / NODES))
done
await_view
step formed
grep Mem /proc/meminfo
sleep "$SETTLE_S"
step rest
rest
for round in $(seq "$ROUNDS"); do
	step "round $round"
	victim=$(((round - 1) * NODES / ROUNDS + 1))
	fail $victim
	# A join takes seconds, which are slow to emulate with many nodes.
	[ "$round" = "$ROUNDS" ] || [ "$NODES" -gt 3 ] || rejoin $victim
done
step end
