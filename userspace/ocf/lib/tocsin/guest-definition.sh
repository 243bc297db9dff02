# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# A domain's definition: how it reaches the other nodes, and what it needs there.

# NODE [PATTERN]
uri_of() {
	printf '%s\n' "${2:-${OCF_RESKEY_uri:-qemu+ssh://%n/system?no_tty=1}}" | sed "s/%n/$1/g"
}

peers() { "$TOCSIN_HELPER" --peers "${SG_PACKAGE:--}"; }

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

# Reads a definition as libvirt prints it. Prints "bridge|network - - NAME" for each interface, and
# "TYPE ro|rw CACHE SOURCE" for each disk, with the type "remote" for one that QEMU connects to.
devices() {
	awk -v q="'" '
		function value(name,  text) {
			if (!match($0, " " name "=" q "[^" q "]*")) return ""
			text = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
			gsub(/&apos;/, q, text)
			gsub(/&amp;/, "\\&", text)
			return text
		}
		/^    <(disk|interface) / { type = value("type"); mode = "rw"; cache = from = "" }
		/^      <driver / { cache = value("cache") }
		/^      <readonly/ { mode = "ro" }
		/^      <source / {
			from = value(type == "block" ? "dev" : type) value("protocol")
			if (type == "volume") from = value("pool") "/" from
		}
		/^    <\/disk>/ && from != "" {
			if (type == "network") type = "remote"
			print type, mode, (cache == "" ? "default" : cache), from
		}
		/^    <\/interface>/ && from != "" { print type, "-", "-", from }
		/^    <hostdev / { print "hostdev - - -" }' |
	while read -r type mode cache from; do
		if [ "$type" = volume ]; then
			from=$(virsh_at 8 "$HERE" vol-path --pool "${from%%/*}" --vol "${from#*/}" \
				2>/dev/null || echo "$from")
			case $from in /dev/*) type=block ;; *) type="file" ;; esac
		fi
		printf '%s\n' "$type $mode $cache $from"
	done
}

missing_print() {
	while read -r type _ _ from; do
		case $type in
		file | block) type=disk && [ -e "$from" ] ;;
		bridge) [ -e "/sys/class/net/$from" ] ;;
		network) virsh_at 8 "$HERE" net-list --name 2>/dev/null | grep -qxF -- "$from" ;;
		esac || echo "$type $from of guest $domain is missing on ${SG_NODE:-this node}"
	done
}
