# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# The look at a guest's images before a boot; guest-state.rst has the rules. For each writable
# disk, $image and $format begin as the definition has them, and follow QEMU's switches.
DEFINITIONS=/etc/libvirt
# An NFS server may delay an open until the lease of the lost node has ended.
IMAGE_S=100

image_query() { bounded $IMAGE_S "$TOCSIN_HELPER" --image "$@"; }
is_among() { case ,$2, in *,"$(id_of "$1")",*) ;; *) false ;; esac; }

# FORMAT PATH. Also sets $chain, and $written to the time of the last write; see cmservice_image.h.
image_take() {
	format=$1 image=$2
	chain=$(image_query chain "$1" "$2") || leave 1 "disk $2 of guest $domain does not answer"
	written=${chain%% *}
}

# PATH. Prints the file that a path of the record stands for.
recorded_path() {
	case $1 in /*\**)
		folder=${1%%\**}
		matches=$(bounded $IMAGE_S find -L "${folder%/*}/" -path "$1")
		[ ! -e "$matches" ] || set -- "$matches"
	esac
	printf '%s\n' "$1"
}

# FORMAT PATH WHY. Takes the other image if the administrator has chosen it, or refuses the start.
doubt() {
	if is_among "$2" "$choice"; then
		image_take "$1" "$2"
		return
	fi
	leave 1 "guest $domain is not booted from $image, because $2 $3. Choose with cmattr -p" \
		"$SG_PACKAGE ${stem}boot-$drive=ID, where ID is $(id_of "$image") for the" \
		"first file or $(id_of "$2") for the second; see recipe-guest.rst"
}

# QEMU was seen to switch from the definition's image to another.
switch_follow() {
	entry_find "uses-$drive" && is_among "$image" "$second" || return 0
	next=$(recorded_path "$third")
	[ "$next" != "$image" ] || return 0
	former="$written $format $image"
	if path_probe "$next"; then
		image_take "$first" "$next"
	else
		doubt "$first" "$next" "was the guest's disk last, and $fault on $SG_NODE"
	fi
}

# TIME FORMAT PATH [WITNESS]. QEMU may have pivoted to this image. Fails if it has not, or if the
# guest would read the same from both images.
pivot_suspect() {
	[ "$3" != "$image" ] && [ "$1" -ge 0 ] && { [ "$1" = 0 ] || [ "$1" -ge "$written" ]; } ||
		return
	case $(image_query compare "$format" "$image" "$2" "$3" "${4:-}") in
	shared | same | uncopied) return 1 ;;
	esac
}

job_follow() {
	# Without a witness, as for encrypted images, the record alone has to be trusted.
	case $phase in copying:none | commit | backup | '') return ;; esac
	path_probe "$job_path" && other=$(image_query chain "$job_format" "$job_path") || return 0
	pivot_suspect "${other%% *}" "$job_format" "$job_path" "${phase#*:}" || return 0
	doubt "$job_format" "$job_path" "may have newer data: a block job was about to switch to it"
}

# A backing file that was written after its overlay points to a commit that the record has missed.
bases_check() {
	[ -n "$run" ] || return 0
	while read -r time base_format base; do
		[ -n "$base" ] && [ "$base" != "$image" ] || continue
		if is_among "$base" "$used" && ! is_among "$image" "$used" && [ -z "$former" ]; then
			# The guest was last seen on the base. A block device has no mtime.
			[ "$time" != 0 ] || time=$since
		elif [ "$run" != open ] || [ "$time" -le "$since" ] || [ "$phase" = commit ] ||
			[ "$(realpath -m -- "$base")" = "$(realpath -m -- "${job_path:-/}")" ]; then
			continue
		fi
		pivot_suspect "$time" "$base_format" "$base" || continue
		doubt "$base_format" "$base" "has other data, and may have been written later"
		return
	done <<-END
	$chain
	$former
	END
}

folders_of() { sed -n '\,^/dev/,!s,^\(/.*\)/[^/]*$,\1,p' | sort -u; }

# Prints the files beside which an overlay is likely.
neighbours_print() {
	printf '%s\n' "$image"
	realpath -m -- "$image"
	! entry_find new || recorded_path "$third"
}

# Prints the directories in which an overlay may be: those of the guest's images and of the pools.
folders_print() {
	{
		printf '%s\n' "$disks" | sed -n 's/^file \(rw\|base\) [^ ]* [^ ]* [^ ]* //p'
		printf '%s\n' "$neighbours" /var/lib/libvirt/images/
		sed -n 's,^ *<path>\(.*[^/]\)/*</path>,\1/,p' "$DEFINITIONS"/storage/*.xml \
			2>/dev/null
	} | folders_of
}

# PATH. Prints the format in which a definition on this node uses the file, if one does.
defined_format() {
	for file in "$DEFINITIONS"/qemu/*.xml; do
		! grep -qsF -- "${1##*/}" "$file" || inventory "$file"
	done | while read -r type _ _ target its_format from; do
		[ "$type" = file ] && [ "$target $from" != "$drive $defined" ] &&
			[ "${from##*/}" = "${1##*/}" ] &&
			[ "$(realpath -m -- "$from")" = "$(realpath -m -- "$1")" ] &&
			echo "$its_format"
	done | head -n 1
}

# DIRECTORY. Waits for a directory among $likely, and fails if its storage does. A pool that hangs
# may have nothing to do with the guest, and an NFS server may refuse root.
folder_search() {
	if printf '%s\n' "$likely" | grep -qxF -- "$1"; then
		image_query overlays "$image" "$1" && echo && return
		[ $? = 1 ] && { path_probe "$1/." || [ "$health" = missing ]; } || return
	elif path_probe "$1/."; then
		image_query overlays "$image" "$1" && echo && return
	fi
	[ "$health" = missing ] || echo "$1 could not be searched for overlays" >&2
}

