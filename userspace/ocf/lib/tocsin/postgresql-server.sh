# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2016
# Part of ocf:tocsin:postgresql: the local server, its data and its settings.
# Root does not write to the data, because their owner could lead it astray with links.

as_owner=(setpriv --reuid "$user" --regid "$user" --init-groups --reset-env --)

has_data() { [[ -s $pgdata/PG_VERSION && ! -e $incomplete ]]; }

# Is there nothing in the data directory that must be kept?
is_free() { [[ -e $incomplete || ! -e $pgdata || -z $(ls -A "$pgdata") ]]; }

# Sets slot: the node's name in pg_replication_slots and in synchronous_standby_names.
slot_name() {
	slot=${1,,}
	slot=tocsin_${slot//[^a-z0-9]/_}
}

# Sets bindir.  Debian and PostgreSQL's own RPM packages have one for each version.
server_find() {
	local version='[1-9][0-9]' found

	bindir=${OCF_RESKEY_bindir:-}
	[[ $bindir ]] && return
	[[ -s $pgdata/PG_VERSION ]] && read -r version <"$pgdata/PG_VERSION"
	bindir=/usr/bin
	for found in /usr/pgsql-$version/bin/postgres /usr/lib/postgresql/$version/bin/postgres; do
		[[ -x $found ]] && bindir=${found%/*}
	done
	return 0
}

# client PROGRAM ARGUMENT...
client() {
	server_find
	"${as_owner[@]}" "$bindir/$1" "${@:2}"
}

# Sets postmaster, socket_directory and server_status.
server_runs() {
	local lines

	{ mapfile -t lines <"$pgdata/postmaster.pid"; } 2>/dev/null || return
	postmaster=${lines[0]:-} socket_directory=${lines[4]:-} server_status=${lines[7]:-}
	[[ $postmaster =~ ^[0-9]+$ && /proc/$postmaster/cwd -ef $pgdata ]]
}

server_is_ready() { server_runs && [[ $server_status == ready* ]]; }

# The arguments are psql's.  Call server_runs before.
sql() {
	client psql -qAtXw -F ' ' -h "$socket_directory" -p "$port" -d postgres "$@"
}

server_check_port() {
	local hex

	printf -v hex %04X "$port"
	grep -Eqs "^ *[0-9]+: [0-9A-F]+:$hex [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6 ||
		return 0
	server_check_debian
	fail "$NOT_INSTALLED" "another program listens on port $port; stop it, or set another port"
}

# Debian makes a database "main" when the server is installed, and starts it at each boot.
server_check_debian() {
	local path version name

	for path in /etc/postgresql/*/*; do
		grep -Eqs "^ *port *= *$port\b" "$path/postgresql.conf" || continue
		grep -qs '^ *auto' "$path/start.conf" || continue
		IFS=/ read -r _ _ _ version name <<<"$path"
		fail "$NOT_INSTALLED" "Debian's database $version/$name has port $port; set another \
port, or delete that database with: pg_dropcluster --stop $version $name"
	done
}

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

# The slots of a former primary would keep WAL for nobody.  ALTER SYSTEM would override role.conf.
data_make_standby() {
	"${as_owner[@]}" sh -ec 'cd "$1"
		: >standby.signal
		rm -rf postmaster.pid pg_replslot/tocsin_*
		ours="^ *(primary_conninfo|primary_slot_name|synchronous_standby_names)\b"
		! grep -Eqs "$ours" postgresql.auto.conf || sed -Ei "/$ours/d" postgresql.auto.conf
		' sh "$pgdata"
}

# server_launch SECONDS TIMELINE: succeeds if it is ready, or still recovers after that time.
server_launch() {
	local pid end=$((SECONDS + $1))

	setsid "${as_owner[@]}" "$bindir/postgres" -D "$pgdata" -c "recovery_target_timeline=$2" \
		-c "config_file=$run/postgresql.conf" </dev/null >&2 9>&- &
	pid=$!
	until server_runs && [[ $server_status == ready* || $SECONDS -ge $end ]]; do
		[[ -e /proc/$pid ]] || return
		sleep 0.1
	done
	: >"$run/server"
}

# server_start [SECONDS]: always as a standby.  One that knows of a timeline from which it has
# diverged starts only on its own timeline, and is rewound from there.
server_start() {
	server_find
	settings_begin && data_make_standby || return
	server_launch "${1:-20}" latest || server_launch "${1:-20}" current
}

# A fast shutdown sends the replicas all WAL.
server_stop() {
	rm -f "$run/server" "$run/mark"
	! server_runs ||
		client pg_ctl stop -s -D "$pgdata" -m fast -t $((limit_s * 2 / 3 + 1)) ||
		client pg_ctl stop -s -D "$pgdata" -m immediate -t $((limit_s / 6 + 1))
}

# pg_ctl refuses while the server still recovers from a crash.
server_promote() {
	until client pg_ctl promote -s -D "$pgdata" -t "$limit_s"; do
		server_runs || return
		[[ -e $pgdata/standby.signal ]] || return 0
		sleep 1
	done
}

# The data of a node that was chosen by hand may have forked from the others' under the same
# timeline number, which pg_rewind does not notice.  Nodes with another lineage are copied anew.
lineage_begin() {
	"${as_owner[@]}" sh -ec 'cat /proc/sys/kernel/random/uuid >"$1/tocsin_lineage"
		sync "$1/tocsin_lineage" "$1"' sh "$pgdata"
}

# From here to data_complete the data count as none, also after a power failure.
data_begin() {
	[[ -d ${pgdata%/*}/ ]] || install -d -m 755 "${pgdata%/*}" || return
	mkdir -p "$incomplete" && sync "${pgdata%/*}/"
}

data_complete() { rmdir "$incomplete" && sync "${pgdata%/*}/"; }

data_clear() {
	data_begin || return
	[[ -d $pgdata ]] || install -d -o "$user" -g "$user" -m 700 "$pgdata" || return
	[[ -n $(ls -A "$pgdata") ]] || chown -h "$user:" "$pgdata" || return
	"${as_owner[@]}" sh -ec 'cd "$1"
		chmod 700 .
		[ ! -s PG_VERSION ] || rm -rf pg_tblspc/*/PG_"$(cat PG_VERSION)"_*
		find . -mindepth 1 -delete' sh "$pgdata"
}
