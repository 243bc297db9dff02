# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# Reads a guest's state from libvirt's files, which needs no libvirtd. An unpacked state is a
# directory with domain.xml, nvram, tpm, snapshot/*.xml and checkpoint/*.xml.
LIBVIRT_DATA=/var/lib/libvirt
definition_file=/etc/libvirt/qemu/$domain.xml
status_file=/run/libvirt/qemu/$domain.xml

# Does each node have its own copy of this path? Files on shared storage or on a file system of a
# package are always current, so a bundle must never replace them.
is_per_node() {
	directory=$1
	until [ -d "$directory/" ]; do directory=${directory%/*}; done
	# shellcheck disable=SC2046
	set -- $(stat -c %d / "$directory/")
	[ "$1" != "${2:-}" ] || return 0
	! is_shared "$directory" || return
	directory=$(stat -c %m "$directory/")
	case $LIBVIRT_DATA/ in "${directory%/}"/*) return 0 ;; esac
	findmnt --fstab -n -o OPTIONS -M "$directory" | grep -qv noauto
}

# PATH. Sets $real to the path without links. QEMU and swtpm can write to libvirt's directories, so
# this fails at a link that is not root's, or that is replaced while it is read.
path_resolve() {
	real='' remainder=$1/ hops=0
	while [ -n "$remainder" ]; do
		component=${remainder%%/*} remainder=${remainder#*/}
		case $component in '' | .) continue ;; ..) real=${real%/*} && continue ;; esac
		real=$real/$component
		[ -L "$real" ] || continue
		inode=$(stat -c '%u %i %z' "$real") && pointee=$(readlink "$real") &&
			[ "$inode" = "$(stat -c '0 %i %z' "$real")" ] &&
			[ $((hops += 1)) -le 40 ] ||
			{ echo "the link $real is a loop, or does not belong to root" && return 1; }
		case $pointee in /*) real= ;; *) real=${real%/*} ;; esac
		remainder=$pointee/$remainder
	done
}

# DIRECTORY, resolved. Fails if a link has appeared in the path since.
directory_enter() { cd -P "$1/" && [ "$PWD" = "${1:-/}" ]; }

# FILE COPY. With -P, cp opens the file with O_NOFOLLOW, or copies the link itself.
file_copy() (
	path_resolve "$1" && directory_enter "${real%/*}" &&
		cp -P --preserve=timestamps --sparse=always "./${real##*/}" "$2" 2>&1 &&
		[ ! -L "$2" ] || { rm -f "$2" && false; }
)

