# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: what a change of cmpgconf would alter, and what it would put at risk.
#
# Each node asks "postgres -C" for the values before and after the change.  That gives one spelling
# for each value, and finds the value that a reset uncovers.  It needs no running server.

readonly UNKNOWN_VALUE='(not known)'
# The agent's defaults for these settings exist only while the package runs on the node.
readonly AGENT_DEFAULTS="listen_addresses wal_keep_size max_slot_wal_keep_size \
recovery_init_sync_method hot_standby_feedback"

# quantity_print VALUE UNIT: prints a number in the largest unit that divides it, as SHOW does.
quantity_print() {
	local number=$1 unit=$2 step

	[[ $number =~ ^[1-9][0-9]*$ ]] || { printf '%s\n' "$number" && return; }
	[[ $unit != 8kB ]] || number=$((number * 8)) unit=kB
	for step in B:1024:kB kB:1024:MB MB:1024:GB GB:1024:TB ms:1000:s s:60:min min:60:h h:24:d; do
		[[ $step =~ ^$unit:(.*):(.*) ]] || continue
		((number % BASH_REMATCH[1] == 0)) || break
		number=$((number / BASH_REMATCH[1])) unit=${BASH_REMATCH[2]}
	done
	echo "$number$unit"
}

# value_print NAME DIRECTORY: the value with that directory's postgresql.auto.conf.
value_print() {
	local value quoted

	if ! value=$(server_setting "$1" "$2" 2>/dev/null); then
		server_setting port "$2" &>/dev/null && echo '(not set)' || echo "$UNKNOWN_VALUE"
	elif [[ $value =~ ^[-A-Za-z0-9_.]+$ ]]; then
		echo "$value"
	else
		value_quote "$value"
		printf '%s\n' "${quoted//[$'\t\n']/ }"
	fi
}

rules_print() { "${as_owner[@]}" sed -En 's/\s+/ /g; s/^ //; s/ $//; /^[^#]/p' "$1/pg_hba.conf"; }

auto_conf_copy() { [[ ! -e postgresql.auto.conf ]] || cp postgresql.auto.conf "$1"; }

# node_compare ID NODE: prints NAME, OLD and NEW, with tabs between them, for each setting in
# the book's last change.  For a rule it prints pg_hba.conf, "new" or "removed", and the rule.
# A running server adds the lines "unit NAME UNIT".
node_compare() (
	local lines name draft

	cd / && has_data && book_fetch "$1" "$2" || exit "$NO_SERVER"
	! node_serves ||
		survey_query -c "SELECT 'unit', name, unit FROM pg_settings WHERE unit IS NOT NULL"
	lines=$(grep -a "^${1%-*} " "$books/$1")
	draft=$(mktemp -d -p /run tocsin-cmpgconf.XXXXXX) || exit
	trap 'rm -rf "$draft"' EXIT
	chown "$user" "$draft" && owner auto_conf_copy "$draft" &&
		owner changes_write "$draft" <<<"$lines" || exit
	while read -r _ name _; do
		[[ $name != - ]] || continue
		[[ -e $run/postgresql.conf ]] || ! among "$name" "$AGENT_DEFAULTS" || continue
		printf '%s\t%s\t%s\n' "$name" "$(value_print "$name" "$pgdata")" \
			"$(value_print "$name" "$draft")"
	done <<<"$lines"
	[[ ! -e $draft/pg_hba.conf ]] || diff -a <(rules_print "$pgdata") <(rules_print "$draft") |
		sed -n 's/^< /pg_hba.conf\tremoved\t/p; s/^> /pg_hba.conf\tnew\t/p'
)

