# SPDX-License-Identifier: GPL-2.0-or-later
"""Further steps of the play "packages", for --full.  They find the applications on node2, and
leave them there."""
import os
import pathlib

import applications as apps
from lab import extra
from pair import check

NFS = """module_name tkit/nfs/nfs
XFS "-o rw,fsid=7,no_root_squash 192.168.10.0/24:/srv/files"
MONITOR_INTERVAL 2
RETRY_TIMES 0
fs_name files
fs_directory /srv/files
fs_type tmpfs
ip_subnet 192.168.10.0
ip_address 192.168.10.85
service_name files_monitor
service_cmd "$SGCONF/scripts/tkit/nfs/tkit_module.sh nfs_monitor"
"""
# The exported directory exists only while the package runs.
NFS_AGENTS = """fs_name share
fs_directory /srv/share
fs_type tmpfs
ip_subnet 192.168.10.0
ip_address 192.168.10.86
service_name home
service_unit home.service
service_name server
ocf_agent ocf:heartbeat:nfsserver
ocf_param nfs_shared_infodir=/srv/share/state
service_start_timeout 180
service_halt_timeout 180
service_name export
ocf_agent ocf:heartbeat:exportfs
ocf_param directory=/srv/share/home
ocf_param clientspec=192.168.10.0/24
ocf_param options=rw,no_root_squash
ocf_param fsid=8
"""
HOME = b"[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/mkdir /srv/share/home\n"
# Unpacked, because dpkg's triggers take minutes in an emulated machine.
NFS_INSTALL = """set -e
for deb in /root/*.deb; do dpkg-deb --fsys-tarfile $deb | tar -x --keep-directory-symlink -C /; done
useradd -r _rpc; useradd -r statd
cp /usr/share/nfs-common/conffiles/*.conf /etc
mkdir -p /srv/files /var/lib/nfs/sm; install -d -o _rpc /run/rpcbind
touch /etc/exports /var/lib/nfs/etab /var/lib/nfs/rmtab
systemctl daemon-reload; systemctl start rpcbind
"""
UNITS = {
    "needy": "ExecStart=/bin/sleep 999\n[Unit]\nRequires=gone.service",
    "once": "Type=oneshot\nExecStart=/bin/true",
    "deaf": "ExecStart=/bin/sh -c 'trap \"\" TERM; sleep 4242 & wait'\nKillMode=process\n"
            "TimeoutStopSec=infinity\nRestart=always",
}


@apps.explained
def refused(lab, _cluster):
    node = lab.nodes[0]
    for name, text in UNITS.items():
        node.put(f"[Service]\n{text}\n".encode(), f"/etc/systemd/system/{name}.service")
    faults = {"service_unit needy.service": "needs gone.service",
              "service_unit once.service": "RemainAfterExit",
              "service_unit none.service": "not-found",
              "ocf_agent ocf:heartbeat:none": "install the agent",
              "ocf_agent ocf:heartbeat:anything": "ocf_param binfile="}
    text = "".join(f"service_name bad{i}\n{line}\n" for i, line in enumerate(faults))
    node.put(f"package_name bad\nnode_name {node}\n{text}".encode(), "/root/bad.pkg")
    done = node.run("cmcheckconf -P /root/bad.pkg", timeout=apps.WAIT_S, check=False)
    check(done.code == 1 and all(said in done.err for said in faults.values()), done.err)


@apps.explained
def deaf_unit(lab, cluster):
    node = lab.nodes[0]
    apps.apply(node, {
        "deaf": f"node_name {node}\nservice_name deaf\nservice_unit deaf.service\n"
                "service_halt_timeout 2\n",
        "hog": f"node_name {node}\nservice_name hog\nservice_cmd \"/bin/tail /dev/zero\"\n"
               "service_memory_limit 16M\n"})
    cluster.wait_owner("deaf")
    check(node.run("systemctl show -P Restart deaf").out == "no\n", "systemd restarts it")
    node.run("cmhaltpkg deaf && ! pgrep -fx 'sleep 4242'", timeout=apps.WAIT_S)
    lab.wait("hog to fail", lambda: cluster.package(node, "hog")["services"][0]["failed"], 60)
    node.run("dmesg | grep oom_memcg=/tocsin/pkg-hog/")


@apps.explained
def systemd_restarts(lab, cluster):
    node = lab.nodes[1]
    node.run("systemctl daemon-reexec && systemctl reload nginx && "
             "systemctl kill -s KILL --kill-whom=main tocsin-cmsrvassistd", timeout=apps.WAIT_S)
    lab.wait("the unit to be found again", lambda: "service-found" in node.run(
        "cat /var/log/tocsin/site.log").out, apps.WAIT_S)
    apps.settle(lab, cluster, node, 0)
    node.run("grep 150000 /sys/fs/cgroup/tocsin/pkg-old/svc-*/cpu.max")


