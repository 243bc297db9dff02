# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: schedules the inspection of the host, and reports its findings.

# This attribute of a node has a digest of each thing that the node lacks.  Among equal scores the
# cluster prefers the node with the fewest words there.
readonly LACKS=tocsin-lacks
# The inspection runs this many times less often while no new finding is likely.
readonly QUIET_FACTOR=10

# inspection_schedule OCCASION: a change of that text makes an inspection due at once.
inspection_schedule() {
	local lane=inspector inspection_period began_s=0 former_position='' former_occasion=''
	local position=${attributes[tocsin-record]:--} delay_s=

	position=${position##* }
	[[ ! -s $run/inspection ]] || read -r began_s former_position former_occasion <"$run/inspection"
	clock_read
	if [[ $former_occasion == "$1" ]]; then
		note_read inspection_period
		inspection_period=${inspection_period:-$RETRY_S}
		# A new need comes with new WAL, and the primary has what was created there.
		[[ -s $run/unmet || ($primary != "$me" && $position != "$former_position") ]] ||
			inspection_period=$((inspection_period * QUIET_FACTOR))
		((now_s - began_s >= inspection_period)) || return 0
	else
		# The delay leaves the processor to a takeover.
		delay_s=3
	fi
	job_runs && return
	echo "$now_s $position $1" >"$run/inspection"
	job_start - needs inspection_job $delay_s
}

# For a monitor.  It starts no process unless an inspection is due.
host_watch() {
	local node kind text outdated occasion program=current

	server_is_ready || return 0
	if [[ -s $run/unmet ]] && read -r _ kind text <"$run/unmet"; then
		[[ $kind != login || $primary != "$me" || $severity ]] || alarm "$text"
		degrade "$text"
	fi
	server_find
	if [[ ! /proc/$postmaster/exe -ef $bindir/postgres ]]; then
		[[ -e $bindir/postgres ]] && program=replaced || program=removed
		note_read outdated
		[[ -z $outdated ]] || degrade "$outdated"
	fi
	[[ $primary && ${#attributes[@]} != 0 ]] || return 0
	occasion=$postmaster/$primary/$program
	for node in $TOCSIN_NODES; do
		occasion+=/${attributes[$node/$LACKS]:-}
	done
	inspection_schedule "$occasion"
}
