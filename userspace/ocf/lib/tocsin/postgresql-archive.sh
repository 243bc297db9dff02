# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: notices the WAL files that a takeover has left unarchived.

# postgresql-agent.rst, The archive, has the rules.  The names of WAL files sort by their age.

readonly FRONT=tocsin-archive GAP=tocsin-gap-
readonly WAL_NAME='^[0-9A-F]{8}([0-9A-F]{16}|\.history)$'
# Seconds after which a gap is a problem.
readonly GAP_S=15
# Seconds for which the archiver may stay at one file.
readonly ARCHIVER_S=60

# gaps_find TIMELINE: sets gaps[TIMELINE] to the first file that is owed.  The primary of that
# timeline may not have opened its gap yet.  Call attributes_read before.
gaps_find() {
	local name database file

	gaps=()
	read -r database file <<<"${attributes[$FRONT]:-}"
	[[ $database == "${attributes[database]:-}" && $file =~ $WAL_NAME ]] &&
		((16#${file:0:8} < $1)) && gaps[$1]=$file
	for name in "${!attributes[@]}"; do
		[[ ${attributes[$name]} =~ $WAL_NAME && $name =~ ^$GAP([1-9][0-9]{0,8})$ ]] &&
			gaps[BASH_REMATCH[1]]=${attributes[$name]}
	done
	((${#gaps[@]}))
}

# The gap is written before the front moves.
archive_record() {
	local timeline=$((16#${front:0:8}))

	[[ -z ${gaps[timeline]:-} || ${attributes[$GAP$timeline]:-} ]] ||
		attribute_write "$GAP$timeline=${gaps[timeline]}" || return
	[[ $archive_mode != off ]] || { attribute_write -d $FRONT; return; }
	attribute_write "$FRONT=${attributes[database]} $front"
	mkdir -p "$memory" && : >"$memory/archiver-${attributes[database]}-${front:0:8}"
}

archive_warn() {
	local timeline gap_since gap_reason

	note_read gap_since
	[[ $gap_since ]] || echo "$now_s" >"$run/gap_since"
	((now_s - ${gap_since:-$now_s} >= GAP_S)) || return 0
	note_read gap_reason
	for timeline in "${!gaps[@]}"; do
		degrade "the WAL archive lacks or may lack the files from ${gaps[timeline]} up to timeline \
$timeline, so earlier backups may not recover past them${gap_reason:+: $gap_reason}. Unless the \
former primary's return or a repair closes the gap, make a new backup, and run: cmattr -p $package \
-d $GAP$timeline"
	done
}

# archiver_watch FILE: the oldest one that waits.  Sets unarchived if it has waited too long.
archiver_watch() {
	local oldest

	note_read oldest
	if [[ ${oldest% *} != "$postmaster $1" ]]; then
		echo "$postmaster $1 $now_s" >"$run/oldest"
	elif ((now_s - ${oldest##* } >= ARCHIVER_S)); then
		unarchived=$1
	fi
}

# archive_monitor MODE FILE: for the primary, which writes that file.
archive_monitor() {
	local LC_ALL=C archive_mode=$1 front=$2 timeline file gaps=() wanted=''

	[[ $front =~ $WAL_NAME && ${attributes[database]:-} ]] || return 0
	timeline=$((16#${front:0:8}))
	for file in "$pgdata/pg_wal/archive_status/${front:0:8}"*.ready; do
		file=${file##*/}
		[[ ${file%.*} =~ $WAL_NAME ]] || continue
		[[ ${file%.*} > $front ]] || front=${file%.*}
		[[ $archive_mode == off ]] || archiver_watch "${file%.*}"
		break
	done
	if gaps_find "$timeline"; then
		echo 1 >"$run/gaps"
		archive_warn
	else
		: >"$run/gap_since"
	fi
	[[ $archive_mode == off ]] || wanted="${attributes[database]} $front"
	[[ ${attributes[$FRONT]:-} == "$wanted" ]] || job_runs || job_start record archive archive_record
	[[ ! -s $memory/offered ]] || echo 1 >"$run/gaps"
	job_close_gaps
}