# risk_print NAME OLD NEW: prints the consequence if the new value endangers failover or data.
risk_print() {
	local value=${3,,} no_operation="^'?(:|exit 0|((/usr)?/bin/)?true)[ ;]*( #.*)?'?\$"

	[[ $1 != archive_command || ! $3 =~ $no_operation ]] || value=:
	[[ $value != @(true|yes|1) ]] || value=on
	case $1=$value in
	*="$UNKNOWN_VALUE" | synchronous_commit=on | synchronous_commit=remote_apply) ;;
	synchronous_commit=*)
		echo "ends the automatic failover: commits no longer wait for a replica's disk, so no \
replica can take over. Set it only for the roles or sessions that may lose commits" ;;
	fsync=on | full_page_writes=on) ;;
	fsync=*)
		echo "lets a power failure or a reset of a node corrupt its data and lose acknowledged \
commits. The cluster cannot detect that, and may promote that node in a failover" ;;
	full_page_writes=*)
		echo "lets a power failure or a reset of a node corrupt its data. After a failover, \
pg_rewind cannot bring the former primary back" ;;
	data_sync_retry=on)
		echo "lets the server go on after a failed write, which can lose acknowledged commits" ;;
	zero_damaged_pages=on | ignore_checksum_failure=on | ignore_invalid_pages=on)
		echo "lets the servers go on with corrupt pages, which can lose rows on all nodes" ;;
	default_transaction_read_only=on)
		echo "makes the primary refuse writes, except in sessions that override the setting" ;;
	recovery_min_apply_delay=*[1-9]*)
		echo "delays the replay on all replicas, so a failover takes longer" ;;
	max_slot_wal_keep_size=-1)
		echo "lets the WAL for an absent replica fill the primary's disk, which stops the database" ;;
	archive_mode=off | archive_command=:)
		[[ $2 == "$3" || $2 == "''" ]] ||
			echo "ends the archiving of WAL, so backups cannot restore later commits" ;;
	archive_command=\'\')
		[[ $2 == "$3" ]] || echo "stops the archiving of WAL, unless archive_library is set. While \
archive_mode is on, the WAL then fills the primary's disk" ;;
	esac
}

# effect_add NAME OLD NEW [NODES]: adds to differences and risks.
effect_add() {
	# The comment in a disabled command may contain a password.
	local risk shown="$1 = ${3/ \#*/\'}"

	if [[ $1 == pg_hba.conf ]]; then
		differences+=("${4:+on $4: }$1: $2 $3")
		return
	fi
	[[ $2 == "$3" && $2 != "$UNKNOWN_VALUE" ]] || differences+=("${4:+on $4: }$1: $2 -> $3")
	risk=$(risk_print "$@")
	[[ -z $risk || ${risks[*]} == *"$shown $risk"* ]] || risks+=("$shown $risk")
}

# Sets differences and risks from the answers to node_compare.  If no node could compare a setting,
# its value is taken as it was typed.
effects_gather() {
	local node row name old new compared='' rows=()
	local -A nodes_of=() seen=() unit_of=()

	for node in $TOCSIN_NODES; do
		[[ ${codes[$node]} == 0 ]] || continue
		compared+=${compared:+ }$node
		while IFS= read -r row; do
			[[ ! $row =~ ^unit\ (.+)\ (.+) ]] || unit_of[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}
			[[ $row == *$'\t'*$'\t'* && $row != *$'\t'"$UNKNOWN_VALUE" ]] || continue
			[[ ${nodes_of[$row]:-} ]] || rows+=("$row")
			among "$node" "${nodes_of[$row]:-}" || nodes_of[$row]+=${nodes_of[$row]:+ }$node
		done <<<"${answers[$node]}"
	done
	for row in "${rows[@]}"; do
		IFS=$'\t' read -r name old new <<<"$row"
		seen[$name]=1
		if [[ ${unit_of[$name]:-} ]]; then
			old=$(quantity_print "$old" "${unit_of[$name]}")
			new=$(quantity_print "$new" "${unit_of[$name]}")
		fi
		effect_add "$name" "$old" "$new" "${nodes_of[$row]#"$compared"}"
	done
	for row in "${settings[@]}"; do
		read -r name _ new <<<"$row"
		[[ ! $new =~ ^\'([-A-Za-z0-9_.]+)\'$ ]] || new=${BASH_REMATCH[1]}
		[[ ${seen[$name]:-} ]] || effect_add "$name" "$UNKNOWN_VALUE" "${new:-$UNKNOWN_VALUE}"
	done
	[[ $compared || ${#rules[@]} == 0 ]] || effect_add pg_hba.conf new file
}
