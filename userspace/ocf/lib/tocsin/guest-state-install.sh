# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# Installs a bundle into this node's libvirt. Each function needs "exclusively".
BACKUPS_KEPT=10

# FILE PART. The oldest backup stays for good, because it may be older than the package.
file_back_up() {
	[ -s "$1" ] || return 0
	backup=$store/replaced/$2.$(date -u +%Y%m%dT%H%M%S.%3N)
	mkdir -p "${backup%/*}" && file_copy "$1" "$backup" &&
		sync "$backup" "${backup%/*}" "$store" || { rm -f "$backup" && return 1; }
	printf '%s\n' "$store/replaced/$2".* | sed 1d | head -n -$BACKUPS_KEPT | xargs -r rm -f
}

# FILE. Has it come from, or migrated to, another node?
is_expendable() { has heir || grep -qs "^$(sha256sum <"$1" | cut -c -64) " "$store/installed"; }

# FILE PART
file_protect() { [ ! -s "$1" ] || is_expendable "$1" || file_back_up "$1" "$2"; }

# FILE PART. User IDs differ between nodes. libvirt sets the owner and the label at each start.
firmware_install() {
	[ -n "$1" ] && [ -e "$work/wanted/$2" ] || return 0
	cmp -s "$work/wanted/$2" "$1" && touch -hr "$work/wanted/$2" "$1" && return
	file_protect "$1" "$2" || return
	[ -d "${1%/*}" ] || (umask 066 && mkdir -p "${1%/*}") || return
	owner=$(stat -c %u:%g "$1" 2>/dev/null || stat -Lc %u:%g "${1%/*}")
	install -pT -m 600 -o "${owner%:*}" -g "${owner#*:}" "$work/wanted/$2" "$1.tocsin" &&
		sync "$1.tocsin" && mv -TZ "$1.tocsin" "$1" || return
	# swtpm would load the volatile state that an earlier migration has left.
	[ "$2" != tpm ] || rm -f "${1%.permall}.volatilestate"
}

# KIND. Deletes libvirt's list, and leaves the images alone.
list_clear() {
	roots=$(ask "$1-list" --roots --name) || return
	printf '%s\n' "$roots" | while IFS= read -r name; do
		[ -z "$name" ] || ask "$1-delete" --metadata --children "--${1}name" "$name" \
			>/dev/null || exit
	done
}

# KIND DIRECTORY. Prints virsh's commands that redefine a list, parents first. The entries are
# copied to numbered files, whose names need no quoting.
list_commands() {
	find "$2" -name '*.xml' -exec cat {} + | awk -F '[<>]' -v prefix="$work/$1." \
		-v command="$1-create --domain $domain --redefine --xmlfile" '
		function redefine(entry) {
			if (!entry || seen[entry]++) return
			redefine(number[parent[entry]])
			print command, prefix entry current[entry]
		}
		/^<domain(snapshot|checkpoint)>/ { count++; inside = 1 }
		/^  <active>/ { if ($3) current[count] = " --current"; next }
		/^  <name>/ { number[$3] = count }
		before == "  <parent>" { parent[count] = $3 }
		inside { print >(prefix count); before = $0 }
		/^<\/domain(snapshot|checkpoint)>/ { close(prefix count); inside = 0 }
		END { for (at = 1; at <= count; at++) redefine(at) }'
}

checkpoints_clear() {
	set -- "$LIBVIRT_DATA/qemu/checkpoint/$domain"
	[ -z "$(ls -A "$1" 2>/dev/null)" ] || ! is_per_node "$1" || list_clear checkpoint
}

list_digests() { echo "$(digest_print "$1") $(digest_print "$list" 2>/dev/null)"; }

# KIND DIRECTORY. libvirt may store an entry in other words, so a mark remembers the result.
list_install() {
	list=$LIBVIRT_DATA/qemu/$1/$domain
	{ [ -d "$list" ] || [ -n "$(ls -A "$2")" ]; } && is_per_node "$list" || return 0
	digests=$(list_digests "$2")
	[ "${digests% *}" != "${digests#* }" ] && ! grep -qsxF "$digests" "$state.$1s" || return 0
	# libvirt takes no snapshot for an inactive domain that has checkpoints. The caller
	# installs the checkpoints afterwards.
	[ "$1" != snapshot ] || qemu_lives || checkpoints_clear || return
	list_clear "$1" || return
	refusal=$(list_commands "$1" "$2" | virsh_at "$PATIENT" "$HERE" 2>&1 >/dev/null)
	[ "$(ls -A "$2")" = "$(ls -A "$list" 2>/dev/null)" ] ||
		{ echo "libvirt does not take the list of $1s: $refusal" && return 1; }
	mark "$1s" "$(list_digests "$2")"
}

written_disks() { devices | sed -n 's/^[a-z]* rw [^ ]* //p'; }

# A guest that was defined on each node from a file without a UUID has a different UUID on each.
has_same_disks() {
	own_disks=$(written_disks <"$definition_file")
	[ -n "$own_disks" ] && [ "$own_disks" = "$(written_disks <"$work/wanted/domain.xml")" ]
}

# This node has the guest under another UUID, for example because the guest was created anew. Only a
# domain that the cluster knows, or that writes to the guest's disks, is removed.
predecessor_remove() {
	files_locate "$definition_file"
	if [ "$uuid" != "$installed_uuid" ] && ! has_same_disks; then
		echo "another domain has the name $domain on $SG_NODE; rename it, or run virsh" \
			"undefine --keep-nvram $domain there"
		return 1
	fi
	file_back_up "$definition_file" domain.xml && file_back_up "$nvram" nvram &&
		file_back_up "$tpm" tpm && ask undefine --keep-nvram --managed-save \
		--snapshots-metadata --checkpoints-metadata >/dev/null
}

definition_install() {
	! cmp -s "$work/wanted/domain.xml" "$definition_file" || return 0
	uuid=$(uuid_print "$definition_file")
	[ -z "$uuid" ] || [ "$uuid" = "$(uuid_print "$work/wanted/domain.xml")" ] ||
		predecessor_remove || return
	file_protect "$definition_file" domain.xml &&
		virsh_at "$PATIENT" "$HERE" define "$work/wanted/domain.xml" >/dev/null
}

# BUNDLE. Installs what a boot needs.
essentials_install() {
	patience=$PATIENT
	installed_read
	cp "$1" "$work/bundle" && header_read "$work/bundle" &&
		bundle_unpack "$work/bundle" "$work/wanted" && definition_install || return
	files_locate "$work/wanted/domain.xml"
	firmware_install "$nvram" nvram && firmware_install "$tpm" tpm
}

lists_install() {
	set -- "${1:-$work/wanted}"
	list_install snapshot "$1/snapshot" && rm -f "$store/hidden"
	snapshots_status=$?
	list_install checkpoint "$1/checkpoint" && return $snapshots_status
}

# SERIAL. Records libvirt's files, so that a later change by hand can be recognised.
installed_record() {
	files_gather || return
	{ echo "$1 $found_digest $uuid" && checksums_print "$work/found"; } | store_write installed
}
