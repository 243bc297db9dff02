# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: keeps a promotion from choosing a timeline that the archive has.
#
# PostgreSQL takes the first number for which neither restore_command nor pg_wal has a history file.
# So pg_wal gets a placeholder for each known number.  The placeholders stay after the promotion,
# because replicas ask the primary for the file of every number up to its own.

load archive data

# timeline_find_archived DATABASE: sets archived to the newest timeline that the archive is known to
# have, or to 0.  Call attributes_read before.
timeline_find_archived() {
	local name database file

	archived=0
	for name in "$FRONT" "$TIMELINE"; do
		read -r database file <<<"${attributes[$name]:-}"
		[[ $database == "$1" && $file =~ $WAL_NAME ]] || continue
		((16#${file:0:8} <= archived)) || archived=$((16#${file:0:8}))
	done
}

timeline_publish() {
	local archived file

	attributes_read && [[ ${attributes[database]:-} ]] || return
	timeline_find_archived "${attributes[database]}"
	printf -v file %08X.history "$1"
	(($1 <= archived)) || attribute_write "$TIMELINE=${attributes[database]} $file"
}

# timeline_retract NEWEST: the archive ends with this timeline, so any later one was deleted.  A
# promotion must not skip that number, because a restore stops at the first missing history file.
timeline_retract() {
	local database file newest

	read -r database file <<<"${attributes[$TIMELINE]:-}"
	printf -v newest %08X.history "$1"
	[[ ! $file > $newest ]] || attribute_write "$TIMELINE=$database $newest"
}

# placeholders_write TEXT FIRST LAST: for the owner.  Prints the timelines that had no file.
placeholders_write() {
	local timeline file

	for ((timeline = $2; timeline <= $3; timeline++)); do
		printf -v file pg_wal/%08X.history "$timeline"
		[[ ! -e $file ]] || continue
		echo "$1" >pg_wal/xlogtemp.history
		sync pg_wal/xlogtemp.history
		mv -n pg_wal/xlogtemp.history "$file"
		printf ' %d' "$timeline"
	done
}

# For a standby that runs, just before its promotion.
timelines_reserve() {
	local archived current skipped
	# The promotion has revoked the other nodes' scores, and needs the former ones if it fails.
	local -A scores

	((${#attributes[@]})) || attributes_read || return
	control_read || return
	current=${control[Latest checkpoints TimeLineID]}
	timeline_find_archived "${control[Database system identifier]}"
	((archived > current)) || return 0
	skipped=$(owner placeholders_write "$PLACEHOLDER" $((current + 1)) "$archived")
	[[ -z $skipped ]] || say "the promotion skips timelines that the WAL archive has:$skipped"
}

# timelines_skip TIMELINE HISTORY: for a standby that is about to follow a primary with that history.
# With archive_mode=always it would archive each placeholder that it fetches, which overwrites the
# real file or blocks its archiver.  It does not fetch a file that pg_wal already has.
timelines_skip() {
	local archived skipped

	timeline_find_archived "${attributes[database]:-}"
	for ((skipped = 2; skipped < $1 && skipped <= archived; skipped++)); do
		[[ " $2" == *" $skipped:"* ]] ||
			owner placeholders_write "$PLACEHOLDER" $skipped $skipped >/dev/null
	done
}
