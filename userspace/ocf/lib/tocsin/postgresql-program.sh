# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: finds missing programs in a shell command, without running it.

# simple_command_print WORD...: prints "run PROGRAM" or "read SCRIPT" for each file that it needs.
# Fails if the command may change how the shell finds the programs of later commands.
simple_command_print() {
	while (($#)); do
		case $1 in
		PATH=*) return 1 ;;
		[A-Za-z_]*=* | '!' | exec) shift && continue ;;
		test | '[' | echo | printf | true | false | : | umask) return 0 ;;
		'' | -* | *[!A-Za-z0-9_./+\ -]*) return 1 ;;
		esac
		[[ $(type -t -- "$1") != @(builtin|keyword) ]] || return
		echo "run $1"
		case ${1##*/} in
		env | nice | nohup) shift ;;
		timeout) [[ ${2:-} == [0-9]* ]] && shift 2 || return 0 ;;
		envdir) [[ ${3:-} == /* ]] && shift 2 || return 0 ;;
		sh | bash | perl | python3)
			[[ ${2:-} != /+([A-Za-z0-9_./+-]) ]] || echo "read $2"
			return 0
			;;
		*) return 0 ;;
		esac
	done
}

# programs_print COMMAND: the same for a list of simple commands.  It stops at the first syntax whose
# effect it cannot know.  A file that was named before may have been tested for, or created.
programs_print() {
	local LC_ALL=C rest="$1;" words=() earlier='' found line code
	local word=$'^([<>][&|]|[^ \t\n;&|()`\\\'"#]|\'[^\']*\'|"[^"`(\\]*")+'

	while [[ $rest ]]; do
		if [[ $rest =~ $word ]]; then
			words+=("${BASH_REMATCH[0]//[\'\"]/}")
			rest=${rest:${#BASH_REMATCH[0]}}
			continue
		elif [[ $rest != [$' \t']* ]]; then
			# The last word may be incomplete, or the name of a function.
			[[ $rest == [$';&|\n']* ]] || ((${#words[@]} == 0)) || unset 'words[-1]'
			found=$(simple_command_print "${words[@]}")
			code=$?
			while read -r line; do
				[[ -z $line ]] || among "${line#* }" "$earlier" || echo "$line"
			done <<<"$found"
			[[ $code == 0 && $rest == [$';&|\n']* && $rest != '||'* ]] || return 0
			earlier+=" ${words[*]}" words=()
		fi
		rest=${rest:1}
	done
}

# For the owner, with the server's variables.  Reads those lines, and prints the first obstacle.
programs_examine() {
	local need name path line

	while read -r need name; do
		path=$name line=
		if [[ $name != */* ]] && ! path=$(type -P -- "$name"); then
			echo "the program $name is not in the server's PATH"
		elif [[ ! -e $path ]]; then
			echo "the server cannot find $path"
		elif [[ $need == read ]]; then
			[[ ! -r $path ]] || continue
			echo "the server may not read $path"
		elif [[ -d $path || ! -x $path ]]; then
			echo "the server may not execute $path"
		else
			[[ ! -r $path ]] || read -r -n 256 line <"$path"
			[[ $line =~ ^#![[:blank:]]*([^[:blank:]]+) && ! -x ${BASH_REMATCH[1]} ]] || continue
			echo "the interpreter in the first line of $path is missing"
		fi
		return
	done
}
