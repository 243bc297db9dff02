# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: cmpgconf.  cmpgconf_* run where it was given, and node_* on each node.
#
# All nodes that answer save the new book and try it.  One write of an attribute then decides.

load survey syntax effect saved

# Exit codes of node_*, beside 0 and 1; and that of cmexec.
readonly NO_SERVER=7 NO_ANSWER=255

# refuse TEXT [CODE]
refuse() {
	printf 'cmpgconf: %s\n' "$1" >&2
	exit "${2:-1}"
}

caution() { printf 'cmpgconf: warning: %s\n' "$1" >&2; }

node_serves() { [[ -s $run/environment ]] && has_data && server_is_ready; }

node_query() { survey_query "$@" || { login_advice "$(query_error)" >&2 && return 1; }; }

# A session tries a value as its default.
session_try() {
	local said value

	value=$(trial_value "$1")
	value=${value//\\/\\\\}
	said=$("${as_owner[@]}" env "PGOPTIONS=-c$1=${value//[[:space:]]/\\ } -cstatement_timeout=0" \
		"$bindir/psql" -Xw -h "$socket_directory" -p "$port" -c 'SELECT pg_catalog.pg_sleep(0.1)' \
		-d "dbname=postgres connect_timeout=$patience_s" 2>&1) ||
		[[ $1 == idle_session_timeout ]] || trial_complain "no session would work with this $1: \
${said#*:  }"
}

# setting_try NAME [= VALUE]: asks the running server.
setting_try() {
	local context count

	context=$(node_query -c "SELECT context FROM pg_settings WHERE lower(name) = '$1'") || return
	if [[ -z $context && $1 != *.* ]]; then
		[[ -z $2 ]] && grep -qsi "^[0-9]* *$1 = " "$pgdata/postgresql.auto.conf" \
			"$books/${attributes[$BOOK]:-}" && return
		trial_complain "PostgreSQL has no setting $1"
	elif [[ $2 && $1 == *_command && $1 != *.* ]]; then
		load hook && hook_try "$1"
	elif [[ $1 == max_prepared_transactions ]]; then
		count=$(node_query -c 'SELECT count(*) FROM pg_prepared_xacts') || return
		[ "$(trial_value "$1")" -ge "$count" ] ||
			trial_complain "the prepared transactions need at least $1 = $count"
	elif [[ $2 && $context == *@(user|backend) ]]; then
		session_try "$1"
	fi
}

# node_try ID NODE
node_try() {
	local serial name value

	book_fetch "$@" || trial_complain "it cannot copy $books/$1 from $2" || return
	node_serves || return $NO_SERVER
	changes_lock && attributes_read && trial_run "$(changes_due "$1")" || return 1
	while read -r serial name value; do
		[[ $serial != "${1%-*}" || $name == - ]] || setting_try "$name" "$value" || return 1
	done <"$books/$1"
}

# Adds the line "replica" to a replica's survey.
node_report() { survey_print && { [[ ! -e $pgdata/standby.signal ]] || echo replica; }; }

# node_take [ID]
node_take() {
	! book_is_here "${1:--}" || book_adopt "$1"
	[[ -s $run/environment ]] && has_data && server_runs || return $NO_SERVER
	changes_catch_up || trial_complain "$(<"$run/lacks")" || return
	node_report || :
}

node_survey() {
	node_serves || return $NO_SERVER
	node_report || trial_complain "$(login_advice "$(query_error)")"
}

# The agent's session has values of its own, and a session's units are easier to read.
node_show() {
	local name

	node_serves || return $NO_SERVER
	for name; do
		if [[ $name == pg_hba.conf ]]; then
			"${as_owner[@]}" grep -Eav '^\s*(#|$)' "$pgdata/$name"
			continue
		fi
		survey_query -c "SELECT '$name =', CASE WHEN source ~ 'client|user|database'
			OR strpos(setting, '$run/wrapper ') > 0
			THEN coalesce(said, boot_val) ELSE current_setting('$name') END ||
			CASE WHEN error IS NULL THEN '' ELSE ' (its files have ' || said || ')' END ||
			coalesce('  # ' || substring(f.sourcefile, '[^/]*\$'), '')
			FROM (SELECT) one LEFT JOIN pg_settings ON lower(name) = '$name' LEFT JOIN (
				SELECT setting said, error, sourcefile FROM pg_file_settings
				WHERE lower(name) = '$name' ORDER BY seqno DESC LIMIT 1) f ON true" ||
			trial_complain "$(query_error)" || return
	done
}

# nodes_ask VERB ARGUMENT...: sets codes[NODE] and answers[NODE].  Returns 1 if a node has failed.
# Where the package runs, the parameters of its start replace the configured ones.
nodes_ask() {
	local node fd text code=0
	local -A pipes=()

	for node in $TOCSIN_NODES; do
		[[ ${codes[$node]:-} != "$NO_ANSWER" ]] || continue
		# shellcheck disable=SC2016
		exec {fd}< <(cmexec -t 120 "$node" env "SG_PACKAGE=$package" "TOCSIN_NODE=$node" \
			"OCF_RESOURCE_INSTANCE=$OCF_RESOURCE_INSTANCE" "OCF_RESKEY_user=$user" \
			"OCF_RESKEY_pgdata=$pgdata" "OCF_RESKEY_bindir=${OCF_RESKEY_bindir:-}" bash -c \
			'[[ ! -s $0 ]] || { unset "${!OCF_RESKEY_@}"; . "$0"; }; exec env "$@"' \
			"$run/environment" "TOCSIN_NODES=$TOCSIN_NODES" "$0" settings "node_$1" "${@:2}" \
			2>&1 </dev/null; echo " $?")
		pipes[$node]=$fd
	done
	for node in "${!pipes[@]}"; do
		fd=${pipes[$node]}
		text=$(cat <&"$fd")
		exec {fd}<&-
		codes[$node]=${text##* } text=${text% *}
		answers[$node]=${text%$'\n'}
		among "${codes[$node]}" "0 $NO_SERVER $NO_ANSWER" || code=1
	done
	return $code
}

# absence_print NODE [TEXT]: fails if the node has answered.
absence_print() {
	case ${codes[$1]} in
	0) return 1 ;;
	"$NO_SERVER") echo "$1: runs no server${2:-}" ;;
	"$NO_ANSWER") echo "$1: does not answer${2:-}" ;;
	*) echo "$1: ${answers[$1]}" ;;
	esac
}

