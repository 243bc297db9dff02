# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: runs and checks the hooks, which are the settings that hold a shell
# command.  $run/fault.NAME says why a hook cannot run.

load program shutdown timeline

# Seconds between two checks while all hooks work.
readonly HOOK_CHECK_S=60
# No real archive has so many timelines beyond that of the database.
readonly TIMELINES_MAX=100

# hook_expand COMMAND FILE PATH [RESTART-FILE]: sets expanded, with the placeholders filled in.
hook_expand() {
	expanded=${1//%%/$'\1'}
	expanded=${expanded//%f/$2} expanded=${expanded//%p/$3}
	expanded=${expanded//%r/${4:-000000000000000000000000}}
	expanded=${expanded//$'\1'/%}
}

# as_server SECONDS PROGRAM ARGUMENT...: with the server's user, directory and variables.
as_server() {
	"${as_owner[@]}" env -C "$pgdata" timeout -s KILL "$1" "${with_variables[@]}" "${@:2}" 7>&-
}

# hook_run SECONDS COMMAND FILE PATH
hook_run() {
	local expanded

	hook_expand "${@:2}"
	[[ $expanded ]] && as_server "$1" /bin/sh -c "$expanded" </dev/null
}

# server_process_find TITLE: sets process to that child of the postmaster.
server_process_find() {
	local title

	processes_survey
	for process in "${processes[@]}"; do
		{ read -rd '' title <"/proc/$process/cmdline"; } 2>/dev/null
		[[ "$title " != *": $1 "* ]] || return 0
	done
	return 1
}

# hook_processes_find TITLE: sets hook_shell to the shell that this process of the server waits for,
# and hook_processes to all processes of that hook.  Each child of the postmaster leads a session.
hook_processes_find() {
	local process path stat

	hook_shell='' hook_processes=()
	server_process_find "$1" || return
	for path in /proc/[0-9]*; do
		{ read -r stat <"$path/stat"; } 2>/dev/null || continue
		stat=${stat##*) ? }
		[[ ${stat#* * } == "$process "* && $path != "/proc/$process" ]] || continue
		hook_processes+=("${path##*/}")
		[[ $stat != "$process "* ]] || hook_shell=${path##*/}
	done
	[[ $hook_shell ]]
}

exit_code_print() {
	case $1 in
	126) echo "it exits with 126 (a program is not executable)" ;;
	127) echo "it exits with 127 (a program is missing)" ;;
	129 | 1[3-5]?) echo "it exits with $1 (signal $(kill -l "$1"))" ;;
	*) echo "it exits with $1, and PostgreSQL treats a code above 125 as fatal" ;;
	esac
}

# restore_probe COMMAND: asks for the history files after the caller's timeline, as each promotion
# does.  Sets fault, or advances timeline to the archive's newest.
restore_probe() {
	local file begin code newest path=pg_wal/RECOVERYHISTORY.$action
	local seconds=$((patience_s < HOOK_CHECK_S ? patience_s : HOOK_CHECK_S))

	for ((newest = timeline; newest < timeline + TIMELINES_MAX; newest++)); do
		printf -v file %08X.history $((newest + 1))
		begin=$SECONDS
		# Its output may have secrets.
		hook_run "$seconds" "$1" "$file" "$path" &>/dev/null
		code=$?
		[[ -e $pgdata/$path ]] || code=$((code ? code : 1))
		[[ ! -e $pgdata/$path ]] || "${as_owner[@]}" rm -f "$pgdata/$path"
		((code)) || continue
		if ((SECONDS - begin >= seconds)); then
			fault="it has not ended within $seconds s"
		elif ((code > 125)); then
			fault=$(exit_code_print $code)
		fi
		timeline=$newest
		return
	done
	fault="it reports success for files that do not exist"
}

# hook_examine NAME COMMAND: sets fault.  Only restore_command is run, since the others change things.
hook_examine() {
	fault=
	[[ $2 ]] || return 0
	if ! /bin/sh -n <<<"$2" 2>/dev/null; then
		fault="the shell finds a syntax error in it"
		return
	fi
	fault=$(programs_print "$2" |
		as_server "$patience_s" "$BASH" -c "$(declare -f programs_examine); programs_examine")
	[[ $fault || $1 != restore_command ]] || restore_probe "$2"
}

# hook_try NAME: for cmpgconf, after trial_run.  It only warns: the program may be installed later.
hook_try() {
	local fault timeline

	control_read
	timeline=${control[Latest checkpoints TimeLineID]:-1}
	hook_examine "$1" "$(trial_value "$1")"
	[[ -z $fault ]] || echo "warning: $1 cannot run: $fault"
}

hook_is_used() {
	case $1 in
	archive_command) [[ $(server_setting archive_mode) != off ]] ;;
	ssl_passphrase_command) [[ $(server_setting ssl) == on ]] ;;
	esac
}

# The checkpointer waits for archive_cleanup_command, even after a promotion.  Without checkpoints
# no replica becomes synchronous.  The server only warns if this hook is killed.  Sets fault.
cleanup_watch() {
	local hook_shell hook_processes cleanup

	hook_processes_find checkpointer || return 0
	delay_s=$RETRY_S
	note_read cleanup
	clock_read
	if [[ ${cleanup% *} != "$hook_shell" ]]; then
		echo "$hook_shell $now_s" >"$run/cleanup"
	elif [[ $primary == "$me" ]] && ((now_s - ${cleanup#* } >= patience_s)); then
		say "archive_cleanup_command holds up the primary's checkpoints, and is killed"
		server_signal KILL "${hook_processes[@]}"
	elif ((now_s - ${cleanup#* } >= HOOK_CHECK_S)); then
		fault="it has not ended within $HOOK_CHECK_S s"
	fi
}

# hook_problem_print NAME FAULT
hook_problem_print() {
	local effect="A takeover is slower, and goes on without this command"

	case $1 in
	archive_command) effect="This node cannot archive WAL" ;;
	archive_cleanup_command) effect="This node does not clean up the archive" ;;
	ssl_passphrase_command) effect="The server may not start again" ;;
	esac
	echo "$1 cannot run on $me: $2. $effect; repair the command on $me, or change it with cmpgconf"
}

# The job of the lane "hooks".  The caller has the variable timeline.
hooks_check() {
	local name text fault first='' delay_s='' current=$timeline

	for name in {restore,recovery_end,archive,archive_cleanup,ssl_passphrase}_command; do
		text=$(server_setting "$name" 2>/dev/null) || return
		[[ -z $text ]] || hook_is_used "$name" || text=
		[[ -z $text ]] || delay_s=${delay_s:-$HOOK_CHECK_S}
		hook_examine "$name" "$text"
		[[ $name != archive_cleanup_command ]] || cleanup_watch
		printf %s "$fault" >"$run/fault.$name"
		[[ -z $fault || $first ]] || first=$(hook_problem_print "$name" "$fault") delay_s=$RETRY_S
	done
	settings_put hook_problem %s "$first"
	((timeline == current)) || timeline_publish "$timeline"
	[[ $primary != "$me" || -s $run/fault.restore_command ]] || timeline_retract "$timeline"
	clock_read
	echo "${delay_s:+$((now_s + delay_s))}" >"$run/hooks_due"
}
