# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154,SC2016
# Part of ocf:tocsin:postgresql: a replica's monitor, and its job.  The job does in the background
# what may take hours: it makes the database, or gets this node to stream from the primary.

# Seconds without a primary before the log gives advice.
readonly ADVICE_S=5
# Seconds between tries of what has failed.
readonly RETRY_S=20
# A server that takes no connections cannot be asked whether it is stuck.  Seconds until it counts
# as stuck: as it was found, and after a rewind.
readonly FOUND_S=60 REPAIRED_S=3600

# Sets job_pid and job_subject.  The job holds its file open, which no heir of its number does.
job_runs() {
	[[ -e $run/job ]] && read -r job_pid job_subject <"$run/job" &&
		[[ /proc/$job_pid/fd/9 -ef $run/job ]]
}

job_end() {
	job_runs || return 0
	kill -KILL -- "-$job_pid"
	while job_runs; do
		sleep 0.01
	done
}

# job_start PRIMARY|- FUNCTION.  In a process group of its own it outlives the action's timeout.
job_start() {
	job_end
	exec 9>"$run/job"
	set -m
	"$2" </dev/null >&2 &
	set +m
	echo "$! $1" >&9
	exec 9>&-
}

# Sets source, with which the primary is reached.
source_find() {
	local pair address=

	for pair in $TOCSIN_ADDRESSES; do
		[[ ${pair%%=*} == "$primary" ]] && address=${pair#*=}
	done
	source="host=$address port=$port user=$ROLE passfile=$run/pgpass"
	source+=" connect_timeout=$((2 * silence_s)) tcp_user_timeout=$((2000 * silence_s))"
	source+=" keepalives_idle=$silence_s keepalives_interval=1"
}

password_write() {
	(umask 077 && echo "*:*:*:$ROLE:${attributes[password]}" >"$run/pgpass.new") &&
		chown "$user" "$run/pgpass.new" && mv "$run/pgpass.new" "$run/pgpass"
}

# Would the primary serve this node?  Sets source_identifier, _timeline, _position and _lineage.
source_ask() {
	local slot rows

	slot_name "$me"
	attributes_read && [[ ${attributes[password]:-} ]] && password_write || return
	if ! rows=$(client psql -qAtXw -F ' ' -v ON_ERROR_STOP=1 -c IDENTIFY_SYSTEM -c "
		SELECT 'lineage', convert_from(pg_read_binary_file('tocsin_lineage', 0, 36, true), 'UTF8')
		FROM pg_replication_slots
		WHERE slot_name = '$slot' AND wal_status <> 'lost' AND NOT pg_is_in_recovery()" \
		"$source dbname=postgres replication=database" 2>&1); then
		say_once "cannot reach the primary $primary: $rows"
		return 1
	fi
	{
		read -r source_identifier source_timeline source_position _
		read -r _ source_lineage
	} <<<"$rows"
}

source_await() {
	until source_ask; do
		sleep 1
	done
}

# control FIELD: its value in the control file.
control() { client pg_controldata "$pgdata" | sed -n "s/^$1: *//p"; }

# Waits until the data may be replaced, and there is a primary to replace them from.
permit_await() {
	while source_await && is_eligible "${scores[$me]:-}"; do
		sleep 1
	done
}

# replica_follow SECONDS.  Fails if the server cannot stream although the primary would serve it.
replica_follow() {
	local slot state position last misses=0 end=$((SECONDS + $1))

	slot_name "$me"
	settings_write primary_conninfo \
		"$source application_name=$slot options=-cwal_sender_timeout=${silence_s}s"
	settings_reload
	server_runs || server_start || job_fail "PostgreSQL does not start"
	while ((misses < 3)) && sleep 1; do
		server_runs || exit
		if ! server_is_ready; then
			((SECONDS < end)) || [[ $(control 'Database cluster state') != *archive* ]] ||
				return 1
			continue
		fi
		[[ ! -e $incomplete ]] || data_complete
		read -r state position < <(sql -c "SELECT CASE
			WHEN pg_is_wal_replay_paused() THEN 'pauses'
			WHEN EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming' AND
				received_tli >= $source_timeline AND flushed_lsn >= '$source_position')
			THEN 'streams'
			WHEN EXISTS (SELECT FROM pg_stat_get_activity(NULL)
				WHERE wait_event = 'RecoveryRetrieveRetryInterval')
			THEN 'retries' ELSE 'works' END, pg_last_wal_replay_lsn()")
		[[ $state == streams ]] && return
		[[ $state == pauses ]] && server_restart_paused
		[[ $position == "${last:-}" ]] || misses=0
		last=$position
		if [[ $state == retries ]]; then
			source_ask && misses=$((misses + 1)) || misses=0
		fi
	done
	return 1
}

# The monitor fails if there are data and no server.  Else it starts another job.
job_fail() {
	say "$1"
	! has_data || : >"$run/server"
	sleep "$RETRY_S"
	exit 1
}

# pg_rewind finds the primary's timeline in its last checkpoint.  Rewound data are of no use until
# they have replayed some of that primary's WAL, so they stay incomplete.
replica_rewind() {
	permit_await
	say "this node cannot follow $primary as it is, and is rewound"
	client psql -qXw -c CHECKPOINT "$source dbname=postgres" ||
		job_fail "the primary has made no checkpoint"
	server_stop && data_begin || return
	client pg_rewind --no-ensure-shutdown -D "$pgdata" --source-server="$source dbname=postgres" ||
		return
	[[ -e $pgdata/backup_label ]] || data_complete
}

replica_clone() {
	local slot

	slot_name "$me"
	permit_await
	say "copying the database from $primary"
	if ! { server_stop && cmattr -p "$package" -n "$me" --transient -d data && data_clear &&
	       client pg_basebackup -w -d "$source" -D "$pgdata" -S "$slot" -c fast --no-manifest &&
	       data_complete; }; then
		job_fail "the copy has failed, and will be repeated"
	fi
}

replica_join() {
	local source source_identifier source_timeline source_position source_lineage lineage=

	source_find
	source_await
	if has_data; then
		if [[ $(control 'Database system identifier') != "$source_identifier" ]]; then
			say_once "$pgdata has another database than the primary $primary, and is left \
alone; to replace it, run cmhaltpkg -n $me $package, move it away, and run cmrunpkg -n $me $package"
			sleep "$RETRY_S"
			return
		fi
		[[ ! -e $pgdata/tocsin_lineage ]] || read -r lineage <"$pgdata/tocsin_lineage"
		if [[ $lineage == "$source_lineage" ]]; then
			replica_follow "$FOUND_S" && return
			replica_rewind && replica_follow "$REPAIRED_S" && return
		fi
	elif ! is_free; then
		job_fail "$pgdata has files but no database, and is left alone"
	fi
	replica_clone
	replica_follow "$REPAIRED_S"
}

database_create() {
	local options

	say "no node has data: creating a database in $pgdata"
	read -ra options <<<"${OCF_RESKEY_initdb_options:-}"
	if ! { data_clear && client initdb -D "$pgdata" --data-checksums --encoding=UTF8 \
		--locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256 --no-instructions \
		"${options[@]}" >/dev/null &&
	       "${as_owner[@]}" sh -ec 'echo "host all all samenet scram-sha-256" >>"$1"; sync "$1"' \
		sh "$pgdata/pg_hba.conf" && server_start &&
	       cmattr -p "$package" -n "$me" --transient -d data && data_complete; }; then
		server_stop
		job_fail "the database could not be created; this will be tried again"
	fi
	scores_write "$CHOSEN_SCORE" "$me"
}

# There is no primary.  Creates the database, or says what the cluster waits for.
replica_alone() {
	local node eligible=() unknown=() choose="cmattr -p $package -n NODE $score_name=$CHOSEN_SCORE"

	attributes_read || return
	if ! has_data && [[ -z ${attributes[$me/data]:-} ]]; then
		cmattr -p "$package" -n "$me" --transient data=none && attributes["$me/data"]=none
	fi
	for node in $TOCSIN_NODES; do
		is_eligible "${scores[$node]:-}" && eligible+=("$node")
		among "$node" "$me $TOCSIN_REPLICAS" && [[ ${attributes[$node/data]:-} == none ]] ||
			unknown+=("$node")
	done
	if ((${#eligible[@]})); then
		for node in "${eligible[@]}"; do
			among "$node" "$me $TOCSIN_REPLICAS" && return
		done
		say_once "the newest commits are on ${eligible[*]} only; start the package there, or \
give them up and choose a node with: $choose"
	elif has_data; then
		say_once "no node is known to have the newest data; choose one with: $choose"
	elif ((${#unknown[@]})); then
		say_once "no database is created, because ${unknown[*]} may have data"
	elif [[ ${attributes[database]:-} ]]; then
		say_once "all nodes have lost their data; restore a backup, or begin with an empty \
database: cmattr -p $package -d database"
	elif [[ "$TOCSIN_NODES " == "$me "* ]] && is_free; then
		job_start - database_create
	fi
}

replica_monitor() {
	local source state since=

	if [[ -z $primary || $primary == "$me" ]]; then
		job_runs && [[ $job_subject == - ]] && return
		# A takeover may be waiting for this monitor.
		[[ ! -s $run/alone ]] || read -r since <"$run/alone"
		[[ $since ]] || echo "$EPOCHSECONDS" >"$run/alone"
		if ((EPOCHSECONDS - ${since:-$EPOCHSECONDS} < ADVICE_S)); then
			has_data || job_runs && return
		fi
		job_end
		replica_alone
		return 0
	fi
	: >"$run/alone"
	if job_runs; then
		[[ $job_subject == "$primary" ]] && return
	elif server_is_ready; then
		source_find
		if [[ $(<"$run/role.conf") == *"$source"* ]]; then
			state=$(sql -c 'SELECT status, pg_is_wal_replay_paused() FROM pg_stat_wal_receiver')
			[[ $state == 'streaming f' ]] && return
			[[ $state == 'streaming t' ]] && ! limits_have_changed && return
		fi
	fi
	job_start "$primary" replica_join
}