# Prints "TIME FORMAT PATH" for each overlay of $image, newest first, and once for each file.
overlays_print() {
	neighbours=$(neighbours_print)
	likely=$(printf '%s\n' "$neighbours" | folders_of)
	overlays=$(folders_print | while read -r place; do
		folder_search "$place" || leave 1 "guest $domain is not booted, because $place" \
			"cannot be searched for overlays of $image; repair that storage"
	done) || return
	printf '%s\n' "$overlays" | while read -r time _ path; do
		[ -z "$path" ] || printf '%s\n' "$(stat -Lc %d:%i -- "$path") $time qcow2 $path"
	done | awk '!seen[$1]++' | cut -d ' ' -f 2- | sort -rn
}

# TIME PATH. Prints "obsolete", "live" if QEMU has switched to this overlay, or else "foreign".
overlay_judge() {
	is_among "$2" "$used" && was_used=yes || was_used=
	# The guest has left the overlay, or has used the base since the overlay's last write.
	if [ "$1" -lt "$written" ] || [ "$2" = "$defined" ] ||
		[ "$phase $job_path" = "backup $2" ] ||
		{ is_among "$image" "$used" && [ "$1" -le "$since" ]; }
	then
		echo obsolete
		return
	fi
	case $(defined_format "$2") in
	# Its header is only what some guest has written to its disk.
	raw) echo obsolete && return ;;
	?*) echo foreign && return ;;
	esac
	content=$(image_query compare qcow2 "$2" "$format" "$image")
	if [ "$run" = open ] && { [ -n "$was_used$switched" ] || is_among "$image" "$used"; }; then
		case $content in
		shared | same) echo obsolete ;;
		# The scratch file of a backup is written just before the disk.
		differs | uncopied) [ "$1" -gt "$written" ] && echo live || echo foreign ;;
		*) echo foreign ;;
		esac
	elif [ "$content" = same ]; then
		echo obsolete
	else
		echo foreign
	fi
}

# Fails if no overlay needs $image as its base.
overlay_follow() {
	verdicts='' overlay=''
	overlays=$(overlays_print) || exit
	while read -r time _ path; do
		[ -n "$path" ] && verdict=$(overlay_judge "$time" "$path") &&
			[ "$verdict" != obsolete ] || continue
		verdicts=$verdicts$verdict
		[ -n "$overlay" ] && ! is_among "$path" "$choice" || overlay=$path
	done <<-END
	$overlays
	END
	case $verdicts in
	'') return 1 ;;
	live) image_take qcow2 "$overlay" ;;
	*) doubt qcow2 "$overlay" "has that file as its backing file, and would be damaged" ;;
	esac
}

# Sets $image and $format to what the disk $drive must be booted from, or refuses the start.
disk_resolve() {
	choice='' phase='' job_path='' former='' switched='' chain='' written=0 image=$defined
	! entry_find "boot-$drive" || choice=$first
	! entry_find "job-$drive" ||
		job_format=$first phase=$second job_path=$(recorded_path "$third")
	case $defined in /*)
		path_probe "$defined" || [ "$health" != failed ] ||
			leave 1 "$(fault_print disk "$defined")"
		image_take "$format" "$defined"
	esac
	for step in switch_follow job_follow bases_check; do
		[ -n "$choice" ] && is_among "$image" "$choice" && return
		$step
	done
	# The limit ends the search among images that name each other as backing files.
	for _ in 1 2 3 4 5 6 7 8; do
		[ "$image" = "$defined" ] || switched=yes
		[ -n "$chain" ] && [ "$written" -ge 0 ] && ! is_among "$image" "$choice" &&
			overlay_follow || return 0
	done
	leave 1 "guest $domain is not booted, because too many overlays rest on $defined"
}

definition_switch() {
	[ -z "${OCF_RESKEY_config:-}" ] || leave 1 "guest $domain has gone on from $defined to" \
		"$image, with the format $format; correct disk $drive in $OCF_RESKEY_config" \
		"on all nodes"
	case $defined:$image in
	/*:/*) ;;
	*) leave 1 "guest $domain has gone on from $defined to $image, with the format $format;" \
		"correct disk $drive with virsh edit $domain" ;;
	esac
	[ -b "$image" ] && type=block || type="file"
	said=$({ act dumpxml --inactive --security-info |
		IMAGE=$image xml_run edit change=switch "targets=$drive" "type=$type" \
			"format=$format" - |
		virsh -q -c "$HERE" define /dev/stdin; } 2>&1) ||
		leave 1 "guest $domain cannot be switched from $defined to $image: $said"
	log "guest $domain boots from $image, which has replaced $defined as its disk $drive"
}

# FILE with the definition. Corrects the domain's disks if that is necessary, or ends the action.
images_check() {
	disks=$(inventory "$1")
	case $disks in *" rw "*) ;; *) return 0 ;; esac
	if ! entries_read; then
		# A cluster without replicas opens its attributes at the first write.
		record_call --transient -d "${stem}unused"
		entries_read || { sleep 2 && entries_read; } ||
			all_peers_require "$(peers_request serial 8 "$(peers)")"
	fi
	entry_find run
	run=$first since=${second:-0} used=$third
	printf '%s\n' "$disks" | while read -r _ mode _ drive format defined; do
		[ "$mode" = rw ] || continue
		disk_resolve </dev/null
		[ "$image" = "$defined" ] || definition_switch </dev/null
	done || exit
}
