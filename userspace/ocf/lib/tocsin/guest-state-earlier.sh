# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015,SC2030,SC2031
# A node of release 0.5 offers no state. If the guest has run there last, its UEFI variables and its
# TPM are read with cmexec before a boot. Otherwise the upgrade of that node would replace them.
EARLIER_READ_S=10

# NODE FILE PART TIME
earlier_file_fetch() {
	[ -n "$2" ] || return 0
	cmexec -t $EARLIER_READ_S "$1" dd "if=$2" iflag=nofollow status=none >"$work/wanted/$3" &&
		[ -s "$work/wanted/$3" ] && touch -d "@$4" "$work/wanted/$3"
}

# NODE. Needs "exclusively".
earlier_firmware_take() {
	files_locate "$definition_file"
	[ -n "$nvram$tpm" ] || return 0
	# A node that has never run the guest lacks the files.
	times=$(cmexec -t $EARLIER_READ_S "$1" stat -c %Y ${nvram:+"$nvram"} ${tpm:+"$tpm"} \
		2>"$work/error") || [ $? = 1 ] || { cat "$work/error" && return 1; }
	theirs=$(printf '%s\n' "$times" | sort -n | tail -n 1)
	ours=$(written_print "$nvram" "$tpm")
	[ "${theirs:-0}" -gt "${ours:-0}" ] || return 0
	mkdir "$work/wanted" && earlier_file_fetch "$1" "$nvram" nvram "$theirs" &&
		earlier_file_fetch "$1" "$tpm" tpm "$theirs" || return
	firmware_install "$nvram" nvram && firmware_install "$tpm" tpm &&
		echo "guest $domain takes its UEFI variables and TPM from $1"
}

# ANSWERS. A failure does not keep the guest down, because it would boot under release 0.5.
earlier_firmware_follow() {
	for node in $(printf '%s\n' "$1" | sed -n 's/ earlier$//p'); do
		exclusively earlier_firmware_take "$node" ||
			echo "guest $domain boots without the UEFI variables and the TPM of $node"
	done >&2
}
