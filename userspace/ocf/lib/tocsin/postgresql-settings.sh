# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: changes to the settings of a running server.

# The server reads $run/postgresql.conf, which includes site.conf and role.conf.  So no copy or
# rewind brings it another node's role.

readonly ROLE_RULE="host replication,postgres $ROLE all scram-sha-256"
# Attributes: the book of cmpgconf's changes, and the primary with the digest of its settings.
readonly BOOK=tocsin-settings SURVEY=tocsin-survey

# settings_put FILE FORMAT ARGUMENT...
settings_put() {
	local new=$run/$1.$BASHPID

	# shellcheck disable=SC2059
	(umask 022 && printf "${@:2}" >"$new") && mv "$new" "$run/$1"
}

# settings_write NAME VALUE...: the settings that belong to the role.
settings_write() { settings_put role.conf "%s = '%s'\n" "$@"; }

settings_clear() { settings_write primary_conninfo ''; }

settings_use_site() {
	local path=${pgdata//\\/\\\\}

	settings_put site.conf "include '%s/postgresql.conf'\n" "${path//\'/\'\'}" && : >"$run/broken"
}

# Prints the first error in the administrator's files, if any.
settings_error() {
	local said

	said=$(client postgres -D "$pgdata" -c "data_directory=$pgdata" -C port 2>&1) && return
	said=${said%%$'\n'*}
	echo "${said#*:  }"
}

# One typo makes the server ignore all files, also the list that commits wait for.  The present
# values then take the place of the administrator's files, until those are correct.
settings_reload() {
	local error

	server_runs && kill -HUP "$postmaster" || return 0
	[[ ! -s $run/broken ]] && error=$(settings_error) && [[ $error ]] || return 0
	echo "$error" >"$run/broken"
	install -o "$user" -m 600 /dev/null "$run/valid.conf" && sql -c "
		SELECT name || ' = ' || replace(ltrim(quote_literal(setting), 'E'), E'\n', E'\\\\n') FROM (
			SELECT 0 n, name, setting FROM pg_settings WHERE source = 'configuration file'
			UNION SELECT seqno, name, setting FROM pg_file_settings
			WHERE error IS NULL AND current_setting(name, true) IS NOT NULL
			AND lower(name) NOT IN (SELECT lower(name) FROM pg_settings
						WHERE source <> 'client')) valid
		WHERE name NOT IN ('sync_replication_slots', 'synchronized_standby_slots')
		ORDER BY n" >"$run/valid.conf" &&
		settings_put site.conf "include 'valid.conf'\n" && kill -HUP "$postmaster"
	return 0
}

settings_recheck() {
	local error

	error=$(settings_error)
	if [[ $error ]]; then
		degrade "the server on $me keeps its former settings, and would not start again: $error"
	else
		settings_use_site && settings_reload
	fi
}

# Before a start.  A copy may have only a part of a change that came after its job read the attributes.
settings_catch_up() {
	local known=

	[[ $action != job || ! -e $pgdata/backup_label ]] || known=${attributes[$BOOK]:-0}
	: >"$run/notes"
	load changes
	changes_catch_up "${known%%[!0-9]*}"
}

settings_were_edited() {
	local file count=0

	while IFS= read -r file; do
		[[ $file -nt $run/watched.$count || $file -ot $run/watched.$count ]] && return
		count=$((count + 1))
	done <"$run/watched"
	return 1
}

# Adds the last survey to a monitor's report.  It starts no process unless something has changed.
settings_watch() {
	local lacks notes broken surveyed occasion line lane=surveyor detail=

	[[ -s $run/environment ]] ||
		(umask 077 && declare -p "${!OCF_@}" "${!TOCSIN_@}" PATH >"$run/environment")
	[[ $primary && ${#attributes[@]} != 0 ]] && server_is_ready || return 0
	for line in lacks notes broken surveyed; do
		note_read "$line"
	done
	[[ -z $lacks ]] || degrade "$me lacks a change of cmpgconf, and keeps trying: ${lacks:0:400}"
	occasion="$postmaster $primary ${attributes[$BOOK]:--} ${attributes[$SURVEY]:--} ${#broken}"
	if ! job_runs && { [[ $surveyed != "$occasion" ]] || settings_were_edited; }; then
		# The delay leaves the processor to a takeover.
		job_start - survey survey_job 3
	fi
	[[ $notes && ${report[*]} != *$'\n'detail=* ]] || return 0
	for line in "${!report[@]}"; do
		[[ ${report[line]} == detail=* ]] && report[line]+=", $notes" detail=1
	done
	[[ $detail ]] || report+=("detail=$notes")
}

# list_print NODE...: sets list, the value of synchronous_standby_names, and list_slots.
list_print() {
	local node slot

	list_slots=
	for node; do
		slot_name "$node"
		list_slots+=${list_slots:+,}$slot
	done
	list=${1:+"$# ($list_slots)"}
	! among "$strict" "$YES" || list=${list:-'1 (no_replica)'}
}

access_prepend() {
	sed -i --follow-symlinks "1i $1" pg_hba.conf
	sync pg_hba.conf
}

# A site's own pg_hba.conf gets the line back, unless it has a rule of its own for the role.
access_ensure() {
	local rules line=$ROLE_RULE

	{ mapfile -t rules <"$pgdata/pg_hba.conf"; } 2>/dev/null
	((${#rules[@]})) && [[ ${rules[*]%%#*} != *"$ROLE"* ]] || return 0
	if owner access_prepend "$line" 2>/dev/null; then
		say "added to pg_hba.conf: $line"
		settings_reload
	else
		degrade "$pgdata/pg_hba.conf on $me cannot be changed; begin it with '$line', and reload"
	fi
}
