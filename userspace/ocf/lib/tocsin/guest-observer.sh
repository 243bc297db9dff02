# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2015
# The observer runs beside a guest, for as long as this node owns the guest. Argument: DOMAIN.
# It records each switch of an image at once, and surveys what the guest needs of its host.
# shellcheck source=/dev/null
library=${0%/*}
. "$library/guest-domain.sh"
domain=$1
state=$MARKS/$domain
for part in definition devices problems media obstacles record refuge survey; do
	. "$library/guest-$part.sh"
done
umask 077
SURVEY_MS=10000
TROUBLE_MS=3000
# Errors are retried, and the slower checks repeated, so often.
REVIEW_MS=60000
volume_cache=$state.volumes
status=/run/libvirt/qemu/$domain.xml

# A survey may wait for storage, so it runs in the background, one at a time.
survey_start() {
	survey_due=$((now + TROUBLE_MS))
	[ -n "$surveyor" ] && kill -0 "$surveyor" 2>/dev/null && return
	survey "$review" &
	surveyor=$! review=
	has unwritable || has lost || has emptied || survey_due=$((now + SURVEY_MS))
}

turn() {
	if [ "$stamp" != "$handled" ]; then
		# libvirt removes the file when QEMU ends. That must not empty the record.
		{ running=$(inventory -); } 2>/dev/null <"$status" || return
		handled=$stamp review=yes review_due=$((now + REVIEW_MS))
		record_update keep
	elif [ "$now" -ge "$review_due" ]; then
		review=yes review_due=$((now + REVIEW_MS))
		# No state carries the disks of ocf:heartbeat:VirtualDomain to the other nodes.
		if [ "$OCF_RESOURCE_TYPE" != guest ] || grep -qs . "$state.behind"; then
			record_update keep
		else
			record_update expire
		fi
	else
		witnesses_add
	fi
	[ "$now" -lt "$survey_due" ] || survey_start
}

mark observer $$
unmark volumes lost asked
clock
stamp=- handled='' surveyor='' review='' survey_due=$((now + TROUBLE_MS)) wait_ms=0 delay_ms=0
while stamp=$("$TOCSIN_HELPER" --await-change "$stamp" "$wait_ms" $delay_ms "$status" \
	$TROUBLE_MS "/etc/libvirt/qemu/$domain.xml") && { has owned || has halting; }
do
	# The pause of a migration has the CPUs to itself.
	wait_ms=$TROUBLE_MS delay_ms=$TROUBLE_MS
	! has sending && [ -s "$status" ] || continue
	clock
	turn
	clock
	wait_ms=$((survey_due > now ? survey_due - now : 0)) delay_ms=0
	! needs_witness || wait_ms=$WITNESS_MS
done
# After a migration the record belongs to the target.
! has sent || unmark observer emptied
problems_clear
