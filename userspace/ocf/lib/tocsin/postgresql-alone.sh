# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: a replica's monitor while there is no primary.

# Seconds without a primary before that is a problem.
readonly ADVICE_S=5

# samenet covers nobody if the node has its address as /32.  The cluster file has the subnet.
subnets_print() {
	local address

	echo samenet
	# SELinux gives ip a domain of its own, which may not inherit the job's file.
	for address in $(ip -o -4 address show 9>&- | awk 'sub("/32$", "/", $4) { print $4 }'); do
		cmgetconf | awk -v own="$address" '$1 ~ /_IP$/ && index($2, own) == 1 { print $2 }'
	done
}

# database_make SUBNETS INITDB OPTION...: it accepts only an empty directory.
database_make() {
	local subnets

	mapfile -t subnets <<<"$1"
	shift
	[[ ! -L pg_wal ]] || set -- "$1" "--waldir=$(realpath -m pg_wal)" "${@:2}"
	rm -rf pg_wal
	"$1" -D "$PWD" --data-checksums --encoding=UTF8 --locale=C.UTF-8 --auth-local=peer \
		--auth-host=scram-sha-256 --no-instructions "${@:2}" >/dev/null
	printf 'host all all %s scram-sha-256\n' "${subnets[@]}" >>pg_hba.conf
	sync pg_hba.conf
}

strict_mark() { : >tocsin_strict && sync tocsin_strict .; }

database_create() {
	local options subnets said=

	load data
	say "no node has data: creating a database in $pgdata"
	subnets=$(subnets_print)
	read -ra options <<<"${OCF_RESKEY_initdb_options:-}"
	if ! { data_begin && data_make_directory && owner data_erase '' && server_find &&
	       said=$(owner database_make "$subnets" "$bindir/initdb" "${options[@]}" 2>&1) &&
	       { ! has_spare || owner strict_mark; } &&
	       attribute_write -n "$me" --transient -d data && data_complete; }; then
		job_fail "to try again" "the database could not be created in $pgdata: ${said:0:300}"
	fi
	: >"$run/trouble"
	scores_write "$CHOSEN_SCORE" "$me"
}

copy_resume() {
	load copy launch
	copy_install
	: >"$run/trouble"
	! has_data || server_start
}

# Creates the database, or sets reason to what the cluster waits for.
alone_decide() {
	local node eligible=() unknown=() holders=()
	local choose="cmattr -p $package -n NODE $score_name=$CHOSEN_SCORE"

	if ! has_data && [[ -z ${attributes[$me/data]:-} ]]; then
		attribute_write -n "$me" --transient data=none && attributes["$me/data"]=none
	fi
	for node in $TOCSIN_NODES; do
		is_eligible "${scores[$node]:-}" && eligible+=("$node")
		among "$node" "$me $TOCSIN_REPLICAS" && [[ ${attributes[$node/data]:-} == none ]] &&
			continue
		unknown+=("$node")
		! among "$node" "$me $TOCSIN_REPLICAS" || holders+=("$node")
	done
	if ((${#eligible[@]})); then
		for node in "${eligible[@]}"; do
			among "$node" "$me $TOCSIN_REPLICAS" && return
		done
		reason="the newest commits are on ${eligible[*]} only: $(holdings_print); start the \
package there, or give them up and choose a node with: $choose"
	elif ((${#holders[@]})); then
		reason="no node is known to have the newest data: $(holdings_print); choose one with: \
$choose"
	elif ((${#unknown[@]})); then
		reason="no database is created, because ${unknown[*]} may have data"
	elif [[ ${attributes[database]:-} ]]; then
		reason="all nodes have lost their data; restore a backup, or begin with an empty \
database: cmattr -p $package -d database"
	elif [[ "$TOCSIN_NODES " == "$me "* ]] && is_free; then
		job_report creating "the database"
		job_start - alone database_create
	fi
}

alone_monitor() {
	local alone own replay timeline reason='' early=''

	if job_runs && [[ $job_subject == - ]]; then
		replica_report_job
		return
	fi
	is_eligible "$score" || : >"$run/proven"
	clock_read
	note_read alone
	[[ $alone ]] || echo "$now_s" >"$run/alone"
	((now_s - ${alone:-$now_s} >= ADVICE_S)) || early=1
	report=(state=waiting "detail=for a primary")
	! server_runs || ! server_is_archiving || report=(state=archiving "detail=its last WAL")
	[[ ${OCF_RESKEY_CRM_meta_interval:-} != 0 ]] && attributes_read || return 0
	# A takeover may be waiting for this monitor.
	[[ $early && -z ${attributes[compare]:-} ]] && { has_data || job_runs; } && return
	job_end
	: >"$run/trouble"
	if [[ -s $incomplete/step ]]; then
		job_start - alone copy_resume
		return
	fi
	load compare
	password_write
	# The primary's node may be detached.
	if [[ -z ${attributes[compare]:-} ]] && replica_survey && [[ $receiver == streaming ]]; then
		report=("${report[@]:2}")
		replica_report_stream
		return
	fi
	answer_give
	read -r _ _ timeline _ <<<"$own"
	[[ -z $own ]] || report=("${report[0]}" "${report[1]}, has $(point_print "$own")"
		"timeline=$timeline")
	alone_decide
	[[ -z $reason || $early ]] || degrade "$reason"
}
