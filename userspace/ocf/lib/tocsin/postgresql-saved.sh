# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the changes of cmpgconf for cmgetconf --history and --save.

# The history has this many changes, and this many lines of each.
readonly CHANGES_KEPT=50 DIFFERENCES_KEPT=100

book_values_print() { sed -n 's/^[0-9]* \([^- ]* = \)/\1/p' <<<"$book" | sort; }

book_rules_print() { sed -n 's/^[0-9]* - //p' <<<"$book"; }

# The user who has logged in, even behind su or sudo.
author_print() {
	local uid name=

	{ read -r uid </proc/self/loginuid; } 2>/dev/null
	among "${uid:-0}" '0 4294967295' || name=$(id -nu "$uid" 2>/dev/null)
	name=${name:-${SUDO_USER:-root}}
	name=${name:0:63}
	printf '%s\n' "${name//[[:space:]]/_}"
}

# book_record DIFFERENCE...: adds a change to the history in the book, and drops the oldest.
book_record() {
	local head line lines=("${@:1:DIFFERENCES_KEPT}")

	(($# <= DIFFERENCES_KEPT)) || lines+=("and $(($# - DIFFERENCES_KEPT)) more")
	printf -v head '0 # %s %(%s)T %s %s %s' "$serial" -1 "$CLUSTER_GENERATION" "$(author_print)" "$me"
	for line in "${lines[@]}"; do
		book+=$'\n'"$head $line"
	done
	book=$(tac <<<"$book" |
		awk -v "kept=$CHANGES_KEPT" '$1 != 0 || (count += !seen[$3]++) <= kept' | tac)
}

# Fails if this node has books, but does not know which one was committed.
node_committed() { readlink "$books/committed" || [[ ! -d $books ]]; }

# Like book_read.  A halted cluster has no attributes, so the nodes are asked for their newest book.
book_find() {
	local node
	local -A codes=() answers=()

	if attributes_read 2>/dev/null; then
		book_load "${attributes[$BOOK]:-}"
		return
	fi
	nodes_ask committed
	among 0 "${codes[*]}" ||
		refuse "no node that answers knows the changes of $package; start the cluster with \
tocsin start --cluster"
	book_load "$(for node in $TOCSIN_NODES; do
		[[ ${codes[$node]} != 0 ]] || echo "${answers[$node]}"
	done | sort -n | tail -n 1)"
}

# Prints lines SERIAL TIME GENERATION USER NODE DIFFERENCE, the oldest first.  The caller hides secrets.
cmpgconf_history() {
	local id book

	book_find
	sed -n 's/^0 # //p' <<<"$book"
}

# cmpgconf_save DIRECTORY: returns $NO_SERVER if the book is not available.
cmpgconf_save() {
	local id book text

	book=$(book_find && printf %s "$book") || return "$NO_SERVER"
	text=$(book_rules_print)
	umask 077
	mkdir -p "$1" && book_values_print >"$1/postgresql.conf" || return
	[[ -z $text ]] || printf '%s\n' "$text" >"$1/pg_hba.conf"
}

# saved_read DIRECTORY: sets settings, rules and rules_file to what makes the book equal to the files.
saved_read() {
	local line name file=$1/postgresql.conf
	local -A wanted=()

	[[ -f $file ]] ||
		refuse "$file does not exist; name a directory that tocsin save has written"
	lines_read "$(<"$file")" "$file"
	for line in "${settings[@]}"; do
		wanted[${line%% *}]=$line
	done
	while IFS= read -r line; do
		name=${line%% *}
		[[ ${wanted[$name]:=$name} != "$line" ]] || wanted[$name]=
	done < <(book_values_print)
	mapfile -t settings < <(printf '%s\n' "${wanted[@]}" | grep -a . | sort)
	if [[ -e $1/pg_hba.conf ]]; then
		rules_read "$1/pg_hba.conf"
		[[ $(printf '%s\n' "${rules[@]}") != "$(book_rules_print)" ]] || rules=()
	elif [[ $(book_rules_print) ]]; then
		caution "pg_hba.conf of $package stays as it is, because $1 has none; tocsin undo \
--list shows its changes"
	fi
}
