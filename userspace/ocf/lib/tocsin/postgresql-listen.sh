# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: does the server listen on the addresses of the primary package?

# is_heard ADDRESS SOCKETS
is_heard() {
	local wanted=("$1" 0.0.0.0 '*') name

	[[ $1 != *:* ]] || wanted=("[$1]" '[::]' '*')
	for name in "${wanted[@]}"; do
		[[ $2 != *" $name:$port "* ]] || return 0
	done
	return 1
}

# A package may have an address for each room, so a replica needs only one of them.
listen_check() {
	local sockets address deaf=() heard='' advice="set listen_addresses = '*' on all nodes, or name \
the address there and set the sysctl ip_nonlocal_bind to 1; then run: tocsin restart $package. \
If clients use a pooler, give the parameter pooler=yes"

	if ! sockets=$(ss -Hltn "sport = :$port" 2>/dev/null); then
		degrade "$me cannot check listen_addresses, because ss fails; install iproute2"
		return
	fi
	for address in $TOCSIN_PRIMARY_ADDRESSES; do
		is_heard "$address" "$sockets" && heard=1 || deaf+=("$address")
	done
	if [[ $primary != "$me" ]]; then
		[[ $heard ]] || degrade "the server on $me does not listen on ${deaf[0]}, and would refuse \
the clients after a takeover; $advice"
		return 0
	fi
	for address in "${deaf[@]}"; do
		[[ -z $(ip -o address show to "$address") ]] ||
			alarm "the server on $me refuses the clients of $address; $advice"
	done
}
