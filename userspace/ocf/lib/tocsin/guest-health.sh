# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# The periodic monitor's look at QEMU: whether it is paused, or hangs. The monitor never touches the
# guest's storage; the observer does that, and leaves the mark "unwritable". Further marks:
#   silent     the last monitor got no answer     observer   the observer's process ID
OBSERVER=tocsin-observer-${OCF_RESOURCE_INSTANCE:-}.service
# QEMU hangs when it has owed libvirt an answer for so many seconds.
HANG_S=15

# COMMAND. Sets $found to the domain's state, and $detail to the output of COMMAND.
condition_ask() {
	detail=$(virsh_at "$patience" "$HERE" "$1 '$domain'; domstate --reason '$domain'" \
		2>/dev/null) || detail=
	found=${detail##*
}
	detail=${detail%"$found"}
	[ -n "$found" ]
}

# Sets $owed to the seconds for which libvirt has been waiting for QEMU. Fails if it does not wait.
owed_read() {
	condition_ask domcontrol
	case $detail in "occupied ("*) owed=${detail#*(} owed=${owed%%.*} ;; esac
	detail=
	[ "$owed" -gt 0 ]
}

# libvirt knows the state by itself, but passes domblkerror on to QEMU. Each such request to a QEMU
# that hangs would block another thread of libvirtd, so no second one is sent.
condition_read() {
	owed=0
	has silent && { owed_read || [ -z "$found" ]; } && return
	condition_ask domblkerror && unmark silent && return
	owed_read
	# One missed answer may be a restart of libvirtd.
	[ -n "$found" ] || has silent || found=unknown
	mark silent
}

# Prints the disks with an error, as "disk vda: no space".
disk_errors() { printf %s "$detail" | sed -n 's/^[a-z0-9]*: /disk &/p' | paste -sd ,; }

# Only QEMU can tell whether a quota or a thin pool has room. It repeats the failed request, and if
# that fails again, pauses the guest again without passing the error on.
io_error_resume() {
	! has unwritable || while read -r drive; do
		case $detail in *"$drive: "*) return ;; esac
	done <"$state.unwritable"
	errors=$(disk_errors)
	is_managed && ask resume >/dev/null 2>&1 || return 0
	sleep 1
	condition_read
	[ "${found%% *}" != running ] ||
		log "guest $domain was resumed after an I/O error ($errors)"
}

storage_is_lost() {
	has unwritable &&
		grep -qs '^guest_storage_lost' "$PROBLEMS/$SG_PACKAGE:$OCF_RESOURCE_INSTANCE:host"
}

hang_print() {
	if qemu_lives && grep -qs '^State:.[Tt]' "/proc/$pid/status"; then
		problem guest_hangs "$domain" "its process was stopped by a signal or a debugger" \
			"Let the process continue on {node}." "kill -CONT $pid"
	elif storage_is_lost; then
		problem guest_hangs "$domain" \
			"it does not answer libvirt, and its storage is lost" \
			"Repair the storage first. QEMU may be waiting for it." ""
	else
		problem guest_hangs "$domain" "it does not answer libvirt"
	fi
}

condition_print() {
	case $found in
	"") problem guest_unwatched "$domain" "QEMU runs, but libvirt does not answer" ;;
	# These operations keep QEMU busy, and libvirt ends their pause by itself.
	"paused (saving)" | "paused (dumping)" | "paused (creating snapshot)" | \
		"paused (migrating)" | "paused (shutting down)" | "paused (starting up)") return ;;
	esac
	[ "$owed" -lt $HANG_S ] || { hang_print && return; }
	case $found in
	"paused (I/O error)")
		errors=$(disk_errors)
		problem guest_io_error "$domain" "${errors:-libvirt names no disk}"
		;;
	"paused (user)") problem guest_paused "$domain" "it was paused by a command of libvirt" ;;
	paused*) problem guest_paused "$domain" "libvirt shows it as $found" ;;
	pmsuspended*)
		problem guest_paused "$domain" "it has suspended itself" "Wake it up on {node}." \
			"virsh dompmwakeup $domain"
		;;
	esac
}

# After condition_read. Ends the monitor.
health_report() {
	[ "$found $owed" != "paused (I/O error) 0" ] || io_error_resume
	problems_set condition "$(condition_print)"
	observer_keep
	problems_leave
}

# The package of a guest that was migrated by hand stays "running".
end_list() {
	problems_clear
	[ "$(end_reason)" != migrated ] || problems_set condition "$(problem guest_degraded \
		"$domain" "it was migrated by hand, and is not monitored")"
}

observer_lives() {
	has observer && read -r observer <"$state.observer" &&
		{ read -r words <"/proc/$observer/cmdline" || :; } 2>/dev/null &&
		case ${words:-} in *"guest-observer.sh$domain") ;; *) false ;; esac
}

# The observer has a unit of its own, because a halt waits for the service's processes: during the
# pause of a migration, and also for one that hangs in a mount.
observer_keep() {
	has owned && ! observer_lives || return 0
	set --
	for name in SG_PACKAGE SG_NODE SG_SCRIPT_LOG_FILE OCF_RESOURCE_INSTANCE OCF_RESOURCE_TYPE \
		TOCSIN_HELPER TOCSIN_STORAGE
	do
		eval "set -- \"\$@\" -E \"$name=\${$name:-}\""
	done
	systemd-run -q --collect --no-block --unit "$OBSERVER" "$@" -p DefaultDependencies=no \
		-p TimeoutStopSec=1 --description "Tocsin: images and networks of guest $domain" \
		/bin/sh "$library/guest-observer.sh" "$domain" 2>/dev/null || :
}

observer_stop() {
	has observer || return 0
	systemctl stop "$OBSERVER" 2>/dev/null
	unmark observer
}

# After a boot or a migration.
observer_start() {
	observer_stop
	unmark silent unwritable stranded
	problems_clear
	observer_keep
}
