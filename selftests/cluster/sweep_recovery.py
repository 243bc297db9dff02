# SPDX-License-Identifier: GPL-2.0-or-later
"""The sweep's cells for recovery_policy automatic.  Their names are recovery.KIND.FAULT."""

TIMES = "; service_start_timeout 8; service_halt_timeout 5"
# The name of the work, and its lines in the package file.
KINDS = {
    "command": ("c1", "service_name c1; service_cmd /usr/bin/work run c1; "
                "service_probe /usr/bin/test -e /run/work-up.c1" + TIMES),
    "unit": ("b1", "service_name b1; service_unit b1.service" + TIMES),
    "client": ("d1", "service_name d1; service_unit d1.service" + TIMES),
    "target": ("b1", "service_name b1; service_unit b1.target" + TIMES),
    "agent": ("a1", "service_name a1; ocf_agent ocf:lab:work; ocf_param name=a1" + TIMES),
    "module": ("module", "module_name lab/work"),
    "script": ("s1", "external_script /opt/s1"),
    "control": ("s1", "run_script /opt/s1; halt_script /opt/s1"),
}
FAULTS = {"stop-fails": ("stop", "1"), "stop-hangs": ("stop", "hang"),
          "stop-leaves": ("stop", "skip"), "start-fails": ("started", "1"),
          "start-hangs": ("started", "hang")}
CELLS = [f"recovery.{kind}.{fault}" for kind in KINDS for fault in FAULTS]


def steps(cell, route, bare):
    """route: the command that gives a node its way to the client.  bare: see sweep.is_bare()."""
    _, kind, fault = cell.split(".")
    (work, lines), (when, how) = KINDS[kind], FAULTS[fault]
    yield from ("machines 2", f"must node1# {route}", f"must node2# {route}",
                f"form node1 node2 qs {'bare' if bare else 'smart wide timeout=4 isolation=300'}",
                "file diary #!/bin/sh; [ $1 = validate ] || echo $1 $SG_NODE >>/mnt/shared/diary",
                "must node1# install diary /opt",
                "must node2# install diary /opt",
                "file p2.pkg package_name p2; external_script /opt/diary; service_name p2-a; "
                "service_cmd /usr/bin/app service p2-a",
                f"file p1.pkg package_name p1; {'recovery_policy automatic; ' * (not bare)}"
                "run_script_timeout 15; halt_script_timeout 15; ip_subnet 192.168.10.0; "
                f"ip_address 192.168.10.81; {lines}; service_name web; "
                "service_cmd /usr/bin/app service web; service_restart none",
                f"must node1# work break {when} {work} {how}",
                "must node1# cmapplyconf -f -P p1.pkg -P p2.pkg",
                "until node1# cmviewcl -p p2 | grep 'running.*node1'", "client")
    if when == "stop":
        yield from ("served 1", "must node1# work kill web")
    yield from ("served 3", "must node2# cmviewcl -p p1 | grep 'running.*node2'")
    # A kill ends work that has processes of its own, and what a successful stop has left.
    if when == "stop" and how != "skip" and kind not in ("command", "client"):
        yield "must node2# xargs </mnt/shared/diary | grep -x 'start node1 stop node1 start node2'"
        yield "must node2# cmviewcl -p p2 | grep 'running.*node2'"
        yield "until node2# cmwhy p1 | grep 'could not be halted on node1, and that node reset'"
    else:
        yield from ("alone nobody", "must node2# cmviewcl -p p2 | grep 'running.*node1'")
    if how != "skip" and (kind, when) != ("command", "stop"):
        yield f"until node2# cmwhy -v p1 | tr -s ' \\n' ' ' | grep '{work} is broken: {how}'"
