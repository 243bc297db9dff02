# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# The record of a guest's images: attributes that tell the next node which image QEMU was writing
# to. guest-state.rst has the reasons. An ID is a checksum of a path. The entries are:
#   run open|closed TIME IDS     the images in use at TIME, and whether the guest was halted then
#   uses-DRIVE FORMAT IDS PATH   QEMU has recently switched to PATH, from the images IDS
#   job-DRIVE FORMAT PHASE PATH  a block job writes to PATH; PHASE is copying[:WITNESS], ready,
#                                backup, or commit for a commit between backing files
#   new - - PATH                 libvirt has recently created PATH
#   boot-DRIVE ID                the administrator's choice after a refusal
# A copy gets a witness when it has lasted so long.
WITNESS_MS=300
ATTRIBUTE_BYTES=170

id_of() { printf '%s\n' "$1" | awk -f "$library/guest-record.awk" only_id=1 -; }
record_call() { timeout --foreground 10 cmattr -p "$SG_PACKAGE" "$@" 2>/dev/null </dev/null; }

# Sets $entries. Fails if the attributes are not known.
entries_read() {
	stem=images-$(id_of "$domain")- entries=
	listing=$(record_call) || return
	entries=$(printf '%s\n' "$listing" | sed -n "s/^[^ ]* *- *durable *$stem\([^ ]*\) */\1 /p")
}

# KEY. Sets $first, $second and $third to the values of that entry, or fails.
entry_find() {
	while read -r key first second third; do [ "$key" = "$1" ] && return; done <<-END
	$entries
	END
	return 1
}

has_line() {
	case "
$1
" in *"
$2"*) ;; *) return 1 ;; esac
}

# ENTRIES. Writes the difference from $entries. What is obsolete goes last.
entries_write() {
	while read -r key value; do
		[ -z "$key" ] || has_line "$entries" "$key $value
" || record_call "$stem$key=$value" || return
	done <<-END
	$1
	END
	while read -r key _; do
		[ -z "$key" ] || has_line "$1" "$key " || record_call -d "$stem$key" || return
	done <<-END
	$entries
	END
	entries=$1
}

# keep|expire [VARIABLE=VALUE]... Brings the record up to date with the inventory $running. The
# entries "uses" and "new" expire when the guest's state has had the time to reach the other nodes.
record_update() {
	[ "$1" = expire ] && expire=1 || expire=0
	shift
	if [ -z "${is_recorded:-}" ]; then
		entries_read
		# The time of an earlier run says nothing about this one.
		entries=$(printf '%s\n' "$entries" | sed 's/^run open/run closed/')
	fi
	is_recorded=
	entries_write "$(printf '%s\n' "$entries" -- "${recorded_inventory:-}" -- "$running" |
		awk -f "$library/guest-record.awk" "time=$(date +%s%N)" "expire=$expire" "$@" \
			room=$((ATTRIBUTE_BYTES - ${#SG_PACKAGE} - ${#stem} - 3)) -)" &&
		is_recorded=yes recorded_inventory=$running
}

needs_witness() {
	[ -n "${is_recorded:-}" ] && case $entries in *" copying "*) ;; *) false ;; esac
}

# libvirt saves "ready" before it allows a pivot. So a witness is valid if the job is still copying
# after the witness was found.
witnesses_add() {
	[ -n "${is_recorded:-}" ] || record_update keep
	needs_witness || return 0
	while read -r _ mode _ drive format from; do
		[ "$mode" != rw ] || set -- "$format" "$from"
		[ "$mode" = copying ] && entry_find "job-$drive" && [ "$second" = copying ] ||
			continue
		witness=$(bounded 2 "$TOCSIN_HELPER" --image witness "$@" "$format" "$from") ||
			witness=none
		[ "$(inventory "$status")" = "$running" ] || return 0
		record_update keep "witness_drive=$drive" "witness=$witness"
	done <<-END
	$running
	END
}

# After the guest has ended on this node, whose libvirt therefore knows the right images. A start
# that was refused has no observer, and leaves the record as it is.
record_close() {
	has observer || return 0
	observer_stop
	entries_read && entry_find run || return 0
	switches=
	# Without a published state, only the record tells the next node of a switch.
	[ "$OCF_RESOURCE_TYPE" = guest ] && ! has unpublished ||
		switches=$(printf '%s\n' "$entries" | grep ^uses-)
	entries_write "$(printf '%s\n' "$switches" "run closed $(date +%s%N) $third")" || :
}
