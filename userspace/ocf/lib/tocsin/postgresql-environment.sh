# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the parameters env_NAME, which become variables of the server.

# The server's WAL receiver is a client of libpq, and would obey these.
readonly LOGIN_VARIABLES="PG(PASSWORD|HOSTADDR|SERVICE|TARGETSESSIONATTRS|CHANNELBINDING|\
(SSL|GSS|REQUIRE).*)"
# A shell does not treat these as text.
readonly SHELL_VARIABLES='OPTIND|S?RANDOM|SECONDS|LINENO|HISTCMD|E?UID|PPID|SHELLOPTS|BASH.*'

environment_check() {
	local name

	for name in "${!OCF_RESKEY_env_@}"; do
		name=${name#OCF_RESKEY_env_}
		[[ $name == [A-Za-z_]* && ! $name =~ ^($SHELL_VARIABLES)$ ]] ||
			fail "$NOT_CONFIGURED" "env_$name does not name a variable that a shell passes on"
		[[ ! $name =~ ^($LOGIN_VARIABLES)$ ]] || fail "$NOT_CONFIGURED" "env_$name would change \
how the replicas log in to the primary; set $name in the backup tool's own configuration"
	done
}

environment_print() {
	local name quote="'\\''"

	for name in "${!OCF_RESKEY_env_@}"; do
		printf "export %s='%s'\n" "${name#OCF_RESKEY_env_}" "${!name//\'/"$quote"}"
	done
}

# The values may be secret, so they travel in a file, and never on a command line.
environment_write() {
	[[ ${!OCF_RESKEY_env_*} ]] || return 0
	install -o "$user" -m 400 /dev/null "$run/variables" && environment_print >"$run/variables" &&
		variables_find
}
