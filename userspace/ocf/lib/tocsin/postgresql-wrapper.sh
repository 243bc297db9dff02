# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: keeps a standby going when a hook of its recovery fails or hangs.
#
# PostgreSQL ends if such a hook is killed or exits above 125.  The standby is then started with
# $run/wrapper in the place of these hooks.  The wrapper reads the site's command at each call, so a
# repair needs no further restart.

load hook

readonly RECOVERY_HOOKS=(restore_command recovery_end_command)
# The shell of the hook that wrapper_unblock has seen last, and since when.
watched_shell='' watched_s=0

# wrapper_main NAME RESTART-FILE [FILE PATH]: the server runs it.  $run/exit.NAME gets the exit code.
wrapper_main() {
	local text expanded code

	[[ ! -s $run/fault.$1 ]] || return 1
	text=$("$bindir/postgres" -D . -c "data_directory=$PWD" -c "config_file=$run/postgresql.conf" \
		-C "$1") || return 1
	[[ $text ]] || { [[ $1 != restore_command ]]; return; }
	hook_expand "$text" "${3:-%f}" "${4:-%p}" "$2"
	/bin/sh -c "$expanded"
	code=$?
	echo $code >"$run/exit.$1"
	return $((code > 125 ? 1 : code))
}

# Sets wrapping to the server's options.  Fails if the site has no such hook.
wrapper_install() {
	local name

	[[ $(server_setting restore_command)$(server_setting recovery_end_command) ]] || return
	for name in "${RECOVERY_HOOKS[@]}"; do
		install -o "$user" -m 600 /dev/null "$run/exit.$name" || return
	done
	settings_put wrapper '%s\nwrapper_main "$@"\n' \
		"$(declare -p run bindir && declare -f hook_expand wrapper_main)" || return
	wrapping=(-c "restore_command=$BASH $run/wrapper restore_command %r %f %p"
		-c "recovery_end_command=$BASH $run/wrapper recovery_end_command %r")
	say "starting PostgreSQL so that it survives a failure of restore_command or recovery_end_command"
}

# wrapper_skip NAME FAULT: the wrapper leaves that hook out until a check finds no fault.
wrapper_skip() {
	lane=hooks job_end
	[[ -s $run/fault.$1 ]] || echo "$2" >"$run/fault.$1"
	echo 1 >"$run/hooks_due"
	: >"$run.crashed"
}

# A restore_command that outlives its server could overwrite the file that the next server fetches.
server_kill_with_hook() {
	local hook_shell hook_processes

	hook_processes_find startup
	server_kill || return
	server_signal KILL "${hook_processes[@]}" || :
}

# wrapper_unblock SECONDS: for each round of a wait for the recovery.  Succeeds if it has
# killed the server, because one call of a hook has lasted so long, or the hook is known to be faulty.
wrapper_unblock() {
	local hook_shell hook_processes name=restore_command

	hook_processes_find startup || return
	[[ $hook_shell == "$watched_shell" ]] || watched_shell=$hook_shell watched_s=$SECONDS
	# The server removes standby.signal before its last call of restore_command.
	[[ -e $pgdata/standby.signal ]] ||
		grep -qsa RECOVERYHISTORY "/proc/$hook_shell/cmdline" || name=recovery_end_command
	[[ -s $run/fault.$name && ! -e $run/wrapper ]] || ((SECONDS - watched_s >= $1)) || return
	wrapper_skip $name "it has not ended within $1 s"
	say "restarting PostgreSQL without $name: $(<"$run/fault.$name")"
	server_kill_with_hook
}

# After a promotion.  $run/omitted is for the status.
wrapper_tell() {
	local name code fault omitted=

	for name in "${RECOVERY_HOOKS[@]}"; do
		read -r code <"$run/exit.$name"
		if [[ -s $run/fault.$name ]]; then
			fault=$(<"$run/fault.$name")
		elif [[ $code == [12][0-9][0-9] ]] && ((code > 125)); then
			fault=$(exit_code_print "$code")
		else
			continue
		fi
		say "$me was promoted without $name: $fault"
		omitted+=${omitted:+ and }$name
	done
	printf %s "$omitted" >"$run/omitted"
}
