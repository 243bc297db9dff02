# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# The node that runs a guest stores each change of the guest's state, and sends it. Its marks:
#   watcher     the process that does this      halting     the guest is being shut down
#   era         this run has begun its era      superseded  a serial number that the era must exceed
#   answers     the other nodes' last answers   recorded    the serial number in the attribute
#   behind      lines for the list of problems
#   unpublished why the state at the last halt may not be stored and recorded
WATCHER=tocsin-state-${OCF_RESOURCE_INSTANCE:-}.service
# How long the watcher collects changes. A boot writes to NVRAM and TPM hundreds of times.
URGENT_MS=30
BATCH_MS=1500
RETRY_MS=5000
RECHECK_MS=3600000
NOT_REACHED="has not reached"

# Advances $serial. The clock puts a new era above those that only an absent node knows.
serial_advance() {
	if has era && [ "$writer" = "$SG_NODE" ]; then
		serial=${serial%.*}.$((${serial#*.} + 1))
		return
	fi
	era=$(date +%s)
	for each in "$serial" "$(cat "$state.superseded" 2>/dev/null)"; do
		! is_serial "$each" || [ "${each%.*}" -lt "$era" ] || era=$((${each%.*} + 1))
	done
	serial=$era.1
}

# Stores libvirt's state under the next serial number if it has changed.
state_capture() {
	is_writer && { ! has sending || qemu_lives; } || return 0
	if qemu_lives; then next_editors=writer; else next_editors=all; fi
	stored_verify
	files_gather || return
	stored_read
	has era && [ "$writer $editors $digest" = "$SG_NODE $next_editors $found_digest" ] && return
	serial_advance
	bundle_pack "$work/bundle" "$work/found" "$serial" $next_editors "$found_digest" &&
		bundle_keep "$work/bundle" && mark era &&
		echo "$serial $found_digest $uuid" | store_write installed
}

# Reads answers to "take" or "install", acts on them, and prints them.
answers_follow() {
	while read -r node word rest; do
		case $word in
		installed | stored)
			# The guest runs here, so this node's state is the valid one.
			is_newer "$rest" "$serial" && mark superseded "$rest" && unmark era
			;;
		esac
		printf '%s\n' "$node $word $rest"
	done
}

state_record() {
	is_writer && ! grep -qsxF "$serial" "$state.recorded" || return 0
	attribute_call "$(attribute_name)=$serial $SG_NODE $digest" && mark recorded "$serial"
}

# REQUEST SECONDS. Sends the stored state to the nodes that lack it. The serial number is recorded
# afterwards, so that a power failure in between keeps no guest down.
state_send() {
	stored_read && [ "$writer" = "$SG_NODE" ] || return 0
	answers=$(
		lacking=
		for node in $(peers); do
			grep -sxF "$node installed $serial" "$state.answers" ||
				lacking="$lacking $node"
		done
		peers_request "$1" "$2" "$lacking" | answers_follow
	)
	printf %s "$answers" >"$state.answers"
	printf '%s\n' "$answers" |
		sed -n "s/^\([^ ]*\) failed/the state of guest $domain $NOT_REACHED \1:/p"
	said=$(state_record) || echo "the cluster has not recorded the state of guest $domain:" \
		"${said:-a member has not saved the attributes}"
}

# libvirt forgets a change without --config at the next boot, on any node.
undefined_disks_print() {
	[ -s "$status_file" ] && [ -s "$definition_file" ] || return 0
	sed -n '/^  <domain /,/^  <\/domain>/s/^  //p' "$status_file" | written_disks |
		grep -vxF -- "$(written_disks <"$definition_file")" | while read -r from; do
		printf '%s%s\n' "guest $domain writes to disk $from, but its next boot would" \
			" not use that disk; see virsh edit $domain"
	done
}

# inotify does not see writes to a deleted file, but while there is a problem the watcher polls.
deleted_variables_print() {
	deleted_descriptor_print "${nvram:-}" >/dev/null || return 0
	echo "the file of the UEFI variables of guest $domain was deleted, so a halt loses their" \
		"last changes; migrate or restart the guest"
}

# REQUEST SECONDS. Prints the problems.
state_publish() {
	has sending || state_snapshots_restore
	said=$(exclusively state_capture) ||
		echo "the state of guest $domain cannot be stored:" \
			"$(printf %s "$said" | tr '\n' ' ')"
	state_send "$@"
}

# MILLISECONDS. In a migration all changes wait, so that the guest's pause has the CPUs to itself.
change_await() {
	if has sending; then soon=$BATCH_MS; else soon=$URGENT_MS; fi
	[ ! -s "$definition_file" ] || files_locate "$definition_file"
	stamp=$("$TOCSIN_HELPER" --await-change "$stamp" "$1" $soon "$definition_file" \
		$soon "$LIBVIRT_DATA/qemu/snapshot/$domain" \
		$soon "$LIBVIRT_DATA/qemu/checkpoint/$domain" \
		$BATCH_MS "${nvram:-$definition_file}" $BATCH_MS "${tpm:-$definition_file}" \
		$RETRY_MS "$status_file" $BATCH_MS "$state.owned" $RETRY_MS "$state.sending" \
		$BATCH_MS "${status_file%.xml}.pid" $BATCH_MS /etc/tocsin/cmclconfig)
}

watcher_run() {
	pid=$$
	birth_read && mark watcher "$pid $birth"
	stamp=- wait_ms=0
	while stamp_before=$stamp && { change_await $wait_ms || exit 1; } && is_writer; do
		[ "$stamp $wait_ms" != "$stamp_before $RECHECK_MS" ] || unmark answers recorded
		problems=$(state_publish take 6; deleted_variables_print)
		wait_ms=$RECHECK_MS
		[ -z "$problems" ] && has era && [ ! -e "$store/hidden" ] &&
			! grep -qsv '^[^ ]* installed ' "$state.answers" || wait_ms=$RETRY_MS
		printf '%s\n' "$problems" "$(undefined_disks_print)" >"$state.behind"
	done
	exclusively late_edit_forward
}

watcher_lives() {
	has watcher && read -r pid watcher_birth <"$state.watcher" && birth_read &&
		[ "$birth" = "$watcher_birth" ]
}

watcher_stop() { systemctl stop "$WATCHER" 2>/dev/null || :; }

# The watcher has a unit of its own, because the halt after a migration kills the service's
# processes while the guest is paused.
state_watch() {
	has owned && ! (watcher_lives) || return 0
	said=$(unit_run watch --unit "$WATCHER" --description "Tocsin: state of guest $domain" \
		-p Restart=on-failure -p RestartSec=1 -E "SG_PACKAGE=$SG_PACKAGE" \
		-E "OCF_RESOURCE_INSTANCE=$OCF_RESOURCE_INSTANCE" \
		-E "OCF_RESKEY_uri=${OCF_RESKEY_uri:-}") || systemctl -q is-active "$WATCHER" ||
		mark behind \
			"the state of guest $domain is not being sent; see journalctl -u $WATCHER"
}

# After a boot or a migration.
state_own() {
	! (watcher_lives) || watcher_stop
	unmark era answers behind tried uninstalled
	state_watch
}

# SECONDS. After a halt. The other nodes install the last state before the halt ends, so that they
# overwrite no edit of the halted guest.
state_release() {
	has halting || return 0
	watcher_stop
	timeout -s KILL "$1" "$0" publish >"$state.behind" ||
		echo "the last state of guest $domain has not reached all nodes within $1 s" \
			>>"$state.behind"
	state_problems_print >&2
	# A node that has only missed the state learns that from the attribute.
	grep -v " $NOT_REACHED [^ ]*:" "$state.behind" >"$state.unpublished"
	unmark halting behind
}

state_problems_print() {
	has behind || return 0
	while read -r line; do [ -z "$line" ] || printf '%s\n' "$line"; done <"$state.behind"
}

# It starts no process while there are no problems.
state_problems_report() {
	! has behind || problem_of_lines guest_state_behind <"$state.behind"
}

has_snapshots() { [ -n "$(ls -A "$LIBVIRT_DATA/qemu/snapshot/$domain" 2>/dev/null)" ]; }

# TARGET. Before a migration, gives the target's libvirt the present state.
state_hand_over() {
	state_snapshots_restore
	cp "$definition_file" "$state.handed" 2>/dev/null
	mark heir-uri "$(uri_of "$1")"
	if said=$(exclusively state_capture); then
		stored_read
		answer=$(peers_request install "$PATIENT" "$1")
		answer=${answer#* }
	else
		answer="unstored $said"
	fi
	case ${answer%% *} in
	installed)
		# The watcher may have stored a later state meanwhile.
		stored_read
		! is_newer "${answer#* }" "$serial" && return
		said="it has the state of another run; try again"
		;;
	stored) return 0 ;;
	# QEMU itself carries NVRAM and TPM, so the guest can also leave a node whose disk is full.
	unstored)
		patience=$PATIENT
		! has_snapshots && said=$(definition_copy "$HERE" "$(uri_of "$1")" 2>&1) && return
		;;
	*) said=${answer#* } ;;
	esac
	printf '%s\n' "the state of guest $domain has not reached $1: $said"
	return 1
}

snapshots_hide() {
	patience=$PATIENT
	is_per_node "$LIBVIRT_DATA/qemu/snapshot/$domain" ||
		{ echo "the list of snapshots is on shared storage" && return 1; }
	state_capture && store_write hidden </dev/null && list_clear snapshot
}

snapshots_restore() {
	[ -e "$store/hidden" ] && ! has sending || return 0
	files_gather || return
	if qemu_lives; then
		list_install snapshot "$work/found/snapshot" && rm "$store/hidden"
	else
		lists_install "$work/found"
	fi
}

# libvirt refuses to migrate a domain that has snapshots. The bundles keep the list meanwhile.
state_snapshots_hide() { ! has_snapshots || exclusively snapshots_hide; }
state_snapshots_restore() { [ ! -e "$store/hidden" ] || exclusively snapshots_restore >&2; }
