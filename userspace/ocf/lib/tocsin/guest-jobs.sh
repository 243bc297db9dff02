# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# libvirt's jobs on a running guest: backups, dumps, block jobs and migrations. They are read from
# libvirt's status file, because virsh domjobinfo omits block jobs, and hangs during a snapshot.
OWN_JOB="migration out"

# Reads a status file. Prints the kind of the first job, "block TYPE DISK", or nothing.
job_parse() {
	awk -F "'" '
		function value(name,  i) {
			for (i = 1; i < NF; i += 2) if ($i ~ " " name "=$") return $(i + 1)
		}
		/^  <job / && value("async") != "none" { job = value("async"); exit }
		/^    <blockjob / { job = "block " value("type") }
		job && /^      <disk / { job = job " " value("dst"); exit }
		/^  <domain / { exit }
		END { if (job) print job }'
}

job_name() { { job_parse <"/run/libvirt/qemu/$domain.xml"; } 2>/dev/null; }

# Prints a sentence on a job that the cluster has not begun. Fails if there is none.
foreign_job_print() {
	qemu_lives || return
	job=$(job_name)
	case $job in
	"" | start | "migration in") return 1 ;;
	"$OWN_JOB") ! has sending && echo "guest $domain is being migrated by hand" ;;
	"block "*" "*)
		echo "guest $domain has a block job (${job#block }); wait for it, or end it with" \
			"virsh blockjob $domain ${job##* } --abort"
		;;
	backup | dump | save)
		echo "guest $domain has a $job job; wait for it, or end it with" \
			"virsh domjobabort $domain"
		;;
	*) echo "guest $domain has a $job job; wait for it" ;;
	esac
}

# QEMU takes no command while it sends the last pages. If the target fails just then, the guest
# would stay paused until TCP gives up. This closes QEMU's stalled connections to libvirt's ports.
stalled_stream_close() {
	qemu_lives || return 0
	ss -HOtnpi state established 'dport >= :49152 and dport <= :49215' |
		grep "pid=$pid,.* backoff:" | while read -r _ _ near far _; do
		ss -Kt src "$near" dst "$far"
	done
} >/dev/null 2>&1

# virsh domjobabort ends whichever job is running.
migration_abort() {
	stalled_stream_close
	[ "$(job_name)" != "$OWN_JOB" ] || ask domjobabort >/dev/null 2>&1
}

# The commands call this action before they move the guest.
guest_job() { foreign_job_print || :; }
