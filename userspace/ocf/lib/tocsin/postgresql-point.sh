# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: says where data end, and whether other data contain them.

# A point is "SYSTEM-IDENTIFIER LINEAGE TIMELINE POSITION DIGEST".  The position is the end of a
# record, in bytes.  The digest is that of the WAL just before it, or "-".  A history is a list of
# TIMELINE:END.

load data

readonly DIGEST_BYTES=32768

# position_read X/Y: sets position.
position_read() {
	[[ $1 =~ ^([0-9A-F]{1,8})/([0-9A-F]{1,8})$ ]] &&
		position=$((16#${BASH_REMATCH[1]} << 32 | 16#${BASH_REMATCH[2]}))
}

point_print() {
	local timeline position

	read -r _ _ timeline position _ <<<"$1"
	printf 'timeline %d up to %X/%X' "$timeline" $((position >> 32)) $((position & 0xffffffff))
}

is_point() { [[ $1 =~ ^[0-9]+\ [-0-9a-f]+\ [1-9][0-9]*\ [1-9][0-9]*\ [-0-9a-f]+$ ]]; }

# Reads a history file, and sets history.
history_read() {
	local timeline end position

	history=
	while read -r timeline end _; do
		[[ $timeline =~ ^[1-9][0-9]*$ ]] && position_read "$end" && history+="$timeline:$position "
	done
	return 0
}

# point_judge POINT END HISTORY DIGESTS: sets verdict.  The last three describe the other data;
# DIGESTS are those of their files at POINT.
#
#     contained  they have all that leads to POINT
#     unknown    their history agrees, but the WAL that could prove it is gone
#     tail       they have left POINT's timeline before it
#     beyond     they have not reached POINT
#     forked     they have other WAL there
#     foreign    they are another database
point_judge() {
	local point other pair end=

	read -ra point <<<"$1"
	read -ra other <<<"$2"
	for pair in $3 "${other[2]}:${other[3]}"; do
		[[ ${pair%:*} != "${point[2]}" ]] || end=${pair#*:}
	done
	if [[ ${point[0]} != "${other[0]}" ]]; then
		verdict=foreign
	elif [[ -z $end ]]; then
		((point[2] > other[2])) && verdict=beyond || verdict=forked
	elif ((point[3] > end)); then
		((point[2] == other[2])) && verdict=beyond || verdict='tail'
	elif [[ ${point[4]} != - && $4 ]]; then
		among "${point[4]}" "$4" && verdict=contained || verdict=forked
	else
		[[ ${point[1]} == "${other[1]}" ]] && verdict=contained || verdict=unknown
	fi
}

# window_find POSITION: sets segment (the file's name without the timeline), offset and length of
# the bytes for a digest.  A segment that was switched ends with zeros, so its head counts.
window_find() {
	local size=${control[Bytes per WAL segment]} last=$(($1 - 1)) end

	printf -v segment %08X%08X $((last >> 32)) $(((last & 0xffffffff) / size))
	end=$(($1 % size ? $1 % size : DIGEST_BYTES))
	length=$((end < DIGEST_BYTES ? end : DIGEST_BYTES))
	offset=$((end - length))
}

# digests_find POSITION [TIMELINE]: sets digests, from this node's files.
digests_find() {
	local segment offset length file sum prefix='????????'

	digests=
	window_find "$1"
	[[ -z ${2:-} ]] || printf -v prefix %08X "$2"
	for file in "$pgdata"/pg_wal/$prefix"$segment"{,.partial}; do
		[[ -f $file ]] && sum=$(set -o pipefail && "${as_owner[@]}" dd if="$file" status=none \
			iflag=skip_bytes,fullblock skip="$offset" bs="$length" count=1 | sha256sum) &&
			digests+="${digests:+ }${sum:0:16}"
	done
	return 0
}

# point_make TIMELINE POSITION: sets own.  Call control_read before.
point_make() {
	local lineage digests

	lineage_read
	digests_find "$2" "$1"
	digests=${digests%% *}
	own="${control[Database system identifier]} $lineage $1 $2 ${digests:--}"
	is_point "$own"
}

# Closed data end with their checkpoint.  A record begins with its length, and a page with a header.
point_of_checkpoint() {
	local timeline=${control[Latest checkpoints TimeLineID]} page=${control[WAL block size]}
	local size=${control[Bytes per WAL segment]} position end

	position_read "${control[Latest checkpoint location]}" &&
		end=$("${as_owner[@]}" od -An -tu4 -N4 -j $((position % size)) \
			"$pgdata/pg_wal/${control[Latest checkpoints REDO WAL file]}") || return
	end=$((position + (end + 7) / 8 * 8))
	if (((end - 1) / page != position / page)); then
		end=$((end + ((end - 1) / size == position / size ? 24 : 40)))
	fi
	point_make "$timeline" "$end"
}

# Sets own to the point that this node has reached, and replay to ended, paused or running.
point_find() {
	local rows timeline position

	own='' replay=running
	has_data && control_read || return
	if ! server_runs || server_is_archiving; then
		data_are_closed && point_of_checkpoint && replay=ended
		return
	fi
	server_is_ready && rows=$(login=replication=database sql -v ON_ERROR_STOP=1 -c "SELECT CASE
		WHEN pg_is_wal_replay_paused() THEN 'paused'
		WHEN EXISTS (SELECT FROM pg_stat_get_activity(NULL)
			     WHERE wait_event = 'RecoveryRetrieveRetryInterval')
		THEN 'ended' ELSE 'running' END, pg_last_wal_replay_lsn() - '0/0'" -c IDENTIFY_SYSTEM) ||
		return
	read -rd '' replay position _ timeline _ <<<"$rows"
	are_numbers "$timeline" "$position" && point_make "$timeline" "$position"
}

# Sets history to that of own.
history_find() {
	local timeline file

	read -r _ _ timeline _ <<<"$own"
	printf -v file '%s/pg_wal/%08X.history' "$pgdata" "$timeline"
	history=
	[[ ! -f $file ]] || history_read <"$file"
}

# Do this node's data contain that point?  Sets verdict.  Call point_find before.
own_contain() {
	local history digests position

	read -r _ _ _ position _ <<<"$1"
	history_find
	digests_find "$position"
	point_judge "$1" "$own" "$history" "$digests"
	[[ $verdict == contained ]]
}

# The record is a point that the primary and all its synchronous replicas have on disk.  The end of
# a page may lie within a record, unless nothing follows it.  Call attributes_read before.
record_advance() {
	local own rows timeline position record lineage

	rows=$(sql -c "
		SELECT left(pg_walfile_name(pg_current_wal_insert_lsn()), 8), safe - '0/0'
		FROM (SELECT least(pg_current_wal_flush_lsn(), min(restart_lsn)) safe
		      FROM pg_replication_slots WHERE slot_name = ANY (regexp_split_to_array(
			current_setting('synchronous_standby_names'), '[^a-z0-9_]+'))) slots
		WHERE (safe - '0/0') % current_setting('wal_block_size')::int <> 0
		   OR pg_current_wal_insert_lsn() - safe = 40") && [[ $rows ]] || return
	read -r timeline position <<<"$rows"
	are_numbers "${timeline//[A-F]/}" "$position" || return
	timeline=$((16#$timeline))
	read -ra record <<<"${attributes[tocsin-record]:-}"
	lineage_read
	[[ ${record[*]:1:2} != "$lineage $timeline" ]] || ((position > record[3])) || return 0
	control_read && point_make "$timeline" "$position" && attribute_write "tocsin-record=$own"
}
