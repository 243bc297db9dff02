<?xml version="1.0"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<resource-agent name="guest" version="1.0">
<version>1.1</version>
<longdesc lang="en">Runs a QEMU domain of libvirt, and migrates it; see recipe-guest.rst.</longdesc>
<shortdesc lang="en">A virtual machine</shortdesc>
<parameters>
<parameter name="domain" required="1" unique="1">
<longdesc lang="en">The name that virsh list shows.</longdesc>
<shortdesc lang="en">Name of the domain</shortdesc>
<content type="string"/>
</parameter>
<parameter name="uri">
<longdesc lang="en">How root reaches libvirt on another node; %n is its name.</longdesc>
<shortdesc lang="en">URI of another node</shortdesc>
<content type="string" default="qemu+ssh://%n/system?no_tty=1"/>
</parameter>
<parameter name="migrate_uri">
<longdesc lang="en">Where a migration sends the memory; %n is the target's name.
The memory is not encrypted.</longdesc>
<shortdesc lang="en">URI for the memory</shortdesc>
<content type="string" default="tcp://%n"/>
</parameter>
<parameter name="on_shutdown">
<longdesc lang="en">After a shutdown from inside: restart the guest, or halt its package.</longdesc>
<shortdesc lang="en">restart or halt</shortdesc>
<content type="string" default="restart"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="300s"/>
<action name="stop" timeout="180s"/>
<action name="monitor" timeout="60s" interval="10s"/>
<action name="receive" timeout="120s"/>
<action name="send" timeout="120s"/>
<action name="discard" timeout="120s"/>
<action name="validate-all" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
