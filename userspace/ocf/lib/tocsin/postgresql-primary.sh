# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2016
# Part of ocf:tocsin:postgresql: the primary's monitor, which keeps the scores true.
#
# A commit waits for all replicas in synchronous_standby_names.  A replica enters that list before
# it gets its score, and loses its score before it leaves the list.

# A replica that is further behind would stall the commits if it entered the list.
readonly ENTRY_LAG_BYTES=$((16 << 20))

# Once for a database, and for a new password.  The attribute is written last.
primary_prepare() {
	local password identifier

	password=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
	((${#password} == 48)) || return
	"${as_owner[@]}" sh -ec 'grep -qxF "$2" "$1" || { sed -i "1i $2" "$1"; sync "$1"; }' sh \
		"$pgdata/pg_hba.conf" "host replication,postgres $ROLE all scram-sha-256" || return
	settings_reload
	identifier=$(sql -v ON_ERROR_STOP=1 -v VERBOSITY=terse <<-EOF
		SET synchronous_commit = local;
		SET password_encryption = 'scram-sha-256';
		SET log_statement = none;
		SET log_min_duration_statement = -1;
		SET log_min_error_statement = panic;
		SELECT 'CREATE ROLE $ROLE' WHERE to_regrole('$ROLE') IS NULL \gexec
		ALTER ROLE $ROLE LOGIN REPLICATION PASSWORD '$password';
		GRANT pg_checkpoint TO $ROLE;
		GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean),
			pg_stat_file(text, boolean), pg_read_binary_file(text),
			pg_read_binary_file(text, bigint, bigint, boolean) TO $ROLE;
		SELECT system_identifier FROM pg_control_system();
	EOF
	) || return
	cmattr -p "$package" "database=$identifier" &&
		cmattr -p "$package" --stdin password <<<"$password"
}

# Makes a slot for each other node.  Sets setting, and for the slots that stream flushed, lag and
# sync_state; none counts as streaming if commits do not wait for its disk.  A slot has one user at
# a time, so no replica counts twice for a commit.
primary_survey() {
	local node slot slots=() rows kind rest

	for node in $TOCSIN_NODES; do
		slot_name "$node"
		[[ $node == "$me" ]] || slots+=("$slot")
	done
	rows=$(IFS=,; sql -c "
		SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
		WHERE starts_with(slot_name, 'tocsin_') AND NOT active
		  AND (wal_status = 'lost' OR slot_name <> ALL ('{${slots[*]}}'))" -c "
		SELECT pg_create_physical_replication_slot(wanted, true)
		FROM unnest('{${slots[*]}}'::name[]) wanted
		WHERE wanted NOT IN (SELECT slot_name FROM pg_replication_slots)" -c "
		SELECT 'setting', current_setting('synchronous_standby_names');
		SELECT 'commit', current_setting('synchronous_commit');
		SELECT 'streams', slot_name, flush_lsn - '0/0', pg_current_wal_flush_lsn() - flush_lsn,
		       sync_state
		FROM pg_stat_get_wal_senders() JOIN pg_replication_slots ON pid = active_pid
		WHERE state = 'streaming' AND flush_lsn IS NOT NULL") || return
	while read -r kind rest; do
		if [[ $kind == setting ]]; then
			setting=$rest
		elif [[ $kind == commit ]] && ! among "$rest" 'on remote_apply'; then
			say_once "no replica can take over while synchronous_commit is $rest; set it to on"
			return 0
		elif [[ $kind == streams ]]; then
			slot=${rest%% *}
			read -r _ "flushed[$slot]" "lag[$slot]" "sync_state[$slot]" <<<"$rest"
		fi
	done <<<"$rows"
}

# list_print NODE...: sets list, the value of synchronous_standby_names.
list_print() {
	local node slot names=

	for node; do
		slot_name "$node"
		names+=,$slot
	done
	list=${1:+"$# (${names#,})"}
}

is_streaming() {
	local slot

	slot_name "$1"
	among "$1" "$TOCSIN_REPLICAS" && [[ ${flushed[$slot]:-} ]]
}

# Sets listed, the nodes in the server's list, and wanted.  The senders reload at different times,
# so a change keeps the order of the list, and either removes or appends.
primary_choose() {
	local word node slot list

	for word in ${setting//[^a-z0-9_]/ }; do
		for node in $TOCSIN_NODES; do
			slot_name "$node"
			[[ $slot == "$word" ]] && listed+=("$node")
		done
	done
	list_print "${listed[@]}"
	[[ $list == "$setting" ]] || listed=()
	for node in "${listed[@]}"; do
		is_streaming "$node" && wanted+=("$node")
	done
	[[ ${wanted[*]} == "${listed[*]}" ]] || return 0
	for node in $TOCSIN_REPLICAS; do
		slot_name "$node"
		! among "$node" "${listed[*]}" && is_streaming "$node" &&
			((lag[$slot] <= ENTRY_LAG_BYTES)) && wanted+=("$node")
	done
	return 0
}

# A node that leaves the list is written to in any case: an interrupted write may be on its way.
primary_revoke() {
	local node stale=()

	for node in "${!scores[@]}"; do
		# It has left the package, and may return.
		! among "$node" "$TOCSIN_NODES" && is_eligible "${scores[$node]}" &&
			cmattr -p "$package" -n "$node" "$score_name=$STALE_SCORE"
	done
	for node in $TOCSIN_NODES; do
		[[ $node == "$me" ]] && continue
		if ! among "$node" "${listed[*]}"; then
			[[ ${scores[$node]:-} == "$STALE_SCORE" ]] || stale+=("$node")
		elif ! among "$node" "${wanted[*]}"; then
			say "$node is no longer synchronous: commits go on without it, and it cannot take over"
			stale+=("$node")
		fi
	done
	scores_write "$STALE_SCORE" "${stale[@]}"
}

# Commits begin to wait only when the checkpointer has read the list.  So $run/mark gets the
# position after a checkpoint, and the list of that time.  A checkpoint can outlast a monitor.
mark_request() {
	rm -f "$run/mark"
	: >"$run/mark"
	set -m
	{
		sql -v ON_ERROR_STOP=1 -c CHECKPOINT -c "SELECT pg_current_wal_flush_lsn() - '0/0',
			current_setting('synchronous_standby_names')" || echo 0 failed
	} >>"$run/mark" </dev/null &
	set +m
}

primary_grant() {
	local node slot mark marked waiting=() good=()

	for node in "${wanted[@]}"; do
		[[ ${scores[$node]:-} == "$REPLICA_SCORE" ]] || waiting+=("$node")
	done
	((${#waiting[@]})) || return 0
	if [[ -e $run/mark ]]; then
		read -r mark marked <"$run/mark" || return 0
	fi
	if [[ ${marked:-} != "$list" || $setting != "$list" ]]; then
		mark_request
		return
	fi
	for node in "${waiting[@]}"; do
		slot_name "$node"
		[[ ${sync_state[$slot]} == sync ]] && ((flushed[$slot] >= mark)) && good+=("$node")
	done
	((${#good[@]})) && scores_write "$REPLICA_SCORE" "${good[@]}" &&
		say "synchronous, and able to take over: ${good[*]}"
}

primary_update() {
	local listed=() wanted=() list written

	attributes_read || return
	primary_choose
	primary_revoke || return
	list_print "${wanted[@]}"
	read -r written <"$run/role.conf"
	if [[ $written != "synchronous_standby_names = '$list'" ]]; then
		rm -f "$run/mark"
		settings_write synchronous_standby_names "$list" && settings_reload || return
	elif [[ $setting != "$list" ]]; then
		say_once "the server has not taken the list '$list'; correct the errors in \
postgresql.conf, or run ALTER SYSTEM RESET synchronous_standby_names"
		rm -f "$run/mark"
		settings_reload
		return 1
	fi
	if [[ -z ${attributes[password]:-} ]] ||
	   ! among "${scores[$me]:-}" "$PRIMARY_SCORE $REPLICA_SCORE"; then
		primary_prepare || return
	fi
	[[ ${scores[$me]:-} == "$PRIMARY_SCORE" ]] || scores_write "$PRIMARY_SCORE" "$me" || return
	primary_grant
	return 0
}

# A server that recovers from the crash of a session, or refuses this one, has not failed.
primary_monitor() {
	local setting=
	local -A flushed=() lag=() sync_state=()

	if primary_survey; then
		primary_update || return "$DEGRADED"
		return "$PROMOTED"
	fi
	client pg_isready -q -t "$limit_s" -h "$socket_directory" -p "$port"
	(($? <= 1)) || fail "$ERROR" "PostgreSQL does not answer"
	return "$DEGRADED"
}
