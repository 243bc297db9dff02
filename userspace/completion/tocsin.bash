# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Completion of the commands for bash. Which options there are and what they take is read
# from --help, where values stand in capitals; names come from the cluster.

# _tocsin_values KIND HELP: one a line
_tocsin_values() {
	case $1 in
	NODE | PACKAGE)
		timeout 2 tocsin cmviewcl -f line | sed -n "s/^${1,,}:[^|]*|name=//p" ;;
	VG) timeout 2 tocsin cmvgchange -l | awk 'NR > 1 && /^[^ ]/ { print $1 }' ;;
	DRIVE) timeout 2 tocsin cmtape list | awk '/^cmcld does/ { exit }
		NR > 1 && /^[^ ]/ { print $1 }' ;;
	COMMAND) tocsin help | sed -n 's/^  \([a-z]\{1,\}\) .*/\1/p' ;;
	TOPIC)
		printf '%s\n' problems keywords events
		tocsin help problems; tocsin help keywords; tocsin help events ;;
	CLASS) echo "${2//$'\n'/ }" | sed -n 's/.*Classes: \([^.]*\)\..*/\1/p' | tr ' ' '\n' ;;
	DAEMON) sed -n 's/^  DAEMON *//p' <<<"$2" | tr -d , | tr ' ' '\n' ;;
	FORMAT)
		[[ $2 != *text* ]] || echo text
		[[ $2 != *table* ]] || printf '%s\n' table line
		echo json ;;
	LEVEL)
		if [[ $2 == *debug* ]]; then
			printf '%s\n' critical error warning notice info debug
			[[ $2 != *'LEVEL|default'* ]] || echo default
		else
			printf '%s\n' cluster node package site
		fi ;;
	[a-z]*) echo "$1" ;;
	esac 2>/dev/null
}

# _tocsin_operands HELP FIRST: what the usage has besides options; FIRST: a verb, if there are
_tocsin_operands() {
	local usage verbs
	usage=$(sed -n '/^$/q; s/^.\{7\}[a-z]* *//; s/[[{]-[^]}]*[]}]*//g; s/-[A-Za-z]* [A-Z_]*//g
		s/^ *//; p' <<<"$1")
	verbs=$(grep -oE '^[a-z]+' <<<"$usage")
	if [ "$2" = 1 ] && [ -n "$verbs" ]; then
		echo "$verbs"
		grep -v '^[a-z]' <<<"$usage"
	else
		echo "$usage"
	fi | grep -oE "[A-Z_]+${verbs:+|^[a-z]+\$}" | sort -u
}

_tocsin() {
	local current=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
	local command=${COMP_WORDS[0]##*/} first=1 help kinds='' kind value
	if [ "$command" = tocsin ] && [ "$COMP_CWORD" -gt 1 ]; then
		command=${COMP_WORDS[1]} first=2
	fi
	[ "$command" = tocsin ] || help=$(tocsin "$command" --help 2>/dev/null)
	# A verb's usage begins with two words.
	help=${help//"tocsin $command"/$command}
	COMPREPLY=()
	if [[ $before =~ ^--?[A-Za-z-]+$ ]]; then
		kinds=$(sed -n "s/^  $before \([A-Za-z_]\{1,\}\).*/\1/p" <<<"$help")
	elif [[ $before =~ ^[a-z]+$ ]]; then	# token list|add USER|remove USER
		kinds=$(sed -n "/^$/q; s/^.\{7\}$command $before \([a-z]*|.*\)/\1/p" <<<"$help" |
			tr '|' '\n' | cut -d ' ' -f 1)
	fi
	if [ "$command" = tocsin ]; then
		kinds='COMMAND help'
	elif [ "$command" = help ]; then
		kinds='COMMAND TOPIC'
	elif [ -z "$kinds" ] && [[ $current == -* ]]; then
		kinds=$(sed -n '/^  -/{ s/^  //; s/  .*//; p; }' <<<"$help" |
			grep -oE -- '(^|[ ,])--?[A-Za-z][a-z-]*' | tr -d ' ,' | sort -u)$'\n--help'
	elif [ -z "$kinds" ]; then
		kinds=$(_tocsin_operands "$help" $((COMP_CWORD == first)))
	fi
	# Bash itself completes files, where nothing else fits.
	[[ ! $kinds =~ FILE|VMCORE|DEVICE|DIRECTORY ]] || compopt -o default
	# Not compgen -W, which would expand what names hold.
	while read -r value; do
		[[ -z $value || $value != "$current"* ]] || COMPREPLY+=("$(printf %q "$value")")
	done < <(for kind in $kinds; do
		case $kind in
		-*) printf '%s\n' "$kind" ;;
		*) _tocsin_values "$kind" "$help" ;;
		esac
	done)
}

# The verbs, which come first, are no programs.
# shellcheck disable=SC2046 # names of commands are words
complete -F _tocsin tocsin $(_tocsin_values COMMAND | sed -n '/^cm/,$p')
