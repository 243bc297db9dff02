# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# One domain of libvirt on this node. Its marks are the files $state.NAME. An empty one counts as
# absent, so that a handover, during which the guest is paused, needs few processes.
#   owned      this node may run it            process   its QEMU: ID and start time
#   incoming   a QEMU here was never resumed   admitted  the text that an arriving guest must carry
#   sending    a migration may have paused it  sent      when it has left
#   uuid       for the hook, after a rename    stray     where it was migrated by hand
#   heir       where it was sent               arrived   the text that the last QEMU here carried
RECORDS=/var/lib/tocsin/guests
STATES=/var/lib/tocsin/guest-states
MARKS=/run/tocsin/guests
HOOK=/etc/libvirt/hooks/qemu.d/tocsin
HERE=qemu:///system
export LC_ALL=C
# Seconds for an answer of libvirt. What delays no halt waits for a busy host.
patience=8
PATIENT=60

has() { [ -s "$state.$1" ]; }
mark() { { [ -d $MARKS ] || mkdir -p $MARKS; } && echo "${2:-yes}" >"$state.$1"; }
unmark() { for each; do ! has "$each" || : >"$state.$each"; done; }
is_periodic() { [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ]; }

# CODE TEXT...
leave() {
	code=$1
	shift
	printf 'ocf-exit-reason:%s\n' "$(printf %s "$*" | sed 's/^error: //' | tr -s '\n' ' ')" >&2
	exit "$code"
}

# SECONDS URI COMMAND... After a failure, $virsh_status is 137 if the time ran out.
virsh_at() {
	limit=$1
	shift
	timeout --foreground -s KILL "$limit" virsh -q -c "$@" && return
	virsh_status=$?
	[ $virsh_status != 137 ] || echo "no answer from $1 within $limit s" >&2
	return 1
}

ask() { virsh_at $patience $HERE "$@" --domain "$domain"; }
act() { virsh -q -c $HERE "$@" --domain "$domain"; }

is_shared() {
	case $(stat -f -c %T -- "$1" 2>/dev/null) in
	nfs* | ceph | cifs | smb* | fuse* | gfs* | gpfs | lustre | ocfs2) ;;
	*) return 1 ;;
	esac
}

name_in() {
	xmllint --xpath 'string(/domain[@type="kvm" or @type="qemu"]/name)' "$1" 2>/dev/null
}

# Sets $now, in ms.
clock() {
	read -r now _ </proc/uptime
	now=$((${now%.*} * 1000 + 1${now#*.}0 - 1000))
}

# Sets $now to the packages' clock of base_pause.c. Fails while that stands, in an isolation.
package_clock() {
	word=$(od -An -td8 -N8 /run/tocsin/pause 2>/dev/null)
	[ "${word:-0}" -ge 0 ] && clock && now=$((now - ${word:-0} / 1000000))
}

deadline_set() {
	until package_clock; do sleep 0.2; done
	deadline=$((now + $1))
}

in_time() { ! package_clock || [ "$now" -lt "$deadline" ]; }

# Fails if all threads of the process have exited, also while the process is still a zombie.
birth_read() {
	{ read -r birth <"/proc/$pid/stat"; } 2>/dev/null || return
	# shellcheck disable=SC2086
	set -- ${birth##*) }
	birth=${20}
	[ "$1" != Z ] || [ "${18}" -gt 1 ]
}

# Sets $pid. It needs no libvirtd, and also sees a QEMU that libvirt has failed to kill.
qemu_lives() {
	has process && read -r pid noted <"$state.process" && birth_read &&
		[ "$birth" = "$noted" ] && return
	pid=
	{ read -r pid <"/run/libvirt/qemu/$domain.pid"; } 2>/dev/null
	[ -n "$pid" ] && birth_read && grep -qsF "guest=$domain," "/proc/$pid/cmdline"
}

# Notes the process, and its cgroup for an isolation.
qemu_note() {
	qemu_lives || return 0
	[ "$birth" = "${noted:-}" ] && [ -s "$TOCSIN_FREEZE" ] && return
	mark process "$pid $birth"
	cgroup=$(sed -n 's,/emulator$,,; s/^0:://p' "/proc/$pid/cgroup")
	case $cgroup in
	*qemu[-\\]*) ;;
	*)
		# libvirt has given it no cgroup of its own.
		rmdir "$TOCSIN_CGROUPS$cgroup"/qemu-[0-9]* 2>/dev/null
		cgroup=$cgroup/qemu-$pid
		mkdir "$TOCSIN_CGROUPS$cgroup" && echo "$pid" >"$TOCSIN_CGROUPS$cgroup/cgroup.procs"
		;;
	esac
	printf '%s\n' "$cgroup" >"$TOCSIN_FREEZE"
	# It orders the end of the guests' scopes after that of cmcld.
	systemctl start --no-block virt-guest-shutdown.target 2>/dev/null || :
}

is_active() {
	qemu_lives || virsh_at 8 $HERE list --name 2>/dev/null | grep -qxF -- "$domain"
}

destroy() {
	is_active || return 0
	qemu_lives && mark process "$pid $birth"
	ask destroy || { qemu_lives && kill -KILL "$pid"; }
	deadline_set 10000
	while is_active; do
		in_time || leave 1 "guest $domain is still active after virsh destroy"
		sleep 0.2
	done
}

# MILLISECONDS. A guest that still boots misses the button, so it is pressed again.
shut_down() {
	deadline_set "$1"
	round=0
	while qemu_lives && in_time; do
		if [ $((round % 25)) = 0 ]; then
			case $(ask domstate) in paused* | crashed* | pmsuspended*) break ;; esac
			ask shutdown >/dev/null
		fi
		round=$((round + 1))
		sleep 0.2
	done
	! qemu_lives || echo "guest $domain has not shut down, and is powered off" >&2
	destroy
}

# Only the log knows this of a transient domain, or after a restart of libvirtd.
end_reason() {
	tail -n 5 "/var/log/libvirt/qemu/$domain.log" 2>/dev/null |
		sed -n 's/.*: shutting down, reason=//p' | tail -n 1
}

# The monitor's answer for a guest that has ended. No hook can keep it from leaving the cluster.
end_report() {
	case $(end_reason) in
	shutdown) leave 7 "guest $domain was shut down from inside" ;;
	destroyed | saved) leave 7 "guest $domain was stopped by a command of libvirt" ;;
	crashed) leave 7 "guest $domain has crashed" ;;
	migrated) leave 190 "guest $domain was migrated by hand; when it runs nowhere, run" \
		"tocsin restart $SG_PACKAGE" ;;
	*) leave 7 "guest $domain has ended; see /var/log/libvirt/qemu/$domain.log" ;;
	esac
}

is_guarded() {
	record=$RECORDS/$OCF_RESOURCE_INSTANCE.guard
	[ -s "$record" ] && read -r _ name <"$record" && [ "$name" = "$domain" ]
}

# libvirt, the domain's file or this release may be newer than the configuration.
guard_renew() {
	[ -d /etc/libvirt ] || return 0
	[ -x $HOOK ] && is_guarded || systemctl start --no-block tocsin-guard.service
}
