# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# Whether another node has the network or the storage that a guest's node has lost. The requests are
# reach-link-INTERFACE and reach-file-ID, with the ID of a path. Only the answer "works" counts.

# NETWORK. Prints the host's interfaces that a network of libvirt uses.
network_links_print() {
	virsh_at 8 "$HERE" net-dumpxml --network "$1" 2>/dev/null </dev/null |
		sed -n "s/^ *<\(bridge name\|interface dev\|pf dev\)='\([^']*\)'.*/\2/p" | grep .
}

# INTERFACE. Reads an inventory. A network of libvirt may use another interface on each node.
links_work() {
	links='' named=$1
	while read -r type _ _ _ _ from; do
		case $type in
		link) links="$links $from" ;;
		network)
			network_is_active "$from" &&
				links="$links $(network_links_print "$from")" || return
			[ -e "$INTERFACES/$1" ] || named=
			;;
		esac
	done
	for link in $named $links; do link_probe "$link" || return; done
}

# ID. Reads an inventory. All images and backing files must answer, and one must have that ID.
files_work() {
	named=
	while read -r type mode _ _ format from; do
		case $type-$mode in file-rw | file-ro | file-base) ;; *) continue ;; esac
		path_probe "$from" &&
			chain=$(bounded "$SILENCE_S" "$TOCSIN_HELPER" --image chain "$format" \
				"$from") || return
		while read -r _ _ path; do
			[ "$path" = "$from" ] || path_probe "$path" || return
			[ "$(id_of "$path")" != "$1" ] || named=yes
		done <<-END
		$chain
		END
	done
	[ -n "$named" ]
}

# link-INTERFACE | file-ID
reach_answer() {
	[ -s "$definition_file" ] && case $1 in
	link-*) inventory "$definition_file" | links_work "${1#*-}" ;;
	file-*) inventory "$definition_file" | files_work "${1#*-}" ;;
	*) false ;;
	esac && echo works || echo lacks
}

refuge_is_better() {
	[ "$(peers_request "reach-$lost_part" 30 "$refuge")" = "$refuge works" ]
}

# Sets $refuge to a node that has $lost_part, and may run the guest. The node is asked twice,
# because a switch or a server that returns reaches some node first.
refuge_find() {
	cmviewcl -v -f line -p "$SG_PACKAGE" | grep -q '\(^\||\)autorun=enabled$' || return
	for refuge in $(peers); do
		cmmovepkg -t -n "$refuge" "$SG_PACKAGE" >/dev/null 2>&1 && refuge_is_better &&
			sleep 5 && refuge_is_better && return
	done
	return 1
}
