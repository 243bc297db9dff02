# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the job in the background, for what may take hours.

# Seconds between tries of what has failed.
readonly RETRY_S=15
# The file of the job.  The lane "archive" closes the archive's gaps; "surveyor" compares settings;
# "inspector" finds what the host lacks.
lane=job

# Sets job_pid and job_subject.  The job holds its file open, which no heir of its number does.
job_runs() {
	[[ -e $run/$lane ]] && read -r job_pid job_subject <"$run/$lane" &&
		[[ /proc/$job_pid/fd/9 -ef $run/$lane ]]
}

# A site's command may have made process groups of its own, as timeout does.
job_end() {
	local path

	job_runs || return 0
	kill -KILL -- "-$job_pid"
	for path in /proc/[0-9]*; do
		[[ ! $path/fd/9 -ef $run/$lane ]] || kill -KILL -- "-${path##*/}" "${path##*/}" 2>/dev/null
	done
	while job_runs; do
		sleep 0.01
	done
}

jobs_end() { job_end && lane=archive job_end && lane=surveyor job_end && lane=inspector job_end; }

# job_start SUBJECT PART FUNCTION [DELAY].  In its own process group it outlives the action.
job_start() {
	job_end
	exec 9>"$run/$lane"
	set -m
	{
		action=$lane limit_s=3600
		[[ -z ${4:-} ]] || sleep "$4"
		load "$2" && "$3"
	} </dev/null >&2 &
	set +m
	echo "$! $1" >&9
	exec 9>&-
}

# job_join ORDER: the value of $COPY_ORDER.
job_join() {
	local delay_s=

	# A server has no slots during its promotion, and logins would only slow it down.
	! among "$primary=$REPLICA_SCORE" "${TOCSIN_SCORES:-}" || delay_s=1
	lane=archive job_end
	job_report waiting "for the primary $primary"
	job_start "$primary/$1" join replica_join $delay_s
}

# The caller has the variable timeline.
job_close_gaps() {
	local lane=archive

	[[ ! -s $run/gaps ]] || { job_runs && [[ $job_subject == "$primary" ]]; } ||
		job_start "$primary" gap gaps_close
}

# job_report STATE DETAIL [NAME=VALUE...]: the next monitor passes it on.
job_report() {
	printf '%s\n' "state=$1" "detail=$2" "${@:3}" >"$run/doing"
}

# job_fail DETAIL PROBLEM [SECONDS].  A monitor starts the job again.  The problem stays until the
# replica streams.
job_fail() {
	job_report waiting "$1"
	echo "$2" >"$run/trouble"
	sleep "${3:-$RETRY_S}"
	exit 1
}
