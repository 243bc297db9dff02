# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# cmservice calls ocf:heartbeat:VirtualDomain through this script. Arguments: AGENT ACTION.
# That agent knows its domain only from a file, and without it takes the guest for stopped.
# shellcheck source=/dev/null
. "${0%/*}/guest-domain.sh"

case $2 in start | stop | monitor) ;; *) exec "$@" ;; esac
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
	own && "$@" && qemu_note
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
	libvirt_is_away || "$@" || libvirt_is_away && exit 0
	qemu_lives || end_report
	# libvirtd may have restarted during the first call.
	exec "$@"
	;;
esac
