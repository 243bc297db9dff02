<?xml version="1.0"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<resource-agent name="postgresql" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Runs PostgreSQL 14 or later as a primary with synchronous replicas, under Tocsin. It creates the
database, copies it to the other nodes, and makes a former primary a replica. See postgresql.rst.
</longdesc>
<shortdesc lang="en">PostgreSQL with synchronous replicas</shortdesc>
<parameters>
<parameter name="pgdata">
<longdesc lang="en">The data directory; by default /var/lib/postgresql/tocsin/PACKAGE.
It must not be a mount point.</longdesc>
<shortdesc lang="en">Data directory</shortdesc>
<content type="string"/>
</parameter>
<parameter name="bindir">
<longdesc lang="en">
The directory of the server's programs; by default that of the data's version, or of the newest.
</longdesc>
<shortdesc lang="en">Directory of the programs</shortdesc>
<content type="string"/>
</parameter>
<parameter name="port">
<longdesc lang="en">The port for clients and replicas.</longdesc>
<shortdesc lang="en">Port</shortdesc>
<content type="integer" default="5432"/>
</parameter>
<parameter name="user">
<longdesc lang="en">The owner of the data, and the database's superuser.</longdesc>
<shortdesc lang="en">Owner</shortdesc>
<content type="string" default="postgres"/>
</parameter>
<parameter name="initdb_options">
<longdesc lang="en">Further options of initdb, separated by blanks.
The database has data checksums, UTF8 and the locale C.UTF-8. --waldir also holds for the copies
on new nodes.</longdesc>
<shortdesc lang="en">Options of initdb</shortdesc>
<content type="string"/>
</parameter>
<parameter name="replica_timeout">
<longdesc lang="en">Seconds after which the primary gives up a replica that is silent.
The default rises to 1.6 times MEMBER_TIMEOUT.</longdesc>
<shortdesc lang="en">Timeout of a replica</shortdesc>
<content type="integer" default="5"/>
</parameter>
<parameter name="server_timeout">
<longdesc lang="en">Seconds after which a server that answers no login has failed.
Keep the service's ocf_monitor_timeout above it.</longdesc>
<shortdesc lang="en">Timeout of the server</shortdesc>
<content type="integer" default="15"/>
</parameter>
<parameter name="strict">
<longdesc lang="en">
No commit is acknowledged until a replica has it. The default is yes for a database that was created
on three or more synchronous nodes, and still has as many.
</longdesc>
<shortdesc lang="en">Never commit without a replica</shortdesc>
<content type="boolean"/>
</parameter>
<parameter name="asynchronous">
<longdesc lang="en">
Nodes that no commit waits for, separated by commas or blanks. They do not take over by themselves.
</longdesc>
<shortdesc lang="en">Asynchronous replicas</shortdesc>
<content type="string"/>
</parameter>
<parameter name="replica_delay">
<longdesc lang="en">Milliseconds by which a replica may delay the commits while a much faster one is
current; 0: any time.
The limit is this time plus three times the delay of the fastest other replica. The last
synchronous replica is never dropped.</longdesc>
<shortdesc lang="en">Delay of a slow replica</shortdesc>
<content type="integer" default="200"/>
</parameter>
<parameter name="copy_command">
<longdesc lang="en">A shell command that restores a backup into $PGDATA for a new replica.
If it fails, pg_basebackup copies the primary.
It runs as the owner of the data, without a time limit, with PGDATA, PRIMARY_HOST and
PRIMARY_PORT. With tablespaces it is used only on a node without data, or after cmrunpkg
--copy=in-place.</longdesc>
<shortdesc lang="en">Command that builds a replica</shortdesc>
<content type="string"/>
</parameter>
<parameter name="env_NAME">
<longdesc lang="en">The value of the environment variable NAME for the server, its archive and recovery
commands, and copy_command. Give one such parameter for each variable.
The value is plain text, in which $HOME is not expanded.</longdesc>
<shortdesc lang="en">Environment variable</shortdesc>
<content type="string"/>
</parameter>
<parameter name="pooler">
<longdesc lang="en">Clients use a pooler, so the server need not listen on the address of the primary
package.</longdesc>
<shortdesc lang="en">Clients use a pooler</shortdesc>
<content type="boolean" default="no"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="120s"/>
<action name="stop" timeout="120s"/>
<action name="monitor" timeout="30s" interval="2s" depth="0"/>
<action name="promote" timeout="300s"/>
<action name="await-promote" timeout="300s"/>
<action name="demote" timeout="180s"/>
<action name="validate-all" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
