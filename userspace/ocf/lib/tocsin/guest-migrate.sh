# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# Live migration; assist_migration.h has the variables. The guest arrives paused, and the target
# resumes it only after send has succeeded. Until then the source may always resume its own copy.
ABORT_MS=3000
# For so long after a send the monitor waits for the package's halt.
HANDOVER_MS=15000

defined_missing_print() { ask dumpxml --inactive 2>/dev/null | devices | missing_print; }

guest_receive() {
	! has incoming && qemu_lives && leave 1 "guest $domain already runs on $SG_NODE"
	unmark owned admitted arrived sending sent heir
	mark incoming || exit 1
	resumer_end
	said=$(virsh_at "$PATIENT" "$HERE" version 2>&1) ||
		leave 1 "libvirt does not answer: $said"
	destroy
	guard_renew
	state_receive
	# The source may not have stored its latest change yet, such as the removal of an overlay.
	if [ -n "$(defined_missing_print)" ]; then
		state_catch_up "$(peers_request capture 30 "$(peers)")"
		said=$(defined_missing_print)
		[ -z "$said" ] || leave 1 "$said"
	fi
	resumer_start
	mark admitted ">$TOCSIN_MIGRATION@$SG_NODE</tocsin:migration>"
}

guest_discard() {
	unmark admitted
	resumer_end
	has incoming || return 0
	destroy
	unmark incoming
}

# Prints the running guest's definition with the text that the target admits.
ticket_add() {
	ticket="<tocsin:migration xmlns:tocsin='urn:tocsin'>$TOCSIN_MIGRATION@$target"
	awk -v ticket="$ticket</tocsin:migration>" '
		{ sub(/<tocsin:migration .*<\/tocsin:migration>/, "") }
		/^  <metadata\/>/ { next }
		!done { done = sub(/^  <metadata[^>]*>/, "&" ticket) }
		!done && /^<\/domain>/ { print "<metadata>" ticket "</metadata>" }
		{ print }'
}

migration_has_ended() {
	foreign_job_print >/dev/null || ask domjobinfo | grep -q '^Job type: *None'
}

# Ends a migration that has not succeeded. The mark stays until that is certain.
send_undo() {
	deadline_set 8000
	while qemu_lives; do
		migration_abort
		if migration_has_ended; then
			case $(ask domstate --reason) in
			running* | "paused (user)"* | "paused (I/O error)"* | \
				"paused (dumping)"* | "paused (saving)"* | *"creating snapshot"*)
				unmark sending
				return 0
				;;
			paused*) ask resume ;;
			esac
		fi
		in_time || return 1
		sleep 0.2
	done
}

# After an abort virsh may wait for a dead target.
send_watch() {
	deadline_set "$copy_ms"
	while sleep 1 && [ ! -e "$TOCSIN_MIGRATION_ABORT" ] && in_time; do
		! package_clock || has paused || progress_write
	done
	if [ -e "$TOCSIN_MIGRATION_ABORT" ]; then
		mark why "the migration was aborted"
	else
		mark why "$(timeout_explain)"
	fi
	migration_abort
	deadline_set $ABORT_MS
	while in_time; do sleep 0.2; done
	# Without the source's QEMU only the target has the guest, and virsh is about to succeed.
	qemu_lives || sleep 30
	kill -KILL "$1"
}

# Notes when the pause begins. This ends with the task, or by its timeout if cmsrvassistd dies.
pause_watch() {
	seconds=$((TOCSIN_MIGRATION_TIMEOUT_MS / 1000 + 120))
	act event --event lifecycle --loop --timeout $seconds | while read -r event; do
		case $event in *"Suspended Migrated"*) clock && mark paused "$now" ;; esac
	done
}

# libvirt logs the reason "migrated" when the target has confirmed the arrival, and then ends QEMU.
# virsh returns about 200 ms later. This function spares the paused guest that time, and starts all
# its programs before the pause. It skips the older lines of the log.
exit_watch() {
	log=/var/log/libvirt/qemu/$domain.log
	exec 3<"$log"
	cat <&3 >/dev/null && qemu_lives || return
	"$TOCSIN_HELPER" --await-exit "$pid" ${TOCSIN_MIGRATION_UNHELD:+"$log"} | {
		read -r _ && while read -r line <&3; do
			case $line in
			*": shutting down, reason=migrated") mark left && kill -USR1 $$ ;;
			esac
		done
		read -r _
	}
}