# restarts_advise NODE...: those with a pending restart.  The advice restarts no server twice.
# Unlike a restart of the primary package, "cmrestartpkg -n" waits until the replicas have caught up,
# and thereby learnt of a lowered limit.
restarts_advise() {
	local node first='' later='' only_replicas=1

	for node; do
		if [[ ${answers[$node]} == *$'\nlowers'* ]]; then
			first="tocsin restart $package $node"
		else
			later+=" && tocsin restart $package $node"
		fi
		[[ ${answers[$node]} == *$'\nreplica' ]] || only_replicas=
	done
	if [[ $first ]]; then
		echo "To lower a limit, restart the primary first: $first$later"
	elif [[ -z $only_replicas ]]; then
		echo "To restart the servers, run: tocsin restart $package"
	elif [[ $later ]]; then
		echo "To restart the servers, run: ${later# && }"
	fi
}

# surveys_print WORD [TEXT]: for the nodes that have answered, and for the others.
surveys_print() {
	local node first='' pending names waiting=()

	for node in $TOCSIN_NODES; do
		absence_print "$node" "${2:-}" && continue
		pending=$(sed -n 's/^pending //p' <<<"${answers[$node]}" | paste -sd ' ') names=
		if [[ ${answers[$node]} ]]; then
			first=${first:-$node}
			names=$(differences_print <<<"${answers[$first]}"$'\n'"${answers[$node]}")
		fi
		echo "$node: $1${pending:+; restart pending for $pending}${names:+; differs from $first in $names}"
		[[ -z $pending ]] || waiting+=("$node")
	done
	restarts_advise "${waiting[@]}"
}

# book_load ID: sets id and book.
book_load() {
	id=$1 book=
	[[ $id ]] || return 0
	# shellcheck disable=SC2086
	book_fetch "$id" $TOCSIN_NODES || refuse "no node that answers has the earlier changes; bring one \
back, or go on with what each node has: cmattr -p $package -d $BOOK"
	book=$(<"$books/$id")
}

book_read() {
	attributes_read || exit $NO_SERVER
	book_load "${attributes[$BOOK]:-}"
}

# Saves the book on this node, and sets new to its ID.
book_offer() {
	new=$serial-$(digest_print <<<"$book")
	book_save "$new" "$book" || refuse "cannot write to $books"
}

