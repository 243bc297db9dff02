# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: what belongs to the node, and outlasts a rewind or a copy.

# Meanwhile $pgdata.own has the value of each setting as NAME, and the file it names as NAME.file.
# A NAME.conf is that file.  The empty file "whole" is written last.

load logs

readonly OWN_SETTINGS=(listen_addresses ssl_cert_file ssl_key_file ssl_ca_file ssl_crl_file
	ssl_crl_dir krb_server_keyfile)

# own_files_save STORE POSTGRES CONFIG NAME...  After a typo the default names count.
own_files_save() {
	local name value file

	rm -rf "${1:?}"/*
	umask 077
	for name in "${@:4}"; do
		if [[ $name == *.conf ]]; then
			{ [[ ! -e $name ]] || cat "$name"; } >"$1/$name"
			continue
		elif ! value=$("$2" -D . -c "data_directory=$PWD" -c "config_file=$3" -C "$name"); then
			case $name in
			ssl_cert_file) value=server.crt ;;
			ssl_key_file) value=server.key ;;
			*) continue ;;
			esac
		fi
		file=${value#FILE:}
		if [[ $name != listen_addresses ]]; then
			[[ -r $file && $(pwd -P)/ != "$(realpath -- "$file")"/* ]] || continue
			[[ $(realpath "$(dirname -- "$file")")/ != "$(pwd -P)"/* ]] ||
				cp -RP -- "${file%/}" "$1/$name.file"
		fi
		echo "$value" >"$1/$name"
	done
	sync -f "$1"
	: >"$1/whole"
	sync "$1"
}

own_files_restore() {
	local name value file

	for file in "$1"/*.conf; do
		cmp -s "$file" "${file##*/}" || cp -f "$file" .
	done
	for name in "${@:4}"; do
		[[ -e $1/$name ]] || continue
		value=$(<"$1/$name")
		file=${value#FILE:}
		if [[ -e $1/$name.file || -L $1/$name.file ]]; then
			mkdir -p -- "$(dirname -- "$file")"
			rm -rf -- "${file%/}"
			cp -RP -- "$1/$name.file" "${file%/}"
		fi
		for file in postgresql.conf postgresql.auto.conf; do
			[[ $("$2" -D . -c "data_directory=$PWD" -c "config_file=$3" -C "$name" ||
				echo "$value") != "$value" ]] || break
			printf "\n%s = '%s'\n" "$name" "${value//\'/\'\'}" >>"$file"
		done
	done
	sync -f .
	rm -rf "$1/whole" "${1:?}"/*
}

own_run() {
	local path=${pgdata//\\/\\\\}

	server_find
	settings_put own.conf "listen_addresses = '*'\ninclude '%s/postgresql.conf'\n" \
		"${path//\'/\'\'}" &&
		owner "$1" "$pgdata.own" "$bindir/postgres" "$run/own.conf" "${OWN_SETTINGS[@]}" "${@:2}"
}

# Just before the data are changed.  A change that this node cannot take must not come with the
# primary's files.
own_save() {
	local files=()

	# Rewound data get the node's files back while they are still incomplete.
	has_data || [[ -s $pgdata/PG_VERSION && -e $pgdata/tocsin_lineage ]] || return 0
	if [[ ! -e $pgdata.own/whole ]]; then
		settings_catch_up || files=(postgresql.auto.conf pg_hba.conf "$SERIAL_FILE")
		sibling_make "$pgdata.own" && own_run own_files_save "${files[@]}" || return
	fi
	logs_save
}

own_restore() { logs_restore && own_run own_files_restore && rmdir "$pgdata.own"; }
