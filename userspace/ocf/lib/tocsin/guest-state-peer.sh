# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# What a node does for the state of a guest that it does not run. cmclconfd calls the actions
# answer-REQUEST for the node TOCSIN_ASKER, in a sandbox that cannot write to libvirt's directories.

# ACTION OPTION... Runs an action of this agent in a transient unit.
unit_run() {
	unit_action=$1
	shift
	systemd-run -q --collect -p DefaultDependencies=no -E "OCF_RESKEY_domain=$domain" \
		-E "SG_NODE=$SG_NODE" -E "TOCSIN_HELPER=$TOCSIN_HELPER" -E "PATH=$PATH" "$@" \
		"$0" "$unit_action" 2>&1
}

# ACTION [--no-block]
installer_run() {
	said=$(unit_run "$@" -p Type=oneshot -p LogLevelMax=notice) || mark uninstalled "$said"
}

is_installed() {
	stored_read
	installed_read
	[ "$installed" = "$serial" ] && [ -s "$definition_file" ] && [ ! -e "$store/hidden" ]
}

# libvirt may put off an edit during a migration until the guest has left.
late_edit_forward() {
	has heir && has heir-uri && [ -s "$definition_file" ] || return 0
	read -r heir_uri <"$state.heir-uri"
	sleep 1
	unmark heir-uri
	cmp -s "$definition_file" "$state.handed" ||
		definition_copy "$HERE" "$heir_uri" >/dev/null ||
		file_back_up "$definition_file" domain.xml
}

# FILE... Prints the time of the latest write.
written_print() { stat -c %Y "$@" 2>/dev/null | sort -n | tail -n 1; }

# UUID TIME. Were that domain's variables or TPM written after the stored bundle was made? That is
# the only trace of a run under release 0.5 (STORED).
has_run_since() {
	[ "$editors" = all ] && stored_unpack >/dev/null &&
		[ "$1" = "$(uuid_print "$work/stored/domain.xml")" ] &&
		[ "${2:-0}" -gt "$(written_print "$work/stored")" ]
}

# STORED: if the guest has run here last, under 0.5, libvirt's files continue the stored state.
earlier_run_adopt() {
	[ ! -e "$store/installed" ] && ! has incoming || return
	files_locate "$definition_file"
	has_run_since "$uuid" "$(written_print "$nvram" "$tpm")" || return
	echo "$serial - $uuid" | store_write installed || exit
}

# [awaited]: the source of a migration waits for this, so no QEMU is about to arrive.
stored_install() {
	! is_writer && stored_read || return 0
	if has incoming; then [ -n "${1:-}" ]; else ! is_installed; fi || return 0
	if qemu_lives; then
		! has incoming || return 0
		# The guest was started by hand, in maintenance mode, so its files are the newest.
		installed_read
		[ "$(uuid_print "$definition_file")" = "$installed_uuid" ] ||
			{ echo "a domain $domain runs there outside the cluster" && return 1; }
		echo "$serial - $installed_uuid" | store_write installed
		return
	fi
	! earlier_run_adopt || return 0
	late_edit_forward
	essentials_install "$store/state" || { stored_verify; return 1; }
	unmark heir
	lists_install || { installed_record 0.0; return 1; }
	installed_record "$serial" || return
	if [ -n "$tpm_secret" ]; then mark secret "$tpm_secret"; else unmark secret; fi
}

state_install() {
	if said=$(exclusively stored_install "$@"); then
		unmark uninstalled
	else
		mark uninstalled "${said:-libvirt does not take it}"
	fi
}

failure_answer() { printf 'failed %s\n' "$*" | sed 's/error: //' | tr -s '\n' ' '; }

# The arguments are installer_run's. Answers "installed SERIAL", or "stored SERIAL" until then.
state_take() {
	! is_writer || { failure_answer "it has not halted the guest" && return; }
	said=$(stored_fetch "$TOCSIN_ASKER") || { failure_answer "$said" && return; }
	{ [ "$1" = install ] && is_installed && ! has uninstalled; } || installer_run "$@"
	if has uninstalled; then
		failure_answer "$(cat "$state.uninstalled")"
	elif ! is_installed; then
		echo "stored $serial"
	elif has secret && read -r secret <"$state.secret" &&
		! virsh_at 4 "$HERE" secret-dumpxml "$secret" >/dev/null 2>&1; then
		failure_answer "libvirt there lacks the secret $secret of the TPM; see virsh" \
			"secret-define"
	else
		echo "installed $serial"
	fi
}

# Do changes of libvirt's files on this node continue the stored state?
may_edit() {
	[ "$installed" = "$serial" ] || return
	[ "$editors" = all ] || [ "$writer" = "$SG_NODE" ] || grep -qsxF "$serial" "$state.tried"
}

# [first]. If libvirt's files have changed since the stored state, this packs them as an offer, and
# prints "UUID FIRMWARE-TIME DEFINITION-TIME". For a first start any files are an offer.
offer_make() {
	if stored_read; then earlier_run_adopt; else set -- first; fi
	installed_read
	[ -s "$definition_file" ] && { [ -n "${1:-}" ] || may_edit; } || return 0
	files_gather || return
	[ -n "${1:-}" ] || [ "$found_digest" != "$installed_digest" ] || return 0
	bundle_pack "$state.offer" "$work/found" "$serial" all "$found_digest" || return
	written=$(written_print "$work/found/nvram" "$work/found/tpm")
	echo "$uuid ${written:-0} $(stat -c %Y "$definition_file")"
}

# [first]. Answers "has SERIAL", followed by the words of an offer.
offer_answer() {
	stored_verify
	offer=$(exclusively offer_make "$@") || offer=
	stored_read
	echo "has $serial $offer"
}

state_answer() {
	case $1 in
	serial) stored_read; echo "has $serial" ;;
	capture) exclusively state_capture >/dev/null; state_answer serial ;;
	offer) offer_answer ;;
	first-offer) offer_answer first ;;
	take) state_take install --no-block ;;
	install) state_take install-awaited ;;
	*) return 3 ;;
	esac
}

# ANSWERS. On the target of a migration, installs the newest state that they name.
state_catch_up() {
	answers=$1 recorded=0.0
	newest_fetch
	is_installed || state_install awaited
}

# On the target of a migration.
state_receive() {
	unmark halting
	state_catch_up "$(peers_request serial 4 "$(peers)")"
	return 0
}