# Prints the real name of a file if it belongs into a bundle.
per_node_print() {
	case $1 in /*) ;; *) return 0 ;; esac
	if [ -L "$1" ]; then
		path_resolve "$1" >/dev/null || return 0
		set -- "$real"
	fi
	[ -b "$1" ] || ! is_per_node "$1" || printf %s "$1"
}

# Prints the lines that files_locate reads. With firmware='efi', a definition need not name the
# NVRAM file. Of swtpm's files only "permall" outlasts a boot.
firmware_parse() {
	awk -v q="'" -v data="$LIBVIRT_DATA" -v domain="$domain" '
		function plain(text) {
			gsub(/&apos;/, q, text)
			gsub(/&amp;/, "\\&", text)
			return text
		}
		function value(name,  part) {
			if (!match($0, " " name "=" q "[^" q "]*")) return ""
			split(substr($0, RSTART, RLENGTH), part, q)
			return plain(part[2])
		}
		function content(  part) { split($0, part, /[<>]/); return plain(part[3]) }
		/^  <[a-z]/ { section = $1 }
		/^    <[a-z]/ { element = $1 }
		/^  <uuid>/ { uuid = content() }
		section ~ /^<os>?$/ {
			if (value("firmware") == "efi" || value("type") == "pflash")
				nvram = data "/qemu/nvram/" domain "_VARS.fd"
			if (/^    <loader/) loader = content()
			if (/^    <nvram/ && content() != "") nvram = content()
			if (/^      <source /) nvram = value("file")
		}
		section == "<devices>" && element == "<tpm" {
			if ($1 == "<backend" && value("type") == "emulator") {
				old = value("version") != "2.0"
				file = old ? "/tpm-00.permall" : "/tpm2-00.permall"
				tpm = data "/swtpm/" uuid (old ? "/tpm1.2" : "/tpm2") file
			}
			if ($1 == "<source" && tpm != "")
				tpm = value("path") (value("type") == "dir" ? file : "")
			if ($1 == "<encryption") secret = value("secret")
		}
		END { print uuid "\n" loader "\n" nvram "\n" tpm "\n" secret }' "$1" 2>/dev/null
}

# DEFINITION. Sets $uuid, $loader, $tpm_secret, and the paths $nvram and $tpm, which may be empty.
files_locate() {
	{ read -r uuid; read -r loader; read -r nvram; read -r tpm; read -r tpm_secret; } <<-END
	$(firmware_parse "$1")
	END
	nvram=$(per_node_print "$nvram")
	tpm=$(per_node_print "$tpm")
}

uuid_print() { sed -n 's,^  <uuid>\(.*\)</uuid>,\1,p' "$1" 2>/dev/null; }

# FILE PART. The firmware rewrites its variables in place, but recovers from a power failure at any
# moment. So a copy is usable if a second read finds the same bytes. The original is synced, so that
# it is not older than the bundle after a power failure.
file_gather() {
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		file_copy "$1" "$work/found/$2" >"$work/error" &&
			cmp -s "$1" "$work/found/$2" && sync "$1" "${1%/*}" && return
	done
	grep . "$work/error" || echo "$1 changes too fast to be copied"
	return 1
}

stored_unpack() { [ -d "$work/stored" ] || bundle_unpack "$store/state" "$work/stored"; }

# FILE. Prints the descriptor through which QEMU still writes to a deleted file, or fails.
deleted_descriptor_print() {
	[ -n "$1" ] && qemu_lives &&
		find "/proc/$pid/fd" -type l -printf '%p %l\n' 2>/dev/null |
		FILE="$1 (deleted)" awk '
			substr($0, length($1) + 2) == ENVIRON["FILE"] { print $1; found = 1; exit }
			END { exit !found }'
}

# DESCRIPTOR FILE PART. QEMU could give its descriptor another file, so the open file is checked.
deleted_file_gather() {
	[ "$(readlink /dev/fd/5)" = "$2 (deleted)" ] || { echo "$2 was replaced" && return 1; }
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		cp --preserve=timestamps /dev/fd/5 "$work/found/$3" &&
			cmp -s /dev/fd/5 "$work/found/$3" && return
	done
	echo "$2 changes too fast to be copied"
	return 1
} 5<"$1"

# FILE PART. A file that is gone, as after virsh undefine, keeps its stored content.
firmware_gather() {
	[ -n "$1" ] || return 0
	if [ "$2" = nvram ] && descriptor=$(deleted_descriptor_print "$1"); then
		deleted_file_gather "$descriptor" "$1" "$2"
	elif [ -s "$1" ]; then
		file_gather "$1" "$2"
	elif [ -e "$store/state" ]; then
		stored_unpack || return
		[ ! -e "$work/stored/$2" ] || ! stored_fits "$2" ||
			cp --preserve=timestamps "$work/stored/$2" "$work/found/"
	fi
}

# PART. A new domain of the same name, another firmware and another TPM version start afresh.
stored_fits() (
	own_nvram="$uuid $loader" own_tpm="$uuid ${tpm##*/}"
	files_locate "$work/stored/domain.xml"
	case $1 in
	nvram) [ "$own_nvram" = "$uuid $loader" ] ;;
	tpm) [ "$own_tpm" = "$uuid ${tpm##*/}" ] ;;
	esac
)

# KIND: snapshot or checkpoint
list_gather() {
	list=$LIBVIRT_DATA/qemu/$1/$domain
	[ -d "$list" ] && is_per_node "$list" || return 0
	(
		path_resolve "$list" && directory_enter "$real" && sync . &&
			find . -maxdepth 1 -type f -name '*.xml' \
				-exec cp -P --remove-destination -t "$work/found/$1" {} +
	) && find "$work/found/$1" -type l -delete
}

# Some procedures for block copies undefine a running guest for a while.
definition_gather() {
	if [ -s "$definition_file" ]; then
		file_gather "$definition_file" domain.xml
	elif qemu_lives; then
		definition_at "$HERE" >"$work/found/domain.xml"
	else
		stored_unpack && cp "$work/stored/domain.xml" "$work/found/"
	fi
}

# libvirt deletes the lists of an undefined guest when its QEMU ends.
discarded_lists_gather() {
	[ ! -s "$definition_file" ] && ! qemu_lives || return 0
	stored_unpack && cp -R "$work/stored/snapshot" "$work/stored/checkpoint" "$work/found/"
}

# Copies libvirt's state to $work/found. Sets $found_digest, and the variables of files_locate.
files_gather() {
	mkdir -p "$work/found/snapshot" "$work/found/checkpoint" && definition_gather || return
	if [ -e "$store/hidden" ] && [ -e "$store/state" ]; then
		stored_unpack && cp -R "$work/stored/snapshot" "$work/found/" || return
	fi
	files_locate "$work/found/domain.xml"
	firmware_gather "$nvram" nvram && firmware_gather "$tpm" tpm &&
		list_gather snapshot && list_gather checkpoint && discarded_lists_gather &&
		found_digest=$(digest_print "$work/found")
}
