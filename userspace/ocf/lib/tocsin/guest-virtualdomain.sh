# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# cmservice calls ocf:heartbeat:VirtualDomain through this script. Arguments: AGENT ACTION.
# That agent knows its domain only from a file, and without it takes the guest for stopped.
# shellcheck source=/dev/null
library=${0%/*}
case $2 in start | stop | monitor | findings) ;; *) exec "$@" ;; esac
for part in domain definition devices problems health record images; do
	. "$library/guest-$part.sh"
done

# That agent cannot leave a medium out.
findings_print() {
	path_probe "${OCF_RESKEY_config:-}" && domain=$(name_in "$OCF_RESKEY_config") &&
		[ -n "$domain" ] && [ "${OCF_RESKEY_hypervisor:-$HERE}" = "$HERE" ] || return 0
	grep -q startupPolicy "$OCF_RESKEY_config" || medium_mode=ro
	readiness_print <"$OCF_RESKEY_config"
}

if [ "$2" = findings ]; then
	state=$MARKS/$OCF_RESOURCE_INSTANCE
	findings_print
	exit 0
fi
started=$MARKS/$OCF_RESOURCE_INSTANCE.domain
if [ "$2" != start ] && [ -s "$started" ]; then
	read -r domain <"$started"
else
	domain=$(name_in "${OCF_RESKEY_config:-}")
fi
[ -n "$domain" ] && [ "${OCF_RESKEY_hypervisor:-$HERE}" = "$HERE" ] || exec "$@"
state=$MARKS/$domain

own() { mark owned && printf '%s\n' "$domain" >"$started"; }
libvirt_is_away() { qemu_lives && ! ask domstate >/dev/null 2>&1; }

case $2 in
start)
	guard_renew
	observer_stop
	images_check "$OCF_RESKEY_config"
	own && "$@" && qemu_note && observer_start
	;;
stop)
	unmark owned
	"$@" || exit
	if is_active; then
		echo "VirtualDomain has left guest $domain running; stopping it" >&2
		case ${OCF_RESKEY_force_stop:-} in
		1 | true | yes | on) destroy ;;
		*) shut_down $((${OCF_RESKEY_CRM_meta_timeout:-0} * 2 / 3)) ;;
		esac
	fi
	record_close
	rm -f "$started"
	;;
monitor)
	guard_renew
	if ! is_periodic; then
		qemu_lives || exec "$@"
		exit 0
	fi
	has owned || own
	qemu_note
	condition_read
	# That agent would wait for a QEMU that hangs, and for its file on a mount that hangs.
	qemu_lives && { has silent || storage_is_lost; } && health_report
	"$@" || libvirt_is_away && health_report
	qemu_lives || { end_list; end_report; }
	# libvirtd may have restarted during the first call.
	exec "$@"
	;;
esac
