# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# Resumes a guest that has arrived by live migration. The guest is paused meanwhile, so the agent
# runs this before it reads its other parts, and starts no program before the resume.
RESUMER=tocsin-resume-${SG_PACKAGE:-}.service

# A virsh connects in advance, and waits for its command: the paused guest is spared that time.
resumer_start() {
	mkfifo "$state.resume" && systemd-run -q --collect --unit "$RESUMER" \
		-p KillSignal=SIGKILL -p SuccessExitStatus=SIGKILL -p StandardOutput=null \
		sh -c "exec virsh -q -c $HERE <>$state.resume" || rm -f "$state.resume"
}

# A late command must not resume the guest of the next attempt.
resumer_end() {
	systemctl stop "$RESUMER" 2>/dev/null
	rm -f "$state.resume"
}

resumer_succeeds() {
	[ -p "$state.resume" ] || return
	printf 'resume --domain %s\nquit\n' "$domain" 1<>"$state.resume" || return
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		sleep 0.01
		grep -qs "^<domstatus state='running'" "/run/libvirt/qemu/$domain.xml" && return
	done
	return 1
}

# Tests whether the QEMU on this node belongs to this attempt. libvirt's hook has noted that,
# unless the hook is missing or outdated.
has_arrived() {
	ticket=">$TOCSIN_MIGRATION@$SG_NODE</tocsin:migration>"
	has arrived && read -r arrived <"$state.arrived" && [ "$arrived" = "$ticket" ] &&
		[ -e "/run/libvirt/qemu/$domain.xml" ] ||
		grep -qsF "$ticket" "/run/libvirt/qemu/$domain.xml"
}

guest_resume() {
	has incoming && has admitted && has_arrived || leave 1 "guest $domain has not arrived"
	mark owned || exit 1
	unmark admitted incoming
	resumer_succeeds && return
	deadline=
	# libvirtd may be restarting.
	until said=$(act resume 2>&1) || [ "$(ask domstate)" = running ]; do
		[ -n "$deadline" ] || deadline_set 20000
		qemu_lives && in_time || leave 1 "guest $domain cannot be resumed: $said"
		sleep 0.2
	done
}
