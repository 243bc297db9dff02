# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2016
# Part of ocf:tocsin:postgresql: the local server and its data.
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

# Sets server_owner: the $run of the service that has started it, if any.  Call server_runs before.
server_is_own() {
	local word words=()

	server_owner=
	{ mapfile -d '' words <"/proc/$postmaster/cmdline"; } 2>/dev/null
	((${#words[@]})) || return 0	# it has just ended
	for word in "${words[@]}"; do
		[[ $word == "config_file=${run%/*}/"* ]] || continue
		word=${word#*=}
		server_owner=${word%/*}
	done
	[[ $server_owner == "$run" ]]
}

server_is_foreign() { ! server_is_own && [[ $server_owner ]]; }

server_check_idle() {
	! server_runs || server_is_own || [[ -d $run ]] ||
		fail "$NOT_INSTALLED" "a server runs in $pgdata; stop it, or the package's start will"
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
	local pid raised end=$((SECONDS + $1))

	mapfile -t raised <"$run/raised"
	setsid "${as_owner[@]}" "$bindir/postgres" -D "$pgdata" -c "recovery_target_timeline=$2" \
		"${PINNED[@]}" "${raised[@]}" </dev/null >&2 9>&- &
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
	settings_begin && data_make_standby && limits_find || return
	server_launch "${1:-20}" latest || server_launch "${1:-20}" current ||
		{ limits_have_changed && server_start "$@"; }
}

server_restart_primary() {
	server_stop && : >"$run/raised" && server_launch "$limit_s" latest
}

# For a server whose replay has paused.
server_restart_paused() {
	limits_have_changed || return
	say "the primary has raised a limit such as max_connections: restarting with its value"
	server_stop && server_start
}

# A fast shutdown sends the replicas all WAL.
server_stop() {
	rm -f "$run/server" "$run/mark"
	! server_runs ||
		client pg_ctl stop -s -D "$pgdata" -m fast -t $((limit_s * 2 / 3 + 1)) ||
		client pg_ctl stop -s -D "$pgdata" -m immediate -t $((limit_s / 6 + 1))
}

# pg_ctl refuses while the server still recovers from a crash.  A server that has paused for a
# limit ends when it is promoted.
server_promote() {
	local starts=0

	until client pg_ctl promote -s -D "$pgdata" -t "$limit_s"; do
		if server_runs; then
			[[ -e $pgdata/standby.signal ]] || return 0
			sleep 1
		else
			((++starts <= 3)) || return
			server_start || sleep 1
		fi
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
