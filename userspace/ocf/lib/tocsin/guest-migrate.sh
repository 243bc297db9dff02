# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# Live migration; assist_migration.h has the variables. The guest arrives paused, and the target
# resumes it only after send has succeeded. Until then the source may always resume its own copy.
ABORT_MS=3000
# For so long after a send the monitor waits for the package's halt.
HANDOVER_MS=15000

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
	said=$(ask dumpxml --inactive 2>/dev/null | devices | missing_print)
	[ -z "$said" ] || leave 1 "$said"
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

# Ends a migration that has not succeeded. The mark stays until that is certain.
send_undo() {
	deadline_set 8000
	while qemu_lives; do
		ask domjobabort >/dev/null 2>&1
		if ask domjobinfo | grep -q '^Job type: *None'; then
			case $(ask domstate --reason) in
			running* | "paused (user)"* | "paused (I/O error)"*)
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

progress_write() {
	virsh_at 2 "$HERE" domjobinfo --rawstats --domain "$domain" 2>/dev/null | awk -F '[:=] *' '
		{ value[$1] = $2 }
		END {
			if (!value["data_total"]) exit 1
			print int(99 - 99 * value["data_remaining"] / value["data_total"]), 0
		}' >"$state.progress" && mv "$state.progress" "$TOCSIN_MIGRATION_PROGRESS"
}

# After an abort virsh may wait for a dead target.
send_watch() {
	deadline_set "$TOCSIN_MIGRATION_TIMEOUT_MS"
	while sleep 1 && [ ! -e "$TOCSIN_MIGRATION_ABORT" ] && in_time; do
		! package_clock || has paused || progress_write
	done
	if [ -e "$TOCSIN_MIGRATION_ABORT" ]; then
		mark why "the migration was aborted"
	else
		mark why "the copy did not converge within migration_timeout"
	fi
	ask domjobabort >/dev/null 2>&1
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
# its programs before the pause. Its input is the domain's log, of which it skips the older lines.
exit_watch() {
	cat >/dev/null && qemu_lives && "$TOCSIN_HELPER" --await-exit "$pid" || return
	while read -r line; do
		case $line in
		*": shutting down, reason=migrated") mark left && kill -USR1 $$ && return ;;
		esac
	done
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

guest_send() {
	target=$TOCSIN_MIGRATION_NODE
	has owned || leave 1 "guest $domain does not run here"
	exec 9>"$state.lock"
	flock -w 30 9 || leave 1 "an earlier migration of guest $domain has not ended"
	! has sending || send_undo
	unmark why paused left heir
	trap : USR1
	(exec 9>&- 2>/dev/null; pause_watch) &
	(exec 9>&- 2>/dev/null; exit_watch <"/var/log/libvirt/qemu/$domain.log") &
	said=$(patience=$PATIENT ask domstate --reason 2>&1) || leave 1 "$said"
	case $said in running*) ;; *) leave 1 "guest $domain does not run: $said" ;; esac
	# udev opens a volume for a moment.
	[ -n "$(volumes_in_use)" ] && sleep 1 && said=$(volumes_in_use | head -n 1) &&
		[ -n "$said" ] && leave 1 "$said is in use outside of guest $domain; see fuser -v" \
		"$said and lsblk $said"
	said=$(state_hand_over "$target") || leave 1 "$said"
	patience=$PATIENT ask dumpxml --migratable --security-info | ticket_add >"$state.xml"
	mark sending || exit 1
	said=$(state_snapshots_hide) ||
		{ unmark sending; state_snapshots_restore; leave 1 "$said"; }
	virsh -q -c "$HERE" migrate --live --suspend --abort-on-error --domain "$domain" \
		--xml "$state.xml" --desturi "$(uri_of "$target")" \
		--migrateuri "$(uri_of "$target" "${OCF_RESKEY_migrate_uri:-tcp://%n}")" \
		>"$state.said" 2>&1 </dev/null &
	sender=$!
	(exec 9>&-; send_watch $sender) &
	watcher=$!
	wait $sender
	code=$?
	! has left || code=0
	kill $watcher 2>/dev/null
	if [ $code = 0 ] && ! qemu_lives; then
		# The halt may omit the action stop, so libvirt must refuse a start from now on.
		unmark owned
		clock
		mark sent "$now"
		mark heir "$target"
		since=$now
		! has paused || read -r since <"$state.paused"
		echo "100 $((now - since))" >"$TOCSIN_MIGRATION_PROGRESS"
		exit 0
	fi
	send_undo
	state_snapshots_restore
	has why && leave 1 "$(cat "$state.why")"
	[ $code = 0 ] && leave 1 "the QEMU of guest $domain has not ended on $SG_NODE"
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
