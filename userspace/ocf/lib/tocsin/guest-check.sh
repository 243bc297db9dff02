# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2030,SC2031
# What cmcheckconf and cmmakepkg learn from a domain's definition.

is_direct() { [ "$1" = none ] || [ "$1" = directsync ]; }

is_local() { stat -f -c %T -- "$1" | grep -qxE 'ext.*|xfs|btrfs|zfs|overlayfs|tmpfs'; }

# The package's own storage is not there before its start, and never is the root file system.
device_check() {
	case $type-$mode-$TOCSIN_STORAGE in file-medium- | block-medium-)
		path_probe "$from" ||
			echo "$(fault_print medium "$from"), where the guest gets an empty drive"
	esac
	[ "$mode" = rw ] || return 0
	[ "$type" != file ] || path_probe "$from" || [ "$health" = missing ] || return 0
	if [ "$type" = block ] && [ -z "$TOCSIN_STORAGE" ]; then
		echo "disk $from is not known to be shared, and is not held; add a line vg or pv"
	elif [ "$type" = file ] && [ -e "$from" ] && ! is_shared "$from" &&
		{ [ -z "$TOCSIN_STORAGE" ] || [ "$(stat -Lc %d "$from")" = "$(stat -c %d /)" ]; }
	then
		# The next node would boot its own copy, without the guest's writes.
		! is_local "$from" || [ -z "$(peers)" ] || printf 'hazard: '
		echo "disk $from is not shared; put it on NFS, a LUN or a volume of the package"
	elif [ "$type" = file ] && findmnt -n -T "$from" -t nfs -o OPTIONS |
		grep -q 'vers=3.*local_lock=\(none\|flock\)'
	then
		echo "disk $from is on NFS version 3, where a lost node keeps its lock; mount it" \
			"with vers=4 or nolock"
	fi
	[ "$cache" != unsafe ] || printf 'hazard: '
	is_direct "$cache" || { [ "$type" = remote ] && [ "$cache" != unsafe ]; } ||
		echo "disk $from has the cache mode $cache, which is unsafe between nodes; set" \
			"cache='none' with virsh edit $domain"
}

# NODE [TYPE]. cmcheckconf asks this for each guest, so a slow answer is kept for a minute.
capabilities_of() {
	kept=$MARKS/$(printf %s "$(uri_of "$1") $2" | cksum | tr ' ' -).capabilities
	if [ -z "$(find "$kept" -mmin -1 2>/dev/null)" ]; then
		clock
		since=$now
		text=$(virsh_at 8 "$(uri_of "$1")" domcapabilities ${2:+--virttype "$2"}) ||
			{ clock && [ $((now - since)) -gt 2500 ]; } || return
		mkdir -p "$MARKS" && printf %s "$text" >"$kept.$$" && mv "$kept.$$" "$kept"
	fi
	grep . "$kept"
}

lacks_cpu() {
	virsh_at 8 "$HERE" hypervisor-cpu-compare /dev/stdin --virttype "$kind" 2>&1 |
		grep -qi 'incompatible\|unknown CPU'
}

cpu_check() {
	kind=$(printf '%s\n' "$xml" | sed -n "1s/^<domain type='\([a-z]*\)'.*/\1/p")
	case $xml in
	# libvirt's default model: QEMU leaves out what the host lacks.
	*"<cpu mode='custom' match='exact' check='none'>"*">qemu64<"*) ;;
	*"<cpu mode='custom'"*)
		printf '%s\n' "$xml" | lacks_cpu &&
			echo "this node lacks the CPU of guest $domain; choose a model that all" \
				"nodes have with virsh edit $domain"
		;;
	*"<cpu mode="*)
		for node in $(peers); do
			capabilities_of "$node" "$kind" |
				lacks_cpu && echo "this node lacks the CPU that guest $domain" \
				"gets on $node; choose a model with virsh edit $domain" &
		done
		;;
	esac
}

essence_of() {
	printf '%s\n' "$1" | grep '^  <uuid>'
	printf '%s\n' "$1" | devices
}

