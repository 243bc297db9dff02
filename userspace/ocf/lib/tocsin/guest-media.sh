# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2030,SC2031
# A guest runs with an empty drive on a node that lacks its CD or floppy. The definition keeps the
# medium. The mark "emptied" has a line "DRIVE PATH" for each such drive. A transient attribute
# names these drives, too, for the target of a migration.

# Reads a definition, and prints "DRIVE PATH" for each medium that this node cannot read.
missing_media_print() {
	inventory - | while read -r type mode _ drive _ from; do
		case $type-$mode in
		file-medium | block-medium) path_probe "$from" || printf '%s\n' "$drive $from" ;;
		esac
	done
}

emptied_drives() { ! has emptied || cut -d ' ' -f 1 "$state.emptied" | paste -sd ' '; }

# Filters the definition that a migration carries.
media_optional() { xml_run edit change=optional -; }

# A managed save is older than what other nodes have written to the disks. "virsh create" runs a
# defined domain once with another definition.
domain_boot() {
	missing_media_print <"/etc/libvirt/qemu/$domain.xml" >"$state.emptied"
	if ! has emptied; then
		act start --force-boot
		return
	fi
	xml=$(act dumpxml --inactive --security-info) && act managedsave-remove &&
		printf '%s\n' "$xml" |
		xml_run edit change=empty "targets=$(emptied_drives)" - |
		virsh -q -c "$HERE" create /dev/stdin
}

# Prints the problems of empty drives, and inserts a medium that has appeared. $running is the
# inventory of the running guest.
media_survey() {
	# The emptied drives of a guest that was undefined are remembered until it is defined again.
	[ -s "/etc/libvirt/qemu/$domain.xml" ] || return 0
	rows=$(inventory "/etc/libvirt/qemu/$domain.xml")
	case $rows in *" medium "*) ;; *) has emptied || return 0 ;; esac
	published=$(record_call --transient "${stem}emptied")
	emptied="$published $(emptied_drives)"
	unmark emptied
	printf '%s\n' "$rows" | while read -r type mode _ drive _ from; do
		case $type-$mode in file-medium | block-medium) ;; *) continue ;; esac
		printf '%s\n' "$running" | grep -q "^[a-z]* medium [a-z]* $drive " && continue
		grep -qs "<target dev='$drive'" "/run/libvirt/qemu/$domain.xml" || continue
		if path_probe "$from"; then
			# Otherwise the administrator has ejected the medium.
			case " $emptied " in *" $drive "*) ;; *) continue ;; esac
			# A file that is still being copied would be inserted with its present size.
			fault="has not been inserted yet"
			[ -z "$(bounded "$SILENCE_S" find -L "$from" -newerct '5 seconds ago')" ] &&
				medium_insert </dev/null >&2 && continue
		fi
		printf '%s\n' "$drive $from" >>"$state.emptied"
		problem guest_medium_missing "$drive" "$from $fault" "Put the file on {node}, \
and the cluster inserts it. Or remove the medium from the definition there." \
			"virsh change-media $domain $drive --eject --config"
	done
	emptied=$(emptied_drives)
	[ "$emptied" = "$published" ] || ! is_managed ||
		record_call --transient "${stem}emptied=$emptied"
}

medium_insert() {
	set --
	[ "$type" != block ] || set -- --block
	is_managed && ask change-media --path "$drive" --source "$from" --insert --live "$@" &&
		log "guest $domain has got $from back in drive $drive"
}
