# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# Which state a guest boots with; guest-state.rst has the rules.
OVERRIDE=give-up-state

# Sets $recorded, $recorded_node and $recorded_digest from the cluster's attribute, and $given_up.
# Fails if the attributes are not known.
record_read() {
	recorded=0.0 recorded_node=- recorded_digest=none given_up=
	# A cluster without replicas opens its attributes at the first write.
	if ! table=$(attribute_call); then
		attribute_call --transient -d $OVERRIDE >/dev/null
		table=$(attribute_call) || return
	fi
	attribute=$(attribute_name)
	while read -r _ _ _ name number node rest; do
		is_serial "$number" || continue
		case $name in
		"$attribute") recorded=$number recorded_node=$node recorded_digest=$rest ;;
		"$OVERRIDE") given_up=$number ;;
		esac
	done <<-END
	$table
	END
}

is_outdated() {
	stored_read
	is_newer "$recorded" "$serial" && [ "$recorded_digest" != "$digest" ] &&
		[ "$given_up" != "$recorded" ]
}

# Fetches the newest bundle that $answers name. Sets $unfetched to the reason if that fails.
newest_fetch() {
	unfetched=
	while read -r node word number _; do
		[ "$word" = has ] && is_serial "$number" || continue
		stored_read
		! is_newer "$number" "$serial" || unfetched=$(stored_fetch "$node") ||
			! is_newer "$number" "$recorded" ||
			recorded=$number recorded_node=$node recorded_digest=none
	done <<-END
	$answers
	END
}

# If every node answers and none has a bundle, the attribute is left from a deleted package.
is_unknown_everywhere() {
	[ ! -e "$store/state" ] && ! printf %s "$answers" | grep -qv '^[^ ]* has 0\.0\( \|$\)'
}

# Prints why this node must not boot the guest, or fails.
refusal_print() {
	is_outdated && ! is_unknown_everywhere || return
	if [ -n "$unfetched" ]; then
		whereabouts="is on $recorded_node, and cannot be fetched: $unfetched"
	elif printf '%s\n' "$answers" | grep -q "^$recorded_node failed"; then
		whereabouts="is on $recorded_node; start that node"
	else
		whereabouts="was on $recorded_node, and no reachable node has it"
	fi
	printf '%s' "the newest state of guest $domain $whereabouts. If it is lost, run cmattr -p" \
		" $SG_PACKAGE $OVERRIDE=$recorded && tocsin start --enable $SG_PACKAGE $SG_NODE" |
		tr '\n' ' '
	echo
}

# Prints $answers. A node that was just upgraded has no bundle, but may continue the stored state.
offers_print() {
	stored_read
	printf '%s\n' "$answers" | while read -r node word number uuid ran rest; do
		[ "$word $number" = "has 0.0" ] && [ -n "$ran" ] && [ "$serial" != 0.0 ] &&
			exclusively has_run_since "$uuid" "$ran" >/dev/null && number=$serial
		printf '%s\n' "$node $word $number $uuid $ran $rest"
	done
}

# BASE. Reads answers, and prints the node with the best offer that continues the state BASE: the
# node where the guest has run last, or else where it was edited last. For the BASE "first", this
# node's definition is preferred, and says which guest is meant.
offer_choose() {
	awk -v base="$1" -v self="$SG_NODE" '
		$2 != "has" || NF < 6 { next }
		base != "first" && ($3 "") != (base "") { next }
		base == "first" && $1 == self { uuid = $4; $6 = 2 ^ 62 }
		uuid != "" && $4 != uuid { next }
		best == "" || $5 > ran || ($5 == ran && $6 > edited) {
			best = $1; ran = $5; edited = $6
		}
		END { print best }'
}

# BASE CHOSEN. Reads answers, and names the other nodes that have changed the state BASE.
overruled_offers_print() {
	while read -r node word number _ _ edited; do
		[ "$word $number" = "has $1" ] && [ -n "$edited" ] && [ "$node" != "$2" ] ||
			continue
		echo "guest $domain was changed on both $2 and $node, and boots without the" \
			"changes of $node; see $store/replaced there"
	done
}

