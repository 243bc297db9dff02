# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2016,SC2030,SC2031
# The disks and networks that a guest uses, and whether this node has them.
# Storage that is silent for so many seconds is reported.
SILENCE_S=5
INTERFACES=/sys/class/net

# PROGRAM [VARIABLE=VALUE | FILE]...
xml_run() {
	program=$1
	shift
	awk -f "$library/guest-xml.awk" -f "$library/guest-$program.awk" "$@"
}

# POOL/VOLUME. The observer keeps the answers in the file $volume_cache.
volume_path() {
	[ ! -s "${volume_cache:-}" ] || while read -r volume && read -r path; do
		[ "$volume" = "$1" ] && printf '%s\n' "$path" && return
	done <"$volume_cache"
	path=$(virsh_at 8 "$HERE" vol-path --pool "${1%%/*}" --vol "${1#*/}" 2>/dev/null) &&
		printf '%s\n' "$1" "$path" >>"${volume_cache:-/dev/null}"
	printf '%s\n' "${path:-$1}"
}

# [FILE]. Reads a definition or libvirt's status file. Prints lines of the form
# "TYPE MODE CACHE TARGET FORMAT SOURCE", with "-" for what does not apply:
#   file, block, remote  an image; QEMU connects to a remote one. MODE is rw, ro, medium (a CD or
#                        floppy), base (a backing file), or copying or ready (a block job's target).
#   bridge, network      what an interface names
#   link                 the host's interface SOURCE that the guest's tap device TARGET depends on
#   job                  a block job of the type MODE, with the file that it creates or backs up to
#   hostdev              a device of the host
inventory() {
	xml_run inventory "${1:--}" | while read -r type mode cache drive format from; do
		if [ "$type" = volume ]; then
			from=$(volume_path "$from" </dev/null)
			case $from in /dev/*) type=block ;; *) type="file" ;; esac
		fi
		printf '%s\n' "$type $mode $cache $drive $format $from"
	done
}

# Reads a definition. Prints "TYPE MODE CACHE SOURCE" for each device.
devices() {
	inventory - | while read -r type mode cache _ _ from; do
		case $type-$mode in
		link-* | job-* | *-copying | *-ready) ;;
		*) printf '%s\n' "$type $mode $cache $from" ;;
		esac
	done
}

# SECONDS COMMAND... Prints the command's output and errors. Returns 137 at the time limit, even if
# the command hangs in the kernel and survives SIGKILL, because it has none of the caller's files.
bounded() (
	exec 2>/dev/null </dev/null 3>&- 8>&- 9>&-
	limit=$1
	shift
	timeout -s KILL "$limit" \
		sh -c 'text=$("$@" 2>&1); code=$?; printf %s "$text"; exit $code' sh "$@"
	exit
)

# PATH. Sets $health to ok, full, missing, silent or failed, and $fault to the end of a sentence.
# An NFS client answers statfs(2) never from its cache. The lock keeps hung probes from piling up.
path_probe() {
	# Any user who can open a lock can hold it. The directory may exist with a wider mode.
	install -d -m 700 "$MARKS"
	folder=${1%/*}
	# cmclconfd runs the checks in a mount namespace of its own, with another /tmp.
	[ ! -d /proc/1/root/run/libvirt ] || set -- "/proc/1/root/$1"
	answer=$(umask 077 && bounded $SILENCE_S flock -F "$state.probe-${#folder}${folder##*/}" \
		stat -f -c '%b %f' -- "$1")
	case $?:$answer in
	0:[1-9]*" 0") health=full fault= ;;
	137:*) health=silent fault="does not answer" ;;
	1:*"No such file or directory" | 1:*"Not a directory") health=missing fault="is missing" ;;
	# An NFS server may refuse root, and still admit QEMU's user.
	1:*"Permission denied") health=ok fault= ;;
	1:stat:*) health=failed fault="cannot be read (${answer##*: })" ;;
	*) health=ok fault= ;;
	esac
	[ -z "$fault" ]
}

has_carrier() { { read -r carrier <"$INTERFACES/$1/carrier"; } 2>/dev/null && [ "$carrier" = 1 ]; }

# BRIDGE. A bridge that has never had an uplink only connects guests. Ports named veth* usually lead
# to containers, and count only if there are no others.
uplink_probe() {
	uplinks='' pairs=''
	for port in "$INTERFACES/$1"/brif/*; do
		[ -e "$port" ] && port=${port##*/} &&
			[ ! -e "$INTERFACES/$port/tun_flags" ] || continue
		case $port in veth*) pairs="$pairs $port" ;; *) uplinks="$uplinks $port" ;; esac
	done
	memory=$MARKS/$1.uplinks
	if [ -n "$uplinks" ]; then
		echo "$uplinks" >"$memory"
	elif [ -s "$memory" ] && read -r uplinks <"$memory"; then
		fault="has lost its uplink $uplinks (if that is intended, remove $memory)"
		return
	fi
	for port in ${uplinks:=$pairs}; do has_carrier "$port" && return; done
	[ -z "$uplinks" ] || fault="has no link on its uplink$uplinks"
}

