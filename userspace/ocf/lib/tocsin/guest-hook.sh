# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# Written by Tocsin: libvirt starts the guest of a package only on the node that runs the package.
# A hook must not call libvirt, and a failure of "reconnect" would kill a running guest.
domain=$1
state=/run/tocsin/guests/$domain

case $2 in prepare | migrate) ;; *) exit 0 ;; esac
[ -e /etc/tocsin/cmclconfig ] && [ -e "@LIBRARY@/guest-hook.sh" ] || exit 0
[ "$2" = prepare ] && [ -s "$state.arrived" ] && true >"$state.arrived"
[ "$2" = prepare ] && [ -s "$state.owned" ] && exit 0
xml=$(cat)
carries() { [ -s "$1" ] && printf '%s\n' "$xml" | grep -qFf "$1"; }
if carries "$state.admitted"; then
	[ "$2" != prepare ] || cat "$state.admitted" >"$state.arrived"
	exit 0
fi
for record in /var/lib/tocsin/guests/*.guard; do
	[ -s "$record" ] && read -r package name <"$record" || continue
	[ "$name" = "$domain" ] || carries "${state%/*}/$name.uuid" || continue
	[ -e "/run/tocsin/packages/unguarded/$package" ] && exit 0
	echo "Tocsin runs $name as package $package: use tocsin start $package or tocsin move" \
		"$package. To start it by hand, first run tocsin stop $package;" \
		"tocsin maintain $package" >&2
	exit 1
done
exit 0
