# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# How a node stores the state of a guest; see guest-state.rst. The directory $store has:
#   state          the newest bundle that this node has got
#   installed      the serial number and digest of what libvirt had last, and its files' checksums
#   hidden         libvirt lacks the list of snapshots because of a migration
#   replaced/      backups of the files that an installation has replaced
# A bundle is the line "FORMAT SERIAL WRITER EDITORS DIGEST" and a compressed tar archive. EDITORS
# says whose later changes count: "writer" or "all". A serial number is ERA.COUNT; 0.0 means none.
# The functions of all guest-state-*.sh print the reason for a failure on the standard output.
BUNDLE_FORMAT=tocsin-guest-state-1
BUNDLE_MAX_MIB=16
store=$STATES/$domain
work=$state.work

is_serial() {
	case $1 in *[!0-9.]* | *.*.* | 0[0-9]* | *.0?*) return 1 ;; ?*.?*) ;; *) return 1 ;; esac
	set -- "${1%.*}" "${1#*.}"
	[ ${#1} -le 18 ] && [ ${#2} -le 18 ]
}

is_newer() {
	[ "${1%.*}" -gt "${2%.*}" ] || { [ "${1%.*}" = "${2%.*}" ] && [ "${1#*.}" -gt "${2#*.}" ]; }
}

is_writer() { has owned || has halting; }

# BUNDLE. Sets $serial, $writer, $editors and $digest.
header_read() {
	{ read -r format serial writer editors digest _ <"$1"; } 2>/dev/null &&
		[ "$format" = $BUNDLE_FORMAT ] && is_serial "$serial" && [ -n "$digest" ] && return
	serial=0.0 writer=- editors=all digest=-
	return 1
}

stored_read() { header_read "$store/state"; }

installed_read() {
	{ read -r installed installed_digest installed_uuid <"$store/installed"; } 2>/dev/null ||
		installed=0.0 installed_digest=- installed_uuid=-
}

# Replaces a file of the store durably by the standard input.
store_write() {
	{ [ -d "$store" ] || { mkdir -p "$store" && sync "$STATES" "${STATES%/*}"; }; } &&
		cat >"$store/$1.new" && sync "$store/$1.new" && mv "$store/$1.new" "$store/$1" &&
		sync "$store"
} 2>&1

# DIRECTORY
checksums_print() { (cd "$1" && find . -type f -exec sha256sum {} + | sort -k 2); }
digest_print() { checksums_print "$1" | sha256sum | cut -c -20; }

# BUNDLE DIRECTORY SERIAL EDITORS DIGEST
bundle_pack() {
	{ echo "$BUNDLE_FORMAT $3 $SG_NODE $4 $5" && tar -C "$2" --sort=name -czf - .; } >"$1" ||
		return
	[ "$(stat -c %s "$1")" -le $((BUNDLE_MAX_MIB << 20)) ] ||
		{ echo "it is larger than $BUNDLE_MAX_MIB MiB" && false; }
} 2>&1

# BUNDLE DIRECTORY
bundle_unpack() {
	mkdir -p "$2" &&
		{ read -r _ && tar -C "$2" --no-same-owner --warning=no-timestamp -xzf -; } <"$1"
} 2>&1

bundle_is_whole() { header_read "$1" && { read -r _ && gzip -t 2>/dev/null; } <"$1"; }

# BUNDLE. Stores it, unless the stored one is as new.
bundle_keep() (
	bundle_is_whole "$1" || { echo "the copy of the state is damaged" && exit 1; }
	arrived=$serial
	exec 7>"$state.store-lock"
	flock -w 10 7 || { echo "an earlier write to $store has not ended" && exit 1; }
	stored_read
	! is_newer "$arrived" "$serial" || store_write state <"$1"
)

# Removes a damaged bundle, so that the node fetches it again.
stored_verify() {
	[ ! -e "$store/state" ] || bundle_is_whole "$store/state" || rm -f "$store/state"
}

# NODE
stored_fetch() (
	[ -d "$MARKS" ] || mkdir -p "$MARKS"
	exec 6>"$state.fetch-lock"
	flock -w 10 6 || { echo "an earlier transfer has not ended" && exit 1; }
	trap 'rm -f "$state.fetched"' EXIT
	{ "$TOCSIN_HELPER" --guest-get "$domain" state "$1" >"$state.fetched"; } 2>&1 &&
		bundle_keep "$state.fetched"
)

# COMMAND... Runs it with an empty directory $work, while no other process of the agent reads or
# changes libvirt's files.
exclusively() (
	[ -d "$MARKS" ] || mkdir -p "$MARKS"
	exec 8>"$state.work-lock" 2>&1
	flock -w "$PATIENT" 8 || { echo "an earlier operation on the state hangs" && exit 1; }
	[ ! -e "$work" ] || rm -rf "$work"
	trap 'rm -rf "$work"' EXIT
	mkdir "$work" && "$@"
)

# The arguments are cmattr's. A durable write waits for the disks of all members.
attribute_call() { timeout --foreground 5 cmattr -p "$SG_PACKAGE" "$@" 2>&1; }
# With the prefix tocsin-, many guests could use up the attributes that are kept for promotions.
attribute_name() { printf 'state-%.32s' "$domain"; }