# INTERFACE. Sets $fault to the end of a sentence, and fails, if the interface cannot carry traffic.
link_probe() {
	fault=
	if ! { read -r flags <"$INTERFACES/$1/flags"; } 2>/dev/null; then
		fault="is missing"
	elif [ -d "$INTERFACES/$1/brif" ]; then
		if [ $((flags & 1)) = 0 ]; then fault="is down"; else uplink_probe "$1"; fi
	# A bridge of Open vSwitch works while its own interface is down.
	elif [ -e "$INTERFACES/$1/device" ] || [ ! -e "$INTERFACES/ovs-system" ]; then
		has_carrier "$1" || fault="has no link"
	fi
	[ -z "$fault" ]
}

# NAME. A libvirtd that is too busy to answer proves nothing.
network_is_active() {
	{ virsh_at 8 "$HERE" net-list --name || [ "$virsh_status" != 137 ] || printf '%s\n' "$1"; } \
		2>/dev/null </dev/null | grep -qxF -e "$1"
}

# NOUN NAME. Makes a sentence of $fault.
fault_print() { printf '%s\n' "$1 $2 of guest $domain $fault on ${SG_NODE:-this node}"; }

# Reads the output of devices, and prints what this node lacks to run the guest.
missing_print() {
	while read -r type mode _ from; do
		fault="is missing" health=
		case $type-$mode in
		*-medium) ;;
		file-base | block-base) type="backing file" && path_probe "$from" ;;
		file-* | block-*) type=disk && path_probe "$from" ;;
		bridge-*) [ -e "$INTERFACES/$from" ] ;;
		network-*) network_is_active "$from" ;;
		esac || fault_print "$type" "$from"
		# Each further file on that storage would take as long.
		[ "$health" != silent ] || break
	done
}

# For a line of the inventory $rows. A definition need not name the backing files of an image.
backing_missing_print() {
	case $mode-$format in r[ow]-qcow2) ;; *) return 0 ;; esac
	! printf '%s\n' "$rows" | grep -q "^[a-z]* base $cache $drive " || return 0
	fault="is missing"
	chain=$(bounded $SILENCE_S "$TOCSIN_HELPER" --image chain "$format" "$from")
	printf '%s\n' "$chain" | sed -n '2,$s/^-1 [^ ]* //p' | while read -r backing; do
		fault_print "backing file" "$backing"
	done
}

# The same for a package with storage. If it mounts nothing, it provides no file outside of /dev.
outside_backing_print() {
	[ -z "${TOCSIN_MOUNTS:-}" ] || return 0
	if [ "$type-$mode" = file-base ]; then
		path_probe "$from" || fault_print "backing file" "$from"
	else
		backing_missing_print
	fi | sed '\,^backing file /dev/,d; s/^/unready: /'
}

# Reads a definition, and prints the files other than disks that this node lacks for a boot. A
# kernel may lie on the package's own storage.
boot_files_missing_print() {
	elements='emulator\|loader'
	[ -n "$TOCSIN_STORAGE" ] || elements="$elements"'\|kernel\|initrd\|dtb'
	sed -n "s,^ *<\($elements\)\( [^>]*\)\?>\(/[^<&]*\)</.*,\1 \3,p" |
		while read -r element from; do
			path_probe "$from" || fault_print "unready: $element" "$from"
		done
}

# Reads a definition, and prints the findings that keep this node from taking the guest over. The
# package's own storage is not there before the package starts, and its scripts may make a bridge.
readiness_print() {
	definition=$(cat)
	printf '%s\n' "$definition" | boot_files_missing_print
	rows=$(printf '%s\n' "$definition" | inventory -)
	prefix="unready: "
	[ -z "$TOCSIN_STORAGE" ] || prefix=
	printf '%s\n' "$rows" | while read -r type mode cache drive format from; do
		case $type$TOCSIN_STORAGE in
		fileyes | blockyes) outside_backing_print; continue ;;
		bridge*) continue ;;
		link*)
			type=interface
			case $rows in *"bridge - - - - $from"*) type=bridge ;; esac
			link_probe "$from" || fault_print "$prefix$type" "$from"
			continue
			;;
		esac
		[ "$mode" != medium ] || mode=${medium_mode:-medium}
		# The status tells whether the storage has answered.
		said=$(printf '%s\n' "$type $mode - $from" | { missing_print; [ "$health" != silent ]; })
		answered=$?
		case $said$type in file | block) said=$(backing_missing_print) ;; esac
		[ -z "$said" ] || printf '%s\n' "$prefix$said"
		[ $answered = 0 ] || break
	done
}