# Names an edit on this node that may_edit refuses, before the stored state replaces it.
overruled_edit_print() {
	stored_read && installed_read && [ "$installed" = "$serial" ] && ! may_edit &&
		[ -s "$definition_file" ] && ! is_expendable "$definition_file" || return 0
	echo "guest $domain boots without the changes that were made on $SG_NODE, because it was" \
		"not halted on $writer before; see $store/replaced"
}

# NODE, or nothing for the stored state. An offer stays an offer until the guest has run with it.
choice_install() {
	bundle=$store/state
	[ -z "$1" ] || bundle=$state.offer
	if [ "${1:-$SG_NODE}" != "$SG_NODE" ]; then
		"$TOCSIN_HELPER" --guest-get "$domain" offer "$1" >"$bundle" || return
		echo "guest $domain takes its definition, UEFI variables and TPM from $1"
		# A half-installed offer must not count as an edit.
		installed_read
		echo "0.0 - $installed_uuid" | store_write installed
	fi
	overruled=$(overruled_edit_print)
	essentials_install "$bundle" || return
	[ -z "$overruled" ] || echo "$overruled"
	# Neither the lists nor a full disk keep the guest down.
	lists_install || file_back_up "$bundle" state
	stored_read
	if [ -n "$1" ]; then
		echo "$serial - $uuid" | store_write installed
	else
		installed_record "$serial"
	fi
	rm -f "$state.offer"
	mark tried "$serial"
}

# Gives libvirt the newest state before a boot, or ends the action.
state_prepare() {
	unmark owned halting uninstalled
	stored_verify
	base='' has_record=''
	if record_read || { sleep 2 && record_read; }; then
		has_record=yes
		# Other nodes may still have the bundles of a deleted package.
		[ "$recorded" != 0.0 ] || [ -e "$store/state" ] || [ ! -s "$definition_file" ] ||
			base=first
	fi
	answers=$(peers_request "${base:+first-}offer" 15 "$(peers)")
	[ -n "$has_record" ] || all_peers_require "$answers"
	if [ -z "$base" ]; then
		newest_fetch
		said=$(refusal_print) && leave 1 "$said"
		if stored_read; then base=$serial; else base=first; fi
	fi
	[ "$given_up" != "$recorded" ] || ! is_newer "$recorded" "$serial" ||
		echo "guest $domain boots with its state $serial; $recorded was given up" >&2
	mark superseded "$recorded"
	offers=$(echo "$SG_NODE $(offer_answer)" && offers_print)
	chosen=$(printf '%s\n' "$offers" | offer_choose "$base")
	printf '%s\n' "$offers" | overruled_offers_print "$base" "$chosen" >&2
	if [ -n "$chosen" ] || [ "$base" != first ]; then
		said=$(exclusively choice_install "$chosen") ||
			leave 1 "the state of guest $domain cannot be installed: $said"
		[ -z "$said" ] || printf '%s\n' "$said" >&2
	elif [ ! -s "$definition_file" ]; then
		definition_find || leave 1 "libvirt has no domain $domain; see virsh list --all"
		said=$(definition_copy "$origin" "$HERE" 2>&1) || leave 1 "$said"
	fi
	unmark heir
}

# Each node checks its packages regularly, and so catches up also while the guest is halted.
state_findings() (
	is_guarded && ! has incoming || exit 0
	stored_read
	if ! is_writer && record_read && is_newer "$recorded" "$serial"; then
		answers=$(peers_request serial 8 "$(peers)")
		newest_fetch
		said=$(refusal_print) && printf 'error: %s\n' "$said"
	fi
	if ! is_writer && stored_read; then
		is_installed || installer_run install
	elif [ ! -s "$definition_file" ] && definition_find; then
		definition_copy "$origin" "$HERE" >/dev/null
	fi
)
