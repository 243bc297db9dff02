# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# For "cmservice --guard": records which domains belong to packages, and installs libvirt's hook.
# Arguments: PACKAGE SERVICE {domain NAME|config FILE}...
library=${0%/*}
# shellcheck source=/dev/null
. "$library/guest-domain.sh"

# PATH MODE TEXT. libvirt would run a temporary file in the hooks' directory.
replace() {
	printf '%s\n' "$3" >"${1%/*}.new" && chmod "$2" "${1%/*}.new" && sync "${1%/*}.new" &&
		mv -Z "${1%/*}.new" "$1" && sync "${1%/*}"
}

holds() { [ -e "$1" ] && [ "$(cat "$1")" = "$2" ]; }

# The stored state goes with the package. libvirt's own files and the backups stay.
record_remove() {
	if [ "${record##*.}" = guard ] && read -r package domain <"$record"; then
		case $packages/$domains in
		*" $package "*/* | */*" $domain "*) ;;
		*)
			rm -f "$STATES/$domain/state" "$STATES/$domain/installed" \
				"$STATES/$domain"/earlier.* "$MARKS/$domain.offer"
			rmdir "$STATES/$domain" "$STATES" 2>/dev/null
			;;
		esac
	fi
	rm -rf "$record"
}

mkdir -p "$RECORDS" || exit
services='' packages='' domains=
while [ $# -ge 4 ]; do
	services="$services $2 "
	case $3 in
	config) domain=$(name_in "$4") ;;
	*) domain=$4 ;;
	esac
	packages="$packages $1 " domains="$domains $domain "
	# The last known name stays while the file is away.
	[ -z "$domain" ] || holds "$RECORDS/$2.guard" "$1 $domain" ||
		replace "$RECORDS/$2.guard" 644 "$1 $domain" || exit
	shift 4
done
for record in "$RECORDS"/*; do
	name=${record##*/}
	case $services in *" ${name%.*} "*) ;; *) record_remove ;; esac
done
if [ -z "$services" ]; then
	rm -f "$HOOK"
	rmdir "$RECORDS"
	exit
fi
text=$(echo '#!/bin/sh' && sed "s,@LIBRARY@,$library," "$library/guest-hook.sh") || exit
if [ -d /etc/libvirt ] && ! holds "$HOOK" "$text"; then
	mkdir -p "${HOOK%/*}" && replace "$HOOK" 755 "$text" || exit
	# libvirt looks for hooks at a reload. Without the hook the next monitor tries again.
	for unit in libvirtd virtqemud; do
		case $(systemctl is-active $unit) in
		active | activating) systemctl reload $unit || { rm "$HOOK"; exit 1; } ;;
		esac
	done
fi
