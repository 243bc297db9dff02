# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# A domain's definition: how it reaches the other nodes.

# NODE [PATTERN]
uri_of() {
	printf '%s\n' "${2:-${OCF_RESKEY_uri:-qemu+ssh://%n/system?no_tty=1}}" | sed "s/%n/$1/g"
}

peers() { "$TOCSIN_HELPER" --peers "${SG_PACKAGE:--}"; }

# REQUEST SECONDS NODES. Prints a line for each node: its name, and then its answer (see
# guest-state-peer.sh) or "failed REASON".
peers_request() {
	# shellcheck disable=SC2086
	[ -z "$3" ] || "$TOCSIN_HELPER" --guest-ask "$domain" "$1" "$2" $3
}

# ANSWERS. For a boot without the attributes. Ends the action if a node has not answered.
all_peers_require() {
	absent=$(printf '%s\n' "$1" | sed -n 's/^\([^ ]*\) failed.*/\1/p' | head -n 1)
	[ -z "$absent" ] || leave 1 "guest $domain may have run last on $absent, and the" \
		"attributes cannot be read; start that node. If it is lost, run cmattr --go-on;" \
		"tocsin start --enable $SG_PACKAGE $SG_NODE"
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
