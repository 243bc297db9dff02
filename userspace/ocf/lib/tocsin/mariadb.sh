# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
# Asks the server of ocf:heartbeat:mariadb for its position, and decides whether its commits wait
# for a replica; cmservice_current.c has the verbs.

# MariaDB has no value for "never". This one is 49 days.
ENDLESS_MS=4294967295
BRIEF_MS=1000
# Ends the waits that have begun, and starts semi-synchronous replication anew. It must stay
# enabled, because a replica that connects while it is not remains asynchronous.
RESTART='SET GLOBAL rpl_semi_sync_master_enabled = OFF;
	SET GLOBAL rpl_semi_sync_master_enabled = ON'

sql() {
	MYSQL_PWD=${OCF_RESKEY_replication_passwd:-} "${OCF_RESKEY_client_binary:-mysql}" \
		-S "${OCF_RESKEY_socket:-/var/run/mysqld/mysqld.sock}" \
		--user="${OCF_RESKEY_replication_user:-root}" -s "$@"
}

# status_after STATEMENT NAME: prints the status variable Rpl_semi_sync_NAME.
status_after() {
	row=$(sql -Ne "$1; SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_$2'") && echo "${row##*	}"
}

# Prints the sum of the sequence numbers in a list of DOMAIN-SERVER-SEQUENCE.
sum_print() {
	sum=0
	for gtid in $(echo "$1" | tr , ' '); do
		sum=$((sum + ${gtid##*-}))
	done
	echo "$sum"
}

position() {
	gtids=$(sql -Ne 'SELECT @@gtid_binlog_pos') && sum_print "$gtids"
}

hold() {
	state=$(status_after "SET GLOBAL rpl_semi_sync_master_timeout = $ENDLESS_MS,
		rpl_semi_sync_master_wait_no_slave = ON" master_status) || return
	[ "$state" = ON ] || sql -e "$RESTART"
}

release() {
	waiting=$(status_after "SET GLOBAL rpl_semi_sync_master_timeout = $BRIEF_MS" \
		master_wait_sessions) || return
	[ "$waiting" = 0 ] || sql -e "$RESTART"
}

# What a replica has received counts, because it applies all of that before its promotion.
reached() {
	[ "$1" != - ] && [ "$(status_after 'DO 0' slave_status)" = ON ] || return
	replica=$(sql -e 'SHOW SLAVE STATUS\G')
	[ "$(echo "$replica" | grep -cE 'Slave_(IO|SQL)_Running: Yes')" = 2 ] &&
		[ "$(sum_print "$(echo "$replica" | sed -n 's/^ *Gtid_IO_Pos: //p')")" -ge "$1" ]
}

case $1 in
position | release | reached) "$@" ;;
hold) hold && position ;;
*) exit 2 ;;
esac
