#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# usage: agents.sh PATH
# Reads a file with the functions of the agent that has written it, and prints what they have found.
# The working directory stands for the node's root directory.
# shellcheck source=/dev/null disable=SC2034,SC2154

path=$1
library=${0%/*}/../../userspace/ocf/lib/tocsin

load() { :; }

postgresql() {
	local part

	package=db pgdata=srv/pg run=run memory=var/lib/tocsin/postgresql/db_postgresql
	for part in data changes saved gap syntax cmpgconf; do
		. "$library/postgresql-$part.sh"
	done
	books=var/lib/tocsin/cmpgconf/$package
}

guest() {
	domain=g1 state=run
	. "$library/guest-domain.sh"
	STATES=var/lib/tocsin/guest-states
	. "$library/guest-state-store.sh"
}

case $path in
srv/pg/tocsin_lineage)
	postgresql
	lineage_read && echo "$lineage"
	;;
srv/pg/tocsin_serial.conf)
	postgresql
	serials_read 9999999999-0 && echo "the data have the changes up to $serials"
	;;
var/lib/tocsin/cmpgconf/db/committed)
	postgresql
	node_committed
	;;
var/lib/tocsin/cmpgconf/db/*)
	postgresql
	book_load "${path##*/}" && book_values_print && changes_due "$id" | sed 's/^/due: /'
	;;
saved/*/db/postgresql.conf)
	postgresql
	book='' settings=()
	saved_read "${path%/*}" && printf '%s\n' "${settings[@]}"
	;;
var/lib/tocsin/guests/*.guard)
	# The hook refuses a start by hand, and names the package.
	sed "s,/\(etc\|run\|var/lib\)/tocsin,.&,g; s,@LIBRARY@,$library," "$library/guest-hook.sh" >hook
	sh hook g1 prepare 2>&1 | grep -o 'g1 as package [^:]*'
	;;
var/lib/tocsin/guest-states/g1/state)
	guest
	bundle_is_whole "$path" && bundle_unpack "$path" unpacked &&
		[[ $(digest_print unpacked) == "$digest" ]] &&
		echo "serial $serial, writer $writer, editors $editors" && checksums_print unpacked
	;;
var/lib/tocsin/guest-states/g1/installed)
	guest
	installed_read && echo "serial $installed, digest $installed_digest, UUID $installed_uuid"
	;;
*)
	echo "no test reads this file"
	exit 1
	;;
esac
