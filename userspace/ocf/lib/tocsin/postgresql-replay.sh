# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: waits until a standby has replayed all its WAL.

load launch point shutdown wrapper

# Has this promotion restarted the server without its delays?
hurried=

# The promotion has priority over queries that hold up the replay, and over a pause.
replay_push() {
	server_is_ready && sql >/dev/null -c "
		SELECT pg_terminate_backend(pid) FROM pg_stat_activity
		WHERE backend_type = 'client backend' AND xact_start IS NOT NULL
		  AND pid <> pg_backend_pid() AND EXISTS (
			SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND (wait_event_type
			IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%'))" \
		-c 'SELECT pg_wal_replay_resume() WHERE pg_is_wal_replay_paused()'
}

# replay_is_stuck SECONDS: for a loop that calls point_find, and has the variables moved_s and last.
replay_is_stuck() {
	processes_survey
	if [[ $working == *': startup'* || $working == *': checkpointer'* ||
	      ($own && $own != "$last") ]]; then
		moved_s=$SECONDS last=$own
	fi
	((SECONDS - moved_s >= $1))
}

# Has the replay passed reached, or the WAL file reached_file?  A title names that file also while
# the server reads ahead, or takes no logins.  A busy process proves nothing: its disk may hang.
replay_has_advanced() {
	local pid title position code=1

	read -r _ _ _ position _ <<<"$own"
	((${position:-0} <= reached)) || reached=$position code=0
	for pid in "${processes[@]}"; do
		{ read -rd '' title <"/proc/$pid/cmdline"; } 2>/dev/null
		[[ $title =~ :\ startup\ [a-z\ ]+[0-9A-F]{8}([0-9A-F]{16}) &&
		   ${BASH_REMATCH[1]} > $reached_file ]] && reached_file=${BASH_REMATCH[1]} code=0
	done
	return $code
}

# One round of a promotion's wait; the loop has the variables starts, reached and reached_file, too.
# A server that has paused for a limit ends when it is resumed.
replay_hasten() {
	local options=()

	if ! server_runs; then
		((++starts <= 3)) || return
		: >"$run.crashed"
	elif ! wrapper_unblock "$patience_s"; then
		if replay_has_advanced; then
			moved_s=$SECONDS
			progress_tell
		fi
		# wrapper_unblock goes first, because it knows which hook hangs.
		replay_is_stuck $((patience_s + 2)) || { patience_s=2 replay_push || :; return; }
		[[ -z $hurried ]] || return
		say "the replay stands still: restarting without restore_command and delays"
		[[ -z $(server_setting restore_command) ]] ||
			wrapper_skip restore_command "the replay has stood still for $patience_s s"
		server_kill_with_hook || return
		hurried=1
	fi
	[[ -z $hurried ]] || options=(-c recovery_min_apply_delay=0 -c max_standby_archive_delay=0)
	# It may have acknowledged commits, and the start makes it look like a standby again.
	[[ -e $pgdata/standby.signal ]] || : >"$run/opened"
	progress_tell
	server_start 20 "${options[@]}"
	moved_s=$SECONDS reached=0 reached_file=
}

# A server that has lost its stream also waits before it turns to the WAL on its disk.  So it is
# woken, and must wait at the same point again.
replay_has_ended() {
	point_find && [[ $replay == ended ]] || return
	server_is_ready && [[ $own != "$woken" ]] || return 0
	woken=$own
	server_signal HUP "$postmaster"
	return 1
}

replay_finish() {
	local moved_s=$SECONDS last='' starts=0 reached=0 reached_file='' woken=

	until replay_has_ended; do
		replay_hasten || return
		sleep 0.2
	done
}

# pg_ctl refuses while the server still recovers from a crash.
replay_promote() {
	local moved_s=$SECONDS last='' starts=0 reached=0 reached_file='' former

	until client pg_ctl promote -s -D "$pgdata" -t 1 2>/dev/null; do
		server_is_ready && [[ ! -e $pgdata/standby.signal ]] && control_read &&
			[[ ${control[Database cluster state]} == 'in production' ]] && return
		former=${postmaster:-}
		patience_s=2 point_find
		replay_hasten || return
		# A start removes the placeholders.
		[[ ${postmaster:-} == "$former" ]] || timelines_reserve
		sleep 0.2
	done
}

# The primary has raised a limit such as max_connections.
replay_unpause() {
	limits_have_changed || return
	say "the primary has raised a limit such as max_connections: restarting with its value"
	server_stop && server_start
}
