# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# The copy of a guest's memory: its progress, its longest pause, and the advice after a timeout.

# QEMU keeps the limit after a failed migration. The mark "downtime" has QEMU's start time and its
# former limit, which applies again if migration_max_pause is removed.
max_pause_set() {
	qemu_lives || return 0
	has downtime && read -r born former <"$state.downtime" && [ "$born" = "$birth" ] || former=
	if [ "${TOCSIN_MIGRATION_MAX_PAUSE_MS:-0}" != 0 ]; then
		[ -n "$former" ] || former=$(ask migrate-getmaxdowntime) || return
		mark downtime "$birth $former"
		ask migrate-setmaxdowntime --downtime "$TOCSIN_MIGRATION_MAX_PAUSE_MS"
	elif [ -n "$former" ]; then
		ask migrate-setmaxdowntime --downtime "$former" && unmark downtime
	fi
}

progress_write() {
	virsh_at 2 "$HERE" domjobinfo --rawstats --domain "$domain" 2>/dev/null | awk -F '[:=] *' '
		{ value[$1] = $2 }
		END {
			if (!value["data_total"]) exit 1
			print int(99 - 99 * value["data_remaining"] / value["data_total"]), 0
		}' >"$state.progress" && mv "$state.progress" "$TOCSIN_MIGRATION_PROGRESS"
}

# Reads the output of virsh domjobinfo --rawstats, and prints options for tocsin edit. A copy in
# its first two passes needs more time. After those, the guest writes faster than QEMU copies, and
# "downtime" is QEMU's estimate of the pause that the rest needs.
remedy_print() {
	awk -F '[:=] *' -v timeout="$((TOCSIN_MIGRATION_TIMEOUT_MS / 1000))" \
		-v pause="${TOCSIN_MIGRATION_MAX_PAUSE_MS:-0}" '
		function min(a, b) { return a < b ? a : b }
		function max(a, b) { return a > b ? a : b }
		{ value[$1] = $2 }
		END {
			if (value["memory_iteration"] > 2 && pause < 60000) {
				pause = min(60, 2 * max(pause, value["downtime"]) / 1000 + 1)
				printf "--set migration_auto_converge=yes "
				printf "--set migration_max_pause=%ds\n", pause
				exit
			}
			if (value["memory_bps"] > 0)
				timeout += value["data_remaining"] / value["memory_bps"]
			printf "--set migration_timeout=%dmin\n", min(1440, 3 * timeout / 60 + 1)
		}'
}

timeout_explain() {
	echo "the copy did not converge within migration_timeout; run tocsin edit --no-restart" \
		"$(ask domjobinfo --rawstats 2>/dev/null | remedy_print) $SG_PACKAGE"
}
