# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# A domain's definition: how it reaches the other nodes.

# NODE [PATTERN]
uri_of() {
	printf '%s\n' "${2:-${OCF_RESKEY_uri:-qemu+ssh://%n/system?no_tty=1}}" | sed "s/%n/$1/g"
}

peers() { "$TOCSIN_HELPER" --peers "${SG_PACKAGE:--}"; }

# REQUEST SECONDS NODES. Prints a line for each node: its name, and then its answer (see
# guest-state-peer.sh), "earlier" for release 0.5, or "failed REASON".
peers_request() {
	# shellcheck disable=SC2086
	[ -z "$3" ] || "$TOCSIN_HELPER" --guest-ask "$domain" "$1" "$2" $3
}

# ANSWERS. For a boot without the attributes. Ends the action if a node has not answered.
all_peers_require() {
	absent=$(printf '%s\n' "$1" | sed -n 's/^\([^ ]*\) failed.*/\1/p' | head -n 1)
	[ -z "$absent" ] || leave 1 "guest $domain may have run last on $absent, and the" \
		"attributes cannot be read; start that node. If it is lost, run cmattr --go-on;" \
		"cmmodpkg -e -n $SG_NODE $SG_PACKAGE"
}

definition_at() {
	virsh_at "$patience" "$1" dumpxml --inactive --security-info --domain "$domain"
}

# FROM TO
definition_copy() {
	xml=$(definition_at "$1") &&
		printf '%s\n' "$xml" | virsh_at "$PATIENT" "$2" define /dev/stdin
}

# Sets $xml, and $origin to the URI that has it.
definition_find() {
	origin=$HERE
	xml=$(definition_at "$origin" 2>/dev/null) && return
	for node in $(peers); do
		origin=$(uri_of "$node")
		xml=$(definition_at "$origin" 2>/dev/null) && return
	done
	return 1
}

definition_first_note() {
	given=$RECORDS/$OCF_RESOURCE_INSTANCE.given
	sum=$(cksum <"$definition_file") && mkdir -p "$given" || return
	[ -s "$given/.first" ] || echo "$sum" >"$given/.first"
}

# NODE. A node of release 0.5 knows no serial numbers, and gets the definition as it sends its own.
# $given/NODE has the checksum that NODE needs no more. Only a change replaces a definition, so a
# node that has missed an edit and then takes over does not undo it on the others.
definition_give() {
	definition_first_note || return
	if [ "$(cat "$given/$1" 2>/dev/null || cat "$given/.first")" != "$sum" ]; then
		definition_copy "$HERE" "$(uri_of "$1")" || return
	elif [ -e "$given/$1" ]; then
		return 0
	else
		names=$(virsh_at "$patience" "$(uri_of "$1")" list --all --persistent --name) ||
			return
		printf '%s\n' "$names" | grep -qxF "$domain" ||
			definition_copy "$HERE" "$(uri_of "$1")" || return
	fi
	echo "$sum" >"$given/$1"
}
