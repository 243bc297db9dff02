# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: brings the changes of cmpgconf into this node's data.
#
# The book has the last change of each setting, and a history, in lines of four kinds:
#	SERIAL NAME = 'VALUE'
#	SERIAL NAME		a reset
#	SERIAL - LINE		of pg_hba.conf
#	0 # SERIAL TIME GENERATION USER NODE DIFFERENCE		never due
# The attribute $BOOK names it as SERIAL-DIGEST.  The data know up to which serial they have it, so a
# later edit by hand stays.

load trial

books=/var/lib/tocsin/cmpgconf/$package
# A major upgrade copies *.conf.
readonly SERIAL_FILE=tocsin_serial.conf
readonly AGENT_SETTINGS="port|hot_standby|wal_log_hints|synchronous_standby_names|primary_conninfo|\
primary_slot_name|wal_receiver_(timeout|status_interval)|wal_retrieve_retry_interval|\
sync_replication_slots|synchronized_standby_slots|recovery_target[a-z_]*|promote_trigger_file|\
data_directory|(config|hba|ident)_file|db_user_namespace|transaction_(read_only|isolation|deferrable)"
readonly NODE_SETTINGS='listen_addresses|unix_socket_[a-z]*|external_pid_file'

digest_print() { sha256sum | cut -c -32; }

book_is_here() { [[ -s $books/$1 && $(digest_print <"$books/$1") == "${1#*-}" ]]; }

# book_save ID TEXT
book_save() {
	local new=$books/$1.$BASHPID

	[[ $(digest_print <<<"$2") == "${1#*-}" ]] && install -d -m 700 "$books" &&
		printf '%s\n' "$2" >"$new" && sync "$new" && mv "$new" "$books/$1" &&
		sync "$books" "${books%/*}"
}

# book_fetch ID NODE...
book_fetch() {
	local node text asked=$me

	[[ $1 =~ ^[1-9][0-9]*-[0-9a-f]+$ ]] || return
	book_is_here "$1" && return
	for node in "${@:2}"; do
		among "$node" "$asked" && continue
		asked+=" $node"
		text=$(timeout -k 1 --foreground 15 cmexec "$node" cat "$books/$1" 2>/dev/null </dev/null) &&
			book_save "$1" "$text" && return
	done
	return 1
}

# book_adopt ID: notes that the cluster has committed this book, and removes the older ones.
book_adopt() {
	local file

	[[ $books/committed -ef $books/$1 ]] || ln -sfn "$1" "$books/committed"
	for file in "$books"/[1-9]*; do
		file=${file##*/}
		[[ ! -e $books/$file ]] || ((${file%-*} >= ${1%-*})) || rm -f "$books/$file"
	done
}

# serials_read ID [SERIAL]: sets serials.  The data have all changes up to the first, and the other
# named ones.  None after SERIAL counts.
serials_read() {
	local serial='' later='' limit=${2:-${1%-*}}

	{ read -r _ serial later <"$pgdata/$SERIAL_FILE"; } 2>/dev/null
	[[ "$serial $later " =~ ^((0|[1-9][0-9]{0,17})\ +)+$ ]] && ((serial <= ${1%-*})) || serial=0 later=
	serials=$((serial < limit ? serial : limit))
	for serial in $later; do
		((serial > limit)) || serials+=" $serial"
	done
}

# changes_due ID [SERIAL]: prints the lines that the data lack, and all after SERIAL.
changes_due() {
	local serials

	serials_read "$@"
	awk -v "had=$serials " '$1 > had + 0 && !index(had, " " $1 " ")' "$books/$1"
}

# changes_write DIRECTORY: for the owner.  Reads lines of the book, and does what ALTER SYSTEM does.
changes_write() {
	local line names='' values='' rules='' file

	cd "$1" || return
	while IFS= read -r line; do
		line=${line#* }
		case $line in
		-*) rules+=${line:2}$'\n' ;;
		*' = '*) values+=$line$'\n' ;&
		?*) names+="|${line%% *}" ;;
		esac
	done
	names=${names//./[.]}
	for file in ${names:+postgresql.auto.conf} ${rules:+pg_hba.conf}; do
		[[ -e $file ]] || install -m 600 /dev/null "$file"
		line=$(realpath "$file")
		cp --preserve=mode "$file" "$line.tocsin"
		if [[ $file == pg_hba.conf ]]; then
			[[ $(<"$file")$'\n' == "$rules" ]] || cp -f --preserve=mode "$file" "$file.old"
			printf %s "$rules"
		else
			grep -Eaiv "^\s*(${names:1})(\s|[=']|$)" "$file" || (($? == 1))
			printf %s "$values"
		fi >"$line.tocsin"
		sync "$line.tocsin"
		mv "$line.tocsin" "$line"
		sync "${line%/*}"
	done
}

serial_write() {
	umask 027
	echo "# $2" >"$1.new"
	sync "$1.new"
	mv "$1.new" "$1"
	sync .
}

changes_take() { trial_run "$1" && owner changes_write . <<<"$1"; }

# changes_apply ID [SERIAL].  A change that this node cannot take does not hold up the others.
changes_apply() {
	local due serial serials code=0

	# shellcheck disable=SC2086
	if ! book_fetch "$1" $primary ${TOCSIN_REPLICAS:-} $TOCSIN_NODES; then
		echo "it cannot copy $books/$1 from another node with cmexec"
		return 1
	fi
	book_adopt "$1"
	due=$(changes_due "$@") || return
	[[ $due ]] || return 0
	if changes_take "$due"; then
		owner serial_write "$SERIAL_FILE" "${1%-*}" || code=1
	else
		code=1
		serials_read "$@"
		for serial in $(cut -d ' ' -f 1 <<<"$due" | uniq); do
			changes_take "$(grep -a "^$serial " <<<"$due")" &>/dev/null || continue
			serials+=" $serial"
			owner serial_write "$SERIAL_FILE" "$serials"
		done
	fi
	! server_runs || kill -HUP "$postmaster"
	return $code
}

# For a subshell, which then has the trial server and the files to itself.
changes_lock() { exec 7>"$run/changes.lock" && flock -w 60 7; }

# changes_catch_up [SERIAL]: $run/lacks gets the cause of a failure.
changes_catch_up() (
	export LC_ALL=C
	changes_lock && attributes_read || exit
	[[ ${attributes[$BOOK]:-} || ! -L $books/committed ]] || rm -f "$books/committed"
	if [[ -z ${attributes[$BOOK]:-} ]] || said=$(changes_apply "${attributes[$BOOK]}" "$@" 2>&1); then
		: >"$run/lacks"
	else
		echo "${said:-its files cannot be written}" >"$run/lacks"
		exit 1
	fi
)
