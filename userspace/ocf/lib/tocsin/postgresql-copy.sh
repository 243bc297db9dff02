# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: copies the primary's data, and puts them in the place of this node's.

# The data directory, pg_wal and each tablespace get a directory $STAGE, so the copy lies on the
# right disks.  When it is whole, $incomplete/step leads through keep, erase and move.  Each step is
# idempotent, and needs no primary.

load data own shutdown

# Room for the WAL that arrives meanwhile.
readonly WAL_ROOM=$((48 << 20))

# progress_follow STATE COMMAND...: reports its progress.  Sets progress_said to its other lines,
# and progress_error to its first error.
progress_follow() {
	local line code=1

	progress_said='' progress_error=
	while read -r line; do
		if [[ $line =~ ^[0-9]+/([0-9]+)\ kB\ \(([0-9]+)% ]]; then
			job_report "$1" "${BASH_REMATCH[2]} % of $((BASH_REMATCH[1] >> 10)) MB" \
				"progress=${BASH_REMATCH[2]}"
		elif [[ $line == 'exit '* ]]; then
			code=${line#* }
		elif [[ $line ]]; then
			echo "$line"
			progress_said+=$line
			[[ $line != *error:* ]] || progress_error=${progress_error:-${line#*error: }}
		fi
	done < <("${@:2}" 2>&1; printf '\nexit %d\n' $?)
	return "$code"
}

# stages_remove STAGE PLACE...
stages_remove() {
	local place

	for place in "$1"/pg_tblspc/*; do
		place=$(readlink "$place") && [[ $place == */"$1" ]] && rm -rf "$place"
	done
	for place in "${@:2}" pg_tblspc/* pg_wal .; do
		rm -rf "${place:?}/$1"
	done
}

copy_discard() { [[ ! -e $pgdata/$STAGE && $# == 0 ]] || owner stages_remove "$STAGE" "$@"; }

copy_refuse() { job_fail "for the administrator" "$me cannot copy the database: $1"; }

# A directory that these data do not lead to may belong to data that were moved away.
# place_claim DIRECTORY FILE: FILE is one of those that the copy would replace.
place_claim() {
	local link

	"${as_owner[@]}" mkdir -p "$1" 2>/dev/null
	"${as_owner[@]}" test -w "$1" || copy_refuse "it needs the directory $1, owned by $user"
	[[ -e $2 && ! -e $incomplete ]] || return 0
	for link in "$pgdata"/pg_tblspc/*; do
		[[ ! $link -ef $1 ]] || return 0
	done
	copy_refuse "$1 has files that do not belong to $pgdata; move them away"
}

wal_place() {
	[[ ! -L $pgdata/pg_wal || -d $pgdata/pg_wal ]] ||
		copy_refuse "$pgdata/pg_wal leads to $(readlink "$pgdata/pg_wal"), which is missing"
	[[ ! -d $pgdata/pg_wal ]] || return 0
	if [[ " ${OCF_RESKEY_initdb_options:-}" =~ \ (--waldir[=\ ]|-X\ ?)(/[^ ]+) ]]; then
		set -- "${BASH_REMATCH[2]}"
		place_claim "$1" "$1/archive_status"
		"${as_owner[@]}" ln -s "$1" "$pgdata/pg_wal"
	else
		"${as_owner[@]}" mkdir -m 700 "$pgdata/pg_wal"
	fi
}

# Sets needs[PLACE] to bytes, and mappings.  A tablespace stays where this node has it.
places_find() {
	local rows oid size location place target home

	rows=$(query_s=0 query "$source replication=database" -c "
		SELECT oid, CASE WHEN pg_has_role('pg_read_all_stats', 'usage') OR spcname = 'pg_default'
			THEN pg_tablespace_size(oid) ELSE 0 END, pg_tablespace_location(oid)
		FROM pg_tablespace") || copy_refuse "$(query_error)"
	home=$(realpath "$pgdata")
	needs[$pgdata/pg_wal]=$WAL_ROOM
	while read -r oid size location; do
		are_numbers "$oid" "$size" || copy_refuse "the path of a tablespace has several lines"
		place=$pgdata
		if [[ $location == /* ]]; then
			target=$(realpath -qe "$pgdata/pg_tblspc/$oid" || realpath -m "$location")
			if [[ $target == "$home"/* ]]; then
				target=$home/$STAGE${target#"$home"}
			else
				place=$target target+=/$STAGE
				place_claim "$place" "$place/PG_${source_version}_"*
			fi
			mappings+=(-T "${location//=/\\=}=${target//=/\\=}")
		fi
		needs[$place]=$((${needs[$place]:-0} + size + size / 20))
	done <<<"$rows"
}

room_check() {
	local place size free mount advice='make room'
	local -A sum=() room=()

	! [[ -d $pgdata/base ]] || advice+=", or let it delete its present data first: cmrunpkg \
--copy=in-place -n $me $package"
	for place in "${!needs[@]}"; do
		read -r free mount < <(df -B1 --output=avail,target "$place/" | tail -n 1) || continue
		sum[$mount]=$((${sum[$mount]:-0} + ${needs[$place]})) room[$mount]=$free
	done
	for mount in "${!sum[@]}"; do
		size=${sum[$mount]} free=${room[$mount]}
		((size <= free)) || job_fail "for room on $mount" "$me has no room for a copy of the \
database: $mount has $((free >> 20)) MB free, and needs $((size >> 20)) MB; $advice"
	done
}

# files_keep STAGE FROM TO PATTERN: hard links need no room, but only work within a file system.
files_keep() {
	local found=(find "$2/" -mindepth 1 -maxdepth 1 -name "$4" ! -name "$1" ! -name pg_wal
		! -name lost+found)

	mkdir -p "$3"
	find "$3" -mindepth 1 -delete
	"${found[@]}" -exec cp -alt "$3" {} + 2>/dev/null ||
		{ find "$3" -mindepth 1 -delete && "${found[@]}" -exec cp -at "$3" {} +; }
	sync -f "$3"
}

# Each place gets a sibling with that suffix.  Together they are a database that can be started.
former_keep() {
	local home link place pattern

	home=$(realpath "$pgdata")
	for link in "$pgdata" "$pgdata/pg_wal" "$pgdata"/pg_tblspc/*; do
		[[ -d $link ]] || continue
		place=$(realpath "$link") pattern='*'
		[[ $link != "$pgdata"/pg_tblspc/* ]] || pattern="PG_$(<"$pgdata/PG_VERSION")_*"
		if [[ $place == "$home"/* ]]; then
			place=$home$1${place#"$home"}
		else
			place+=$1
			sibling_make "$place" || return
		fi
		owner files_keep "$STAGE" "$link" "$place" "$pattern" || return
		[[ $link == "$pgdata" || ! -L $link ]] ||
			"${as_owner[@]}" ln -sfn "$place" "$home$1${link#"$pgdata"}" || return
	done
	sync -f "$home$1"
}

stages_move() {
	local link target entry stages=()

	[[ -d $1 ]] || return 0
	shopt -s dotglob
	for link in "$1"/pg_tblspc/*; do
		target=$(readlink "$link") && [[ $target == */"$1" ]] && stages+=("$target")
	done
	for target in "${stages[@]}" "pg_wal/$1"; do
		for entry in "$target"/*; do
			rm -rf "${target:?}/../${entry##*/}"
			mv "$entry" "${target%/*}/"
		done
		rm -fd "$target"
		sync "${target%/*}/"
	done
	for link in "$1"/pg_tblspc/*; do
		! target=$(readlink "$link") || ln -sfn "${target/"/$1"/}" "$link"
	done
	rm -f "$1/pg_wal"
	chmod --reference="$1" .
	find "$1" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t . {} +
	rm -r "$1"
}

step_write() {
	sync -f "$pgdata/" && echo "$*" >"$incomplete/next" && sync "$incomplete/next" &&
		mv "$incomplete/next" "$incomplete/step" && sync "$incomplete"
}

steps_take() {
	local step suffix

	read -r step suffix <"$incomplete/step"
	if [[ $step != move && ! -s $pgdata/$STAGE/PG_VERSION ]]; then
		# Somebody has removed the copy.
		[[ $step != keep ]] || data_complete
		rm -f "$incomplete/step"
		return
	fi
	[[ $step != keep ]] || { former_keep "$suffix" && step_write erase; } || return
	[[ $step == move ]] || { owner data_erase "$STAGE" && step_write move; } || return
	owner stages_move "$STAGE" && sync -f "$pgdata/" &&
		attribute_write -n "$me" --transient -d data || return
	attribute_write -n "$me" -d "$COPY_ORDER"
	data_complete
}

copy_install() {
	local said

	job_report copying "puts the copy in place" progress=100
	said=$(steps_take 2>&1) ||
		job_fail "to try again" "$me cannot put the copy in its place: ${said:0:300}"
}

# The mark appears together with its step: without one it would let the former data be erased.
steps_begin() {
	local suffix

	printf -v suffix '.old-%(%Y%m%dT%H%M%S)T' -1
	if [[ -e $incomplete ]]; then
		step_write erase
	else
		mkdir -p "$incomplete.new" && incomplete=$incomplete.new step_write "$1" "$suffix" &&
			mv -T "$incomplete.new" "$incomplete" && sync "${pgdata%/*}/"
	fi
}

copy_fetch() {
	local begin=$SECONDS failed="has failed, and will be repeated"

	say "copying the database from $primary"
	job_report copying "waits for a checkpoint on $primary" progress=0
	grep -qsF "$failed" "$run/trouble" || : >"$run/trouble"
	if ! copy_version=$source_version progress_follow copying client pg_basebackup -Pw -c fast \
		-d "$source" -S "$slot" -D "$pgdata/$STAGE" --waldir="$pgdata/pg_wal/$STAGE" \
		--no-manifest "${mappings[@]}"; then
		copy_discard "${!needs[@]}"
		progress_error=${progress_error:-$progress_said}
		job_fail "to try again" "the copy from $primary to $me $failed: \
${progress_error:0:300}" $((RETRY_S + (SECONDS - begin) / 4))
	fi
}

# replica_copy keep|erase: what becomes of the former data.
replica_copy() {
	local slot mappings=()
	local -A needs=()

	slot_name "$me"
	{ data_make_directory && wal_place; } || copy_refuse "it cannot write to $pgdata"
	places_find
	if [[ $order == in-place ]] || ! has_data; then
		{ server_stop && own_save && data_begin; } || copy_refuse "it cannot create $incomplete"
	fi
	copy_discard "${!needs[@]}"
	[[ $order != in-place ]] || owner data_erase "$STAGE"
	room_check
	{ [[ ${OCF_RESKEY_copy_command:-} ]] && load command && command_copy; } || copy_fetch
	{ server_stop && own_save && steps_begin "$1"; } || copy_refuse "it cannot create $incomplete"
	copy_install
}
