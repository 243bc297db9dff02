# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: offers one WAL file of a gap to the archive, as PostgreSQL does.
#
# The file lies in pg_wal and has the mark "ready", because asynchronous tools take their work from
# these marks.  $memory/offered names the file while the mark is the agent's.

load hook room

# Seconds for one call of archive_command or restore_command.
readonly COMMAND_S=300
# The archiver tries a file three times, and then sleeps unless more WAL has become ready.
readonly ARCHIVER_FAILURES=9

# wal_put SPOOL FILE: for the owner.  The server recycles its files, so a link would not do.
wal_put() {
	cp --reflink=auto "$1/$2" pg_wal/xlogtemp.offer
	sync pg_wal/xlogtemp.offer
	: >"pg_wal/archive_status/$2.done"
	mv -n pg_wal/xlogtemp.offer "pg_wal/$2"
}

# mark_set FILE ready|done: for the owner.  A file without a mark gets "ready" at a checkpoint.
mark_set() {
	local mark=pg_wal/archive_status/$1

	if [[ $2 == ready ]]; then
		mv "$mark.done" "$mark.ready" 2>/dev/null || : >"$mark.ready"
	else
		[[ ! -e $mark.ready ]] || mv "$mark.ready" "$mark.done"
	fi
}

# The archiver never gets past a file that the archive refuses, for example as a duplicate.
offer_withdraw() {
	local file process

	[[ -s $memory/offered ]] || return 0
	file=$(<"$memory/offered")
	if [[ -e $pgdata/pg_wal/archive_status/$file.ready ]]; then
		owner mark_set "$file" 'done' || return
		! server_process_find archiver || server_signal USR1 "$process"
	fi
	rm "$memory/offered"
}

offer_fail() { echo "$1" >"$run/gap_reason" && return 1; }

# Sets failures, and idle to t or f.
archiver_ask() {
	read -r failures idle < <(sql -c "SELECT failed_count, EXISTS (SELECT FROM
		pg_stat_get_activity(NULL) WHERE wait_event = 'ArchiverMain') FROM pg_stat_archiver")
	[[ $failures ]] && are_numbers "$failures"
}

# archiver_await FILE PID: wakes the archiver, and waits for its result.  An archiver that is still
# trying could succeed unnoticed after the offer is withdrawn.
archiver_await() {
	local mark=$pgdata/pg_wal/archive_status/$1 end=$((SECONDS + COMMAND_S)) polls=0
	local failures idle before=

	! archiver_ask || before=$failures
	[[ -s $run/gap_reason ]] || echo "the archiver on $me has not finished" >"$run/gap_reason"
	server_signal USR1 "$2"
	while [[ -e $mark.ready && -e /proc/$2 ]] && ((SECONDS < end)); do
		sleep 0.2
		((++polls % 5 == 0)) || continue
		archiver_ask || continue
		before=${before:-$failures}
		[[ $idle == t && $failures != "$before" ]] && break
		((failures - before < ARCHIVER_FAILURES)) || break
	done
	[[ -e $mark.done && ! -e $mark.ready ]]
}

# Brings the saved copy back if the server has recycled the file.
offer_prepare() {
	local place free_mb

	is_whole "$1" && return
	[[ -e $spool/$1 ]] || offer_fail "$me does not have the first one" || return
	if [[ ! -e $pgdata/pg_wal/$1 ]]; then
		room_read
		! room_lacks "$SPARE_BYTES" && owner wal_put "$spool" "$1"
	fi
	"${as_owner[@]}" cmp -s "$spool/$1" "$pgdata/pg_wal/$1" ||
		offer_fail "$me cannot put the first one into pg_wal"
}

# file_offer FILE: to the server's archiver if there is one, and else to archive_command.
file_offer() {
	local process code note=$memory/archiver-${attributes[database]}-${1:0:8}

	[[ $archive_command$archive_library ]] || offer_fail "$me has no archive_command" || return
	offer_prepare "$1" || return
	if [[ ! -e $pgdata/pg_wal/archive_status/$1.ready ]]; then
		# was_archived believes the marks of a timeline that this node has written.
		[[ -e $note && ! -s $note ]] || { mkdir -p "$memory" && echo "$1" >"$memory/offered"; } ||
			offer_fail "$me cannot write to $memory" || return
		owner mark_set "$1" ready
	fi
	if server_runs && server_process_find archiver; then
		archiver_await "$1" "$process"
	else
		# A standby may recycle the file despite its mark.
		hook_run $COMMAND_S "$archive_command" "$1" "pg_wal/$1" && [[ -e $pgdata/pg_wal/$1 ]] &&
			owner mark_set "$1" 'done'
	fi
	code=$?
	offer_withdraw
	((code == 0)) || offer_fail "archive_command fails on $me"
}
