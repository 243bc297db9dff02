# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: parses the settings that cmpgconf is given.  It needs LC_ALL=C.
#
# An argument is either text from postgresql.conf, or NAME=VALUE after the shell has removed the
# quotes.  A quoted value is stored with its escapes, so PostgreSQL itself interprets them.

# The tokens of PostgreSQL's scanner, guc-file.l.
readonly GUC_BLANK=$'[ \t\r]' GUC_LETTERS=$'A-Za-z_\x80-\xff'
readonly GUC_ID="[$GUC_LETTERS][0-9$GUC_LETTERS]*" GUC_WORD="[$GUC_LETTERS][-.:/0-9$GUC_LETTERS]*"
readonly GUC_STRING="'([^'\\]|[\\].|'')*'"
readonly GUC_NUMBER='[-+]?(([0-9]+|0x[0-9a-fA-F]+)[a-zA-Z]*|[0-9]*[.][0-9]*([Ee][-+]?[0-9]+)?)'
readonly GUC_END="$GUC_BLANK*(#.*)?\$"

# Curly quotes, guillemets, the acute accent and the no-break space, in UTF-8.
readonly TYPOGRAPHIC=$'(\xe2\x80[\x98-\x9f]|\xc2[\xab\xbb\xb4\xa0])'
# Settings whose values may contain any character, including "#".
readonly FREE_TEXT='[.]|_(command|name|prefix|ident|source|file|filename|keyfile|dir|directory)$'

# Sets name.
name_read() {
	[[ ${1,,} =~ ^$GUC_BLANK*([a-z_][a-z0-9_]*(\.[a-z_][a-z0-9_]*)?)$GUC_BLANK*$ ]] ||
		refuse "'$1' is not the name of a setting"
	name=${BASH_REMATCH[1]}
}

