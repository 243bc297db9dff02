# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2034
# Part of ocf:tocsin:postgresql: the settings that the server runs with.

# ALTER SYSTEM cannot override these.  A replica that stops at a recovery target would still
# confirm commits, and drop them when it is promoted.
readonly PINNED=(-c recovery_target= -c recovery_target_lsn= -c recovery_target_name=
	-c recovery_target_time= -c recovery_target_xid=
	-c "data_directory=$pgdata" -c "hba_file=$pgdata/pg_hba.conf"
	-c "ident_file=$pgdata/pg_ident.conf" -c "config_file=$run/postgresql.conf")

# settings_write NAME VALUE: the one setting that belongs to the role.  The server reads
# $run/postgresql.conf, so no copy or rewind brings it another node's settings.
settings_write() {
	printf "%s = '%s'\n" "$@" >"$run/role.new" && chmod 644 "$run/role.new" &&
		mv "$run/role.new" "$run/role.conf"
}

settings_clear() { settings_write primary_conninfo ''; }

settings_reload() { ! server_runs || kill -HUP "$postmaster"; }

# The administrator's file may change what stands above it.
settings_begin() {
	local blocks size slot path=${pgdata//\\/\\\\}

	read -r blocks size < <(stat -f -c '%a %S' "$pgdata") || return
	slot_name "$me"
	cat >"$run/postgresql.conf" <<-EOF
		listen_addresses = '*'
		recovery_init_sync_method = syncfs
		wal_keep_size = 256MB
		max_slot_wal_keep_size = $((blocks * size / 4 >> 20))MB
		include '${path//\'/\'\'}/postgresql.conf'
		port = $port
		hot_standby = on
		wal_log_hints = on
		wal_receiver_status_interval = 1s
		wal_receiver_timeout = $((2 * silence_s))s
		wal_retrieve_retry_interval = 1s
		primary_slot_name = '$slot'
		primary_conninfo = ''
		synchronous_standby_names = ''
		include 'role.conf'
	EOF
	chmod 644 "$run/postgresql.conf"
}

# Prints the name and the value of each limit in which a standby must not be below its primary.
limits_needed() {
	client pg_controldata "$pgdata" | sed -n -e 's/_xacts /_transactions /' \
		-e 's/_xact /_transaction /' -e 's/^\(max_[a-z_]*\) setting: */\1 /p'
}

# Notes the needed limits in $run/needed, and in $run/raised the options for those that the
# administrator's settings do not reach.
limits_find() {
	local name needed own

	limits_needed >"$run/needed"
	while read -r name needed; do
		own=$(client postgres -D "$pgdata" "${PINNED[@]}" -C "$name") || return
		((own >= needed)) || echo "--$name=$needed"
	done <"$run/needed" >"$run/raised"
}

# A standby pauses at the WAL record that raises a limit above its own, and cannot be promoted.
limits_have_changed() { [[ $(limits_needed) != "$(<"$run/needed")" ]]; }