# A definition that is older than the package would boot the guest from other disks. All nodes
# compare with the first, which shows any difference.
likeness_check() {
	own=$(essence_of "$xml")
	[ "$own" != "$(find "$state.alike" -mmin -60 -exec cat {} + 2>/dev/null)" ] || return 0
	node=$(peers | head -n 1)
	other=$(definition_at "$(uri_of "$node")" 2>/dev/null) || return 0
	if [ "$own" = "$(essence_of "$other")" ]; then
		mark alike "$own"
	else
		echo "guest $domain has another UUID, disk or network on $node; run virsh" \
			"undefine --keep-nvram $domain where it is wrong"
	fi
}

is_lost() { is_guarded && [ ! -e "/etc/libvirt/qemu/$domain.xml" ]; }

guest_findings() {
	state_findings
	for node in $(peers); do
		capabilities_of "$node" >/dev/null ||
			echo "virsh -c '$(uri_of "$node")' fails or takes over 8 s; guest" \
				"$domain needs it to migrate to $node" &
	done
	[ ! -L "/etc/libvirt/qemu/autostart/$domain.xml" ] ||
		echo "guest $domain has autostart; run virsh autostart --disable $domain"
	if definition_find; then
		mark uuid "$(printf '%s\n' "$xml" | grep -m 1 -o '<uuid>.*' || echo '<none>')"
		likeness_check &
		printf '%s\n' "$xml" | readiness_print
		printf '%s\n' "$xml" | devices | while read -r type mode cache from; do
			device_check
			[ "${health:-}" != silent ] || break
		done
		cpu_check
	elif ! is_lost; then
		echo "libvirt has no domain $domain; see virsh list --all"
	fi
	! is_lost || echo "error: libvirt has no domain $domain, and cannot get it from another" \
		"node; see virsh list --all"
	wait
}

# A name such as /dev/sdb may be another disk on the next node.
block_print() {
	group=$(lvs --noheadings -o vg_name "$from" 2>/dev/null | tr -d ' ')
	case $from in
	/dev/disk/* | /dev/mapper/* | /dev/md/* | /dev/zvol/* | /dev/drbd/*) ;;
	/dev/*/*) group=${from#/dev/} ;;
	*) echo "warning $from may be another disk on other nodes; use /dev/disk/by-id" ;;
	esac
	if [ -n "$group" ]; then
		echo "vg ${group%/*}"
		lvs --foreign --noheadings -o segtype "${group%/*}" 2>/dev/null |
			grep -qv 'linear\|striped' &&
			echo "cold not all volumes of ${group%/*} are linear or striped"
	else
		echo "pv $from"
	fi
}

# FORMAT PATH. Each node needs its own copy of a backing file that lies on a local file system,
# unless that is the image's own, which moves with the package.
backing_print() {
	bounded "$SILENCE_S" "$TOCSIN_HELPER" --image chain "$1" "$2" |
		awk 'NR > 1 { sub(/^[^ ]* [^ ]* /, ""); print }' | while read -r backing; do
		[ -f "$backing" ] && is_local "$backing" && ! is_shared "$backing" &&
			[ "$(stat -Lc %d -- "$backing")" != "$(stat -Lc %d -- "$2")" ] &&
			printf 'sync_path %s\n' "$(realpath -s -- "$backing")"
	done
}

# Prints "vg|pv|sync_path NAME", "memory MIB", "warning TEXT", and "cold WHY" if it cannot migrate.
guest_parts() {
	xml=$(act dumpxml --inactive) || exit 1
	! qemu_lives || has owned ||
		echo "warning guest $domain runs; its package will shut it down and boot it"
	printf '%s\n' "$xml" | awk -F '[<>]' '/^  <memory / { print "memory", int($3 / 1024) }'
	printf '%s\n' "$xml" | devices | while read -r type mode cache from; do
		case $type-$mode in
		block-rw) block_print ;;
		file-rw) [ -e "$from" ] || echo "cold disk $from is not shared" ;;
		esac
		[ "$mode" != rw ] || [ "$type" = remote ] || is_direct "$cache" ||
			echo "cold disk $from lacks cache='none'"
	done | sort -u
	printf '%s\n' "$xml" | inventory - | while read -r type mode _ _ format from; do
		case $type-$mode-$format in file-r[ow]-qcow2 | block-r[ow]-qcow2)
			backing_print "$format" "$from"
		esac
	done | sort -u
	obstacles_find "$xml" | sed 's/^/cold /'
}