# value_quote TEXT: sets quoted.
value_quote() {
	quoted=${1//\\/\\\\}
	quoted="'${quoted//\'/\'\'}'"
}

# line_scan LINE: sets name, and token to the value as it is written.  Fails if PostgreSQL would find
# a syntax error, or no setting.  Like the scanner, each step takes the longest token.
line_scan() {
	local rest

	[[ $1 =~ ^$GUC_BLANK*($GUC_WORD)$GUC_BLANK*=?$GUC_BLANK* ]] || return
	name=${BASH_REMATCH[1]} rest=${1:${#BASH_REMATCH[0]}}
	[[ $name =~ ^$GUC_ID(\.$GUC_ID)?$ && $rest =~ ^($GUC_STRING|$GUC_NUMBER|$GUC_WORD) ]] || return
	token=${BASH_REMATCH[0]}
	[[ ! $token =~ ^$GUC_ID\.$GUC_ID$ && ${rest:${#token}} =~ ^$GUC_END ]]
}

# Web pages and word processors replace quotes.  PostgreSQL would take the replacements for letters.
typography_check() {
	local start="^$GUC_BLANK*[A-Za-z0-9_.]*$GUC_BLANK*=?$GUC_BLANK*"

	[[ $1 =~ $start$TYPOGRAPHIC || $1 =~ $start\'[^\']*${TYPOGRAPHIC}[^\']*$ ]] || return 0
	refuse "$2 has a typographic quote or a no-break space; type it again with plain ' and blanks"
}

# setting_add NAME [QUOTED]: appends a line for the book to settings.  Without a value it is a reset.
setting_add() {
	local name line_feed='^([^\]|[\].)*[\](n|[04]12|12[^0-7])'

	name_read "$1"
	[[ $name != pg_hba.conf ]] || refuse "pg_hba.conf is no setting; replace it with --hba FILE"
	[[ ! $name =~ ^($AGENT_SETTINGS)$ ]] ||
		refuse "$name belongs to the agent"
	[[ -z ${2:-} || ! $name =~ ^($NODE_SETTINGS)$ || $name$2 == "listen_addresses'*'" ]] ||
		refuse "$name belongs to each node; change it in that node's postgresql.conf"
	# The next ALTER SYSTEM would write it back unescaped, and so break postgresql.auto.conf.
	[[ ! ${2:-} =~ $line_feed ]] ||
		refuse "the value of $name has an escape for a line break; write a backslash as \\\\"
	[[ $name != *_command || ! ${2:-} =~ $TYPOGRAPHIC ]] ||
		caution "$name has a typographic quote or a no-break space, which the shell takes for a letter"
	settings+=("$name${2:+ = $2}")
}

# lines_read TEXT ORIGIN: adds the settings of a piece of postgresql.conf.  Messages name the ORIGIN
# and not the text, which may contain a password.
lines_read() {
	local line name token place=$2 number=0

	while IFS= read -r line; do
		[[ $1 != *$'\n'?* ]] || place="line $((++number)) of $2"
		[[ ! $line =~ ^$GUC_END ]] || continue
		typography_check "$line" "$place"
		line_scan "$line" || refuse "$place has a syntax error; write NAME = 'VALUE' on one line, \
with '' for a quote and \\\\ for a backslash in the value"
		[[ $token == \'* ]] || token="'$token'"
		setting_add "$name" "$token"
	done <<<"$1"
}

# Is all that follows "=" in this argument the value, as in archive_command='cp %p /srv/%f'?
argument_is_literal() {
	local name token value=${1#*=} setting spaced quotes

	[[ $1 != *[$'\r\n']* && ${1,,} =~ ^\ *([-a-z0-9_.]+)(\ *)= ]] || return
	setting=${BASH_REMATCH[1]} spaced=${BASH_REMATCH[2]}
	if line_scan "$1"; then
		# Both readings are possible, as for application_name='worker #1'.
		[[ -z $spaced && $token != \'* && $setting =~ $FREE_TEXT ]]
	elif [[ $value =~ ^$GUC_BLANK*\' ]]; then
		# A command may begin with a quoted path.  Anything else is a damaged line.
		quotes=${value//[!\']/}
		[[ $setting != *_command || ! $value =~ ^\ *\'/[^\'%]*\'\ [^\']*\'?% ]] || spaced=
		((${#quotes} % 2 == 0)) &&
			[[ -z $spaced && ! $value =~ ^$GUC_BLANK*\'([^\']|\'\')*\'\ *\;?$GUC_END ]]
	elif [[ $setting == *_command && ! $value =~ ^$GUC_END ]]; then
		# In double quotes the whole command would be the name of a program.
		[[ ! $value =~ ^$GUC_BLANK*\"[^\"]*\ %[^\"]*\"$GUC_END ]]
	else
		[[ -z $spaced || $value != *$GUC_BLANK#* ]]
	fi
}

# argument_read ARGUMENT: adds its settings.
argument_read() {
	local quoted value=${1#*=} count=${#settings[@]} origin='the argument'

	[[ ! $1 =~ [A-Za-z_][A-Za-z0-9_.]* ]] || origin+=" '${BASH_REMATCH[0]} ...'"
	if argument_is_literal "$1"; then
		typography_check "$1" "$origin"
		[[ ${1%%=*} != *' ' ]] || value=${value# }
		[[ $value != *$GUC_BLANK#* ]] || caution "in $origin, the # and the text after it are part \
of the value; if they are a comment, write NAME = 'VALUE' # COMMENT"
		value_quote "$value"
		setting_add "${1%%=*}" "$quoted"
	else
		lines_read "$1" "$origin"
		((${#settings[@]} > count)) || refuse "$origin is only a comment; remove the # at its start"
		value=${settings[*]:count}
		[[ ${value//\\[\\\']/} != *\\* ]] || caution "in $origin, a backslash begins an escape, \
as in postgresql.conf; to keep the backslash, write \\\\"
	fi
}