# rules_read FILE: sets rules_file, rules to its lines behind the agent's, and shift to their number.
rules_read() {
	local text line words count=0 own=("local postgres $user peer" "$ROLE_RULE")

	[[ -r $1 && ! -d $1 ]] || refuse "cannot read the file $1"
	! IFS= read -rd '' -n 1000000 text <"$1" || refuse "$1 is not a text in UTF-8 of less than 1 MB"
	text=${text#$'\xef\xbb\xbf'}
	# The site may restrict the replication with a rule of its own.
	while read -r line; do
		IFS=$' \t\r' read -ra words <<<"${line%%#*}"
		[[ ${words[*]} != *"$ROLE"* || ${words[*]} == "$ROLE_RULE" ]] || unset 'own[1]'
	done <<<"$text"
	rules_file=$1 rules=("${own[@]}") shift=${#own[@]}
	while IFS= read -r line; do
		line=${line%$'\r'}
		read -ra words <<<"${line%%#*}"
		if [[ ${words[*]} == "${own[0]}" || ${words[*]} == "${own[-1]}" ]]; then
			((${#rules[@]} > ${#own[@]})) || { shift=$((shift - 1)) && continue; }
		elif [[ ${words[*]} && ${words[*]} != *"$ROLE"* ]]; then
			count=$((count + 1))
		fi
		rules+=("$line")
	done <<<"${text%$'\n'}"
	((count)) || refuse "$1 has no rule, so no client could log in"
}

# book_put NAME LINE...: they replace those of that name.
book_put() {
	book=$(awk -v "name=$1" 'NF && $2 != name ""' <<<"$book"; printf "$serial %s\n" "${@:2}")
}

# Names each node's cause, with the numbers that the lines have in the administrator's FILE.
change_refuse() {
	local node text place='line ([0-9]+) of configuration file "pg_hba.conf"'

	for node in $TOCSIN_NODES; do
		among "${codes[$node]}" "0 $NO_SERVER $NO_ANSWER" && continue
		text=${answers[$node]}
		while [[ $1 && $text =~ $place ]]; do
			text=${text/"${BASH_REMATCH[0]}"/"line $((BASH_REMATCH[1] - shift)) of ${1//\"/}"}
		done
		echo "cmpgconf: $node: $text" >&2
	done
	refuse "nothing was changed"
}

# requests_read [set ARGUMENT | reset NAME | hba FILE | restore DIRECTORY]...: sets settings and rules.
requests_read() {
	while (($#)); do
		case $1 in
		set) argument_read "$2" ;;
		reset) setting_add "$2" ;;
		hba) rules_read "$2" ;;
		restore) saved_read "$2" ;;
		esac
		shift 2
	done
}

# Returns only if the nodes accept the new book.
change_try() {
	local node line

	nodes_ask try "$new" "$me" || change_refuse "$rules_file"
	# A setting may be what keeps all servers down.  Each node tries the reset before its start.
	if ! among 0 "${codes[*]}" && [[ ${#rules[@]} != 0 || ${settings[*]} == *=* ]]; then
		surveys_print '' >&2
		refuse "no server of $package could check the change, so only --reset works; see \
tocsin why $package" $NO_SERVER
	fi
	for node in $TOCSIN_NODES; do
		while IFS= read -r line; do
			[[ $line != 'warning: '* ]] || caution "$node: ${line#* }"
		done <<<"${answers[$node]}"
	done
}

# cmpgconf_plan REQUEST...: checks a change, and prints lines for cmd_pgconf.c:
#	difference TEXT		which may contain secrets
#	risk TEXT
#	commit ARGUMENT		for cmpgconf_commit
cmpgconf_plan() {
	local id book new serial line node shift rules_file='' away=''
	local settings=() rules=() differences=() risks=()
	local -A codes=() answers=()

	book_read
	requests_read "$@"
	((${#settings[@]} + ${#rules[@]})) || return 0
	# Data may have the serials of a package that was deleted.
	printf -v serial '%(%s)T' -1
	[[ -z $id ]] || ((serial > ${id%-*})) || serial=$((${id%-*} + 1))
	for line in "${settings[@]}"; do
		book_put "${line%% *}" "$line"
	done
	((${#rules[@]} == 0)) || book_put - "${rules[@]/#/- }"
	book_offer
	nodes_ask compare "$new" "$me"
	effects_gather
	book_record "${differences[@]}"
	book_offer
	change_try
	for node in $TOCSIN_NODES; do
		[[ ${codes[$node]} != "$NO_ANSWER" ]] || away+=" $node"
	done
	printf '%s\n' "${differences[@]/#/difference }" "${risks[@]/#/risk }" "commit $id,$new,$away"
}

# cmpgconf_commit FORMER-ID,ID,ABSENT-NODES: fails if another change was committed since the plan.
cmpgconf_commit() {
	local id new away node code=0
	local -A codes=() answers=()

	IFS=, read -r id new away <<<"$1"
	for node in $away; do
		codes[$node]=$NO_ANSWER
	done
	cmattr -p "$package" --if "$id" "$BOOK=$new" ||
		refuse "the cluster has not confirmed the change; repeat the command"
	book_adopt "$new"
	nodes_ask take "$new" || code=1
	surveys_print changed ', and gets the change when it is back'
	return $code
}

cmpgconf_show() {
	local id book node name names=() code=0
	local -A codes=() answers=()

	for name; do
		name_read "$name"
		names+=("$name")
	done
	if (($# == 0)); then
		book_read
		book_values_print
		nodes_ask survey || code=1
		surveys_print runs
		return $code
	fi
	nodes_ask show "${names[@]}" && among 0 "${codes[*]}" || code=1
	for node in $TOCSIN_NODES; do
		absence_print "$node" || echo "$node: ${answers[$node]//$'\n'/$'\n'$node: }"
	done
	return $code
}
