# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# A guest's entries in the list of problems. cmclconfd reports the files in $PROBLEMS, which have a
# line for each problem. problem_table.c has the IDs, with their sentences and severities.
PROBLEMS=$MARKS/problems
TAB='	'

# ID PART WHY [REMEDY COMMAND]. Prints a problem's line.
problem() {
	printf '%s\t%s\t%s' "$1" "$2" "$3"
	[ $# = 3 ] || printf '\t%s\t%s' "$4" "$5"
	echo
}

# ID. Reads sentences, and prints one problem that has them all.
problem_of_lines() {
	reasons=
	while read -r line; do [ -z "$line" ] || reasons="${reasons:+$reasons; }$line"; done
	[ -z "$reasons" ] || problem "$1" "$domain" "$reasons"
}

# GROUP LINES. Replaces the problems of the group. It starts no process while there are none.
problems_set() {
	file=$PROBLEMS/$SG_PACKAGE:$OCF_RESOURCE_INSTANCE:$1
	if [ -n "$2" ]; then
		mkdir -p "$PROBLEMS" && printf '%s\n' "$2" >"$state.$1.new" &&
			mv "$state.$1.new" "$file"
	elif [ -e "$file" ]; then
		rm -f "$file"
	fi
}

problems_clear() {
	set -- "$PROBLEMS/$SG_PACKAGE:$OCF_RESOURCE_INSTANCE":*
	[ ! -e "$1" ] || rm -f "$@"
}

# Ends the monitor. The result "degraded" puts the problems into the package's log.
problems_leave() {
	reasons=
	for file in "$PROBLEMS/$SG_PACKAGE:$OCF_RESOURCE_INSTANCE":*; do
		[ ! -s "$file" ] || while IFS=$TAB read -r id _ why _; do
			reasons="${reasons:+$reasons; }$id: $why"
		done <"$file"
	done
	[ -z "$reasons" ] || leave 190 "$reasons"
	exit 0
}

# Writes a line to the package's log, also from the observer.
log() {
	printf '%s %s\n' "$(date '+%F %T')" "$*" >>"${SG_SCRIPT_LOG_FILE:-/dev/null}" || :
}

# The guest belongs to this node, and neither a migration nor maintenance mode has taken it over.
is_managed() {
	has owned && ! has sending && ! has incoming &&
		[ ! -e "/run/tocsin/packages/unguarded/$SG_PACKAGE" ]
}
