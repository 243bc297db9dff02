# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: finds the replicas that slow down the commits.

# A replica is slow after so many late samples in a row, and until so long after the last one.
readonly LATE_SAMPLES=3 PROBATION_S=30

# pace_note SLOT LIMIT-MS: takes a sample, and succeeds if the replica is slow.  An idle primary
# measures no delay.
pace_note() {
	local file=$run/pace.$1 count=0 first=$now_s last=$now_s delay=${delays[$1]:-} is_slow=

	[[ ! -s $file ]] || read -r count first last is_slow <"$file"
	if [[ $delay ]] && ((delay > $2)); then
		((++count < LATE_SAMPLES || now_s - first < silence_s)) || is_slow=1
		echo "$count $first $now_s $is_slow" >"$file"
	elif [[ $delay && -z $is_slow ]] || ((now_s - last >= PROBATION_S)); then
		is_slow=
		: >"$file"
	fi
	[[ $is_slow ]]
}

# pace_find_best NODE: sets best to the shortest delay of the other current replicas, if any.
pace_find_best() {
	local node slot

	best=
	for node in "${listed[@]}"; do
		[[ $node != "$1" && ${scores[$node]:-} == "$REPLICA_SCORE" ]] || continue
		slot_name "$node"
		{ is_present "$node" && [[ ${sync_state[$slot]:-} == sync ]]; } || continue
		[[ $best ]] && ((best <= ${delays[$slot]:-0})) || best=${delays[$slot]:-0}
	done
}

# Sets slow to the nodes for which commits must not wait.  The last current replica is never one.
pace_judge() {
	local node slot best advice

	((delay_ms)) || return 0
	for node in $TOCSIN_REPLICAS; do
		is_present "$node" || continue
		slot_name "$node"
		pace_find_best "$node"
		pace_note "$slot" $((delay_ms + 3 * ${best:-delay_ms})) || continue
		advice="check the disk, the load and the network of $node"
		if [[ $best ]]; then
			slow+=" $node"
			degrade "the replica on $node is slow, so commits go on without it, and it cannot \
take over; $advice"
		else
			degrade "the replica on $node slows down the commits, and no other is current; $advice"
		fi
	done
}
