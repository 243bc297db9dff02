# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Part of ocf:tocsin:postgresql: finds what the databases need and this host lacks.
#
# Replication brings neither locales nor libraries.  $run/unmet has a line "DIGEST KIND TEXT" for each
# missing thing.  The digest is the same on all nodes, and the kind "login" means that logins fail.

load host

# So many digests fit into an attribute.
readonly LACKS_MAX=15
# Seconds after which a check for cmmovepkg opens no further database.
readonly PROMOTION_CHECK_S=60

# The rows of both queries are a kind, a thing and a database.  The login to the database postgres has
# proved that database's locales.
readonly SHARED_NEEDS="
	WITH usable AS (SELECT * FROM pg_database WHERE datallowconn AND datconnlimit <> '-2')
	SELECT 'database_locale', locale, datname
	FROM usable, unnest(ARRAY[datcollate, datctype]) locale
	WHERE NOT EXISTS (SELECT FROM usable WHERE datname = 'postgres'
			  AND locale IN (datcollate, datctype))
	UNION ALL SELECT 'database', '', datname FROM usable WHERE datname <> 'postgres'"
# It continues that query.  Version 14 records the versions only of named collations.
readonly SHARED_VERSIONS="
	UNION ALL SELECT 'version', concat(datcollversion, ' ', actual), datname
	FROM usable, pg_database_collation_actual_version(oid) actual WHERE datcollversion <> actual"
# initdb imports all locales of its host, so only those count that an object depends on.  No library
# is loaded, because a broken one could crash the server.  Objects of users begin at OID 16384.
readonly DATABASE_NEEDS="
	WITH used AS MATERIALIZED (SELECT * FROM pg_collation
		WHERE collnamespace <> 'pg_catalog'::regnamespace
		   OR oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)),
	libraries AS MATERIALIZED (
		SELECT DISTINCT probin FROM pg_proc WHERE oid >= '16384' AND probin IS NOT NULL)
	SELECT 'collation_locale', locale, current_database()
	FROM used, unnest(ARRAY[collcollate, collctype]) locale WHERE collprovider = 'c'
	UNION ALL SELECT 'version', concat(collversion, ' ', actual), current_database()
	FROM used, pg_collation_actual_version(oid) actual WHERE collversion <> actual
	UNION ALL SELECT 'library', probin, current_database() FROM libraries WHERE NOT EXISTS (
		SELECT FROM string_to_table(current_setting('dynamic_library_path') || ':.', ':') directory,
			unnest(ARRAY[probin, concat(directory, '/', replace(probin, '\$libdir/', ''))]) path,
			unnest(ARRAY['', '.so']) suffix,
			pg_stat_file(replace(concat(path, suffix), '\$libdir',
				(SELECT setting FROM pg_config() WHERE name = 'PKGLIBDIR')), true)
		WHERE NOT isdir)"

# needs_query DATABASE ARGUMENT...: each field ends with a zero byte, which no name contains.
needs_query() {
	local name=${1//\\/\\\\}

	query "dbname='${name//\'/\\\'}' connect_timeout=$patience_s" -h "$socket_directory" -p "$port" \
		-z0 -v ON_ERROR_STOP=1 -v VERBOSITY=sqlstate \
		-c 'SET ROLE NONE; SET jit = off; SET log_min_messages = fatal' "${@:2}"
}

# The server is asked, because it does not see a locale archive that was written after its start.
locale_is_missing() {
	[[ $1 && $1 != C && $1 != POSIX ]] || return
	if [[ -z ${locales[$1]:-} ]]; then
		locales[$1]=present
		needs_query postgres -v "locale=$1" -f - <<<"SET lc_time = :'locale'" ||
			[[ $(<"$run/error.$action") != *22023* ]] || locales[$1]=missing
	fi
	[[ ${locales[$1]} == missing ]]
}

# finding_print KIND THING DATABASE: prints a line of $run/unmet, once for each thing.
finding_print() {
	local text digest kind=query key="${1#*_} $2" thing=${2:0:100}
	local advice="install the locale, and run: tocsin restart $package $me"

	[[ -z ${printed[$key]:-} ]] || return 0
	printed[$key]=1
	case $1 in
	database_locale)
		kind=login
		text="$me lacks the locale $thing, so logins to the database $3 fail there; $advice"
		;;
	collation_locale)
		text="$me lacks the locale $thing, which a collation in the database $3 needs; $advice"
		;;
	library)
		text="$me lacks the library $thing, which the database $3 needs; install its extension there"
		;;
	version)
		text="the database $3 was sorted with collation version ${thing% *}, but $me has version \
${thing##* }, so indexes may give wrong results there; see upgrading.rst"
		;;
	esac
	digest=$(sha256sum <<<"$key")
	printf '%s\n' "${digest:0:6} $kind ${text//[[:cntrl:]]/ }"
}

