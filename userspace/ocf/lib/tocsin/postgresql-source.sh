# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: finds a network over which the primary serves this node.

# Sets source_point, source_version and source_in_use.  The padding shows that large packets pass.
source_try() {
	local slot rows identifier timeline position lineage padding
	local as_owner=(timeout --foreground $((2 * silence_s + patience_s)) "${as_owner[@]}")

	slot_name "$me"
	printf -v padding %10000s ''
	rows=$(query "$source replication=true" -c IDENTIFY_SYSTEM) || return
	read -r identifier timeline position _ <<<"$rows"
	position_read "$position" && rows=$(query "$source replication=database" -c "
		SELECT active, current_setting('server_version_num')::int / 10000,
		       convert_from(pg_read_binary_file('tocsin_lineage', 0, 36, true), 'UTF8'), '$padding'
		FROM pg_replication_slots
		WHERE slot_name = '$slot' AND wal_status <> 'lost' AND NOT pg_is_in_recovery()") || return
	echo "it has no slot for this node" >"$run/error.$action"
	read -r source_in_use source_version lineage <<<"$rows"
	source_point="$identifier ${lineage:--} $timeline $position -"
	[[ $rows ]] && is_point "$source_point"
}

# Would the primary serve this node?  The first question of a job begins with the primary's first
# address, and later ones with the address that has worked.
source_ask() {
	local addresses address said=''

	echo "it has not prepared the replication yet" >"$run/error.$action"
	attributes_read && [[ ${attributes[password]:-} ]] && password_write || return
	[[ ${source_point:-} ]] && source_try && return
	addresses_find "$primary"
	for address in "${addresses[@]}"; do
		client pg_isready -q -t 2 -h "$address" -p "$port" -U "$ROLE" -d postgres
		(($? != 2)) || continue
		source_use "$address" && return
		said=${said:-$(<"$run/error.$action")}
		# Another network would get the same answer.
		[[ $said != *'no slot'* && $said != *'database system is'* ]] || break
	done
	[[ $said ]] || { source_use "${addresses[0]}"; return; }
	echo "$said" >"$run/error.$action"
	return 1
}

# source_use ADDRESS: changes source only if the primary serves this node there.
source_use() {
	source_print "$1"
	source_try || { source_find "$primary" && return 1; }
	echo "$1" >"$run/route"
}

source_await() {
	local reason='' begin=$SECONDS

	until source_ask; do
		if ((SECONDS - begin >= 2 * silence_s)); then
			reason=$(query_error)
			case $reason in
			*password*) reason+="; set a new password with: cmattr -p $package -d password" ;;
			*pg_hba*) reason+="; admit $ROLE to replication and postgres there, and reload" ;;
			'') reason="it does not answer" ;;
			esac
			job_report waiting "for the primary $primary"
			echo "$me cannot follow the primary $primary: $reason" >"$run/trouble"
		fi
		sleep 1
	done
	[[ -z $reason ]] || : >"$run/trouble"
}
