# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# Resumes a guest that has arrived by live migration. The guest is paused meanwhile, so the agent
# runs this before it reads its other parts, and starts no program before the resume.
RESUMER=tocsin-resume-${SG_PACKAGE:-}.service

# A virsh connects in advance, and waits for its command: the paused guest is spared that time.
resumer_start() {
	mkfifo "$state.resume" && systemd-run -q --collect --unit "$RESUMER" \
		-p KillSignal=SIGKILL -p SuccessExitStatus=SIGKILL -p StandardOutput=null \
		-E "OCF_RESKEY_domain=$domain" -E "SG_NODE=$SG_NODE" "$0" resumer ||
		{ rm -f "$state.resume" && return; }
	[ -z "${TOCSIN_MIGRATION_RESUME:-}" ] || ln -sf "$state.resume" "$TOCSIN_MIGRATION_RESUME"
}

resume_command_print() {
	read -r TOCSIN_MIGRATION && has_arrived && printf 'resume --domain %s\n' "$domain"
	# The end of virsh would compete with the resume, so it waits for the action start.
	read -r _ && sleep 1
}

guest_resumer() { resume_command_print <>"$state.resume" | virsh -q -c "$HERE"; }

# A late command must not resume the guest of the next attempt.
resumer_end() {
	systemctl stop "$RESUMER" 2>/dev/null
	rm -f "$state.resume"
}

resumer_succeeds() {
	[ -p "$state.resume" ] || return
	printf '%s\n\n' "$TOCSIN_MIGRATION" 1<>"$state.resume" || return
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
