# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the nodes compare their data while there is no primary.

# A candidate sets the attribute "compare" to a new word, which runs all monitors.  Each replica
# answers in its attribute "has": that word, the state of its replay, its verdict on the record, and
# its point.

load point settings

# Sets verdict.  STORED: release 0.3 has recorded only the system identifier.
record_check() {
	verdict=-
	if is_point "${attributes[tocsin-record]:-}"; then
		own_contain "${attributes[tocsin-record]}"
	elif [[ ${own%% *} != "${attributes[database]:-${own%% *}}" ]]; then
		verdict=foreign
		return 1
	fi
}

# Sets own and replay.  Call attributes_read before.
answer_give() {
	local asked=${attributes[compare]:--} given=${attributes[$me/has]:-} verdict=- answer

	# The next primary may have other data than the last one, also on the same node.
	if [[ $asked != - && $given != "$asked "* ]]; then
		settings_clear && settings_reload
	fi
	if ! has_data; then
		own='' answer="$asked ended none"
	elif patience_s=5 point_find; then
		record_check
		answer="$asked $replay $verdict $own"
	else
		answer="$asked running -"
	fi
	[[ $answer == "$given" ]] || attribute_write -n "$me" --transient "has=$answer"
	attributes["$me/has"]=$answer
}

# answers_await PATTERN: sets asked.  It does not wait for a node that has never answered.
answers_await() {
	local node given late=1 begin=$SECONDS

	asked=$RANDOM$RANDOM
	attribute_write --transient "compare=$asked" || return
	while ((late && SECONDS - begin < patience_s)); do
		# The others may still replay.
		progress_tell
		sleep 0.2
		attributes_read || return
		late=0
		for node in $TOCSIN_REPLICAS; do
			given=${attributes[$node/has]:-}
			[[ $node == "$me" || -z $given || $given == "$asked "$1* ]] || late=1
		done
	done
	for node in $TOCSIN_REPLICAS; do
		[[ $node == "$me" || ${attributes[$node/has]:-} == "$asked "* ]] || : >"$run/uncompared"
	done
	attribute_write --transient -d compare
}

# holding_print VERDICT POINT
holding_print() {
	case $1 in
	none) echo "no data" && return ;;
	foreign) echo "another database" && return ;;
	esac
	is_point "$2" || { echo "data that could not be read yet" && return; }
	point_print "$2"
	case $1 in
	beyond) echo " (older)" ;;
	tail | forked) echo " (another history)" ;;
	unknown) echo " (changed outside the cluster)" ;;
	esac
}

# Which node has what.
holdings_print() {
	local node verdict point text=

	! is_point "${attributes[tocsin-record]:-}" ||
		text=", recorded is $(point_print "${attributes[tocsin-record]}")"
	for node in $TOCSIN_NODES; do
		among "$node" "$me $TOCSIN_REPLICAS" || continue
		[[ ${attributes[$node/has]:-} ]] || continue
		((${#text} < 220)) || { text+=", and see tocsin status -v" && break; }
		read -r _ _ verdict point <<<"${attributes[$node/has]}"
		text+=", $node has $(holding_print "$verdict" "$point")"
	done
	echo "${text#, }"
}

# Must the candidate have all that this node has?  A former primary may have commits that were never
# acknowledged, and so may any replica against another.  Nobody is ahead of the last primary.
# rival_counts NODE VERDICT POINT
rival_counts() {
	local mine theirs

	if is_eligible "${scores[$1]:-}"; then
		among "$2" 'contained unknown -'
		return
	fi
	read -r _ _ mine _ <<<"$own"
	read -r _ _ theirs _ <<<"$3"
	[[ $score == "$PRIMARY_SCORE" && $2 == contained ]] && ((theirs >= mine))
}

# rival_yield NODE POINT.  If the two have forked, each may lack commits of the other.
rival_yield() {
	local mine theirs both=("$1")

	read -r _ _ mine _ <<<"$own"
	read -r _ _ theirs _ <<<"$2"
	[[ $verdict != beyond || $mine != "$theirs" ]] || both=()
	withdraw "$1 has commits that $me lacks: $(point_print "$2") against $(point_print "$own")" \
		"${both[@]}"
}

rivals_compare() {
	local node word state said point verdict doubt=

	for node in $TOCSIN_NODES; do
		[[ $node != "$me" ]] || continue
		read -r word state said point <<<"${attributes[$node/has]:-}"
		if [[ $word == "$asked" ]] && is_point "$point" && rival_counts "$node" "$said" "$point"
		then
			own_contain "$point" || rival_yield "$node" "$point"
		fi
		[[ "$word $state" == "$asked ended" ]] || ! is_eligible "${scores[$node]:-}" || doubt=1
	done
	# If such a node turns out to have more, it is not rewound.
	[[ -z $doubt || $score != "$PRIMARY_SCORE" ]] || lineage_begin doubt ||
		fail "$ERROR" "cannot write to $pgdata"
}

# Older data get a timeline of their own, so that their WAL does not collide with the archive's.
choice_obey() {
	local verdict

	answers_await '' || fail "$ERROR" "cannot ask the other nodes"
	lineage_begin choice || fail "$ERROR" "cannot write to $pgdata"
	! server_runs && is_point "$record" && point_find && ! own_contain "$record" &&
		[[ $verdict != foreign ]] || return 0
	server_start || fail "$ERROR" "PostgreSQL does not start$(log_reason)"
}

# Returns only if this node may be promoted.
data_verify() {
	local record asked verdict

	load copy replay
	attributes_read || fail "$ERROR" "cannot read the attributes"
	record=${attributes[tocsin-record]:-}
	password_write
	copy_discard
	# The list of problems shows it if this node gives way.
	answer_give
	if is_chosen "$score"; then
		choice_obey
		return
	fi
	settings_clear && settings_reload
	replay_finish || fail "$ERROR" "cannot find out where the data end$(log_reason)"
	record_check || withdraw "$me lacks acknowledged commits: it has \
$(holding_print "$verdict" "$own")${record:+, and recorded is $(point_print "$record")}"
	answers_await ended || fail "$ERROR" "cannot ask the other nodes"
	choice_respect
	rivals_compare
}