# Prints the package's volumes that something other than QEMU has open. The halt could not
# deactivate their group, and the guest would stay paused.
volumes_in_use() {
	qemu_lives || return 0
	for group in ${TOCSIN_MIGRATION_GROUPS:-}; do
		dmsetup info -c --noheadings --separator ' ' -S "vg_name=$group" \
			-o open,major,minor,lv_name | while read -r open major minor name; do
			own=$(stat -Lc '%F %t %T' "/proc/$pid"/fd/* |
				grep -cx "block special file $(printf '%x %x' "$major" "$minor")")
			[ "$open" -gt "$own" ] && echo "/dev/$group/$name"
		done
	done 2>/dev/null
}

# A node that leaves the cluster shuts the guest down if the send fails. So it waits and tries
# again during the first half of migration_timeout, which leaves the other half to the copy.
send_may_wait() {
	copy_ms=$((TOCSIN_MIGRATION_TIMEOUT_MS / 2))
	deadline=$((began + copy_ms))
	[ -n "${TOCSIN_MIGRATION_LEAVES:-}" ] && [ ! -e "$TOCSIN_MIGRATION_ABORT" ] && in_time
}

jobs_await() {
	told=
	while said=$(foreign_job_print); do
		send_may_wait || leave 1 "$said"
		[ "$said" = "$told" ] || echo "the migration waits: $said" >&2
		told=$said
		sleep 1
	done
}

# /run or /etc. Prints the disks of the running guest or of its definition, and its checkpoints.
# libvirt renumbers sources, and drops those of empty drives, without a change of any disk.
layout_print() {
	sed -n '/<domain /,$ { /<disk /,/<\/disk>/ { /<source /p } }' "$1/libvirt/qemu/$domain.xml" |
		sed "s/ index='[0-9]*'//; s,/\?>\$,,; /<source\$/d"
	ls "/var/lib/libvirt/qemu/checkpoint/$domain"
} 2>/dev/null

send_prepare() {
	said=$(patience=$PATIENT ask domstate --reason 2>&1) || leave 1 "$said"
	case $said in running*) ;; *) leave 1 "guest $domain does not run: $said" ;; esac
	# udev opens a volume for a moment.
	[ -n "$(volumes_in_use)" ] && sleep 1 && said=$(volumes_in_use | head -n 1) &&
		[ -n "$said" ] && leave 1 "$said is in use outside of guest $domain; see fuser -v" \
		"$said and lsblk $said"
	said=$(patience=$PATIENT max_pause_set 2>&1) ||
		leave 1 "migration_max_pause cannot be set: $said"
	running_layout=$(layout_print /run)
	defined_layout=$(layout_print /etc)
	said=$(state_hand_over "$target") || leave 1 "$said"
	patience=$PATIENT ask dumpxml --migratable --security-info | media_optional |
		ticket_add >"$state.xml"
	mark sending || exit 1
	said=$(state_snapshots_hide) ||
		{ unmark sending; state_snapshots_restore; leave 1 "$said"; }
}

# A snapshot, pivot or backup may come between send_prepare and the beginning of libvirt's job,
# which excludes them. The target would then write to a backing file, or lack a checkpoint. This
# function waits for the job, and sets $upset to what has interfered.
send_verify() {
	upset=
	until [ "$(job_name)" = "$OWN_JOB" ] || ! kill -0 "$sender" 2>/dev/null; do
		upset=$(foreign_job_print) && return
		sleep 0.1
	done
	upset=$(foreign_job_print) && return
	[ "$(layout_print /run)" = "$running_layout" ] && return
	! qemu_lives && [ "$(layout_print /etc)" = "$defined_layout" ] && return
	upset="the disks or checkpoints of guest $domain changed as its migration began; try again"
}

# Sets $code to the exit status of virsh.
send_copy() {
	virsh -q -c "$HERE" migrate --live --suspend --abort-on-error --domain "$domain" \
		${TOCSIN_MIGRATION_AUTO_CONVERGE:+--auto-converge} \
		--xml "$state.xml" --desturi "$(uri_of "$target")" \
		--migrateuri "$(uri_of "$target" "${OCF_RESKEY_migrate_uri:-tcp://%n}")" \
		>"$state.said" 2>&1 </dev/null &
	sender=$!
	(exec 9>&-; send_watch $sender) &
	watcher=$!
	send_verify
	[ -z "$upset" ] || kill -KILL $sender 2>/dev/null
	wait $sender
	code=$?
	kill $watcher 2>/dev/null
}

has_left() { has left || { [ "$code" = 0 ] && ! qemu_lives; }; }

send_succeed() {
	# The halt may omit the action stop, so libvirt must refuse a start from now on.
	unmark owned
	clock
	mark sent "$now"
	mark heir "$target"
	since=$now
	! has paused || read -r since <"$state.paused"
	echo "100 $((now - since))" >"$TOCSIN_MIGRATION_PROGRESS"
	exit 0
}

guest_send() {
	target=$TOCSIN_MIGRATION_NODE
	has owned || leave 1 "guest $domain does not run here"
	exec 9>"$state.lock"
	flock -w 30 9 || leave 1 "an earlier migration of guest $domain has not ended"
	! has sending || send_undo
	unmark why paused left heir
	trap : USR1
	(exec 9>&- 2>/dev/null; pause_watch) &
	(exec 9>&- 2>/dev/null; exit_watch) &
	deadline_set 0
	began=$deadline
	copy_ms=$TOCSIN_MIGRATION_TIMEOUT_MS
	while :; do
		jobs_await
		send_prepare
		send_copy
		[ -z "$upset" ] && has_left && send_succeed
		send_undo
		state_snapshots_restore
		has why && leave 1 "$(cat "$state.why")"
		[ -n "$upset" ] || break
		! has sending && send_may_wait || leave 1 "$upset"
	done
	[ "$code" = 0 ] && leave 1 "the QEMU of guest $domain has not ended on $SG_NODE"
	said=$(cat "$state.said")
	leave 1 "virsh migrate has failed: ${said:-exit status $code}"
}

# Gives the monitor's answer, unless the guest is here and no migration concerns it.
send_monitor() {
	has sending || return 0
	# The marks of a send outlast the halt, and a probe must not take them for a running guest.
	has sent && ! is_periodic && return 0
	exec 9>"$state.lock"
	flock -n 9 || exit 0
	if has sent; then
		read -r since <"$state.sent"
		clock
		[ $((now - since)) -lt $HANDOVER_MS ] && exit 0
	else
		send_undo || leave 190 "the failed migration of guest $domain has not ended yet"
	fi
	qemu_lives || leave 7 "guest $domain was lost in a migration"
	exec 9>&-
}
