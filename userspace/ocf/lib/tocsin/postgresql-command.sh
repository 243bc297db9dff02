# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: builds a copy with the site's copy_command.

# A backup may be too old, or of another history.  So the copy counts as whole only after a server
# in its directory has caught up with the primary.

# Seconds for which that server may get no further WAL file.
readonly TRIAL_S=60

# command_run STAGE COMMAND HOST PORT [WITH-VARIABLES...].  The WAL goes to the disk of pg_wal.
command_run() {
	mkdir -m 700 "$1"
	"${@:5}" /usr/bin/env "PGDATA=$PWD/$1" "PRIMARY_HOST=$3" "PRIMARY_PORT=$4" /bin/sh -c "$2"
	[[ -s $1/PG_VERSION && ! -L $1/pg_wal ]] ||
		{ echo "copy_command must fill \$PGDATA, and make no link pg_wal" && exit 1; }
	mkdir -p "$1/pg_wal"
	mv -T "$1/pg_wal" "pg_wal/$1"
	ln -s "$PWD/pg_wal/$1" "$1/pg_wal"
	rm -f "$1"/{recovery.signal,postmaster.pid}
	: >"$1/standby.signal"
}

# command_finish STAGE.  pgBackRest writes the directory into restore_command.
command_finish() {
	[[ ! -e $1/postgresql.auto.conf ]] || sed -i "s,/$1,,g" "$1/postgresql.auto.conf"
	sync -f "$1/" "$1/pg_wal/" "$1"/pg_tblspc/*/
}

# tablespaces_erase VERSION PLACE...: no link leads to those of an interrupted command.
tablespaces_erase() {
	local place

	for place in "${@:2}"; do
		rm -rf "$place/PG_$1_"*
	done
}

command_await() {
	local files last='' moved_s=$SECONDS

	while sleep 1 && [[ -e /proc/$1 ]] && ((SECONDS - moved_s < TRIAL_S)); do
		pgdata=$copy server_is_ready && [[ $(query "$source replication=database" -c "
			SELECT state FROM pg_stat_replication WHERE application_name = 'copy_$slot'
			   AND replay_lsn - '0/0' >= $goal") == streaming ]] && return
		files=$(ls "$copy/pg_wal/archive_status" && cksum <"$copy/global/pg_control")
		[[ $files == "$last" ]] || moved_s=$SECONDS last=$files
	done
	return 1
}

command_prove() {
	local copy=$pgdata/$STAGE limits goal pid code=0

	read -r _ _ _ goal _ <<<"$source_point"
	mapfile -t limits < <(query "$source replication=database" -c "
		SELECT '--' || name || '=' || setting FROM pg_settings WHERE name IN ('max_connections',
			'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions',
			'max_locks_per_transaction')")
	copy_version=$source_version server_find
	install -d -o "$user" -m 700 "$run/trial" || return
	"${as_owner[@]}" "${with_variables[@]}" "$bindir/postgres" \
		-D "$copy" "${limits[@]}" "--data_directory=$copy" \
		"--hba_file=$copy/pg_hba.conf" "--ident_file=$copy/pg_ident.conf" --listen_addresses= \
		"--unix_socket_directories=$run/trial" "--external_pid_file=$run/trial/pid" \
		--recovery_target{,_lsn,_name,_time,_xid}= --recovery_target_timeline=latest \
		--{ssl,archive_mode,huge_pages,logging_collector}=off --hot_standby=on \
		--shared_buffers=128MB --recovery_min_apply_delay=0 --recovery_init_sync_method=syncfs \
		--wal_receiver_status_interval=1 "--primary_slot_name=$slot" \
		"--primary_conninfo=$source application_name=copy_$slot" 9>&- &
	pid=$!
	command_await $pid || code=1
	server_signal "$( ((code)) && echo QUIT || echo INT)" $pid
	wait $pid && return $code
}

# Fails if pg_basebackup must make the copy.  The command runs once until the replica streams.
command_copy() {
	local route

	[[ ! -s $run/commanded ]] || return
	if ((${#mappings[@]})); then
		# The command writes tablespaces in place.
		has_data && say "copy_command is not used: it would overwrite the tablespaces" && return 1
		owner data_erase "$STAGE" || return
		owner tablespaces_erase "$source_version" "${!needs[@]}" || return
	fi
	say "copying the database with copy_command"
	job_report copying "with copy_command"
	note_read route
	if owner command_run "$STAGE" "$OCF_RESKEY_copy_command" "$route" "$port" \
		"${with_variables[@]}" &&
	   job_report copying "replays the WAL since the backup" && command_prove &&
	   owner command_finish "$STAGE"; then
		echo succeeded >"$run/commanded"
		return 0
	fi
	echo failed >"$run/commanded"
	say "copy_command has given no copy that can follow $primary; pg_basebackup takes its place"
	copy_discard "${!needs[@]}"
	return 1
}
