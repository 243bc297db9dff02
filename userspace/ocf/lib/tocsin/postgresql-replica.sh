# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: a replica's monitor.

replica_report_job() {
	local doing trouble

	note_read doing
	note_read trouble
	report+=("${doing:-state=waiting}")
	[[ -z $trouble ]] || degrade "$trouble"
}

# Sets receiver, timeline, paused, held, kept and unused; fails if the server could not be asked.
replica_survey() {
	local rows position lag slots=0 slot=("$pgdata"/pg_replslot/*)

	# Most replicas have no slot, and a new session is slow to plan this part.
	[[ ! -e ${slot[0]} ]] || slots="
		(SELECT greatest(0, pg_last_wal_replay_lsn() - min(restart_lsn))
		 FROM pg_replication_slots),
		(SELECT min(slot_name::text) FROM pg_replication_slots slot WHERE NOT active AND
			(restart_lsn IS NOT NULL OR catalog_xmin IS NOT NULL) AND
			NOT to_jsonb(slot) @> '{\"synced\": true}')"
	server_is_ready && server_probe -c "
		SELECT pg_last_wal_replay_lsn() - '0/0', coalesce(status, '-'), pg_is_wal_replay_paused(),
		       coalesce(received_tli, 0),
		       greatest(0, greatest(latest_end_lsn, flushed_lsn) - pg_last_wal_replay_lsn()),
		       EXISTS (SELECT FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup' AND
			       (wait_event_type IN ('Lock', 'BufferPin') OR
				starts_with(wait_event, 'RecoveryConflict'))), $slots
		FROM pg_stat_get_wal_receiver()" || return
	read -r position receiver paused timeline lag held kept unused <<<"$rows"
	are_numbers "$position" "$lag" "$timeline" "$kept" || return
	if [[ $receiver != streaming ]]; then
		read -r _ _ _ lag _ < <(crm_attribute -t crm_config -n tocsin-record -Gq)
		[[ $lag =~ ^[0-9]+$ ]] && ((lag >= position)) && report+=("lag=$((lag - position))")
		return 0
	fi
	# A receiver that hangs does not know what it lacks.
	if [[ $score != "$REPLICA_SCORE" ]]; then
		read -r _ _ _ rows _ < <(crm_attribute -t crm_config -n tocsin-record -Gq)
		[[ $rows =~ ^[0-9]+$ ]] && ((rows - position > lag)) && lag=$((rows - position))
	fi
	report+=("timeline=$timeline" "lag=$lag")
	[[ $paused$held == ff ]] && ((lag <= NEAR_BYTES)) && near=1
	return 0
}

replica_report_stream() {
	local detail='not yet synchronous'

	! is_asynchronous "$me" || detail=asynchronous
	[[ $score != "$REPLICA_SCORE" ]] || detail=synchronous
	detail+=${detour:+, over $detour}
	[[ $held == f ]] || detail+=', a query holds up the replay'
	[[ $paused == f ]] || detail+=', the replay is paused'
	report+=(state=streaming "detail=$detail")
	echo "$postmaster" >"$run/streamed"
	: >"$run/trouble"
	: >"$run/commanded"
}

# The slot is not dropped, because its program may read from a replica on purpose.
replica_report_slot() {
	local unused_since

	note_read unused_since
	[[ $unused ]] || { : >"$run/unused_since" && return; }
	[[ $unused_since ]] || echo "$now_s" >"$run/unused_since"
	((now_s - ${unused_since:-$now_s} < silence_s)) || degrade "the replica on $me has the unused \
slot $unused, which keeps WAL and can hold back vacuum; give its program a slot on $primary, and \
run on $me: runuser -u $user -- psql -p $port -d postgres -c \
\"SELECT pg_drop_replication_slot('$unused')\""
}

# Readers may use a server that has streamed, until its data are found damaged or diverged.
replica_report_readable() {
	local streamed answer=no

	note_read streamed
	server_is_ready && [[ $streamed == "$postmaster" && ! -s $run/silent ]] && answer=yes
	report+=("readable=$answer")
}

# The primary then takes its score away.  It connects again when a login works.
replica_disconnect() {
	local place

	problem=
	! room_lacks "$FULL_BYTES" || degrade "the disk of $place on $me is full"
	degrade "the data on $me are damaged: $(query_error); copy the primary's with: cmrunpkg --copy \
-n $me $package"
	: >"$run/proven"
	: >"$run/streamed"
	job_runs || { settings_clear && settings_reload; }
}

# SIGPWR ends a replica's monitor when a promote is prepared, until it begins to change things.
monitor_insist() { trap '' PWR; }

replica_monitor() {
	local source order role receiver='' paused='' held='' near='' asked=1 damaged=''
	local timeline kept unused

	if [[ -z $primary || $primary == "$me" ]]; then
		monitor_insist
		load alone
		alone_monitor
		return
	fi
	: >"$run/alone"
	: >"$run/error.$action"
	replica_survey || asked=
	attributes_read "$given_table"
	load health
	room_read
	monitor_insist
	if [[ -z $asked ]] && error_shows_damage; then
		damaged=1
		replica_disconnect
	fi
	health_publish "$damaged"
	order=${attributes[$me/$COPY_ORDER]:-}
	source_find "$primary"
	read -r role <"$run/role.conf"
	if job_runs; then
		[[ $job_subject == "$primary/$order"* ]] || job_join "$order"
	elif [[ $order || $role != *"$source"* ]] || ! server_is_ready; then
		job_join "$order"
	elif [[ -z $asked ]]; then
		access_ensure
		job_report waiting "for its server to answer"
	elif [[ $receiver != streaming ]] ||
	     { [[ $paused == t ]] && load launch && limits_have_changed; }; then
		job_join ''
	else
		echo "${near:+$postmaster}" >"$run/proven"
		replica_report_stream
		replica_report_slot
		room_monitor "$kept" "${unused:-of a program}"
		job_close_gaps
		return
	fi
	replica_report_job
}