# login_failure_judge DATABASE: fails unless the server has named something that the host lacks.
login_failure_judge() {
	local error

	error=$(<"$run/error.$action")
	if [[ $error =~ LC_(COLLATE|CTYPE)\ \"([^\"]+)\".*setlocale ]]; then
		finding_print database_locale "${BASH_REMATCH[2]}" "$1"
	elif [[ $error =~ could\ not\ (access\ file|load\ library)\ \"([^\"]+)\" ]]; then
		finding_print library "${BASH_REMATCH[2]}" "$1"
	else
		[[ $error != *@(pg_hba|password|authentication)* ]] || printf '%s\0' "$1" >>"$run/barred"
		return 1
	fi
}

# database_inspect DATABASE ARGUMENT...: prints findings, and adds to databases and closed.
database_inspect() {
	local kind thing database

	needs_query "$@" -c "$DATABASE_NEEDS" >"$run/needs" || login_failure_judge "$1" || return
	while IFS= read -rd '' kind && IFS= read -rd '' thing && IFS= read -rd '' database; do
		if [[ $kind == database ]]; then
			databases+=("$database")
		elif [[ $kind != *_locale ]] || locale_is_missing "$thing"; then
			[[ $kind != database_locale ]] || closed[$database]=1
			finding_print "$kind" "$thing" "$database"
		fi
	done <"$run/needs"
}

# needs_inspect [SECONDS]: prints the findings.  Fails if the server cannot be asked in that time.
needs_inspect() {
	local database databases=() shared=$SHARED_NEEDS LC_ALL=C
	local -A locales=() printed=() closed=()

	# The server logs each login that pg_hba.conf refuses, so such logins are repeated rarely.
	[[ ! -e $run/barred ]] || find "$run/barred" -mmin +10 -delete
	[[ ! -e $run/barred ]] || while IFS= read -rd '' database; do
		closed[$database]=1
	done <"$run/barred"
	is_version_14 || shared+=$SHARED_VERSIONS
	database_inspect postgres -c "$shared" || return
	echo $((10 + 2 * ${#databases[@]})) >"$run/inspection_period"
	for database in "${databases[@]}"; do
		(($# == 0 || SECONDS < ${1:-0})) || return
		[[ ${closed[$database]:-} ]] || database_inspect "$database"
	done
	server_is_ready
}

# lacks_publish FINDINGS
lacks_publish() {
	local digest digests=()

	while read -r digest _ && [[ $digest ]] && ((${#digests[@]} < LACKS_MAX)); do
		digests+=("$digest")
	done <<<"$1"
	if [[ ${digests[*]} == "${attributes[$me/$LACKS]:-}" ]]; then
		return 0
	elif ((${#digests[@]})); then
		attribute_write -n "$me" --transient "$LACKS=${digests[*]}"
	else
		attribute_write -n "$me" --transient -d "$LACKS"
	fi
}

# Prints a problem if a restart would run another program.  The installed one may be a wrapper.
outdated_print() {
	local running installed major advice="run: tocsin restart $package $me"
	local program=/proc/$postmaster/exe

	[[ ! $program -ef $bindir/postgres ]] && read -r major <"$pgdata/PG_VERSION" || return 0
	read -r running _ < <(sql -c 'SHOW server_version') || return 0
	read -r _ _ installed _ < <(client postgres --version)
	[[ $primary != "$me" ]] ||
		advice="when the clients' sessions may end, run: tocsin restart $package"
	if [[ ${installed%%[!0-9]*} != "$major" ]]; then
		echo "PostgreSQL $major runs on $me but is no longer installed, so the server would not start \
again; install that version"
	elif [[ $installed != "$running" ]]; then
		echo "a restart is due on $me: PostgreSQL $running runs, but $installed is installed; $advice"
	elif [[ $(readlink "$program") == *' (deleted)' ]]; then
		echo "a restart is due on $me: another build of PostgreSQL $running was installed; $advice"
	fi
}

# The former findings stay if the server cannot be asked.
inspection_job() {
	local found

	server_is_ready || return
	found=$(outdated_print 2>/dev/null)
	[[ -z $found && ! -s $run/outdated ]] || settings_put outdated %s "$found"
	found=$(needs_inspect) || return
	[[ -z $found && ! -s $run/unmet ]] || settings_put unmet %s "${found:+$found$'\n'}"
	lacks_publish "$found"
}

# obstacle_print FINDINGS: prints the first that the primary does not share, and then fails.  The
# primary publishes only its first findings, so the further ones cannot be compared.
obstacle_print() {
	local node digest text

	for node in $TOCSIN_NODES; do
		[[ $node != "$me" && ${scores[$node]:-} == "$PRIMARY_SCORE" ]] || continue
		while read -r digest _ text && [[ $digest ]]; do
			among "$digest" "${attributes[$node/$LACKS]:-}" || { echo "$text" && return 1; }
		done < <(head -n $LACKS_MAX <<<"$1")
	done
	return 0
}

# The action check-promotion: would clients lose something by a switchover to this node?  It runs in
# cmclconfd's sandbox, which cannot write to $run and has a /tmp of its own.
promotion_check() {
	local scratch found unmet

	server_is_ready && attributes_read && [[ ${scores[$me]:-} != "$PRIMARY_SCORE" ]] || return 0
	[[ $socket_directory != ?(/var)/tmp* ]] || socket_directory=/proc/$postmaster/root$socket_directory
	if scratch=$(mktemp -dp /tmp) && found=$(run=$scratch needs_inspect $PROMOTION_CHECK_S); then
		# cmmovepkg then prefers another node.
		lacks_publish "$found"
	else
		note_read unmet
		found=${found:+$found$'\n'}$unmet
	fi
	rm -rf "$scratch"
	obstacle_print "$found" || return "$NOT_INSTALLED"
}
