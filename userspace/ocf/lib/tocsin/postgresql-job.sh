# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the job in the background, for what may take hours.

# Seconds between tries of what has failed.
readonly RETRY_S=15
# The file of the job.  The lane "archive" closes the archive's gaps; "surveyor" compares settings;
# "inspector" finds what the host lacks; "hooks" checks the shell commands among the settings.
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

jobs_end() {
	local lane

	for lane in job archive surveyor inspector hooks; do
		job_end || return
	done
}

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

# Adds the last check of the hooks to a monitor's report.  The next check is due after each survey of
# the settings, and at the time in $run/hooks_due if a hook is set.
job_check_hooks() {
	local lane=hooks hook_problem hooks_due omitted timeline file words=" ${report[*]} "

	note_read hook_problem
	[[ -z $hook_problem ]] || degrade "$hook_problem"
	[[ $primary && $words == *' state='@(primary|streaming)' '* && $words == *' timeline='* ]] ||
		return 0
	note_read omitted
	[[ -z $omitted ]] || report+=("detail=promoted without $omitted")
	timeline=${words#* timeline=} timeline=${timeline%% *}
	if [[ ${attributes[$TIMELINE]:-} ]]; then
		# With this note an ordinary promotion need not read the attributes.
		printf -v file %08X.history "$timeline"
		{ [[ ! ${attributes[$TIMELINE]#* } > $file ]] || echo 1; } >"$run/timeline_taken"
	fi
	note_read hooks_due
	[[ $run/surveyed -nt $run/$lane ]] || ((hooks_due && now_s >= hooks_due)) || return 0
	job_runs && return
	echo $((now_s + RETRY_S)) >"$run/hooks_due"
	job_start - hook hooks_check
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
