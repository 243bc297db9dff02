# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# The observer's survey of a running guest, whose inventory is $running. Its marks:
#   unwritable  the disks that cannot be written now    lost      what has failed, and since when
#   asked       when the other nodes may be asked next  stranded  why the monitor is to fail
# A fault must last so long before the guest leaves its node.
NETWORK_LOST_MS=10000
STORAGE_LOST_MS=60000
ASK_AGAIN_MS=30000
# A guest that has left this node for its network does not do so again for so long.
MOVE_AGAIN_MS=600000

# PATH. Prints the mount that has the file, without touching the mount.
mount_print() {
	FILE=$1 awk '
		{ gsub(/\\040/, " ", $2) }
		index(ENVIRON["FILE"], $2 "/") == 1 && length($2) >= longest {
			longest = length($2)
			text = "; it is on " $1 ", mounted at " $2
		}
		END { print text }' /proc/mounts
}

# Only one disk is reported, since the others usually share its fate.
disk_survey() {
	[ -z "$storage_lost" ] || return 0
	path_probe "$from"
	case $health in full | silent | failed) echo "$drive" >>"$state.unwritable.new" ;; esac
	case $health in
	missing)
		problem guest_image_missing "$from" "QEMU still has the file open"
		;;
	silent | failed)
		storage_lost="$from $fault$(mount_print "$from")"
		problem guest_storage_lost "$domain" "$storage_lost"
		# A mount that hangs may still deliver its writes when another node runs the guest.
		# The storage monitor decides about the package's own storage.
		[ "$health$TOCSIN_STORAGE" != failed ] ||
			loss=storage cause=$storage_lost lost_part=file-$(id_of "$from")
		;;
	esac
}

link_survey() {
	if ! link_probe "$from"; then
		case " $links_lost " in *" $from "*) return ;; esac
		links_lost="$links_lost $from"
		problem guest_network_lost "$from" "$from $fault"
		[ -n "$loss" ] || loss=network cause="$from $fault" lost_part=link-$from
	# A bridge that was made again has lost its guests.
	elif [ -d "$INTERFACES/$from/brif" ] && [ -e "$INTERFACES/$drive/tun_flags" ] &&
		[ ! -e "$INTERFACES/$drive/master" ]
	then
		problem guest_network_lost "$from" \
			"the guest's interface $drive is not in the bridge" \
			"Add the interface again on {node}." "ip link set $drive master $from"
	else
		connected=yes
	fi
}

# Prints the problems. Sets $loss, $lost_part and $cause if another node might be better off.
host_survey() {
	loss='' lost_part='' storage_lost='' links_lost='' connected=''
	: >"$state.unwritable.new"
	while read -r type mode _ drive _ from; do
		case $type-$mode-$from in
		file-rw-/* | file-ro-/* | file-base-/*) disk_survey ;;
		link-*) link_survey ;;
		esac
	done <<-END
	$running
	END
	! has unwritable && ! has unwritable.new || mv "$state.unwritable.new" "$state.unwritable"
}

# MARK. Has the time in the mark come?
is_due() { ! has "$1" || { read -r due _ <"$state.$1" && [ "$now" -ge "$due" ]; }; }

loss_follow() {
	[ -n "$loss" ] && package_clock || { unmark lost stranded && return; }
	if ! grep -qs " $loss\$" "$state.lost"; then
		[ "$loss" = network ] && grace=$NETWORK_LOST_MS || grace=$STORAGE_LOST_MS
		mark lost "$((now + grace)) $loss"
	fi
	is_due lost && is_due asked && is_managed && { [ "$loss" = storage ] || is_due moved; } ||
		return
	mark asked $((now + ASK_AGAIN_MS))
	former_part=$lost_part
	refuge_find && host_survey >/dev/null && [ "$lost_part" = "$former_part" ] &&
		is_managed || return
	if [ "$loss" = storage ]; then
		mark stranded "guest $domain has lost its storage, which $refuge can read: $cause"
		return
	fi
	# A guest that still has a network is not shut down for the sake of another.
	[ -z "$connected" ] || "$TOCSIN_HELPER" --migrates "$SG_PACKAGE" || return
	mark moved $((now + MOVE_AGAIN_MS))
	log "moving guest $domain to $refuge, where its networks work, because $cause on $SG_NODE"
	said=$(cmmovepkg -n "$refuge" "$SG_PACKAGE" 2>&1) || log "$said"
}

# A standby cannot look for the images of a package that has storage of its own.
local_images_print() {
	printf '%s\n' "$running" | while read -r type mode _ _ _ from; do
		[ "$type-$mode" = file-rw ] &&
			numbers=$(bounded "$SILENCE_S" stat -L --printf '%d ' / "$from") &&
			[ "${numbers%% *} " = "${numbers#* }" ] && [ -n "$(peers)" ] &&
			problem guest_image_local "$from" "the file is on the root file system"
	done
}

# QEMU runs on without its swtpm. The socket is listed for as long as swtpm has it open.
tpm_survey() {
	qemu_lives && socket=$(tr '\0' '\n' <"/proc/$pid/cmdline" |
		sed -n 's/^socket,id=chrtpm,path=\([^,]*\)$/\1/p') && [ -n "$socket" ] &&
		! grep -qF " $socket" /proc/net/unix && sleep 1 && qemu_lives || return 0
	problem guest_degraded "$domain" "the swtpm process that emulates its TPM has ended" \
		"Restart the guest. Until then it has no TPM, and cannot migrate." \
		"tocsin restart $SG_PACKAGE"
}

# REVIEW: not empty if the slower checks are due, too.
survey() {
	host_survey >"$state.surveyed"
	has surveyed && found=$(cat "$state.surveyed") || found=
	problems_set host "$found"
	has sending || problems_set tpm "$(tpm_survey)"
	[ "$OCF_RESOURCE_TYPE" = guest ] && ! has sending || return 0
	if [ -n "$1" ] || has emptied; then problems_set media "$(media_survey)"; fi
	if [ -n "$1" ] && [ -z "$storage_lost" ] && ! has silent; then
		problems_set mobility "$(local_images_print
			obstacles_print | problem_of_lines guest_cannot_migrate)"
	fi
	loss_follow
}
