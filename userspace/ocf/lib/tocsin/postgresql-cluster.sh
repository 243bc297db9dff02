# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: what it reads from the cluster, and tells it.

# cmrunpkg --copy sets this attribute.
readonly COPY_ORDER=tocsin-copy
# This attribute names the archive's newest history file, if a node has found one beyond its own.
readonly TIMELINE=tocsin-timeline
declare -gA scores=() attributes=()
# Lines NAME=VALUE for the status, and the first problem that this monitor has found.
report=() problem='' severity=

say() { printf '%(%F %T)T postgresql: %s\n' -1 "$*" >&2 || :; }

# For what each monitor would say again.
say_once() {
	local said

	note_read said
	[[ $said == "$*" ]] && return
	echo "$*" >"$run/said"
	say "$@"
}

fail() {
	echo "ocf-exit-reason:${2//$'\n'/ }" >&2
	exit "$1"
}

# note_read NAME: sets that variable to the content of $run/NAME, if any.
note_read() {
	printf -v "$1" ''
	[[ ! -s $run/$1 ]] || read -rd '' "${1?}" <"$run/$1" || :
}

# The timeouts of a promote begin anew.
progress_tell() { [[ -z ${TOCSIN_PROGRESS:-} ]] || echo >"$TOCSIN_PROGRESS"; }

degrade() { problem=${problem:-${1//[[:cntrl:]]/ }}; }

# For a problem that clients suffer from.  It goes before the others.
alarm() {
	[[ $severity ]] || problem=
	severity=critical
	degrade "$1"
}

# Fails if there is a problem.
report_send() {
	local refused former

	note_read refused
	[[ -z $refused ]] || degrade "$(login_advice "$refused")"
	[[ ! -s $run/broken ]] || settings_recheck
	if [[ ${TOCSIN_PRIMARY_ADDRESSES:-} ]] && server_is_ready && [[ $server_address != '*' ]]; then
		among "${pooler,,}" "$YES" || { load listen && listen_check; }
	fi
	job_check_hooks
	settings_watch
	if cd -P "$pgdata" 2>/dev/null; then
		for former in "$PWD".old-????????T??????; do
			[[ ! -d $former ]] || degrade "$former on $me has the data from before copying, \
perhaps with rows that the primary lacks; save what you need, and remove or rename it"
		done
		cd / || return
	fi
	load host
	host_watch
	printf '%s\n' "${report[@]}" ${problem:+"problem=$problem"} ${severity:+"severity=$severity"} \
		>"${TOCSIN_REPORT:-/dev/null}"
	[[ $problem ]] || { : >"$run/said" && return; }
	say_once "$problem"
	return 1
}

# cmservice has read these just before a periodic monitor.  No other program may see the password.
given_table=${TOCSIN_ATTRIBUTES:-}
unset TOCSIN_ATTRIBUTES

# attributes_read [TABLE]: fills scores[NODE], attributes[NAME] and attributes[NODE/NAME].
attributes_read() {
	local table=${1:-} node name value

	[[ $table ]] || table=$(cmattr -p "$package") || return
	scores=() attributes=()
	while read -r _ node _ name value; do
		if [[ $name == "$score_name" ]]; then
			scores[$node]=$value
		elif [[ $node == - ]]; then
			attributes[$name]=$value
		else
			attributes[$node/$name]=$value
		fi
	done <<<"${table%$'\n'}"
}

# The arguments are cmattr's.  A durable write waits for the disks of all members.
attribute_write() { timeout --foreground "$patience_s" cmattr -p "$package" "$@"; }

is_eligible() { [[ $1 && $1 != -* ]]; }

is_chosen() { is_eligible "$1" && ! among "$1" "$PRIMARY_SCORE $REPLICA_SCORE"; }

is_asynchronous() { among "${1,,}" "${asynchronous,,}"; }

# scores_write SCORE NODE...  crm_master starts faster than cmattr.
scores_write() {
	local node pid pids=() code=0 bound=()

	# A monitor that waits too long for another node's disk would count as failed.
	[[ $action != monitor ]] || bound=(timeout --foreground 10)
	for node in "${@:2}"; do
		"${bound[@]}" crm_master -l forever -N "$node" -v "$1" &
		pids+=($!)
	done
	for pid in "${pids[@]}"; do
		wait "$pid" || code=1
	done
	return $code
}

scores_revoke() {
	local node others=()

	for node in $TOCSIN_NODES; do
		[[ $node == "$me" ]] || others+=("$node")
	done
	scores_write "$STALE_SCORE" "${others[@]}"
}

# addresses_find NODE: sets addresses.
addresses_find() {
	local pair

	addresses=('')
	for pair in $TOCSIN_ALL_ADDRESSES; do
		[[ $pair != "$1="?* ]] || IFS=, read -ra addresses <<<"${pair#*=}"
	done
}

# source_find NODE: sets source, with which the role of the replication logs in there.  Sets detour
# if the address that has worked last is not the node's first.
source_find() {
	local addresses route

	addresses_find "$1"
	note_read route
	detour=
	! among "$route" "${addresses[*]:1}" || detour=$route
	source_print "${detour:-${addresses[0]}}"
}

source_print() {
	source="host=$1 port=$port user=$ROLE passfile=$run/pgpass"
	source+=" connect_timeout=$((2 * silence_s)) tcp_user_timeout=$((2000 * silence_s))"
	source+=" keepalives_idle=$silence_s keepalives_interval=1"
}

password_write() {
	local pgpass line="*:*:*:$ROLE:${attributes[password]:-}" new=$run/pgpass.$BASHPID

	note_read pgpass
	[[ $line == *: || $line == "$pgpass" ]] && return
	(umask 077 && echo "$line" >"$new") && chown "$user" "$new" && mv "$new" "$run/pgpass"
}