@apps.explained
def maintenance(lab, cluster):
    node = lab.nodes[1]
    node.run("cmmodpkg -m on site && pkill -STOP -x nginx")
    lab.wait("the probe to fail", lambda: "failure is ignored" in node.run(
        "cat /var/log/tocsin/site.log").out, 60, every=1)
    node.run("pkill -CONT -x nginx && cmmodpkg -m off site")
    apps.settle(lab, cluster, node, 0)


@apps.explained
def cmcld_stops(lab, cluster):
    """One transaction stops cmcld and the unit, as in a shutdown."""
    first, second = lab.nodes
    second.put(b"[Unit]\nConflicts=tocsin-cmcld.service nginx.service\n"
               b"After=tocsin-cmcld.service\n", "/run/systemd/system/down.target")
    apps.strike(lab, cluster, lambda: second.run("systemctl start down.target", timeout=100),
                first, 0)
    apps.check_nothing_left(second)
    second.run("cmrunnode", timeout=apps.WAIT_S)
    cluster.wait_members(lab.nodes)
    first.run(f"cmhaltpkg {apps.NAMES} && cmrunpkg -n {second} {apps.NAMES} && "
              f"cmmodpkg -e {apps.NAMES}", timeout=apps.WAIT_S)
    apps.settle(lab, cluster, second, 0)
    second.run("! grep -e service-failed -e 'did not finish' /var/log/tocsin/site.log")


@apps.explained
def nfs(lab, cluster):
    first, second = lab.nodes
    for node in lab.nodes:
        for deb in extra.fetch(extra.NFS):
            node.put(pathlib.Path(deb).read_bytes(), "/root/" + os.path.basename(deb))
        node.run(NFS_INSTALL, timeout=apps.WAIT_S)
    apps.apply(first, {"files": NFS})
    for server, client in ((first, second), (second, first)):
        cluster.wait_owner("files", other_than=client, timeout=apps.WAIT_S)
        client.run("mount -o vers=3,nolock 192.168.10.85:/srv/files /mnt && "
                   "uname -n >/mnt/from && umount /mnt", timeout=apps.WAIT_S)
        server.run(f"grep {client} /srv/files/from")
        server.run("pkill -x rpc.mountd" if server is first else "cmhaltpkg files", timeout=100)
    for node in lab.nodes:
        node.run("! grep /srv/files /var/lib/nfs/etab /proc/mounts && ! pidof nfsdcld")


@apps.explained
def nfs_agents(lab, cluster):
    first, second = lab.nodes
    for node in lab.nodes:
        node.put(HOME, "/etc/systemd/system/home.service")
        node.run("mkdir /srv/share")
    said = apps.apply(first, {"share": NFS_AGENTS}).err
    check("add PartOf=nfs-server.service" in said, said)
    for node in lab.nodes:
        node.run("cd /etc/systemd/system && mkdir nfsdcld.service.d && "
                 "cat >nfsdcld.service.d/override.conf && systemctl daemon-reload",
                 stdin=b"[Unit]\nPartOf=nfs-server.service\n", timeout=apps.WAIT_S)
    said = first.run("cmcheckconf -P /root/share.pkg", timeout=apps.WAIT_S).err
    check("nfsdcld" not in said, said)
    for server, client in ((first, second), (second, first)):
        cluster.wait_owner("share", other_than=client, timeout=apps.WAIT_S, every=1)
        client.run("mount -o vers=3,nolock 192.168.10.86:/srv/share/home /mnt && "
                   "uname -n >/mnt/from && umount /mnt", timeout=apps.WAIT_S)
        server.run(f"grep {client} /srv/share/home/from")
        server.run(f"cmmovepkg -n {second} share" if server is first else "cmhaltpkg share",
                   timeout=2 * apps.WAIT_S)
        server.run("! grep -w ^share /proc/mounts && ! pgrep -x nfsd")


STEPS = [
    ("cmcheckconf refuses units and agents that cannot work", refused),
    ("a unit that ignores its stop, and a command above its memory limit, are killed", deaf_unit),
    ("daemon-reexec, a reload and a crash of cmsrvassistd restart nothing", systemd_restarts),
    ("in maintenance mode a failed probe kills nothing", maintenance),
    ("systemd stops cmcld and the unit together: the packages move in order", cmcld_stops),
    ("the NFS module exports, and moves when mountd dies", nfs),
    ("the agents nfsserver and exportfs serve a directory of the package, and move", nfs_agents),
]
