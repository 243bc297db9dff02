#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Through which devices the last words can go, and what is said of those through
# which they cannot.  Real drivers, at the emulator's devices.
. /test/guest-lib.sh
IP=/usr/sbin/ip

# The interface of a driver ($1), or of a kind of bus ($2).
interface() {
	for path in /sys/class/net/*; do
		driver=$(readlink -f "$path/device/driver")
		case "$(readlink -f "$path/device/subsystem")/${driver##*/}" in
		*/"$1") echo "${path##*/}" ;;
		esac
	done
}

# path INTERFACE: a peer behind it, whose hardware address is known.
path() {
	$IP addr add 10.9.0.1/24 dev "$1" && $IP link set "$1" up &&
		$IP neigh replace 10.9.0.2 lladdr 52:54:00:00:09:02 dev "$1" nud permanent
}

# Of enum core_words.
PANIC=1 RESET=2 IPSEC=9 NEIGHBOUR=10 PORT=11 DEVICE=12 DRIVER=13

# told STATE [COMMAND...]: what netlink and the log say when such a node arms.
told() {
	state=$1
	shift
	dmesg -c >/dev/null
	$K "attach node=1 safety=60000" key "peer id=2 local=10.9.0.1 remote=10.9.0.2" \
		"path words=0" arm "path words=$state within=5000" "$@" disarm || return 1
	dmesg | grep "last words"
	dmesg | grep -qF "last words at a reset: ready on $((state <= RESET)) of 1 paths" &&
		dmesg | grep -qF "last words at a panic: ready on $((state == PANIC)) of 1 paths"
}

# through INTERFACE STATE [COMMAND...]: the same of an interface that has the address meanwhile.
through() {
	name_used=$1
	shift
	[ -n "$name_used" ] && path "$name_used" && told "$@"
	result=$?
	$IP addr flush dev "$name_used"
	return $result
}

# A failover device passes for one of its standby's driver.
standby() {
	for path in /sys/class/net/*/lower_*; do
		path=${path%/*}
		echo "${path##*/}"
	done
}

signed() {
	$IP xfrm state add src 10.9.0.1 dst 10.9.0.2 proto ah spi 0x900 mode transport \
		auth 'hmac(sha256)' 0x$(printf '%064d' 7) &&
		$IP xfrm policy add src 10.9.0.1 dst 10.9.0.2 dir out \
			tmpl proto ah mode transport &&
		through "$virtio" $IPSEC
	result=$?
	$IP xfrm policy flush
	$IP xfrm state flush
	return $result
}

pair() {
	$IP link add veth9 type veth peer name veth8 && $IP link set veth8 up &&
		through veth9 $DEVICE
}

vlan() {
	$IP link add link "$virtio" name vlan9 type vlan id 9 && through vlan9 $PANIC
}

bridge() {
	$IP link add bridge9 type bridge && through bridge9 $PORT
}

# Its driver shows which port is used.
bond() {
	$IP link add bond9 type bond mode active-backup miimon 50 || return 1
	for port in "$virtio" "$vmware"; do
		$IP link set "$port" down && $IP link set "$port" master bond9 || return 1
	done
	$IP link set bond9 up && until_so grep -x "$virtio" /sys/class/net/bond9/bonding/active_slave &&
		through bond9 $PANIC "sh $IP link set $virtio down" "path words=$RESET" \
			"sh $IP link set $virtio up" "sh $IP link set $vmware down" "path words=$PANIC"
}

# Each change of the key has the frames made anew.
churn() {
	while [ ! -e /tmp/churned ]; do
		$IP link set "$virtio" nomaster && $IP link set "$virtio" down &&
			$IP link set "$virtio" master bond9 || return 1
	done &
	set --
	while [ $# -lt 40 ]; do set -- "$@" key "sleep 20"; done
	path bond9 && $K "attach node=1 safety=120000" key \
		"peer id=2 local=10.9.0.1 remote=10.9.0.2" arm "$@" disarm
	result=$?
	touch /tmp/churned
	wait $! && return $result
}

# Its peer has not been spoken to.
stranger() {
	$IP addr add 10.9.0.1/24 dev "$virtio" && told $NEIGHBOUR
	result=$?
	$IP addr flush dev "$virtio"
	return $result
}

if [ "$1" = iommu ]; then
	t "only at a reset" through eth0 $RESET
	rmmod tocsin && insmod /lib/modules/*/extra/tocsin.ko gasp=on
	t "with gasp=on at any panic" through eth0 $PANIC
	exit 0
fi
virtio=$(interface virtio/virtio_net | head -n 1)
vmware=$(interface pci/vmxnet3)
$IP link set "$virtio" up
t "a virtio adapter takes last words" through "$virtio" $PANIC
t "not while the neighbour is unknown" stranger
t "not where IPsec signs" signed
t "again when it signs no longer" through "$virtio" $PANIC
t "only at a reset through a driver that locks: vmxnet3" through "$vmware" $RESET
t "not through an unknown driver: USB" through "$(interface usb/cdc_ether)$(
	interface usb/rndis_host)" $DRIVER
t "not through a failover device" through "$(standby)" $DEVICE
t "not through one end of a pair" pair
t "through a VLAN" vlan
t "not through a bridge that has no port for the neighbour" bridge
t "through the active port of a bond, also when it changes" bond
t "a port leaves and joins its bond meanwhile" churn
exit 0
