# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: keeps the server's logs during a rewind or a copy.
#
# Logs in the data directory are moved to its sibling DIRECTORY.logs, which needs no room.  Each entry
# there is named by its former path, with %2F for a slash.  An entry appears atomically and is removed
# last, so both directions can be repeated after an interruption.

# log_paths_print DATA-DIRECTORY LOG-DIRECTORY: for the owner.  Prints the relative paths to keep,
# each with a zero byte.  The directories of an earlier or unreadable setting count, too.
log_paths_print() {
	local home directory path part parts directories=("${2:-log}" log pg_log)
	local data_paths="^([.]|base|global|pg_(commit_ts|dynshmem|logical|multixact|notify|replslot|serial|\
snapshots|stat|stat_tmp|subtrans|tblspc|twophase|wal|xact))(/|\$)"

	home=$(pwd -P)
	[[ ! -r current_logfiles ]] || while read -r _ path; do
		directories+=("${path%/*}")
	done <current_logfiles
	for directory in "${directories[@]}"; do
		directories+=("$(realpath -m -- "$directory")")
	done
	for directory in "${directories[@]}"; do
		directory=$(realpath -ms --relative-base="$home" -- "${directory/#"$1"\//./}")
		[[ $directory != /* ]] || continue
		# Of a path through a link, only the link lies in the data directory.
		IFS=/ read -ra parts <<<"$directory"
		path=
		for part in "${parts[@]}"; do
			path+=${path:+/}$part
			[[ ! -L $path || $path == pg_wal || $path == pg_tblspc/* ]] || break
		done
		[[ -d $path || -L $path ]] || continue
		if [[ $path =~ $data_paths || $(find "./$path" -name 'PG_[1-9]*_*' -print -quit) ]]; then
			# The directory also has data, which must come from the primary.
			find "./$path/" -maxdepth 1 -type f -regextype egrep ! -name '*.conf' \
				-regex '.*(/postgresql-[^/]*|[._](log|csv|json)(\.[^/]*)?)' -print0
		elif [[ ! -L $path && $(stat -c %m "./$path") != "$(stat -c %m .)" ]]; then
			# A directory cannot be renamed to another file system.
			find "./$path" -name lost+found -prune -o -type f -print0
		else
			printf './%s\0' "$path"
		fi
	done
}

# logs_move_out STORE PATH...: for the owner.  If the store has a path or its parent already, the
# data directory has the primary's logs there.
logs_move_out() {
	local path entry parent

	for path in "${@:2}"; do
		entry=${path#./}
		entry=${entry#./}
		entry=${entry//%/%25}
		entry=$1/${entry//\//%2F}
		parent=$entry
		until [[ -e $parent || -L $parent || ${parent##*/} != *%2F* ]]; do
			parent=${parent%\%2F*}
		done
		[[ (-e $path || -L $path) && ! -e $parent && ! -L $parent ]] || continue
		if [[ $(stat -c %m "${path%/*}/") == "$(stat -c %m "$1")" ]]; then
			mv -T "$path" "$entry"
		else
			rm -rf "$1/%part"
			cp -aT "$path" "$1/%part"
			sync -f "$1"
			mv -T "$1/%part" "$entry"
		fi
	done
	sync -f "$1"
}

# logs_move_back STORE: for the owner.  A directory sorts before the paths in it.
logs_move_back() {
	local path entry

	shopt -s dotglob
	rm -rf "$1/%part"
	for entry in "$1"/*; do
		path=./${entry##*/}
		path=${path//%2F//}
		path=${path//%25/%}
		mkdir -p "${path%/*}"
		rm -rf "$path"
		if [[ $(stat -c %m "${path%/*}/") == "$(stat -c %m "$1")" ]]; then
			mv -T "$entry" "$path"
		else
			cp -aT "$entry" "$path"
			sync -f "${path%/*}/"
			mv -T "$entry" "$1/%part"
			rm -rf "$1/%part"
		fi
	done
}

# The server must be stopped.
logs_save() {
	local store directory paths

	directory=$(server_setting log_directory 2>/dev/null)
	mapfile -d '' paths < <(owner log_paths_print "$pgdata" "$directory")
	((${#paths[@]})) || return 0
	store=$(realpath "$pgdata").logs
	sibling_make "$store" && owner logs_move_out "$store" "${paths[@]}"
}

# If the directory had logs before, the primary's logs that came with the data are deleted.
logs_restore() {
	local store

	store=$(realpath "$pgdata").logs
	[[ ! -d $store ]] || { owner logs_move_back "$store" && rmdir "$store"; }
}
