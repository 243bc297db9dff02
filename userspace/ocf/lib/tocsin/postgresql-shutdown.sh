# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: stops the server, also one that hangs.

load data

# server_signal SIGNAL PID...
server_signal() {
	# shellcheck disable=SC2016
	(($# < 2)) || "${as_owner[@]}" sh -c 'kill -s "$0" "$@"' "$@" 2>/dev/null
}

# Sets processes, senders, archiver to its title, and working to the titles of those that use a CPU
# or wait for a disk.  A sender spins while it waits for its peer.
processes_survey() {
	local path stat title

	processes=() senders=() archiver='' working=''
	for path in /proc/[0-9]*; do
		[[ $path/cwd -ef $pgdata ]] || continue
		{ read -r stat <"$path/stat"; } 2>/dev/null || continue
		[[ $stat == *'(postgres) '* || $stat == *'(postmaster) '* ]] || continue
		{ read -rd '' title <"$path/cmdline"; } 2>/dev/null
		processes+=("${path##*/}")
		case $title in
		*': walsender '*) senders+=("${path##*/}") ;;
		*': archiver'*) archiver=$title ;;
		*': '*) [[ ${stat##*) } != [RD]* ]] || working+=$title ;;
		esac
	done
}

processes_await() {
	local polls

	for ((polls = $1 * 10; polls; polls--)); do
		processes_survey
		((${#processes[@]})) || return 0
		[[ -z ${2:-} ]] || server_signal "$2" "${processes[@]}"
		sleep 0.1
	done
	return 1
}

server_kill() {
	rm -f "$run/server"
	processes_await "$patience_s" KILL
}

# After pg_ctl restart the server is outside the service's cgroup.  It must end even if its
# postmaster has crashed, or its directory or pid file is gone.
strays_kill() {
	local path name postmaster

	for path in /proc/[0-9]*; do
		{ read -r name <"$path/comm"; } 2>/dev/null || continue
		[[ $name == postgres ]] || continue
		postmaster=${path##*/}
		server_is_own
		[[ $server_owner == "$run" ]] || continue
		pgdata=/proc/self/fd/8 processes_await "$patience_s" KILL 8<"$path/cwd" ||
			[[ ! -d $path/cwd ]] || return
	done
	processes_await "$patience_s" KILL
}

# shutdown_await MODE.  A checkpoint may take long; a shutdown in which nothing works may not.
shutdown_await() {
	local polls=0 since=$SECONDS end=$((SECONDS + limit_s * 2 / 3 + 1)) titles=

	while server_runs; do
		sleep 0.1
		((++polls > 3)) || continue
		processes_survey
		if [[ $archiver && -z ${senders[*]} ]] && control_read && data_are_closed; then
			: >"$run/archiving"
			[[ $1 != leave ]] || return 0
			[[ $1 != abort ]] || return 1
			[[ $titles == *"$archiver"* ]] || since=$SECONDS titles+=$archiver
			sleep 0.5
		fi
		[[ -z $working || $server_status != stopping* ]] || since=$SECONDS
		((SECONDS - since <= patience_s / 3)) || server_signal TERM "${senders[@]}"
		((SECONDS - since <= patience_s && SECONDS < end)) || return 1
	done
}

# server_stop [leave|abort]: what becomes of an archiver that is still at work; by default it is
# waited for.  A fast shutdown sends the replicas all WAL.
server_stop() {
	server_runs || [[ ! -e $run/server ]] || strays_kill || return
	rm -f "$run"/{server,mark,senders,uncompared,refused,unfit}
	server_runs || return 0
	if ! server_is_hung; then
		server_signal INT "$postmaster"
		shutdown_await "${1:-}" && return
		if server_is_archiving; then
			say "the archiver has not finished, and is ended"
		else
			say "the shutdown has not finished, and is aborted"
		fi
		server_signal QUIT "$postmaster"
		processes_await 2 && return
	fi
	say "PostgreSQL does not react, and is killed"
	server_kill
}
