# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the promotion.

channel=

# The action await-promote: the primary may still run, so nothing is checked or changed yet.
# Descriptor 3 brings the variables when the promote is due.
promote_await() {
	local variable

	server_find
	# shellcheck disable=SC2016
	coproc trigger {
		exec "${as_owner[@]}" sh -c 'read -r _ && exec "$0" promote -s -W -D "$1"' \
			"$bindir/pg_ctl" "$pgdata" 2>/dev/null 3>&-
	}
	while IFS= read -rd '' -u 3 variable || exit "$ERROR"; [[ $variable ]]; do
		export "${variable?}"
	done
	action=promote primary=${TOCSIN_PRIMARY:-} score=${TOCSIN_SCORE:-} channel=open
}

# No server may inherit it.
channel_close() {
	channel=
	exec 3>&-
}

promote_revoke() {
	local code=1

	[[ $channel ]] && echo >&3 && read -rd '' -u 3 _ && code=0
	channel_close
	((code == 0)) || scores_revoke
}

# Does the control file have the state "in production"?  That is the number 6 in its bytes 16 to 19.
is_in_production() {
	local LC_ALL=C IFS=' ' pieces bytes

	{ mapfile -d '' -n 20 pieces <"$pgdata/global/pg_control"; } 2>/dev/null || return
	bytes=${pieces[*]}
	[[ ${bytes:16:4} == *$'\6'* ]]
}

# Waits up to 2 s for the end of the recovery.  That often takes 10 ms, and pg_ctl would look only
# every 100 ms.  The pause is a read from an empty pipe, which starts no program.
production_await() {
	local round

	for ((round = 0; round < 200; round++)); do
		[[ ! -e $pgdata/standby.signal ]] && is_in_production && return
		[[ -d /proc/$postmaster ]] || break
		read -rt 0.01 _ || :
	done <> <(:)
	return 1
}

promote_signal() {
	local pid=${trigger_PID:-}

	# The attributes are loaded only if the data had to be verified.
	if [[ -s $run/timeline_taken || ${attributes[tocsin-archive]:-}${attributes[$TIMELINE]:-} ]]; then
		load timeline
		timelines_reserve
	fi
	if [[ $pid ]]; then
		echo >&"${trigger[1]}" && wait "$pid"
	else
		client pg_ctl promote -s -W -D "$pgdata" 2>/dev/null
	fi && production_await
}

# The cluster then tries the next node.
withdraw() {
	scores_write "$STALE_SCORE" "$me" "${@:2}"
	fail "$ERROR" "$1"
}

choice_respect() {
	local node chosen=()

	for node in $TOCSIN_NODES; do
		! is_chosen "${scores[$node]:-}" || chosen+=("$node")
	done
	((${#chosen[@]} < 2)) || withdraw "several nodes were chosen: ${chosen[*]}; choose one" \
		"${chosen[@]}"
	[[ ${chosen[0]:-$me} == "$me" ]] || withdraw "the administrator has chosen ${chosen[0]}"
}

# $run/proven names a server that was seen to stream without a backlog, or has the control file
# after this node's demote.
is_proven() {
	local proven

	note_read proven
	! is_chosen "$score" || return
	if server_runs; then
		[[ $proven == "$postmaster" ]]
	else
		[[ $proven == "$control_text" ]]
	fi
}

# A server that has not become a primary has acknowledged nothing, so the others are still current.
promote_undo() {
	local node reason before=${control_text:-}

	load launch shutdown
	reason=$(log_reason)
	if server_kill && [[ ! -e $run/opened ]] && { [[ -e $pgdata/standby.signal ]] ||
		{ control_read && data_are_closed && [[ $control_text == "$before" ]]; }; }; then
		for node in $TOCSIN_NODES; do
			[[ $node == "$me" ]] || ! is_eligible "${scores[$node]:-}" ||
				scores_write "${scores[$node]}" "$node"
		done
	fi
	: >"$run/server"
	fail "$ERROR" "$1$reason"
}

promote() {
	local pair

	job_end
	is_eligible "$score" || fail "$ERROR" "this node may lack commits; its score is '$score'"
	has_data || withdraw "$me has no database in $pgdata"
	if server_runs && server_is_archiving; then
		load shutdown
		server_stop abort || fail "$ERROR" "PostgreSQL does not stop"
	elif server_runs; then
		server_is_own || fail "$ERROR" "PostgreSQL was started by hand"
		[[ -e $pgdata/standby.signal ]] || return 0
	fi
	[[ ${TOCSIN_SCORES:-} ]] || attributes_read || fail "$ERROR" "cannot read the scores"
	for pair in ${TOCSIN_SCORES:-}; do
		scores[${pair%=*}]=${pair#*=}
	done
	choice_respect
	if ! server_runs; then
		channel_close
		load launch
		server_open || fail "$ERROR" "PostgreSQL does not start$(log_reason)"
		is_eligible "$score" || fail "$ERROR" "its data have run outside the cluster"
	fi
	is_proven || { channel_close && load compare && data_verify; }
	: >"$run/proven"
	: >"$run/trouble"
	[[ ! -e $run/opened ]] || rm "$run/opened"
	# The others lose their scores first, so no two nodes begin a timeline with the same number.
	promote_revoke || promote_undo "cannot change the scores"
	if ! server_runs && load launch && control_read && data_are_closed; then
		server_start_primary || promote_undo "PostgreSQL does not start"
	elif ! promote_signal; then
		load replay
		replay_promote || promote_undo "PostgreSQL does not end its recovery"
	fi
	[[ ! -e $run/wrapper ]] || { load wrapper && wrapper_tell; } || :
}
