# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: the data directory, its control file and its lineage.

# A copy is made in directories of this name, which backups leave out.
readonly STAGE=pgsql_tmp.tocsin
# The content of a history file that only keeps a promotion from choosing its number.
readonly PLACEHOLDER='# Tocsin: the WAL archive has this timeline.'
declare -gA control=()

# Is there nothing in the data directory that must be kept?
is_free() {
	[[ -e $incomplete || ! -e $pgdata ]] || [[ -z $(find "$pgdata/" -mindepth 1 -maxdepth 1 \
		! \( -name pg_wal \( -type l -o -empty \) \) -print -quit 2>&1) ]]
}

# Sets control_text, and control[FIELD].
control_read() {
	local name value

	control=()
	control_text=$(client pg_controldata "$pgdata" 2>&1) && [[ $control_text != *WARNING* ]] ||
		return
	while IFS=: read -r name value; do
		control[${name//\'/}]=${value#"${value%%[! ]*}"}
	done <<<"$control_text"
}

# Has a primary shut them down cleanly?  Call control_read before.
data_are_closed() {
	[[ ${control[Database cluster state]:-} == 'shut down' && ! -e $pgdata/backup_label ]]
}

# Data of one lineage differ only by commits that were never acknowledged.  The first half of a
# lineage changes when the administrator chooses a node.  The second also changes in doubt.
lineage_read() {
	lineage=
	[[ ! -f $pgdata/tocsin_lineage ]] || read -r lineage <"$pgdata/tocsin_lineage"
	[[ $lineage =~ ^[-0-9a-f]{36}$ ]] || lineage=-
}

lineage_put() {
	echo "$1" >tocsin_lineage.new
	sync tocsin_lineage.new
	mv tocsin_lineage.new tocsin_lineage
	sync .
}

# lineage_begin choice|doubt
lineage_begin() {
	local lineage new

	lineage_read
	read -r new </proc/sys/kernel/random/uuid
	[[ $1 == choice || $lineage == - ]] || new=${lineage:0:18}${new:18}
	owner lineage_put "$new"
}

# chown and chmod leave the inode, its birth and the time of its last write as they are.
start_print() { stat -c '%i %.9W %.9Y' "$pgdata/postmaster.opts"; }

data_note_start() {
	{ [[ -d $memory ]] || mkdir -p "$memory"; start_print >"$memory/started"; } 2>/dev/null || :
}

# Is postmaster.opts the very file of the agent's last start?  Some file systems record no birth.
start_is_noted() {
	local noted

	read -r noted <"$memory/started" && [[ $noted == "$(start_print)" && $noted != *' 0.'* ]]
} 2>/dev/null

# Restored data may lack commits, and a server without the agent may have added some.  Both show in
# postmaster.opts, which backups leave out and each start overwrites.  Call control_read before.
data_inspect() {
	local file=$pgdata/postmaster.opts times

	if [[ ! -s $file ]] || grep -qF "config_file=${run%/*}/" "$file"; then
		times=$(stat -c '%.9Y %.9Z' "$file" 2>&1) && [[ ${times% *} == "${times#* }" ]] && return
		start_is_noted && return
	elif [[ $score == "$REPLICA_SCORE" && ${control[Database cluster state]} != *recovery ]]; then
		say "this replica's data have run as a primary outside the cluster; it gives up its score"
		scores_write "$STALE_SCORE" "$me" || return
		score=$STALE_SCORE
	fi
	lineage_begin doubt
}

# From here to data_complete the data count as none, also after a power failure.
data_begin() {
	[[ -d ${pgdata%/*}/ ]] || install -d -m 755 "${pgdata%/*}" || return
	mkdir -p "$incomplete" && sync "${pgdata%/*}/"
}

data_complete() { rm -r "$incomplete" && sync "${pgdata%/*}/"; }

data_make_directory() {
	[[ -d $pgdata ]] || install -d -m 700 "$pgdata" || return
	[[ -L $pgdata || -n $(find "$pgdata/" -mindepth 1 ! -name pg_wal -print -quit) ]] ||
		chown -h "$user:" "$pgdata"
}

# A directory of the owner, whose parent may belong to root.
sibling_make() { { [[ -d $1 ]] || mkdir -m 700 "$1"; } && chown -h "$user:" "$1"; }

# data_erase STAGE.  pg_wal stays, because it may lead to another disk.
data_erase() {
	[[ ! -s PG_VERSION ]] || rm -rf pg_tblspc/*/PG_"$(<PG_VERSION)"_*
	[[ ! -d pg_wal ]] || find pg_wal/ -regextype egrep -mindepth 1 -maxdepth 1 -regex \
		'pg_wal/([0-9A-F]{8}.*|archive_status|summaries|xlogtemp.*|RECOVERY.*)' -exec rm -rf {} +
	find . -mindepth 1 -maxdepth 1 ! -name "$1" ! -name pg_wal ! -name lost+found -exec rm -rf {} +
}
