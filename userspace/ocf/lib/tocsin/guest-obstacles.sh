# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# What keeps a guest from migrating live. Each line of output is a clause that follows "because".

# Reads a definition. Prints the devices with which libvirt refuses a migration. With an argument
# it adds those that depend on the version of QEMU, which can be asked only while the guest runs.
device_obstacles() {
	tr "'" '"' | awk -v halted="${1:-}" '
		function uses(what) { print "it uses " what }
		/^    <(hostdev |interface type="hostdev")/ { host = 1 }
		/<teaming type="transient"|<source startupPolicy="optional"/ { host = 0 }
		host && /^    <\// { uses("a device of its host"); host = 0 }
		/^    <disk type="nvme"/ { uses("a device of its host") }
		/^    <shmem / && !/role="master"/ { uses("shared memory of its host") }
		/^      <transient/ { uses("a transient disk") }
		!halted { next }
		/^      <driver type="virtiofs"/ { uses("virtiofs") }
		/^      <backend type="passthrough"/ { uses("the TPM of its host") }
		/^    <feature policy="(require|force)" name="invtsc"/ { invariant = 1 }
		/^    <timer name="tsc".* frequency=/ { invariant = 0 }
		END { if (invariant) uses("the CPU feature invtsc without a TSC frequency") }'
}

# Reads the output of devices. QEMU flushes and drops the host's cache when it migrates, except in
# the mode "unsafe". A disk that cannot be examined may be on an NFS server that is away.
disk_obstacles() {
	while read -r type mode cache from; do
		[ "$mode" = rw ] || continue
		[ "$cache" != unsafe ] || echo "disk $from has cache='unsafe'"
		[ "$type" = file ] && timeout -s KILL 5 stat -f -- "$from" >/dev/null 2>&1 &&
			! is_shared "$from" && echo "disk $from is not shared"
	done
}

# Reads QEMU's answer to query-migrate, as virsh --pretty prints it.
blockers_parse() {
	sed -n '/"blocked-reasons"/,/^ *\]/ s/^ *"\(.*\)",\{0,1\}$/QEMU refuses: \1/p' |
		sed 's/\\\(["\\/]\)/\1/g'
}

# DEFINITION
obstacles_find() {
	{
		printf '%s\n' "$1" | devices | disk_obstacles
		if qemu_lives; then
			printf '%s\n' "$1" | device_obstacles
			virsh_at "$patience" "$HERE" qemu-monitor-command --pretty "$domain" \
				'{"execute":"query-migrate"}' 2>/dev/null | blockers_parse
		else
			printf '%s\n' "$1" | device_obstacles halted
		fi
	} | sort -u
}

# The obstacles of the running guest, if its package has live_migration.
obstacles_print() {
	"$TOCSIN_HELPER" --migrates "$SG_PACKAGE" && running=$(ask dumpxml 2>/dev/null) || return 0
	obstacles_find "$running"
}
