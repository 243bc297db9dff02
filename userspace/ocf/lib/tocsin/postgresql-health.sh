# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: a server that runs but cannot serve.

load room

# health_publish DAMAGED: a replica tells the primary whether a handover would help.
health_publish() {
	local place published change=(-d unfit)

	if [[ $1 ]] || room_lacks "$SPARE_BYTES"; then
		change=(unfit=yes)
	fi
	note_read published
	[[ $published == "${change[*]}" ]] && return
	attribute_write -n "$me" --transient "${change[@]}" && echo "${change[*]}" >"$run/published"
}

successor_exists() {
	local node

	for node in $TOCSIN_REPLICAS; do
		[[ $node != "$me" && ${scores[$node]:-} == "$REPLICA_SCORE" &&
		   -z ${attributes[$node/unfit]:-} ]] && return
	done
	return 1
}

# handover_is_pending PROBE-RESULT.  The monitor fails when the primary has been unable to serve for
# server_timeout and a replica can take over.  Without such a replica the primary serves what it can.
handover_is_pending() {
	local place unfit reason=

	if room_lacks "$FULL_BYTES"; then
		reason="the disk of $place on $me is full"
	elif (($1 == 2)) || { (($1 == 1)) && error_shows_damage; }; then
		reason="PostgreSQL on $me takes no connections: $(query_error)"
	else
		: >"$run/unfit"
		return 1
	fi
	alarm "$reason"
	note_read unfit
	[[ $unfit ]] || echo "$now_s" >"$run/unfit"
	successor_exists || return
	((now_s - ${unfit:-$now_s} < patience_s)) || fail "$ERROR" "$reason"
}

# wal_check FILE.  The server replaces a removed segment with zeros, and writes on in its middle.
wal_check() {
	local byte=

	{ IFS= read -rd '' -n 1 byte <"$pgdata/pg_wal/$1"; } 2>/dev/null
	[[ $byte ]] || degrade "the current WAL file $1 on $me is missing or damaged, so the primary \
would not survive a crash; run SELECT pg_switch_wal() and CHECKPOINT there, and make a new backup"
}

# replay_has_stalled SLOT REPLAYED FLUSHED: has it stood still with a backlog for replica_timeout?
replay_has_stalled() {
	local file=$run/replayed.$1 before='' since

	[[ ! -s $file ]] || read -r before since <"$file"
	if (($2 >= $3)); then
		: >"$file"
	elif [[ $before != "$2" ]]; then
		echo "$2 $now_s" >"$file"
	elif ((now_s - since >= silence_s)); then
		return 0
	fi
	return 1
}
